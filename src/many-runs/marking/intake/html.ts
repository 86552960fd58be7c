/** The text, links, title and tables of an HTML page. Nothing in it is loaded or run. */
import { Parser } from 'htmlparser2'
import type { Budget } from './limits.ts'
import { hasLink } from './links.ts'
import { withoutFilters } from './mail-filters.ts'
import { filledCells, type Table } from './table.ts'

const BLOCKS = /^(p|div|br|li|tr|td|th|h\d|pre|blockquote)$/

export interface Page {
  readonly title: string
  /** A link's target stands before its label. */
  readonly text: string
  readonly tables: readonly Table[]
}

export const isHtml = (text: string): boolean =>
  /^\s*(<\?xml[^>]*>\s*)?<(!doctype html|html|head|body|meta|table|!--)/i.test(text)

export function readHtml(html: string, budget: Budget): Page {
  const page = { title: '', text: '' }
  const tables: string[][][] = []
  let inside = ''
  let depth = 0
  let row: string[] | null = null
  const add = (text: string): void => {
    page.text += text
    if (row?.length) row[row.length - 1] += text
  }
  /** For each column, the number of the last row that a merged cell reaches. */
  let merged: number[] = []
  const repeatMerged = (): void => {
    const rows = tables.at(-1) ?? []
    while (row && (merged[row.length] ?? 0) >= rows.length) {
      const text = rows.at(-2)?.[row.length] ?? ''
      budget.spend('cells')
      budget.spend('characters', text.length)
      row.push(text)
    }
  }
  new Parser({
    onopentag(name, { href, content, rowspan }) {
      budget.spend('cells')
      // LibreOffice exports a cell's comment as an element.
      if (['title', 'script', 'style', 'comment'].includes(name)) inside = name
      if (name === 'table' && ++depth === 1) {
        tables.push([])
        merged = []
      }
      if (name === 'tr' && depth === 1) {
        row = []
        tables.at(-1)?.push(row)
      }
      if (/^t[dh]$/.test(name) && depth === 1 && row) {
        repeatMerged()
        merged[row.length] = (tables.at(-1)?.length ?? 0) + Number(rowspan ?? 1) - 1
        row.push('')
      }
      const target = withoutFilters((name === 'meta' ? content : href) ?? '')
      if (!inside && hasLink(target)) add(` ${target.replace(/^\d+; *url=/i, '')} `)
    },
    ontext(text) {
      if (inside === 'title') page.title += text
      else if (!inside) add(text.replaceAll('\u00a0', ' '))
    },
    onclosetag(name) {
      if (name === inside) inside = ''
      if (name === 'tr' && depth === 1) repeatMerged()
      if (BLOCKS.test(name)) add('\n')
      if (name === 'table' && --depth === 0) row = null
    },
  }).end(html)
  return {
    title: page.title.trim(),
    text: withoutFilters(page.text),
    tables: tables.map((rows) => ({
      rows: rows
        .map((cells) => cells.map((cell) => withoutFilters(cell.trim())))
        .filter((cells) => filledCells(cells).length > 0),
      delimiter: '\t',
    })),
  }
}
