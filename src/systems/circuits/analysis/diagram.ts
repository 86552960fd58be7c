import type { Bars, Lesson, LessonRecord, Packet, Tone } from '../../../analysis/api.ts'
import { hostName } from '../../../analysis/api.ts'
import { describeWork } from './link-work.ts'
import { describeReceiveBuffers } from './receive-buffers.ts'
import { addWindowFigure } from './window-figure.ts'

const TONES: readonly Tone[] = ['request', 'reply', 'group', 'timer', 'strong', 'plain']
const STATE_TONES: Readonly<Record<string, Tone>> = {
  opening: 'pending',
  open: 'strong',
  closed: 'muted',
  broken: 'loss',
}
const ROWS_MAX = 7
const PIECES_MAX = 12

interface Row {
  readonly index: number
  readonly label: string
  readonly parts: readonly (Bars['rows'][number]['parts'][number] & { readonly write: number })[]
}

/** Cuts the stream of writes into the given packets or reads. */
function rowsOf(
  writes: readonly LessonRecord<'linkWritten' | 'packetFilled' | 'linkRead'>[],
  pieces: readonly LessonRecord<'linkWritten' | 'packetFilled' | 'linkRead'>[],
  name: string,
  most = ROWS_MAX,
): Row[] {
  let write = 0
  let used = 0
  return pieces.slice(0, most).map((piece, i) => {
    const parts: Row['parts'][number][] = []
    for (let rest = piece.bytes; rest > 0 && write < writes.length;) {
      const length = writes[write]?.bytes ?? 0
      const value = Math.min(rest, length - used)
      parts.push({
        write,
        value,
        label: `w${write + 1}`,
        tone: TONES[write % TONES.length] ?? 'plain',
      })
      rest -= value
      used = (used + value) % length
      if (used === 0) write++
    }
    return { index: piece.index, label: `${name}${i + 1}`, parts }
  })
}

function addFigures(lesson: Lesson): void {
  const [writer] = lesson.processes('link-writer')
  const [reader] = lesson.processes('link-reader')
  const writes = lesson.records('linkWritten').filter(({ entity }) => entity === writer)
  const add = (name: string, title: string, rows: readonly Row[]): void =>
    lesson.figure(name, (now) => ({ type: 'bars', title, unit: 'bytes', rows: now.past(rows) }))
  add('writes', 'The writes, in bytes', rowsOf(writes, writes, 'write '))
  const packets = lesson.records('packetFilled').filter(({ entity }) => entity === writer)
  const reads = lesson.records('linkRead').filter(({ entity }) => entity === reader)
  add('packets', 'The writes (w1, w2, …) in each packet', rowsOf(writes, packets, 'DATA #'))
  add('reads', 'The writes (w1, w2, …) in each read', rowsOf(writes, reads, 'read '))
  const hostOf = (process = 0): string => hostName(lesson.trace, process)
  const cuts = [
    [`${hostOf(writer)}’s writes`, writes, 'request'],
    ['packets', packets, 'group'],
    [`${hostOf(reader)}’s reads`, reads, 'reply'],
  ] as const
  lesson.figure('stream', (now) => ({
    type: 'bars',
    title: 'Which writes (a, b, …) each packet and each read contains',
    unit: 'bytes',
    max: writes.slice(0, PIECES_MAX).reduce((sum, { bytes }) => sum + bytes, 0),
    rows: cuts.map(([label, pieces, tone]) => ({
      label,
      parts: now.past(rowsOf(writes, pieces, '', PIECES_MAX)).map(({ parts }) => ({
        value: parts.reduce((sum, { value }) => sum + value, 0),
        text: parts.map(({ write }) => String.fromCharCode(97 + (write % 26))).join(''),
        tone,
      })),
    })),
  }))
  for (const read of reads) {
    const { host, bytes } = read
    const label = `reads ${bytes} ${bytes === 1 ? 'byte' : 'bytes'}`
    lesson.mark(read, host, label, undefined, `reads ${bytes} B`)
  }
  addWindowFigure(lesson, 'link-writer')
}

