/** Rounds the pictures' numbers, and drops the attributes that only scripts read. Quotes in text are escaped, so no text matches. */
export const compact = (markup: string): string =>
  markup
    .replace(/ data-[\w-]+="[^"]*"/g, '')
    .replace(/ (?:d|x|y|rx|width|height|font-size)="[^"]*"/g, (attribute) =>
      attribute.replace(/(\.\d\d)\d+/g, '$1'),
    )
