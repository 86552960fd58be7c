/** The names of the messages that a lesson shows. Codes are matched by number, because their labels belong to other systems. */

import type { LessonRun, MessageStyle, Packet } from '../../../analysis/api.ts'
import { hostName, NONE, recordsOf } from '../../../analysis/api.ts'
import { stagedBy } from './deletions.ts'
import { groupCallsOf } from './named-groups.ts'

/** By request code: the request's name, and its reply's. */
const NAMES: Readonly<Record<number, readonly [string, string?]>> = {
  2: ['PS', 'LOAD'],
  3: ['RUN', 'EXIT'],
  65: ['WHO RUNS', 'OFFER'],
  69: ['WHICH HOST', 'HOST'],
  123: ['PREPARE'],
  124: ['COMMIT', 'ACK'],
  125: ['ABORT', 'ACK'],
  126: ['DECISION?'],
  203: ['PIPE WRITE', 'OK'],
  204: ['PIPE READ', 'DATA'],
  253: ['SEND PAGES', 'OK'],
  254: ['TAKE OVER', 'OK'],
  1003: ['OUTPUT', 'OK'],
  1010: ['LOCATE', 'HERE'],
  1011: ['READ'],
  1012: ['LIST', 'NAMES'],
  1013: ['WRITE', 'OK'],
  1014: ['VALIDATE', 'OK'],
  1016: ['FETCH', 'DATA'],
  1017: ['INSTALL', 'OK'],
  1025: ['STATE?'],
  1030: ['FIND', 'HERE'],
  1031: ['PRINT', 'DONE'],
  1034: ['JOIN', 'OK'],
  1035: ['LEAVE', 'OK'],
}
const GROUP_MULTICASTS: Readonly<Record<string, string>> = {
  send: 'SEND',
  members: 'MEMBERS?',
  kill: 'KILL',
}
const WHO_RUNS = 65
const STAGE_CHANGE = 1013
const FAILED = 309
const MORE_SPACE = 1000
const KERNEL_STATE = 'KERNEL STATE'

/** A file server refuses a request because of another transaction: its lock, or the newer version that it has written. */
export const isRefusal = (packet: Packet): boolean =>
  packet.type === 'REPLY' && (packet.text === 'locked' || packet.text === 'conflict')

/** The end of a pipe is no failure, although its read is refused. */
export function toneOfReply(packet: Packet): Pick<MessageStyle, 'tone'> {
  if (isRefusal(packet)) return { tone: 'loss' }
  return packet.isReply && packet.request === 'get records' ? { tone: 'reply' } : {}
}

/** A step may call any change a WRITE of its first file, and all data of a migration PAGE. */
export function labelWithAlias(label: string): { label: string; alias?: string } {
  if (label === KERNEL_STATE) return { label, alias: 'PAGE' }
  const alias = label.replace(/^(?:WRITE|DELETE|CHANGE)\b(.*?)(?: and \d+ more)?$/s, 'WRITE$1')
  return alias === label ? { label } : { label, alias }
}

/** A migration sends rounds of pages, and then the frozen program's state from the kernel. */
function migratedDataNamer({ trace }: LessonRun): (packet: Packet) => string {
  const stages = recordsOf(trace, ['roundBegun', 'stateTaken'])
  return ({ from, sent }) => {
    const source = hostName(trace, from)
    const stage = stages.findLast(({ host, index }) => host === source && index < sent)
    return stage?.type === 'stateTaken' ? KERNEL_STATE : 'PAGE'
  }
}

/** Null for housekeeping and for messages within one host. */
export function messageNamer(
  run: LessonRun,
  packets: readonly Packet[],
): (packet: Packet) => string | null {
  const { trace } = run
  // The top byte holds the rights of a granted segment.
  const codeOf = (packet: Packet): number => packet.field('code') & 0xffff
  const requests = new Map(
    packets
      .filter(({ type }) => type === 'SEND')
      .map((packet) => [packet.exchange, codeOf(packet)]),
  )
  const changes = new Map(
    packets
      .filter((each) => each.type === 'SEND' && codeOf(each) === STAGE_CHANGE)
      .map((each) => [each.exchange, stagedBy(run, each)]),
  )
  const answered = new Map(
    packets
      .filter(
        ({ type, isMulticast, arrivals }) =>
          type === 'REPLY' && !isMulticast && arrivals.some(({ lost }) => !lost),
      )
      .reverse()
      .map(({ exchange, sent }) => [exchange, sent]),
  )
  const migrated = migratedDataNamer(run)
  const multicasts = new Map(
    groupCallsOf(trace).map(({ multicast, begun }) => [multicast, GROUP_MULTICASTS[begun.action]]),
  )
  return (packet) => {
    const { type, exchange, text } = packet
    if (type === 'DESTROY') return 'KILL'
    const request = requests.get(exchange) ?? 0
    const multicast = multicasts.get(exchange)
    // Before a JOIN or a LEAVE, the search for the host's manager matters only if it fails.
    const isSearch = request === WHO_RUNS && packet.program === 'sh-group'
    if (isSearch && answered.has(exchange)) return null
    const change = changes.get(exchange)
    const names = multicast
      ? ([multicast, 'REPLY'] as const)
      : change
        ? ([change.verb, 'OK'] as const)
        : NAMES[request]
    if (!names || packet.entity === exchange || trace.localName(packet.entity).includes('-via-'))
      return null
    if (type === 'DATA') return request === 253 ? migrated(packet) : null
    if (type === 'REPLY') {
      if (packet.sent > (answered.get(exchange) ?? NONE) && packet.isRetransmission) return null
      if (codeOf(packet) === FAILED) return text === 'missing' ? 'NO FILE' : text.toUpperCase()
      return codeOf(packet) === MORE_SPACE
        ? 'TOO LARGE'
        : (names[1] ?? (text || packet.code.toUpperCase()))
    }
    if (request === 126 && packet.isRetransmission) return null
    // A waiting client keeps repeating its request; that matters only when it is lost.
    if (
      type !== 'SEND' ||
      (packet.isRetransmission &&
        (request === 3 || request === 204 || request === 1031) &&
        packet.arrivals.every(({ lost }) => !lost))
    )
      return null
    if (multicast) return `${multicast} ${text}`.trim()
    if (/^[\d ]*$/.test(text)) return names[0]
    return `${names[0]} ${text}${change?.others ? ` and ${change.others} more` : ''}`
  }
}
