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
  return [
    ...(rows.length === 0 ? named('Columns', columns.filter(Boolean)) : []),
    ...rows.map(([heading, ...cells]) => {
      const values = cells.map((cell, i) => joined([columns[i + 1], cell], ' '))
      return sentence(joined([heading, values.join(', ')], ': '))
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
