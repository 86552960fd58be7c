/** For the stage: the buffers that a circuit's reader has reserved, and the unread packets in them. */
import { argumentsOf, type Chip, count, type Lesson } from '../../../analysis/api.ts'

const EMPTY: Chip = { text: '', tone: 'timer' }

export function describeReceiveBuffers(lesson: Lesson): void {
  const [[writer], readers] = [lesson.processes('link-writer'), lesson.processes('link-reader')]
  const sequences = new Map(
    lesson.packets
      .filter(({ type, program }) => type === 'DATA' && program === 'link-writer')
      .map(({ entity, field }) => [entity, field('sequence')]),
  )
  /** Where each packet ends in the stream. */
  const ends = new Map<number, number>()
  const unread = new Set<number>()
  let [written, read, reserved] = [0, 0, 0]
  for (const record of lesson.records(
    'packetFilled',
    'packetIn',
    'linkRead',
    'linkBuffers',
    'processDestroyed',
  )) {
    const { type, entity } = record
    if (type === 'packetFilled' && entity === writer) {
      written += record.bytes
      ends.set(record.sequence, written)
    } else if (type === 'packetIn') unread.add(sequences.get(entity) ?? 0)
    else if (!readers.includes(entity)) continue
    else if (type === 'linkRead') read += record.bytes
    // The record also counts the buffers of the reader's own packets.
    else if (type === 'linkBuffers')
      reserved = Math.min(record.buffers, Number(argumentsOf(lesson, entity).bufferPackets))
    else if (type === 'processDestroyed') reserved = 0
    for (const sequence of unread) if ((ends.get(sequence) ?? 0) <= read) unread.delete(sequence)
    const held = [...unread].map((sequence): Chip => ({ text: String(sequence), tone: 'timer' }))
    const cells = Array.from({ length: reserved }, (_, i) => held[i] ?? EMPTY)
    for (const reader of readers.slice(0, 1)) {
      lesson.row(record, reader, 'Reserved', cells, { stageOnly: true })
      lesson.row(record, reader, 'Reservation', [`${count(reserved, 'buffer')} reserved`], {
        stageOnly: true,
      })
    }
  }
}
