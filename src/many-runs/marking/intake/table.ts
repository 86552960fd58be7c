/** Reads an exported spreadsheet or pasted text as rows of cells. */
import Papa from 'papaparse'
import { isHeading } from './headings.ts'
import type { Budget } from './limits.ts'

const DELIMITERS = ['\t', ';', ',', '|']
const LINES_SAMPLED = 200
const CELLS_SAMPLED = 500
const STRAY_QUOTES_MAX = 50

export type Row = readonly string[]

export interface Table {
  /** Without empty rows. */
  readonly rows: readonly Row[]
  /** What separated the cells, and may therefore have split a link. */
  readonly delimiter: string
  readonly sheet?: string
  /** A hidden sheet has no rows. */
  readonly isHidden?: boolean
}

export const filledCells = (row: Row): string[] => row.map((cell) => cell.trim()).filter(Boolean)

/** The library's own guess counts fields, so a title row or commas in names and links mislead it. */
function delimiterOf(text: string): string {
  const lines = text.split('\n', LINES_SAMPLED)
  const scoreOf = (delimiter: string): number =>
    lines.reduce((score, line) => {
      const cells = line
        .split(delimiter, CELLS_SAMPLED)
        .map((cell) => cell.replaceAll('"', '').trim())
      if (cells.length < 2) return score
      if (cells.some(isHeading)) return score + 2 * LINES_SAMPLED
      return score + (cells.some((cell) => /^<?(https?:|file:|#s=)[^\t;|]*$/.test(cell)) ? 2 : 0)
    }, 0)
  const scores = DELIMITERS.map(scoreOf)
  return DELIMITERS[scores.indexOf(Math.max(...scores))] as string
}

/** Counts lines and cells before the parser allocates them. */
function filledLines(text: string, budget: Budget): string {
  const lines: string[] = []
  for (const [, line = ''] of text.matchAll(/([^\r\n]*)(?:\r\n?|\n|$)/g)) {
    budget.spend('lines')
    if (!/[^\s,;|`]/.test(line)) continue
    budget.spend('filledLines')
    lines.push(line)
  }
  return lines.join('\n')
}

export function readTable(input: string, budget: Budget): Table {
  // Some exports begin with the start of the data URL from which they were saved.
  let text = filledLines(input.replace(/^\ufeff*(data:text\/csv[\w;=-]*,)?/, ''), budget)
  const delimiter = delimiterOf(text)
  for (let at = text.indexOf(delimiter); at >= 0; at = text.indexOf(delimiter, at + 1))
    budget.spend('cells')
  for (let repairs = 0; ; repairs++) {
    const fastMode = repairs === STRAY_QUOTES_MAX
    const { data, errors } = Papa.parse<string[]>(text, { delimiter, newline: '\n', fastMode })
    const afterQuote = errors.find(({ type }) => type === 'Quotes')?.index
    if (afterQuote === undefined)
      return { rows: data.filter((row) => filledCells(row).length > 0), delimiter }
    // A quotation mark that is never closed would swallow the rows below it.
    text = `${text.slice(0, afterQuote - 1)} ${text.slice(afterQuote)}`
  }
}