/** The labels of the ACKs that only give the sender more room, or that also reopen a full window. */
function windowUpdates({ packets }: Lesson): Map<number, string> {
  const updates = new Map<number, string>()
  const latest = new Map<string, Packet>()
  for (const packet of packets) {
    const before = latest.get(packet.program)
    latest.set(packet.program, packet)
    if (packet.type !== 'ACK' || !before) continue
    const growth = (name: string): number => packet.field(name) - before.field(name)
    if (growth('credit') <= 0) continue
    if (growth('expected') === 0) updates.set(packet.sent, 'WINDOW UPDATE')
    else if (packet.field('expected') > before.field('credit'))
      updates.set(packet.sent, 'ACK + UPDATE')
  }
  return updates
}

/** A run stops when nothing more can happen, so a machine whose circuit is still open then waits forever. */
function describeEndlessWaits(lesson: Lesson): void {
  const [end] = lesson.records('runEnd')
  if (end?.reason !== 'quiescent') return
  const states = new Map(lesson.records('linkState', 'crash').map((each) => [each.host, each]))
  const since = lesson.records('linkState', 'linkRead', 'packetIn', 'packetOut').at(-1)
  for (const [host, last] of states) {
    if (last.type !== 'linkState' || last.state !== 'open') continue
    const stages = [{ at: end.index, text: 'waits forever', tone: 'timer' }] as const
    lesson.span(since ?? last, undefined, host, 'waiting', { tone: 'pending', stages })
  }
}

export function describeLesson(lesson: Lesson): void {
  for (const role of ['writer', 'reader'])
    for (const process of lesson.processes(`link-${role}`)) {
      lesson.role(process, role)
      lesson.row(0, process, 'Buffers', ['0'])
    }
  const updates = windowUpdates(lesson)
  lesson.nameMessages(({ type, field, program, sent }) => {
    const tone = type === 'RESET' ? 'loss' : program === 'link-writer' ? 'request' : 'reply'
    const train = program === 'link-writer' ? 'DATA' : 'REPLY'
    if (type === 'DATA') return { name: train, value: `#${field('sequence')}`, tone, train }
    if (['OPEN', 'ACCEPT', 'CLOSE'].includes(type))
      return { name: type, tone: 'timer', isReply: tone === 'reply' }
    const update = updates.get(sent)
    if (update) return { name: update, tone: 'group', dashed: false }
    // An ACK carries no data in either direction, so it has the colour of the other control packets.
    if (type === 'ACK')
      return { name: type, tone: 'timer', isReply: tone === 'reply', dashed: false }
    return { name: type, tone }
  })
  const isCircuit = lesson.records('linkCreated')[0]?.service === 'circuit'
  for (const record of lesson.records('linkState')) {
    const text = isCircuit
      ? `circuit ${record.state}`
      : ({ open: 'active', closed: 'idle' }[record.state] ?? 'failed')
    lesson.status(record, record.host, text, STATE_TONES[record.state])
    if (record.state === 'broken') lesson.mark(record, record.host, 'aborts', 'loss')
  }
  for (const record of lesson.records('linkBuffers'))
    lesson.row(record, record.host, 'Buffers', [`${record.buffers}`])
  if (isCircuit) {
    describeReceiveBuffers(lesson)
    describeEndlessWaits(lesson)
  }
  for (const record of lesson.records('linkTimeout'))
    lesson.mark(record, record.host, 'timeout', 'timer')
  const totals = new Map<string, number>()
  for (const record of lesson.records('linkWritten', 'linkRead')) {
    const key = `${record.entity} ${record.type}`
    totals.set(key, (totals.get(key) ?? 0) + record.bytes)
    lesson.row(record, record.host, record.type === 'linkRead' ? 'Read' : 'Written', [
      `${totals.get(key)} bytes`,
    ])
  }
  addFigures(lesson)
  lesson.work((work) => describeWork(lesson, work))
}
