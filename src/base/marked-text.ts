/** The two forms that an author's text has: **bold** words and paragraphs. */

const anyOf = (...patterns: RegExp[]): string =>
  `(?:${patterns.map(({ source }) => source).join('|')})`

/**
 * Asterisks that are code wherever they stand: powers such as `size**2`, `2**n` and `a ** b`, and a pair between backticks
 * or slashes. Bold capitals before a number, as in `**P**1`, are a name and no power.
 */
const CODE = anyOf(
  /(?<=[\w)\]])(?<!\*\*[A-Z]+)\*\*(?=\d)/,
  /(?<=[\s(](?:\d+|[A-Za-z]))\*\*(?=[\w(]|-\d)/,
  /(?<=\b(?:\d+|[A-Za-z]) )\*\*(?= (?:\d+|[A-Za-z])\b)/,
  /(?<=`)\*\*(?=`)|(?<=\/)\*\*(?=\/)/,
)

/** Asterisks open no bold text after an operand, before a space, or as the first of two powers such as `size**n + rate**k`. */
const CANNOT_OPEN = anyOf(
  /(?<=[\d)\]]|\b[A-Za-z])\*\*/,
  /\*\*\s/,
  /(?<=\w)\*\*\w[^*\s]*\s[^*]*\w\*\*\w/,
)

/** Asterisks that begin a word, as in `f(**kwargs)`, close no bold text. A lead such as `**Note: **` may end with its space. */
const BEGINS_WORD = /(?<=(?<!:)\s[`"'“‘]?|[([{,])\*\*[\p{L}\p{N}_]/u.source

/** Bold words may also end with their space, as in `**majority **is`, unless the asterisks open other bold words or are Python's. */
const CLOSES_AFTER_SPACE = /(?<=\*\*(?!kwargs)[^*]*[\p{L}\p{N}.!?] )\*\*(?!kwargs|[^*]*[^\s*]\*\*)/u
  .source

/** A lookahead is never tried twice. Without it, the time could double with each power, which may fit two patterns of CODE. */
const WORDS = `(?:(?=${CODE})\\*\\*|(?!\\*\\*).)*?(?!${CODE}|(?!${CLOSES_AFTER_SPACE})${BEGINS_WORD})`
const BOLD = new RegExp(`(?!${CODE}|${CANNOT_OPEN})\\*\\*(${WORDS})\\*\\*`, 'su')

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
