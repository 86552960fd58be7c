/** Inside a transaction: from its first write until the last server knows the decision. */
import type { Lesson, LessonModel, Packet } from '../../../../analysis/api.ts'
import { groupBy, NONE } from '../../../../analysis/api.ts'
import { waitsAmong } from '../../../../analysis/inside/chart.ts'
import { joinClauses } from '../../../../analysis/inside/clauses.ts'
import type { Level } from '../../../../analysis/inside/level.ts'
import { messageOf } from '../../../../analysis/inside/message.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { ROUND_SECONDS, SILENCE_NS } from '../../../../analysis/sandbox/labelled-rounds.ts'
import { type Stretch, type TimeMap, timeMapOf } from '../../../../analysis/sandbox/time-map.ts'
import { NS_PER_MS } from '../../../../base/time-units.ts'
import { inDoubt, startOf, stoppedInquiries, type Transaction } from '../transactions.ts'
import { commandTopic, listOrCount } from '../work.ts'
import {
  absentServers,
  isWorkRequest,
  type Message,
  messagesAmong,
  movedData,
  omittedExchanges,
  withoutRepeatedLosses,
} from './messages.ts'
import { namesOf } from './names.ts'
import { refusalClauses, refusalsAmong, rivalsOf } from './rivals.ts'
import { absenceClause, type Extent, faultClauses, hostsOf, itemsOfTopic } from './shared.ts'
import { logWrites, transactionChart } from './transaction-chart.ts'
import { transactionClauses } from './transaction-events.ts'
import { messageClauses } from './transaction-messages.ts'
import { stateTables } from './transaction-state.ts'

/** A blocked transaction is watched until its servers have asked for the decision, which they do within this time. */
const BLOCKED_NS = 2600 * NS_PER_MS
/** The coordinator's write lies between the votes and the decision, so it leaves time to crash a machine. */
const SECONDS = { serverLog: 2, coordinatorLog: 5, longestWait: 2 }
const SLOWDOWN = 100

const hasEnded = (transaction: Transaction): boolean =>
  transaction.to !== NONE && inDoubt(transaction, NONE).length === 0

export function extentOf(model: LessonModel, transaction: Transaction): Extent {
  const { trace, unfolded } = model
  const { topic, to, proposed, votes, decisions, reads, coordinator } = transaction
  const first = startOf(transaction)
  // A machine that restarts much later may find the same decision in its log again.
  const learned = [...groupBy(decisions, ({ host, name }) => `${host} ${name}`).values()]
  const records = [...reads, ...votes, ...learned.flatMap((each) => each.slice(0, 1))]
  const isOver = hasEnded(transaction)
  const hosts = [coordinator, ...votes.map(({ host }) => host)].map((host) => trace.find(host))
  const faults = isOver ? [] : faultClauses(model, hosts, [first, NONE]).map(({ at }) => at)
  const known = [first, to, proposed, ...faults, ...records.map(({ index }) => index)]
  const last = Math.max(...known.filter((at) => at !== NONE))
  const limit = trace.firstAt(trace.time(last) + (isOver ? SILENCE_NS : BLOCKED_NS))
  const after = itemsOfTopic(model, unfolded, topic, [last, limit]).filter(
    ({ type, end }) => type === 'message' && end !== NONE,
  )
  const stops = stoppedInquiries(trace, transaction).flatMap(({ index }) =>
    index < limit ? index : [],
  )
  return [first, Math.max(last, ...stops, ...withoutRepeatedLosses(after).map(({ end }) => end))]
}

/**
 * The pictures of the whole session leave out two of its exchanges: a program on another machine asks the coordinator to
 * commit, and a server learns the decision from another.
 */
function messagesOf(
  lesson: Lesson,
  model: LessonModel,
  { topic, process, ids, to: decided }: Transaction,
  extent: Extent,
): Message[] {
  const isWanted = ({ code, from, sent, value }: Packet, all: readonly Packet[]): boolean => {
    if (code === 'commit transaction') return from === process && sent < decided
    const isAnswered = all.some((each) => each.code === 'committed' || each.code === 'aborted')
    return code === 'peer decision request' && ids.includes(`T${value}`) && isAnswered
  }
  return withoutRepeatedLosses([
    ...messagesAmong(lesson, itemsOfTopic(model, model.traffic, topic, extent)),
    ...omittedExchanges(lesson, model, extent, isWanted),
  ])
}

