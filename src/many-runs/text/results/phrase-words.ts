/** In lower case and without punctuation, with a space on both sides of each word. */
export const wordsOf = (text: string): string =>
  ` ${text
    .toLowerCase()
    .replace(/['’]s\b|(?<= writes) to(?= )/g, '')
    .replace(/[,:;()"'“”‘’]|\.(?!\w)/g, ' ')} `.replace(/\s+/g, ' ')
