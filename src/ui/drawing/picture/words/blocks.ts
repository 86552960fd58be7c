/** The form of a picture's words, from which both HTML and plain text are made. */

export interface List {
  readonly lines: readonly string[]
  readonly isOrdered?: boolean
}

/** The first cell of each row is its heading. */
export interface WordTable {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly string[])[]
}

export type Block = string | List | WordTable

/** The words of one panel. */
export interface Section {
  readonly heading: string
  readonly blocks: readonly Block[]
}

/** The word for a cell without a text. */
export const EMPTY = 'empty'

export const sentence = (text: string): string => text.replace(/(?<![.?!:…])$/, '.')

export const joined = (parts: readonly (string | false | undefined)[], separator = ', '): string =>
  parts.filter(Boolean).join(separator)

/** `text (first, second)`. */
export function withDetails(text: string, ...details: (string | false | undefined)[]): string {
  const all = joined(details)
  return all ? `${text} (${all})` : text
}

export const list = (lines: readonly string[], isOrdered = false): Block[] =>
  lines.length > 0 ? [{ lines: lines.map(sentence), isOrdered }] : []

/** `Highlighted: A, B.`, or nothing. */
export const named = (name: string, parts: readonly string[], separator = ', '): string[] =>
  parts.length > 0 ? [sentence(`${name}: ${parts.join(separator)}`)] : []

export function linesOf(block: Block): readonly string[] {
  if (typeof block === 'string') return [block]
  if ('lines' in block) return block.lines
  const { columns, rows } = block
  // A row leaves out its empty cells, so a column that has only those would go unnamed.
  const hasUnused = columns.some((_, i) => i > 0 && rows.every((row) => row[i] === EMPTY))
  return [
    ...(hasUnused ? named('Columns', columns.filter(Boolean)) : []),
    ...rows.map(([heading, ...cells]) => {
      const values = cells.map((cell, i) => cell !== EMPTY && joined([columns[i + 1], cell], ' '))
      return sentence(joined([heading, joined(values) || (cells.length > 0 && EMPTY)], ': '))
    }),
  ]
}

export const plainText = (sections: readonly Section[]): string =>
  sections
    .flatMap(({ heading, blocks }) => [heading && sentence(heading), ...blocks.flatMap(linesOf)])
    .filter(Boolean)
    .join(' ')

/** Only the words and numbers of a text, between spaces. */
export const tokensOf = (text: string): string =>
  ` ${(text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join(' ')} `
