/** A table of what the disks held after each write and each fault. */
import type { Chip, FigureSource, RecordIndex } from '../../../analysis/api.ts'
import { chipText, chipTone, countWhile, NONE, pushTo } from '../../../analysis/api.ts'

const ROWS_SHOWN = 10
/** As wide as the longest label, so that the columns stay in place. */
const BLANK_LABEL = ' '.repeat(27)

interface Row {
  readonly index: RecordIndex
  readonly label: string
  /** Where its write ends; NONE if it never does. */
  readonly end: RecordIndex
  /** The column that it writes, which is marked even if the value stays the same. */
  readonly target?: string | undefined
  /** The crash that interrupts it. */
  crash?: RecordIndex
}

/** Add rows, and set each column, in trace order. A row includes the changes up to the next row. */
export class DiskHistory {
  private readonly rows: Row[] = [{ index: -1, label: 'start', end: 0 }]
  private readonly columns = new Map<string, { index: RecordIndex; chip: Chip }[]>()

  addRow(index: RecordIndex, label: string, end: RecordIndex = index, target?: string): void {
    const last = this.rows.at(-1)
    // Writes that overlap share a row, because neither has changed its copy when the other begins.
    if (target && last?.target && last.crash === undefined && last.end > index)
      this.rows[this.rows.length - 1] = { ...last, label: 'write both', end, target: undefined }
    else this.rows.push({ index, label, end, target })
  }

  /** A crash during a write shares its row, which would otherwise look like a write without effect. */
  addCrash(index: RecordIndex): void {
    const last = this.rows.at(-1)
    if (last && last.crash === undefined && (last.end === NONE || last.end > index))
      last.crash = index
    else this.addRow(index, 'crash')
  }

  /** Record 0 sets the initial value. */
  set(index: RecordIndex, column: string, chip: Chip): void {
    pushTo(this.columns, column, { index: index === 0 ? -1 : index, chip })
  }

  /** The same table with blank rows for what is to come, so that it keeps its size as it fills. */
  sheet(title: string, columns: readonly string[], length: number, since?: number): FigureSource {
    // Only the column that a write changes tells whether it has had an effect, even if that column is not shown.
    const targets = this.rows.flatMap(({ target }) => target ?? [])
    const source = this.figure(title, [...new Set([...columns, ...targets])], since, length)
    const blank = () => ({ label: BLANK_LABEL, cells: columns.map(() => '') })
    return (now) => {
      const table = source(now)
      if (table.type !== 'table') return table
      // A write gets its row when it has had an effect, or has been interrupted.
      const rows = table.rows
        .filter(
          ({ label, cells }) => label.endsWith('crash') || !cells.map(chipTone).includes('pending'),
        )
        .map((row) => ({ ...row, cells: row.cells.slice(0, columns.length) }))
      return { ...table, columns, rows: Array.from({ length }, (_, i) => rows[i] ?? blank()) }
    }
  }

  /** With `since`, one row stands for all that happened before that record. */
  figure(
    title: string,
    columns: readonly string[],
    since?: RecordIndex,
    most = ROWS_SHOWN,
  ): FigureSource {
    const rowsAt = (prefix: number): Row[] =>
      since === undefined
        ? this.rows
        : [
            { index: Math.min(since, prefix - 1), label: 'before', end: 0 },
            ...this.rows.filter(({ index }) => index > since),
          ]
    const before = (column: string, end: RecordIndex): Chip | undefined => {
      const changes = this.columns.get(column) ?? []
      return changes[countWhile(changes, ({ index }) => index < end) - 1]?.chip
    }
    return (now) => ({
      type: 'table',
      title,
      columns,
      rows: now
        .past(rowsAt(now.prefix), most)
        .map(({ index, label, end, target, crash = now.prefix }, i, rows) => ({
          label: crash < now.prefix ? `${label}, crash` : label,
          cells: columns.map((column) => {
            const chip = before(column, rows[i + 1]?.index ?? now.prefix) ?? ''
            const text = chipText(chip)
            if (chipTone(chip) === 'loss') return chip
            if (text !== chipText(before(column, index) ?? text)) return { text, tone: 'strong' }
            const hasCrashed = label === 'crash' || crash < now.prefix
            if (column !== target) return { text, tone: hasCrashed ? 'muted' : 'plain' }
            if (hasCrashed) return { text: `still ${text}`, tone: 'pending' }
            return { text, tone: end !== NONE && end < now.prefix ? 'strong' : 'pending' }
          }),
        })),
    })
  }
}
