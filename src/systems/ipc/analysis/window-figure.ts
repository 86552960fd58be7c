/** Flow control: the sender's unacknowledged packets above the receiver's buffers. */
import { type Chip, count, type EntityId, type Lesson, NONE } from '../../../analysis/api.ts'

export const MOST_PACKETS = 8

export type Counts = ReadonlyMap<EntityId, number>

/** The most packets that are ever unacknowledged. In a blast, that is all of them. */
function windowSize(lesson: Lesson, numbers: Counts, acks: Counts): number {
  let [done, size] = [0, 0]
  for (const { type, entity } of lesson.records('packetOut', 'packetIn')) {
    if (type === 'packetIn') done = acks.get(entity) ?? done
    else size = Math.max(size, (numbers.get(entity) ?? 0) - done)
  }
  return size
}

/** `numbers` has the number of each data packet; `acks`, how many packets each ACK covers. */
export function addWindowFigure(lesson: Lesson, numbers: Counts, acks: Counts): void {
  const { trace } = lesson
  const capacity = lesson.setup.hosts.find(({ name }) => name === 'W')?.buffers ?? 0
  const total = [...numbers.values()].reduce((a, b) => Math.max(a, b), 0)
  const sent = lesson.records('packetOut').filter(({ entity }) => numbers.has(entity))
  const drops = lesson.records('overrun').filter(({ entity }) => numbers.has(entity))
  const received = lesson.records('packetIn')
  const acknowledgements = received.filter(({ entity }) => acks.has(entity))
  // A packet holds a buffer from the end of its transmission until it has been copied out.
  const copied = new Map(received.map(({ entity, index }) => [entity, index]))
  const stays = lesson.records('transmitOpen').flatMap(({ index, entity }) => {
    const [frame, end] = [trace.parentOf(entity), trace.closeOf(index)]
    const [number, until] = [numbers.get(frame), copied.get(frame)]
    return number && until && end !== NONE ? [{ index: end, until, number }] : []
  })
  const size = windowSize(lesson, numbers, acks)
  lesson.figure('window', (now) => {
    const highest = Math.max(0, ...now.past(sent).map(({ entity }) => numbers.get(entity) ?? 0))
    const done = acks.get(now.past(acknowledgements, 1)[0]?.entity ?? NONE) ?? 0
    const first = Math.max(0, highest - MOST_PACKETS)
    const length = Math.min(total, MOST_PACKETS)
    const range = (from: number, to: number, label: string) => ({
      from: Math.max(0, from - first),
      to: Math.min(length, to - first) - 1,
      label,
    })
    const cells = Array.from({ length }, (_, i): Chip => {
      const number = first + i + 1
      const tone = number <= done ? 'reply' : number <= highest ? 'request' : 'muted'
      return { text: String(number), tone }
    })
    const held = now.past(stays).filter(({ until }) => until >= now.prefix)
    const buffers = Array.from(
      { length: Math.min(MOST_PACKETS, Math.max(held.length, capacity)) },
      (_, i): Chip => (held[i] ? { text: String(held[i].number), tone: 'request' } : ''),
    )
    const dropped = now
      .past(drops, 3)
      .map(({ entity }): Chip => ({ text: String(numbers.get(entity)), tone: 'loss' }))
    const at = buffers.length + 1
    // A blast has no window, so nothing frames its packets.
    const isBlast = size >= total
    const unacknowledged = { ...range(done, highest, 'sent, no ACK yet'), tone: 'request' } as const
    const window = { ...range(done, done + size, `window of ${size}`), tone: 'request' } as const
    return {
      type: 'slots',
      title: `F awaits an ACK for ${count(highest - done, 'packet')}, and W has dropped ${count(now.past(drops).length, 'packet')}`,
      rows: [
        {
          label: 'F’s packets',
          cells,
          outlines: isBlast ? [] : [window],
          captions: [
            { ...range(0, done, 'ACKed'), tone: 'reply' },
            ...(isBlast ? [unacknowledged] : []),
          ],
        },
        {
          label: 'W’s buffers',
          cells: [...buffers, null, ...dropped],
          captions: [{ from: at, to: at + dropped.length - 1, label: 'dropped', tone: 'loss' }],
        },
      ],
    }
  })
}
