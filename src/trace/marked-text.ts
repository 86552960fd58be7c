/** The two forms that an author's text has: **bold** words and paragraphs. */

/** Asterisks open no bold text where they are a power, as in `2**n`, `size**2` or `a ** b`. */
const BOLD = /(?<![\d)]|\b[A-Za-z])\*\*(?!\s|(?<=\w\*\*)\d)((?:\d\*\*\d|.)*?)\*\*/s

/** Plain and bold parts in turn, beginning with a plain one. Asterisks without a partner stay as they were typed. */
export const boldParts = (text: string): string[] => text.split(BOLD)

/** Each line is a paragraph, so that a list keeps its items apart. Bold text may go on in the next line. */
export const paragraphsOf = (text: string): string[] =>
  text
    .split(/\n\s*\n/)
    .flatMap((block) =>
      boldParts(block)
        .map((part, i) => (i % 2 === 1 ? part.replace(/\S.*/g, '**$&**') : part))
        .join('')
        .split('\n'),
    )
    .map((line) => line.trim())
    .filter(Boolean)
