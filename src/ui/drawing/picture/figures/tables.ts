/** Tables and grids of cells. */

import {
  type Chip,
  chipText,
  chipTone,
  type Grid,
  type Table,
} from '../../../../analysis/lesson/figure.ts'
import { pushTo } from '../../../../analysis/lesson/sorted.ts'
import { sum } from '../../../../base/arithmetic.ts'
import { type Box, boxAround, growBox } from '../sketch.ts'
import { fits, widest } from '../text.ts'
import {
  type Canvas,
  drawHeading,
  drawRowLabels,
  type Growing,
  keep,
  labelColumn,
  noteOmitted,
  withLegend,
} from './parts.ts'

const MOST_RESERVED = 8

/** A table that leaves out rows, or may leave out columns, shows its latest part and reserves nothing. */
function finalRows({ rows, final }: Growing<Table>, shown: number): Table['rows'] {
  const isSmall = final?.rows.every(({ cells }) => cells.length <= MOST_RESERVED)
  return final && isSmall && shown === rows.length ? final.rows : []
}

const columnWidth = (heading: string, rows: Table['rows'], index: number): number =>
  Math.max(32, widest([heading, ...rows.map(({ cells }) => chipText(cells[index] ?? ''))], 11) + 14)

export function drawTable(canvas: Canvas, table: Growing<Table>): void {
  const { sketch, box, highlights } = canvas
  const header = table.columns ? 24 : 0
  if (lacksRoom(canvas, table, header)) return
  const heading = (column: number): string => table.columns?.[column] ?? ''
  const match = (row: string, cell: Chip = ''): string[] => highlights.of(chipText(cell), row)
  const rows = keep(
    table.rows,
    (box.height - header) / 20,
    ({ label, cells }) =>
      highlights.ofName(label).length > 0 || cells.some((cell) => match(label, cell).length > 0),
  )
  const measured = [...rows, ...finalRows(table, rows.length)]
  const labels = measured.map(({ label }) => label)
  const all = Array.from(
    { length: Math.max(table.columns?.length ?? 0, ...measured.map(({ cells }) => cells.length)) },
    (_, index) => ({
      index,
      width: columnWidth(heading(index), measured, index),
      isWanted:
        highlights.ofName(heading(index)).length > 0 ||
        rows.some(({ label, cells }) => match(label, cells[index]).length > 0),
    }),
  )
  let columns = keep(all, box.width / 32, ({ isWanted }) => isWanted)
  const needed = (): number => columns.reduce((sum, { width }) => sum + width, 0)
  // The labels may take the room that the cells do not need.
  const left = labelColumn(canvas, labels, Math.max(0.35, 1 - (needed() + 1) / box.width))
  while (columns.length > 1 && needed() > box.width - left)
    columns = keep(columns, columns.length - 1, ({ isWanted }) => isWanted)
  // Equal columns, where they fit, suggest no difference that is not there.
  const even = Math.max(0, ...columns.map((column) => column.width))
  if (even * columns.length <= box.width - left)
    columns = columns.map((column) => ({ ...column, width: even }))
  const stretch = Math.min(3, (box.width - left) / needed())
  const pitch = Math.min(52, (box.height - header) / rows.length)
  const top = box.y + (box.height - header - pitch * rows.length) / 3
  const y = (row: number): number => top + header + (row + 0.5) * pitch
  const centred = { ...box, x: box.x + (box.width - left - stretch * needed()) / 2 }
  drawRowLabels({ ...canvas, box: centred }, rows, table.rows, y, left, pitch)
  let x = centred.x + left
  for (const column of columns) {
    const width = column.width * stretch
    if (header)
      drawHeading(
        canvas,
        boxAround([x + width / 2, top + 10], width - 4, 18),
        heading(column.index),
      )
    rows.forEach(({ label, cells }, i) => {
      const cell = cells[column.index]
      const place = boxAround([x + width / 2, y(i)], width - 5, pitch * 0.82)
      sketch.keyed(`cell ${label} ${column.index}`, () => {
        if (cell) sketch.chip(place, chipText(cell), chipTone(cell), match(label, cell))
        else sketch.rect(place, { stroke: 'line', weight: 1 })
      })
      placeCell(canvas, cell, place, `${label} ${heading(column.index)}`.trim())
    })
    x += width
  }
  noteOmitted(canvas, rows.length, table.rows.length, 'rows')
  noteOmitted(canvas, columns.length, all.length, 'columns')
  sketch.drawn.push(
    columns.length < all.length ? inColumns(table, rows, columns) : { ...table, rows },
  )
}

