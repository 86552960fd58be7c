/** What the readers find: one entry for each row or submitted attempt. */

/** A protocol or a scenario that was handed in as a file. */
export interface AnswerFile {
  readonly name: string
  readonly kind: 'code' | 'scenario'
  readonly text: string
}

export interface Attempt {
  /** Damaged ones included; usually one. */
  readonly links: readonly string[]
  readonly files?: readonly AnswerFile[]
}

export interface Entry extends Attempt {
  /** Empty if it is not known. */
  readonly name: string
  /** The student number or mail address, or empty. */
  readonly id: string
  /** The attempt's number and time, as the platform wrote them. */
  readonly number?: string
  readonly time?: string
  /** What its file or folder is called, unless that gives a certain id. */
  readonly filedAs?: string
  /** The file within the export, which orders attempts that have neither. */
  readonly path?: string
  /** Sentences on what the teacher should look at. */
  readonly doubts: readonly string[]
}

export const hasAnswer = ({ links, files = [] }: Attempt): boolean =>
  links.length + files.length > 0

/** The order of an archive's entries must not decide which answer is the last. */
export const byPath = (
  { path: a = '' }: Pick<Entry, 'path'>,
  { path: b = '' }: Pick<Entry, 'path'>,
): number => Number(a > b) - Number(a < b)

const QUOTED_MAX = 60

export function quoteEntry(text: string, most = QUOTED_MAX): string {
  const line = text
    .slice(0, 10 * most)
    .replace(/\s+/g, ' ')
    .trim()
  return `“${line.slice(0, most)}${line.length > most ? '…' : ''}”`
}

export function groupBy<T>(items: readonly T[], keyOf: (item: T, index: number) => unknown): T[][] {
  const groups = new Map<unknown, T[]>()
  items.forEach((item, index) => {
    const key = keyOf(item, index)
    if (!groups.get(key)?.push(item)) groups.set(key, [item])
  })
  return [...groups.values()]
}
