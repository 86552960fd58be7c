/** A Gantt chart whose rows are not lanes: stages, job slots, the phases of a migration. */
import type { FigureSource, GanttBar, Tone } from './figure.ts'

interface Instant {
  readonly index: number
  readonly time: number
}
interface Bar extends GanttBar {
  readonly index: number
  readonly row: string
  to: number
}

/** A shorter gap, as a share of the chart's width, has no room for a label, and is mostly spent on messages. */
const IDLE_SHARE = 1 / 24

/** Labels the long gaps before, between and after a row's bars, except the gap after a failure. */
export function withIdleTime(source: FigureSource): FigureSource {
  return (now) => {
    const chart = source(now)
    if (chart.type !== 'gantt') return chart
    const shortest = (Math.max(chart.to, now.time) - chart.from) * IDLE_SHARE
    const idle = (from: number, to = now.time): GanttBar[] =>
      to - from > shortest ? [{ from, to, label: 'idle', tone: 'plain' }] : []
    const rows = chart.rows.map((row) => ({
      ...row,
      bars: [
        ...idle(chart.from, row.bars[0]?.from),
        ...row.bars.flatMap((bar, i, bars) =>
          bar.tone === 'loss' ? [bar] : [bar, ...idle(bar.to, bars[i + 1]?.from)],
        ),
      ],
    }))
    return { ...chart, rows }
  }
}

/** Call `begin` and `end` in trace order. A row has one open bar at a time. */
export class Schedule {
  private readonly rows: Set<string>
  private readonly machineOf: ((row: string) => string | undefined) | undefined
  private readonly bars: Bar[] = []
  private readonly open = new Map<string, Bar>()

  /** `machineOf` names the machine of a row whose label does not. */
  constructor(rows: Iterable<string>, machineOf?: (row: string) => string | undefined) {
    this.rows = new Set(rows)
    this.machineOf = machineOf
  }

  begin(at: Instant, row: string, label: string, tone: Tone = 'strong'): void {
    this.end(at, row)
    const bar = { index: at.index, row, from: at.time, to: Number.POSITIVE_INFINITY, label, tone }
    this.bars.push(bar)
    this.open.set(row, bar)
  }

  end({ time }: Instant, row: string): void {
    const bar = this.open.get(row)
    if (bar) bar.to = time
    this.open.delete(row)
  }

  /** Scrolls so that about `inView` bars are visible. */
  figure(title: string, inView: number): FigureSource {
    return (now) => {
      const recent = now.past(this.bars, 10 * inView)
      const from = recent.at(-inView)?.from ?? 0
      const rows = new Map<string, Bar[]>([...this.rows].map((row) => [row, []]))
      for (const bar of recent)
        if (bar.to >= from) rows.set(bar.row, [...(rows.get(bar.row) ?? []), bar])
      const to = from === 0 ? now.until || (this.bars.slice(0, inView).at(-1)?.from ?? 0) : now.time
      return {
        type: 'gantt',
        title,
        from,
        to,
        rows: [...rows].map(([label, bars]) => ({ label, bars, machine: this.machineOf?.(label) })),
      }
    }
  }
}
