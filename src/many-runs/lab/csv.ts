/** Comma-separated values with plain line ends, in which no text can become a spreadsheet's formula. */
import Papa from 'papaparse'

export type Cell = string | number | boolean | null

/** Papa Parse's own pattern misses a text of several lines. */
const FORMULA = /^[=+\-@\t\r]/

/**
 * In many countries a spreadsheet splits at semicolons, and then ignores the quotes around most of our cells.
 * So `Eve;=1+41` would give it the cell `=1+41`, and is written as `Eve;'=1+41`.
 */
const BEFORE_INNER_FORMULA = /[;\t\r\n](?="*[=+\-@])/g

const escaped = (cell: Cell): Cell =>
  typeof cell === 'string' ? cell.replace(BEFORE_INNER_FORMULA, "$&'") : cell

export function csv(head: readonly string[], rows: readonly (readonly Cell[])[]): string {
  const cells = [head, ...rows].map((row) => row.map(escaped))
  return `${Papa.unparse(cells, { newline: '\n', escapeFormulae: FORMULA })}\n`
}
