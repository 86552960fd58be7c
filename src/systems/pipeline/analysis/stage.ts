/** The picture of a pipeline with a processor for each of its stages: what each does, and the records in its buffer. */
import { type Chip, chipText, type FigureSource, type Lesson } from '../../../analysis/api.ts'

interface Filter {
  readonly name: string
  readonly host: string
  /** The buffer processes from which it reads and to which it writes. */
  readonly input: string | number | undefined
  readonly output: string | number | undefined
}

const CELLS_MAX = 4
const FILTERS_MAX = 4
const WINDOW_NS = 130e6

/** A buffer reports only its level. When records come singly, a new one is the last that the writer has passed on. */
function describeBuffer(lesson: Lesson, writer: string, reader: string, comeSingly: boolean): void {
  let [held, passed, buffered] = [[] as Chip[], 0, 0]
  for (const record of lesson.records('recordPassed', 'pipeLevel', 'crash')) {
    if (record.type === 'recordPassed' && record.host === writer) passed = record.item
    if (record.host !== reader) continue
    if (record.type === 'crash') held = []
    if (record.type !== 'pipeLevel') continue
    // Taking a record matters to the writer only while it waits for room.
    const isAwaited = comeSingly && held.length >= record.capacity && passed > buffered
    if (isAwaited && held[0] && record.items < held.length)
      lesson.mark(record, reader, `takes ${chipText(held[0])}`, 'plain', 'takes a record')
    if (record.items > held.length) buffered = passed
    held = held.slice(Math.max(0, held.length - record.items))
    while (held.length < record.items)
      held.push({ text: comeSingly ? `#${passed}` : '#', tone: 'request' })
    lesson.row(record, reader, 'records', held, { stageOnly: true })
  }
}

export function describeStage(lesson: Lesson, filters: readonly Filter[]): void {
  const hosts = filters.map(({ host }) => host)
  if (hosts.length === 0 || hosts.length > FILTERS_MAX || new Set(hosts).size < hosts.length) return
  const argumentsOf = ({ input = '' }: Filter) => lesson.setup.programs?.[input]?.args ?? {}
  const links = filters.flatMap((reader): [string, string][] => {
    const writer = filters.find(({ output }) => output && output === reader.input)
    if (!writer) return []
    describeBuffer(lesson, writer.host, reader.host, argumentsOf(reader).perMessage === 1)
    return [[writer.host, reader.host]]
  })
  lesson.stage({
    layout: 'tiers',
    share: 0.32,
    links,
    machines: filters.map((filter) => {
      const room = Math.min(CELLS_MAX, Number(argumentsOf(filter).capacity ?? 1))
      if (filter.input) lesson.row(0, filter.host, 'records', [], { stageOnly: true })
      return {
        names: [filter.host],
        label: filter.name,
        shape: 'processor',
        width: filter.input ? 164 : 124,
        colour: 'role',
        inside: [
          { state: 'status', room: filter.input ? 1 : 3 },
          ...(filter.input ? [{ state: 'Buffer', label: 'buffer:' }] : []),
          ...(filter.input && room > 0 ? [{ state: 'records', as: 'cells', room } as const] : []),
        ],
      }
    }),
  })
}

/** Gives a chart one scale. When the cursor reaches its end, it moves on by half its width. */
export const atFixedScale =
  (source: FigureSource): FigureSource =>
  (now) => {
    const to = Math.max(2, Math.ceil((2 * now.time) / WINDOW_NS)) * (WINDOW_NS / 2)
    const chart = source(now)
    return chart.type === 'gantt' ? { ...chart, rowHeight: 26, from: to - WINDOW_NS, to } : chart
  }
