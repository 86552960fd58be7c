/**
 * Chooses the messages that carry a label on the moving stage. A short command shows all its rounds. A build shows the
 * starts and exits of its programs, its first question to the run server, its first transaction, and the first one after
 * each fault. A server that catches up shows its first file.
 */
import type {
  Lesson,
  MessageFields,
  MessageStyle,
  Packet,
  RecordIndex,
} from '../../../analysis/api.ts'
import { cached, hostName, labelOf, NONE, programsOf } from '../../../analysis/api.ts'
import { isSimulatedCommand } from '../../../simulation/trace/other-users.ts'
import { withAbsence } from './message-names.ts'
import {
  isCommitProtocol,
  type Transaction,
  transactionFinder,
  transactionsOf,
} from './transactions.ts'
import { commandOf } from './work.ts'

const THROUGHOUT_A_BUILD = new Set(['RUN', 'EXIT', 'KILL', 'ABORT'])
/** These only acknowledge or await data whose own message has a label. */
const ALWAYS_QUIET = new Set(['OK', 'PIPE READ'])

/** The record at which make starts, by its command. */
function buildsOf(lesson: Lesson): Map<number, RecordIndex> {
  const programs = programsOf(lesson.trace)
  const starts = lesson
    .records('commandJoined')
    .filter(({ entity }) => programs.get(entity) === 'sh-make')
  return new Map(starts.toReversed().map(({ command, index }) => [command, index]))
}

/** By the identifier of a process: the first packet that it sends. */
const firstPackets = cached(
  (packets: readonly Packet[]) =>
    new Map(packets.toReversed().map((packet) => [packet.field('from process') | 0, packet])),
)

/** The host that a reply of the run server names. The reply holds only the identifier of its manager. */
export function chosenHost({ trace, packets }: Lesson, reply: Packet): string | undefined {
  if (reply.type !== 'REPLY' || reply.request !== 'which host' || !reply.value) return undefined
  const own = firstPackets(packets).get(reply.value)
  return own && hostName(trace, own.from)
}

/** A label on the stage is seen alone, so it also says what the arrows around it would. */
function stageLabel(lesson: Lesson, packet: Packet, fields: MessageFields): string {
  const host = chosenHost(lesson, packet)
  if (host) return labelOf({ ...fields, subject: host })
  if (packet.isRetransmission) return `${labelOf(fields)} again`
  if (packet.request === 'get records' && packet.code === 'refused') return 'EOF'
  return labelOf(withAbsence(fields))
}

export function stageLabeller(
  lesson: Lesson,
): (packet: Packet, fields: MessageFields) => NonNullable<MessageStyle['onStage']> {
  const { trace, packets } = lesson
  const requests = new Map(packets.toReversed().map((packet) => [packet.exchange, packet]))
  const transactionOf = transactionFinder(trace)
  const builds = buildsOf(lesson)
  const faults = lesson.records('intervention').filter(({ action }) => action !== 'type')
  const inOrder = transactionsOf(trace).toSorted((a, b) => a.proposed - b.proposed)
  const isShown = (transaction: Transaction, build: RecordIndex, { sent }: Packet): boolean => {
    const firstAfter = (record: RecordIndex): Transaction | undefined =>
      inOrder.find(({ command, to }) => command === transaction.command && to > record)
    const since = faults.flatMap(({ index }) => (build < index && index < sent ? index : []))
    return transaction.proposed < sent && [build, ...since].map(firstAfter).includes(transaction)
  }
  const firstFetches = new Map(
    packets
      .filter(({ request, entity, exchange }) => request === 'fetch entry' && entity !== exchange)
      .map(({ exchange }) => [trace.parentOf(exchange), exchange] as const)
      .reverse(),
  )
  const firstPlacements = new Set(
    [...builds.values()].map(
      (build) =>
        packets.find(({ sent, request }) => sent > build && request === 'which host')?.exchange,
    ),
  )
  return (packet, fields) => {
    const request = requests.get(packet.exchange) ?? packet
    const process = trace.parentOf(request.exchange)
    const transaction = transactionOf(request)
    const command = transaction?.command ?? commandOf(trace, process, request.sent)
    const build = builds.get(command) ?? NONE
    const { name } = fields
    const isLabelled =
      request.sent < build ||
      firstPlacements.has(packet.exchange) ||
      THROUGHOUT_A_BUILD.has(name) ||
      (transaction !== undefined && isShown(transaction, build, request))
    const isRestOfCatchUp =
      request.program === 'file-replica' && firstFetches.get(process) !== request.exchange
    // Each program has its own start and exit, however like another's they are.
    const subject = name === 'RUN' || name === 'EXIT' ? packet.exchange : transaction?.topic
    const attempt = isCommitProtocol(request) ? request.value : ''
    const label = stageLabel(lesson, packet, fields)
    return {
      label,
      round: [hostName(trace, request.from), command, subject, attempt, label].join(),
      isQuiet: !isLabelled || isRestOfCatchUp || ALWAYS_QUIET.has(name),
      isSimulated: isSimulatedCommand(command),
    }
  }
}
