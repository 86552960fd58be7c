/** What the session's messages say, on the stage and in both charts. Codes are matched by number, because their labels belong to other systems. */

import type {
  Lesson,
  LessonRun,
  MessageFields,
  MessageStyle,
  Packet,
} from '../../../analysis/api.ts'
import { cached, hostName, labelOf, NONE, recordsOf } from '../../../analysis/api.ts'
import { stagedBy } from './deletions.ts'
import { Code } from './message-codes.ts'
import { groupCallsOf } from './named-groups.ts'
import { nameIn } from './request-names.ts'

/** By request code: the request's name, and its reply's. */
const NAMES: Readonly<Record<number, readonly [string, string?]>> = {
  [Code.list]: ['PS', 'LOAD'],
  [Code.run]: ['RUN', 'EXIT'],
  [Code.whoIsWilling]: ['WHO RUNS', 'OFFER'],
  [Code.whichHost]: ['WHICH HOST', 'HOST'],
  [Code.prepare]: ['PREPARE'],
  [Code.commitNow]: ['COMMIT', 'ACK'],
  [Code.abortNow]: ['ABORT', 'ACK'],
  [Code.inquire]: ['DECISION?'],
  [Code.putRecords]: ['PIPE WRITE', 'OK'],
  [Code.getRecords]: ['PIPE READ', 'DATA'],
  [Code.readyForPages]: ['SEND PAGES', 'OK'],
  [Code.takeOver]: ['TAKE OVER', 'OK'],
  [Code.putText]: ['OUTPUT', 'OK'],
  [Code.locateServer]: ['LOCATE', 'HERE'],
  [Code.readEntry]: ['READ'],
  [Code.listEntries]: ['LIST', 'NAMES'],
  [Code.stageChange]: ['WRITE', 'OK'],
  [Code.validateReads]: ['VALIDATE', 'OK'],
  [Code.fetchEntry]: ['FETCH', 'DATA'],
  [Code.installEntry]: ['INSTALL', 'OK'],
  [Code.branchState]: ['STATE?'],
  [Code.openPrintJob]: ['FIND', 'HERE'],
  [Code.printFile]: ['PRINT', 'DONE'],
  [Code.joinGroup]: ['JOIN', 'OK'],
  [Code.leaveGroup]: ['LEAVE', 'OK'],
}
const GROUP_MULTICASTS: Readonly<Record<string, string>> = {
  send: 'SEND',
  members: 'MEMBERS?',
  kill: 'KILL',
}
/** A waiting client keeps repeating these requests, which matters only when one is lost. */
const LONG_WAITS: readonly number[] = [Code.run, Code.getRecords, Code.printFile]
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
export function withAlias(fields: MessageFields): MessageFields & Pick<MessageStyle, 'alias'> {
  const { name, subject, note } = fields
  if (name === KERNEL_STATE) return { ...fields, alias: 'PAGE' }
  const isChange = name === 'DELETE' || name === 'CHANGE' || (name === 'WRITE' && !!note)
  return isChange ? { ...fields, alias: labelOf({ name: 'WRITE', subject }) } : fields
}

/** A file that does not exist has the version 0. */
export const withAbsence = (fields: MessageFields): MessageFields =>
  fields.version !== undefined && fields.version <= 0
    ? { ...fields, version: undefined, note: ': absent' }
    : fields

/** A migration sends rounds of pages, and then the frozen program's state from the kernel. */
function migratedDataNamer({ trace }: LessonRun): (packet: Packet) => string {
  const stages = recordsOf(trace, ['roundBegun', 'stateTaken'])
  return ({ from, sent }) => {
    const source = hostName(trace, from)
    const stage = stages.findLast(({ host, index }) => host === source && index < sent)
    return stage?.type === 'stateTaken' ? KERNEL_STATE : 'PAGE'
  }
}

/** The top byte holds the rights of a granted segment. */
const codeOf = (packet: Packet): number => packet.field('code') & 0xffff

/** The answer to a READ has no name. Its packet's text is the version, such as `v2`. */
function replyFields(
  run: LessonRun,
  reply: Packet,
  request: Packet | undefined,
  name?: string,
): MessageFields {
  const { text, code } = reply
  if (codeOf(reply) === Code.failed)
    return { name: text === 'missing' ? 'NO FILE' : text.toUpperCase() }
  if (codeOf(reply) === Code.moreSpace) return { name: 'TOO LARGE' }
  if (request && codeOf(request) === Code.readEntry && text)
    return { name: '', subject: nameIn(run, request), version: Number(text.slice(1)) }
  return { name: name ?? (text || code.toUpperCase()) }
}

/** Null for housekeeping and for messages within one host. */
export const messageNamer = cached((lesson: Lesson) => {
  const { trace, packets } = lesson
  const requests = new Map(
    packets.filter(({ type }) => type === 'SEND').map((packet) => [packet.exchange, packet]),
  )
  const changes = new Map(
    packets
      .filter((each) => each.type === 'SEND' && codeOf(each) === Code.stageChange)
      .map((each) => [each.exchange, stagedBy(lesson, each)]),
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
  const migrated = migratedDataNamer(lesson)
  const multicasts = new Map(
    groupCallsOf(trace).map(({ multicast, begun }) => [multicast, GROUP_MULTICASTS[begun.action]]),
  )
  return cached((packet: Packet): MessageFields | null => {
    const { type, exchange, text } = packet
    if (type === 'DESTROY') return { name: 'KILL' }
    const asked = requests.get(exchange)
    const request = asked ? codeOf(asked) : 0
    const multicast = multicasts.get(exchange)
    // Before a JOIN or a LEAVE, the search for the host's manager matters only if it fails.
    const isSearch = request === Code.whoIsWilling && packet.program === 'sh-group'
    if (isSearch && answered.has(exchange)) return null
    const change = changes.get(exchange)
    const names = multicast
      ? ([multicast, 'REPLY'] as const)
      : change
        ? ([change.verb, 'OK'] as const)
        : NAMES[request]
    if (!names || packet.entity === exchange || trace.localName(packet.entity).includes('-via-'))
      return null
    if (type === 'DATA') return request === Code.readyForPages ? { name: migrated(packet) } : null
    if (type === 'REPLY') {
      if (packet.sent > (answered.get(exchange) ?? NONE) && packet.isRetransmission) return null
      return replyFields(lesson, packet, asked, names[1])
    }
    if (request === Code.inquire && packet.isRetransmission) return null
    if (
      type !== 'SEND' ||
      (packet.isRetransmission &&
        LONG_WAITS.includes(request) &&
        packet.arrivals.every(({ lost }) => !lost))
    )
      return null
    const [name] = names
    if (multicast) return { name, value: text.trim() }
    if (/^[\d ]*$/.test(text)) return { name }
    const note = change?.others ? ` and ${change.others} more` : ''
    return { name, subject: nameIn(lesson, packet), note }
  })
})
