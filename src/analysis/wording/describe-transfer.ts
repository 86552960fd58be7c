/** Sentences for data transfer records: MoveTo, MoveFrom, segments and Forward. */

import { EntityType } from '../../simulation/trace/entities.ts'
import type { ContentSide, MoveRefusal, MoveResult } from '../../simulation/trace/kinds.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Descriptions, Wording } from './descriptions.ts'
import { exchangeName, frameName, processName, timerName } from './names.ts'
import { count, length } from './numbers.ts'

const ENDED: Wording<typeof MoveResult> = {
  done: 'is **done**',
  refused: 'is **refused**',
  noSuchProcess: 'fails: there is **no such process**',
  noAnswer: 'fails: it **timed out**',
  notBlocked: 'fails: the other process **is not blocked** on this one',
  destroyed: 'is aborted: its caller has terminated',
  crashed: 'is aborted: its machine crashed',
}
const REFUSED: Wording<typeof MoveRefusal> = {
  notBlocked: 'that process is not blocked on it',
  noGrant: 'no segment was granted',
  wrongRight: 'the segment was granted for the other direction',
  outsideSegment: 'it would go outside the granted segment',
  outsideMemory: 'it would go outside its own memory',
  tooLong: 'a reply can carry at most one packet of data',
}
const SIDES: Wording<typeof ContentSide> = {
  source: 'at the source',
  destination: 'at the destination',
  sent: 'as sent',
  taken: 'as received',
}
const RIGHTS = { none: 'nothing', read: 'read', write: 'write', both: 'read and write' }

/** `move 1 of Send 2 of A’s client`, or the exchange's name if the entity is not a move. */
export function moveName(trace: Trace, entity: number): string {
  const move = trace.within(entity, EntityType.move)
  const number = /(\d+)$/.exec(trace.localName(entity))?.[1] ?? ''
  return trace.typeOf(entity) === EntityType.move
    ? `move ${number} of ${exchangeName(trace, move)}`
    : exchangeName(trace, entity)
}

export const MOVE_SENTENCES = {
  granted: ({ trace, entity, start, bytes, rights }) =>
    `${exchangeName(trace, entity)} lets its receiver **${RIGHTS[rights]}** ${count(bytes, 'byte')} at ${start}.`,
  moveOpen: ({ trace, entity, peer, bytes }) =>
    `${moveName(trace, entity)} begins: **${count(bytes, 'byte')}**, between its server and ${processName(trace, peer)}.`,
  moveClose: ({ trace, entity, result }) =>
    `${moveName(trace, entity)} ${ENDED[result] ?? 'ends'}.`,
  moveRefused: ({ who, reason }) =>
    `the kernel **refuses** ${who} a move: ${REFUSED[reason] ?? 'it is not granted'}.`,
  moveRange: ({ trace, entity, start, bytes, isWrite }) =>
    `${moveName(trace, entity)} will ${isWrite ? 'write' : 'read'} ${count(bytes, 'byte')} at ${start}.`,
  segmentWritten: ({ who, start, bytes }) =>
    `the kernel **writes ${count(bytes, 'byte')}** at ${start} in ${who}’s memory.`,
  segmentRead: ({ who, start, bytes }) =>
    `the kernel reads ${count(bytes, 'byte')} from ${start} in ${who}’s memory.`,
  carried: ({ trace, entity, bytes, address }) =>
    `${frameName(trace, entity)} carries **${count(bytes, 'byte')}** for address ${address}.`,
  content: ({ trace, entity, hash, side }) =>
    `the bytes of ${moveName(trace, entity)}, ${SIDES[side] ?? 'somewhere'}, have checksum ${(hash >>> 0).toString(16)}.`,
  forwarded: ({ trace, entity, forwarder, receiver }) =>
    `${processName(trace, forwarder)} **forwards ${exchangeName(trace, entity)}**${receiver < 0 ? '' : ` to ${processName(trace, receiver)}`}.`,
  heard: ({ trace, entity, durationUs }) =>
    `${timerName(trace, entity)} restarts, ${length(durationUs * 1000)}: the peer is making progress.`,
  resumed: ({ trace, entity, firstPacket, packets }) =>
    `${moveName(trace, entity)} resumes from packet ${firstPacket + 1}; **${count(packets, 'packet')}** ${packets === 1 ? 'is' : 'are'} retransmitted.`,
  placed: ({ trace, entity, bytes }) =>
    `the kernel copies ${count(bytes, 'byte')} of ${frameName(trace, entity)} directly to the destination.`,
} satisfies Descriptions
