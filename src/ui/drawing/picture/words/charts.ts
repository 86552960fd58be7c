/** The figures of cells and numbers, in words. */
import {
  type Bars,
  type CellRange,
  type Code,
  chipText,
  chipTone,
  type Gantt,
  type GanttBar,
  type Grid,
  type Marker,
  type Plot,
  type Slots,
  type Table,
} from '../../../../analysis/lesson/figure.ts'
import { count, length, moment } from '../../../../analysis/wording/numbers.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { joinWithAnd } from '../../../../base/words.ts'
import { short, totalOf } from '../figures/charts.ts'
import { type Block, EMPTY, joined, list, named, sentence, withDetails } from './blocks.ts'
import { chipWords, LOOKS, looksAmong, looksOfChips } from './looks.ts'

/** A line of a plot is told by this many points at most. */
const MOST_POINTS = 12
/** A chart with a longer row begins with a summary. */
const BARS_WITHOUT_SUMMARY = 6

/** `a, a, a, b` is `a × 3, b`. */
function counted(texts: readonly string[]): string[] {
  const runs: [text: string, times: number][] = []
  for (const text of texts) {
    const last = runs.at(-1)
    if (last?.[0] === text) last[1]++
    else runs.push([text, 1])
  }
  return runs.flatMap(([text, times]) =>
    times > (text === EMPTY ? 1 : 3) ? `${text} × ${times}` : Array(times).fill(text),
  )
}

const cellsWords = (cells: readonly string[]): string =>
  cells.every((cell) => cell === EMPTY) ? EMPTY : counted(cells).join(', ')

export function tableWords({ columns, rows }: Table): Block[] {
  const look = looksOfChips(rows.flatMap(({ cells }) => cells))
  const used = rows.findLastIndex(({ label, cells }) => label.trim() || cells.some(chipText)) + 1
  const words = rows
    .slice(0, used)
    .map(({ label, cells }) => [label, ...cells.map((cell) => chipWords(cell, look))])
  return [
    ...(columns
      ? [{ columns: ['', ...columns], rows: words }]
      : list(words.map(([label, ...cells]) => joined([label, counted(cells).join(', ')], ': ')))),
    ...(used < rows.length
      ? [`The table ends with ${count(rows.length - used, 'empty row')}.`]
      : []),
  ]
}

export function gridWords({ columns, cells, legend = [] }: Grid): Block[] {
  const chips = cells.filter((cell) => typeof cell !== 'number')
  const size = `${count(cells.length, 'cell')} in rows of ${columns}`
  if (chips.length < cells.length) {
    const shaded = cells.filter((cell) => typeof cell === 'number' && cell > 0).length
    return [`An image of ${size}, of which ${shaded} are shaded.`]
  }
  const look = looksOfChips(chips)
  const words = chips.map((chip) => {
    const key = legend.find((entry) => chipTone(entry) === chipTone(chip))
    if (!key) return chipWords(chip, look)
    return chipText(chip) ? withDetails(chipText(chip), chipText(key)) : chipText(key)
  })
  return [
    ...named(size, counted(words)),
    ...named(
      'In all',
      legend.map(
        (key) =>
          `${chips.filter((chip) => chipTone(chip) === chipTone(key)).length} ${chipText(key)}`,
      ),
    ),
  ]
}

export function slotsWords({ rows, columns = [], frame, legend }: Slots): Block[] {
  const look = looksOfChips(rows.flatMap(({ cells }) => cells))
  const place = (cell: number): string =>
    columns[cell] ? `column ${columns[cell]}` : `cell ${cell + 1}`
  const range = ({ label, from, to }: CellRange): string =>
    `${label || 'outlined'}: ${from === to ? place(from) : `${place(from)} to ${place(to)}`}`
  const words = rows.map(({ label = '', cells }) => [
    label,
    ...cells.map((cell) => (cell === null ? 'gap' : chipWords(cell, look))),
  ])
  const notes = rows.map(({ outlines = [], captions = [], pointers = [], cursor }) => [
    ...[...outlines, ...captions].filter(({ from, to }) => from <= to).map(range),
    ...pointers.map(({ label, at }) => `${label || 'a pointer'} points at ${place(at)}`),
    ...(cursor ? [cursor.label] : []),
  ])
  const lineOf = ([label, ...cells]: string[], i: number): string =>
    joined([label, [cellsWords(cells), ...(notes[i] ?? [])].join('; ')], ': ')
  const framed = rows.slice(frame?.from, (frame?.to ?? -1) + 1).map(({ label = '' }) => label)
  const filled = words.map((row) => [...row, ...columns.slice(row.length - 1).map(() => EMPTY)])
  return [
    ...(columns.length > 0
      ? [
          { columns: ['', ...columns], rows: filled },
          ...rows.flatMap(({ label }, i) => named(label || `Row ${i + 1}`, notes[i] ?? [], '; ')),
        ]
      : list(words.map(lineOf))),
    ...named(`Inside the frame “${frame?.label ?? ''}”`, framed),
    ...(legend ? [sentence(legend)] : []),
  ]
}

const markerWords = ({ label, at }: Marker): string => `A line marks ${label} at ${short(at)}.`

export function barsWords({ rows, unit, unmeasured, markers = [] }: Bars): Block[] {
  const lines = rows.map((row) => {
    const parts = row.parts.map(({ text, label, value }) => {
      const name = text && label && text !== label ? withDetails(text, label) : (text ?? label)
      return name && (unmeasured ? name : `${name}: ${short(value)}`)
    })
    const total = unmeasured ? 'not known yet' : `${short(totalOf(row))} ${unit}`
    return withDetails(`${row.label}: ${total.trim()}`, ...parts)
  })
  return [...list(lines), ...markers.map(markerWords)]
}

