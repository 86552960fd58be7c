/** Finds the students and their links in a table. */
import {
  type ColumnChoice,
  type Columns,
  chooseColumns,
  headerIndex,
  labelOf,
  type Task,
  TIMESTAMP,
  valueIn,
} from './columns.ts'
import type { Entry } from './entry.ts'
import { isHeading, says } from './headings.ts'
import { OverLimit, STUDENTS_MAX, TOO_MANY_ROWS } from './limits.ts'
import { ADDRESS, hasAddress, hasLink, linksIn, withWholeLinks } from './links.ts'
import { isSummary } from './summary-rows.ts'
import { filledCells, type Row, type Table } from './table.ts'

const TASK_LABEL =
  /^(the |original )?(task|challenge|exercise|assignment|question|problem|homework|aufgabe)\b/i

export interface ReadRows {
  readonly entries: readonly Entry[]
  /** Rows that are not students'. */
  readonly others: readonly Row[]
  readonly columns: Columns
  readonly doubts: readonly string[]
}

function firstText(row: Row): string {
  const starts = row.map((cell) => cell.split(ADDRESS, 1)[0]?.replace(/[\s:,;]+$/, '') ?? '')
  // A comma in a damaged link makes its remainder a cell.
  const texts = filledCells(starts).filter(
    (text) => !/[!~]\w+=/.test(text) && !TIMESTAMP.test(text),
  )
  const words = texts.filter((text) => /\p{L}/u.test(text))
  // “Li, Bo” is two cells.
  const isSplit = words.length === 2 && !/[\s@]/.test(words.join(''))
  return isSplit ? words.join(', ') : (words[0] ?? texts[0] ?? '')
}

function answerIn(
  row: Row,
  { headings, link }: Columns,
  task: Task,
): Pick<Entry, 'links' | 'doubts'> {
  if (link === null) return { links: linksIn(row.join('\t')), doubts: [] }
  const links = linksIn(row[link] ?? '')
  const hasWork = (its: string[]): boolean => its.some((each) => !task.isHandedOut(each))
  if (hasWork(links)) return { links, doubts: [] }
  // A delimiter in a name, or a cell that was left out, moves the link.
  const moved = link + row.length - headings.length
  const isFeedback = (column: number): boolean => says(headings[column] ?? '', 'feedback')
  if (links.length === 0 && hasLink(row[moved] ?? '') && !isFeedback(moved))
    return {
      links: linksIn(row[moved] ?? ''),
      doubts: [
        `This row has ${row.length} cells and the header ${headings.length}, so its name and id may be wrong.`,
      ],
    }
  const other = row.findIndex((cell, i) => hasWork(linksIn(cell)) && !isFeedback(i))
  return {
    links,
    doubts: other < 0 ? [] : [`A link in ${labelOf(headings, other)} was not marked.`],
  }
}

export function readRows(table: Table, choice: ColumnChoice, task: Task): ReadRows {
  if (table.rows.filter((row) => row.some(hasLink)).length > 2 * STUDENTS_MAX)
    throw new OverLimit(TOO_MANY_ROWS)
  const all = withWholeLinks(table)
  const headerAt = headerIndex(all, task)
  const header = all[headerAt]
  const rows = all.slice(headerAt + 1).filter((row) => row.join() !== header?.join())
  const { columns, doubts } = chooseColumns(header, rows, choice, task)
  const [numberAt = null, timeAt = null] = (['attempt', 'time'] as const).map((kind) =>
    columns.headings.findIndex((heading) => heading.length < 40 && says(heading, kind)),
  )
  const firstLink = rows.findIndex((row) => row.some(hasLink))
  const lastLink = rows.findLastIndex((row) => row.some(hasLink))
  const entries: Entry[] = []
  const others = all.slice(0, Math.max(0, headerAt))
  const isFreeText = (header?.length ?? 1) === 1
  const isUnnamed = columns.name.length === 0 && !columns.headings.some(isHeading)
  let heldName = ''
  rows.forEach((row, i) => {
    const id = valueIn(row, columns.id)
    const parts = filledCells(columns.name.map((column) => valueIn(row, column)))
    const name = isUnnamed ? firstText(row) : parts.join(' ') || id
    const answer = answerIn(row, columns, task)
    const isLine = row.length === 1 && !hasAddress(row)
    const isInFooter = header !== undefined && i > lastLink
    const followsSummary = i > 0 && others.at(-1) === rows[i - 1]
    const isTask =
      !id &&
      TASK_LABEL.test(heldName || name) &&
      answer.links.length > 0 &&
      answer.links.every(task.isHandedOut)
    const isOther =
      isTask ||
      (isLine && i < firstLink && !header) ||
      (!hasAddress(row) &&
        isSummary({ cells: filledCells(row), name, id, isInFooter, followsSummary }))
    // In pasted text, a name may stand on the line above its link.
    const isNameLine = isLine && isFreeText && rows[i + 1]?.[0]?.trim().search(ADDRESS) === 0
    if (!isNameLine && isOther) others.push(row)
    else if (!isNameLine) {
      const order = { number: valueIn(row, numberAt), time: valueIn(row, timeAt) }
      entries.push({ name: heldName || name, id, ...answer, ...order })
    }
    heldName = isNameLine ? name : ''
    if (Math.max(entries.length, others.length) > STUDENTS_MAX) throw new OverLimit(TOO_MANY_ROWS)
  })
  return { entries, others, columns, doubts }
}

/** For text without columns. */
export const linesWithLinks = (table: Table): Entry[] =>
  withWholeLinks(table)
    .filter((row) => row.some(hasLink))
    .map((row) => ({ name: firstText(row), id: '', links: linksIn(row.join('\t')), doubts: [] }))