/** Each message and each write to a log takes its own time. The `marks` divide the waits between them. */
function paceOf(
  coordinator: string,
  busy: readonly Item[],
  timeOf: (record: number) => number,
  marks: readonly number[],
): TimeMap {
  const stretches = busy.map(({ type, at, end, node }): Stretch => {
    const ofLog = node.id === coordinator ? SECONDS.coordinatorLog : SECONDS.serverLog
    const seconds = type === 'message' ? ROUND_SECONDS.first : ofLog
    return { from: timeOf(at), to: timeOf(end), seconds }
  })
  return timeMapOf(marks, stretches, (ns) => Math.min(SECONDS.longestWait, (SLOWDOWN * ns) / 1e9))
}

export function transactionLevel(
  lesson: Lesson,
  model: LessonModel,
  name: string,
  transaction: Transaction,
): Level {
  const { trace } = model
  const { topic, host, coordinator, writes } = transaction
  const extent = extentOf(model, transaction)
  const timeOf = (record: number): number => trace.time(Math.min(record, extent[1]))
  const [from, to] = [timeOf(extent[0]), timeOf(extent[1])]
  const timesOf = (items: readonly Item[]): number[] =>
    items.flatMap(({ at, end }) => [timeOf(at), timeOf(end)])
  const messages = messagesOf(lesson, model, transaction, extent)
  const data = withoutRepeatedLosses(movedData(lesson, model, extent, messages))
  const refusals = refusalsAmong(trace, messages)
  const rivals = rivalsOf(model, transaction, refusals, extent)
  const absent = absentServers(model, messages)
  const others = [...hostsOf(messages), ...rivals.hosts, ...absent.map((each) => each.host)]
  const hosts = [...new Set([trace.find(coordinator), trace.find(host), ...others])]
  const logs = logWrites(model, transaction, extent)
  const clauses = [
    ...faultClauses(model, hosts, extent),
    ...absent.map((each) => absenceClause(model, each)),
    ...messageClauses(model, transaction, messages, data),
    ...refusalClauses(refusals),
    ...rivals.clauses,
    ...transactionClauses(model, transaction, logs, extent),
  ].filter(({ at }) => extent[0] <= at && at <= extent[1])
  const items = [...messages, ...data, ...rivals.items]
  const instants = [
    from,
    to,
    ...timesOf([...logs, ...items]),
    ...clauses.map(({ at }) => timeOf(at)),
  ]
  const sent = (code: Packet['code']) => messages.find(({ packet }) => packet.code === code)
  const large = data.find(({ packet }) => packet.request === 'stage')
  const offered = large ?? sent('prepare') ?? sent('stage') ?? messages.find(isWorkRequest)
  const files = writes.length > 2 ? `${writes.length} files` : listOrCount(writes, 'files')
  return {
    topic,
    kind: 'transaction',
    name,
    label: files ? `${transaction.name} (${files})` : transaction.name,
    title: `Transaction ${transaction.name}${files && `: ${files}`}`,
    about:
      'Every change to a file is a transaction. The servers first promise to keep the change, and the workstation then decides.',
    lesson: 'two-phase-commit',
    from,
    to,
    hasEnded: hasEnded(transaction),
    hosts,
    outer: namesOf(trace).byTopic.get(commandTopic(transaction.command)),
    events: joinClauses(trace, clauses, SILENCE_NS),
    waits: waitsAmong(instants, SILENCE_NS),
    tables: stateTables(model, transaction, hosts, rivals.ids, extent),
    inner: () => offered && messageOf(model, offered.entity),
    chart: () => transactionChart(model, transaction, hosts, logs, items, extent),
    traffic: () => messages,
    pace: () =>
      paceOf(coordinator, [...messages, ...logs], timeOf, [from, to, ...timesOf(rivals.items)]),
  }
}