export function plotWords({ x, y, series }: Plot): Block[] {
  const lines = series.map(({ label, points, details }) => {
    const step = Math.max(1, (points.length - 1) / (MOST_POINTS - 1))
    const told = new Set(Array.from({ length: MOST_POINTS }, (_, i) => Math.round(i * step)))
    const values = points.flatMap(([at, value], i) => {
      const [least = value, most = value] = details?.[i]?.range ?? []
      const range = least < most && `from ${short(least)} to ${short(most)}`
      const text = `${short(value)} at ${short(at)}`
      return told.has(i) ? withDetails(text, range, details?.[i]?.hollow && 'hollow') : []
    })
    const sample = values.length < points.length && `${values.length} of its points`
    return joined([withDetails(label, sample).trim(), values.join('; ') || 'no points'], ': ')
  })
  return [
    `A plot of ${y.label} over ${x.label}.`,
    ...list(lines),
    ...[...(x.markers ?? []), ...(y.markers ?? [])].map(markerWords),
  ]
}

/** A bar that goes on as a strip is one shape with it, and the strip has the whole length. */
const withoutStems = (bars: readonly GanttBar[]): GanttBar[] =>
  bars.filter(
    ({ part, from, label }) =>
      part === 'strip' ||
      !bars.some((each) => each.part === 'strip' && each.from === from && each.label === label),
  )

const nameOf = ({ label, name = '' }: GanttBar): string => label || name

/** The first instant at which the most rows have a bar. Idle time is no bar, and bars that only touch do not overlap. */
function overlapWords(
  rows: Gantt['rows'],
  now: number,
  grain: number,
  time: (ns: number) => string,
): string[] {
  const busy = rows.map(({ label, bars }) => ({
    label,
    bars: bars.filter(({ tone }) => tone !== 'plain' && tone !== 'muted'),
  }))
  const rowsAt = (ns: number): string[] =>
    busy
      .filter(({ bars }) =>
        bars.some(({ from, to }) => from <= ns && Math.min(to, now) > ns + grain),
      )
      .map(({ label }) => label)
  const [[at = 0, most = []] = []] = busy
    .flatMap(({ bars }) => bars.map(({ from }) => [from, rowsAt(from)] as const))
    .sort(([a, one], [b, other]) => other.length - one.length || a - b)
  if (most.length > 1) return [`At ${time(at)}, the bars of ${joinWithAnd(most)} overlap`]
  const isWhole = busy.every(({ bars }, i) => bars.length === rows[i]?.bars.length)
  return isWhole && rows.length > 1 ? ['No two rows have a bar at the same time'] : []
}

export function ganttWords({ rows, from, to: now, origin = 0, markers = [] }: Gantt): Block[] {
  // Nobody can read a chart to less than a thousandth of its width.
  const grain = 10 ** Math.floor(Math.log10(Math.max(1, (now - from) / 1000)))
  const rounded = (ns: number): number => Math.round(ns / grain) * grain
  const time = (ns: number): string => moment(rounded(Math.max(0, ns - origin)))
  const duration = (ns: number): string => length(rounded(ns) || ns)
  const start = (ns: number): string => `from ${ns < from ? `before ${time(from)}` : time(ns)}`
  const end = (ns: number): string =>
    ns >= now ? `up to the present, ${time(now)}` : `until ${time(ns)}`
  // The chart does not show how long a bar is if its edge or the cursor cuts it off.
  const extent = (bar: GanttBar): string => {
    if (bar.to === bar.from) return `at ${time(bar.from)}`
    const isWhole = bar.from >= from && bar.to < now
    return `${start(bar.from)} ${isWhole ? `for ${duration(bar.to - bar.from)}` : end(bar.to)}`
  }
  const look = looksAmong(rows.flatMap(({ bars }) => bars.map(({ tone = 'strong' }) => tone)))
  const drawn = rows.map(({ label, bars }) => ({
    label,
    bars: withoutStems(bars.filter((bar) => bar.from <= now && bar.to >= from)).sort(
      (a, b) => a.from - b.from,
    ),
  }))
  const summaryOf = ({ label, bars }: Gantt['rows'][number]): string => {
    if (!bars[0]) return `${label} has no bars`
    const last = bars.reduce((latest, bar) => Math.max(latest, bar.to), 0)
    const repeated = [...groupBy(bars, nameOf)].map(
      ([name, same]) => name && same.length > 1 && `“${name}” ${same.length} times`,
    )
    const whole = `${count(bars.length, 'bar')} ${start(bars[0].from)} ${end(last)}`
    return withDetails(`${label} has ${whole}`, ...repeated)
  }
  const lines = drawn.map(({ label, bars }) => {
    const parts = bars.map((bar) => {
      const [label, tone] = [nameOf(bar), bar.tone ?? 'strong']
      return withDetails(label || `${LOOKS[tone]} bar`, label && look(tone), extent(bar))
    })
    return `${label}: ${parts.join('; ') || 'nothing'}`
  })
  const isLong = drawn.some(({ bars }) => bars.length > BARS_WITHOUT_SUMMARY)
  return [
    ...(isLong
      ? ['In short:', ...list([...drawn.map(summaryOf), ...overlapWords(drawn, now, grain, time)])]
      : []),
    ...markers.map(({ label, at }) => `A line marks ${label} at ${time(at)}.`),
    ...(isLong ? ['Every bar:'] : []),
    ...list(lines),
  ]
}

export function codeWords({ lines, markers = [], variables = [] }: Code): Block[] {
  return [
    { lines: lines.map((line) => chipText(line).trim()), isOrdered: true },
    ...markers
      .filter(({ line }) => line in lines)
      .map(({ label, line }) => `${label} is at line ${line + 1}.`),
    ...named('Variables', variables.map(chipText), '; '),
  ]
}
