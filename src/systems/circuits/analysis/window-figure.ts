/** A sender's sliding window, as the packets that have reached it define it. */
import {
  type CellRange,
  type Chip,
  hostName,
  type Lesson,
  type Now,
  nowAt,
} from '../../../analysis/api.ts'

const CELLS_MAX = 18
const CELLS_ON_STAGE = 7

export function addWindowFigure(lesson: Lesson, program: string): void {
  const { trace } = lesson
  const [sender] = lesson.processes(program)
  if (sender === undefined) return
  const host = hostName(trace, sender)
  const packets = lesson.packets.filter(({ exchange }) =>
    trace.localName(exchange).startsWith('link'),
  )
  const sent = packets
    .filter(({ type, from }) => type === 'DATA' && hostName(trace, from) === host)
    .map(({ sent: index, field }) => ({ index, sequence: field('sequence') }))
  const heard = packets
    .flatMap(({ arrivals, field }) =>
      arrivals
        .filter(({ to, lost }) => !lost && hostName(trace, to) === host)
        .map(({ at }) => ({ index: at, expected: field('expected'), credit: field('credit') })),
    )
    .sort((a, b) => a.index - b.index)
  const highest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), 0)
  const total = highest(sent.map(({ sequence }) => sequence))
  const stateAt = (now: Now) => {
    const latest = now.past(heard, CELLS_MAX)
    const acknowledged = Math.min(total, highest(latest.map(({ expected }) => expected - 1)))
    const credit = highest(latest.map((each) => each.credit))
    const last = highest(now.past(sent).map(({ sequence }) => sequence))
    const cell = (number: number): Chip => ({
      id: `${number}`,
      text: `${number}`,
      tone: number <= acknowledged ? 'reply' : number <= last ? 'request' : 'plain',
    })
    return { acknowledged, credit, last, cell }
  }
  const end =
    lesson.records('processDestroyed').find(({ entity }) => entity === sender)?.index ??
    trace.length
  for (const { index } of [...sent, ...heard].filter((each) => each.index < end)) {
    const { acknowledged, credit, last, cell } = stateAt(nowAt(index + 1, trace.time(index)))
    const first = Math.max(0, last - CELLS_ON_STAGE) + 1
    const cells = Array.from({ length: Math.min(total, CELLS_ON_STAGE) }, (_, i) => cell(first + i))
    const text = credit > acknowledged ? `window: ${acknowledged + 1}–${credit}` : 'window closed'
    lesson.row(index, host, 'Packets', cells, { stageOnly: true })
    lesson.row(index, host, 'Window', acknowledged < total ? [{ text, tone: 'group' }] : [], {
      stageOnly: true,
    })
  }
  lesson.figure('window', (now) => {
    const { acknowledged, credit, last, cell } = stateAt(now)
    const skipped = Math.max(0, Math.min(total - CELLS_MAX, acknowledged - 2))
    const length = Math.min(total, CELLS_MAX)
    const range = (after: number, to: number, label: string): CellRange[] => {
      const cells = { from: Math.max(0, after - skipped), to: Math.min(length, to - skipped) - 1 }
      return cells.from <= cells.to ? [{ ...cells, label }] : []
    }
    const cells = Array.from({ length }, (_, i) => cell(skipped + i + 1))
    const captions = [
      ...range(0, acknowledged, 'ACKed'),
      ...range(acknowledged, last, 'sent'),
      ...range(Math.max(last, credit), total, 'later'),
    ]
    return {
      type: 'slots',
      title: `${host}’s packets`,
      ...(length > 8 ? { wrap: Math.min(8, Math.max(4, heard[0]?.credit ?? 0)) } : {}),
      rows: [{ cells, outlines: range(acknowledged, credit, 'window'), captions }],
    }
  })
}
