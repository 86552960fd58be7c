/** Finds a table's header, and chooses the columns of names, ids and links. */
import { Refusal } from '../../../scenario/document/refusal.ts'
import { quoteEntry } from './entry.ts'
import { type HeadingKind, isHeading, says } from './headings.ts'
import { ADDRESS, hasLink, linksIn } from './links.ts'
import { filledCells, type Row } from './table.ts'

const LINKS_SAMPLED = 8
export const TIMESTAMP = /^\d{1,4}[-/.]\d\d?[-/.]\d{1,4},?[ T]\d/
const MAIL = /^[^\s@/#:]{1,64}@[\p{L}\d.-]{1,200}\.\p{L}+$/u
export const NO_COLUMN = 'none'

/** The teacher's choice. Each column is a heading or a number from 1; the id may be `none`. */
export interface ColumnChoice {
  readonly name?: readonly string[] | undefined
  readonly id?: string | undefined
  readonly link?: string | undefined
}

/** Indexes from 0. */
export interface Columns {
  /** Empty for a column without a heading. */
  readonly headings: Row
  /** Joined by spaces. With none, a list without a header gives each row's first text, and any other the id. */
  readonly name: readonly number[]
  readonly id: number | null
  /** Null in a list without a header whose rows each have links in one cell only. */
  readonly link: number | null
}

/** Tells the teacher's link, and links to the same task, from others. */
export interface Task {
  isHandedOut(link: string): boolean
  fits(link: string): boolean
}

/** Empty for the placeholders that forms and platforms write. Some programs save the number 41 as 41.0. */
export const valueIn = (row: Row, column: number | null): string =>
  (row[column ?? -1] ?? '')
    .trim()
    .replace(/^(-|anonym(ous|e)?|an[óô]nimo|n\/a)$/i, '')
    .replace(/^(\d+)\.0$/, '$1')

export const labelOf = (headings: Row, column: number): string =>
  headings[column]?.trim() ? quoteEntry(headings[column]) : `column ${column + 1}`

/** Unknown headings still show as a row of words above a column of numbers, times or mail addresses. */
function isUnknownHeader(row: Row, below: readonly Row[]): boolean {
  const isData = (cell = ''): boolean => MAIL.test(cell.trim()) || /^\D{0,15}\d/.test(cell)
  const isWords = (cell = ''): boolean => /\p{L}/u.test(cell) && !/[\d@]/.test(cell)
  const isAboveData = (cell: string, i: number): boolean =>
    isWords(cell) && below.every((each) => isData(each[i]) && !ADDRESS.test(each[i] ?? ''))
  const isComplete = filledCells(row).length >= Math.max(3, filledCells(below[0] ?? []).length)
  return below.length > 0 && isComplete && row.some(isAboveData)
}

/** The index of the header, or -1. It may hold the task's link, and so may a title above it. */
export function headerIndex(rows: readonly Row[], task: Task): number {
  const hasWork = (cell: string): boolean => linksIn(cell).some((link) => !task.isHandedOut(link))
  const isBareLink = (cell: string): boolean => hasWork(cell) && /^\S+$/.test(cell.trim())
  const isLinked = (row: Row): boolean => row.some(hasLink)
  const linked = rows.flatMap((row, i) => (isLinked(row) ? [i] : []))
  const isAnswer = (row: Row = []): boolean =>
    row.some(isBareLink) || (row.some(hasWork) && !row.some(isHeading))
  const first = linked.find((i) => isAnswer(rows[i])) ?? linked.at(-1) ?? 0
  const answer = rows[first] ?? []
  const column = answer.findIndex(hasLink)
  const scores = rows.slice(0, first).map((row) => {
    if (filledCells(row).length < Math.min(2, filledCells(answer).length)) return 0
    const above = row[column] ?? ''
    const known = row.filter(isHeading).length
    return known + Number(says(above, 'answer') && (known > 0 || !hasLink(above)))
  })
  const best = scores.reduce((most, score) => Math.max(most, score), 0)
  if (best > 0) return scores.indexOf(best)
  const answers = linked.filter((i) => i >= first).map((i) => rows[i] as Row)
  return rows.slice(0, Math.min(first, 20)).findIndex((row) => isUnknownHeader(row, answers))
}

function chosen(headings: Row, wanted: string): number {
  const plain = (text: string): string => text.normalize().replace(/\s+/g, ' ').trim().toLowerCase()
  const where = (test: (heading: string) => boolean): number[] =>
    headings.flatMap((heading, i) => (test(plain(heading)) ? [i] : []))
  if (/^[1-9]\d*$/.test(wanted) && Number(wanted) <= headings.length) return Number(wanted) - 1
  const exact = where((heading) => heading === plain(wanted))
  const found = exact.length > 0 ? exact : where((heading) => heading.includes(plain(wanted)))
  if (found.length === 1) return found[0] as number
  const list = headings.slice(0, 40).map((heading, i) => `${i + 1} ${quoteEntry(heading)}`)
  const problem = found.length > 1 ? 'Several columns match' : 'There is no column'
  throw new Refusal('', `${problem} ${quoteEntry(wanted)}. The columns are ${list.join(', ')}.`)
}

class Chooser {
  readonly doubts: string[] = []
  private readonly headings: Row
  private readonly all: number[]
  /** Totals and notes have no link, and say nothing about the columns. */
  private readonly rows: readonly Row[]
  constructor(headings: Row, rows: readonly Row[]) {
    this.headings = headings
    this.all = headings.map((_, i) => i)
    this.rows = rows.filter((row) => row.some(hasLink))
  }

  private values(column: number): string[] {
    return this.rows.map((row) => valueIn(row, column)).filter(Boolean)
  }

  private mostly(column: number, test: (value: string) => boolean): boolean {
    return 2 * this.values(column).filter(test).length >= Math.max(1, this.rows.length)
  }

  private says(column: number, ...kinds: HeadingKind[]): boolean {
    return says(this.headings[column] ?? '', ...kinds)
  }

  /** The columns with such a heading that hold something, those that are mostly filled first. */
  private headed(...kinds: HeadingKind[]): number[] {
    const found = this.all.filter((i) => this.says(i, ...kinds) && !this.values(i).some(hasLink))
    const full = found.filter((i) => this.mostly(i, Boolean))
    return full.length > 0 ? full : found.filter((i) => this.values(i).length > 0)
  }

  private label(column: number): string {
    return labelOf(this.headings, column)
  }

  name(id: number | null): number[] {
    const isText = (i: number): boolean => this.values(i).some((value) => /\p{L}/u.test(value))
    const [[full], [first], [last]] = (['full', 'first', 'last'] as const).map((kind) =>
      this.headed(kind).filter(isText),
    ) as [number[], number[], number[]]
    const holdsFirst = (row: Row): boolean =>
      ` ${valueIn(row, full ?? null).replace(',', ' ')} `.includes(
        ` ${valueIn(row, first ?? null)} `,
      )
    // Beside “Vorname”, “Name” is the surname.
    if (
      full !== undefined &&
      (first === undefined || 2 * this.rows.filter(holdsFirst).length > this.rows.length)
    )
      return [full]
    const parts = [first, last ?? full].filter((column) => column !== undefined)
    if (parts.length > 0) return parts
    const mentions = this.headed('mentionsName').filter((i) => !this.says(i, 'otherThing', 'id'))
    const isName = (value: string): boolean =>
      /^[\p{Lu}\p{Lo}][\p{L}\p{M}'’.,\s-]{1,60}$/u.test(value) && !/ \p{Ll}{4}/u.test(value)
    const varies = (i: number): boolean => 2 * new Set(this.values(i)).size > this.rows.length
    const others = this.all.filter(
      (i) => i !== id && !this.says(i, 'otherThing', 'aside', 'feedback'),
    )
    const guess = mentions[0] ?? others.find((i) => this.mostly(i, isName) && varies(i))
    if (guess === undefined) return []
    if (mentions.length !== 1)
      this.doubts.push(`It is not certain that ${this.label(guess)} holds the names.`)
    return [guess]
  }

  /** Microsoft Forms numbers the responses in a first column called “ID”, before two times. */
  private isCounter(column: number): boolean {
    if (!/^(id|number|no|nr)\.?$/i.test(this.headings[column]?.trim() ?? '')) return false
    const isTime = (value: string): boolean => TIMESTAMP.test(value) || /^\d{5}\.\d+$/.test(value)
    const isBeforeTimes =
      /^start time$/i.test(this.headings[1] ?? '') || [1, 2].every((i) => this.mostly(i, isTime))
    return column === 0 && isBeforeTimes && this.mostly(0, (value) => /^\d{1,4}$/.test(value))
  }

  id(): number | null {
    const numbers = [...this.headed('id'), ...this.headed('mentionsId')].filter(
      (i) => !this.isCounter(i),
    )
    const mails = [
      ...this.headed('mail'),
      ...this.all.filter((i) => this.mostly(i, (value) => MAIL.test(value))),
    ]
    const isRowNumber = (i: number): boolean =>
      this.rows.length > 1 && this.values(i).every((value, row) => value === `${row + 1}`)
    const found = [...numbers, ...mails]
    const good = found.find((i) => this.mostly(i, Boolean) && !isRowNumber(i))
    const empty = this.all.find((i) => this.says(i, 'id') && this.values(i).length === 0)
    return good ?? found[0] ?? empty ?? null
  }

  link(task: Task, hasHeader: boolean): number | null {
    if (!hasHeader && this.rows.every((row) => row.filter(hasLink).length === 1)) return null
    const candidates = this.all.flatMap((column) => {
      const links = new Set(this.values(column).flatMap(linksIn))
      if (links.size === 0 && !this.says(column, 'onlyAnswer')) return []
      const work = [...links].filter((link) => !task.isHandedOut(link))
      const isFeedback = this.says(column, 'feedback')
      const rank = [
        !isFeedback,
        work.slice(0, LINKS_SAMPLED).some((link) => task.fits(link)),
        this.says(column, 'answer', 'onlyAnswer') || !this.says(column, 'aside'),
        work.length,
      ].map(Number)
      return [{ column, rank, isFeedback, hasWork: work.length > 0 }]
    })
    const [best, ...others] = candidates.sort(
      (a, b) => b.rank.map((value, i) => value - (a.rank[i] ?? 0)).find(Boolean) ?? 0,
    )
    if (best?.isFeedback)
      this.doubts.push(`Only ${this.label(best.column)} holds links, and it may be feedback.`)
    if (best && isHeading(this.headings[best.column] ?? ''))
      this.doubts.push(
        `The links stand under ${this.label(best.column)}, so the header may not fit the rows. Check the columns of names and ids.`,
      )
    const rivals = others.filter(({ hasWork }) => hasWork).map(({ column }) => this.label(column))
    if (rivals.length > 0) this.doubts.push(`The links in ${rivals.join(' and ')} were not marked.`)
    return best?.column ?? null
  }
}

export function chooseColumns(
  header: Row | undefined,
  rows: readonly Row[],
  choice: ColumnChoice,
  task: Task,
): { readonly columns: Columns; readonly doubts: readonly string[] } {
  const width = header?.length ?? rows.reduce((most, row) => Math.max(most, row.length), 0)
  const headings = header ?? Array.from({ length: width }, () => '')
  const chooser = new Chooser(headings, rows)
  const wanted = (column?: string): number | undefined =>
    column === undefined ? undefined : chosen(headings, column)
  const id = choice.id === NO_COLUMN ? null : (wanted(choice.id) ?? chooser.id())
  const name =
    choice.name?.map((each) => chosen(headings, each)) ?? (header ? chooser.name(id) : [])
  const link = wanted(choice.link) ?? chooser.link(task, header !== undefined)
  return { columns: { headings, name, id, link }, doubts: chooser.doubts }
}

export function columnsSentence({ headings, name, id, link }: Columns): string {
  const label = (column: number): string => labelOf(headings, column)
  const nameless = headings.some(isHeading)
    ? 'No column has names.'
    : 'The first text of each row is taken as its name.'
  return [
    name.length > 0 ? `Names are in ${name.map(label).join(' and ')}.` : nameless,
    ...(id === null ? [] : [`Ids are in ${label(id)}.`]),
    link === null ? 'Links may be anywhere in a row.' : `Links are in ${label(link)}.`,
  ].join(' ')
}