function inColumns(table: Table, rows: Table['rows'], shown: readonly { index: number }[]): Table {
  const { columns } = table
  return {
    type: 'table',
    ...(columns && { columns: shown.map(({ index }) => columns[index] ?? '') }),
    rows: rows.map((row) => ({ ...row, cells: shown.map(({ index }) => row.cells[index] ?? '') })),
  }
}

function placeCell({ live }: Canvas, cell: Chip | undefined, place: Box, name: string): void {
  if (typeof cell === 'object') live.placeRecord(cell.record, place, `${name}: ${cell.text}`)
}

const SHADES = 16

export function drawGrid(whole: Canvas, { columns, cells, legend = [] }: Grid): void {
  const { sketch, box, highlights } = withLegend(whole, legend)
  const chips = cells.filter((cell) => typeof cell !== 'number')
  const texts = chips.map(chipText).filter(Boolean)
  if (
    whole.lacks(
      Math.max(300, columns * (widest(texts, 14) + 14)),
      whole.box.height -
        box.height +
        Math.ceil(cells.length / columns) * (texts.length > 0 ? 28 : 2),
    )
  )
    return
  const height = Math.min(
    52,
    box.height / Math.ceil(cells.length / columns),
    texts.length > 0 ? 52 : box.width / columns,
  )
  const width = Math.min(
    box.width / columns,
    texts.length > 0 ? Math.max(height, widest(texts, 15) + 20) : height,
  )
  const left = box.x + (box.width - columns * width) / 2
  const top = box.y + (box.height - Math.ceil(cells.length / columns) * height) / 2
  // One path for each shade keeps an image of thousands of pixels cheap.
  const pixels = new Map<number, string[]>()
  cells.forEach((cell, i) => {
    const place = {
      x: left + (i % columns) * width,
      y: top + Math.floor(i / columns) * height,
      width,
      height,
    }
    if (typeof cell === 'number')
      pushTo(
        pixels,
        Math.round(cell * SHADES),
        `M${place.x} ${place.y}h${width}v${height}h${-width}z`,
      )
    else {
      const text = chipText(cell)
      sketch.chip(
        growBox(place, -Math.min(2, height / 10)),
        height >= 15 && fits(text, width - 12) ? text : '',
        chipTone(cell),
        highlights.of(text),
        2,
      )
    }
  })
  for (const [shade, squares] of pixels)
    sketch.path(squares.join(''), { fill: 'ink', opacity: shade / SHADES })
  sketch.drawn.push({ type: 'grid', columns, cells, legend })
}

function lacksRoom(canvas: Canvas, table: Table, header: number): boolean {
  const count = Math.max(table.columns?.length ?? 0, ...table.rows.map(({ cells }) => cells.length))
  if (canvas.lacks(32 * count, header + 32 * table.rows.length)) return true
  const natural = Array.from(
    { length: count },
    (_, i) =>
      widest(
        [table.columns?.[i] ?? '', ...table.rows.map(({ cells }) => chipText(cells[i] ?? ''))],
        14,
      ) + 18,
  )
  const labels =
    widest(
      table.rows.map(({ label }) => label),
      14,
    ) + 16
  return canvas.lacks(Math.max(labels / 0.35, labels + sum(natural)), 0)
}
