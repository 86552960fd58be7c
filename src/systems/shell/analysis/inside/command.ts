/** Inside a command: its programs, their messages and their transactions. */
import type { EntityId, Lesson, LessonModel, Packet, Trace } from '../../../../analysis/api.ts'
import { NONE, recordsOf, roughLength } from '../../../../analysis/api.ts'
import { chartOf } from '../../../../analysis/inside/chart.ts'
import { type Clause, joinClauses } from '../../../../analysis/inside/clauses.ts'
import type { Level } from '../../../../analysis/inside/level.ts'
import { messageOf } from '../../../../analysis/inside/message.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { Intervals } from '../../../../analysis/lesson/sorted.ts'
import { SILENCE_NS } from '../../../../analysis/sandbox/labelled-rounds.ts'
import { commandPaceOf, lastEventNs } from '../../../../analysis/sandbox/session-pace.ts'
import { FAILS, INTERRUPTED } from '../../records.ts'
import { groupCallSentence, groupResultSentence } from '../group-words.ts'
import { membersOf } from '../jobs.ts'
import { groupCallsOfCommand } from '../named-groups.ts'
import { truncateLabel } from '../tracks.ts'
import {
  attemptNameAt,
  changesOf,
  startOf,
  type Transaction,
  transactionsOf,
} from '../transactions.ts'
import { commandTopic, errorOf, isBuild, shortLabel } from '../work.ts'
import {
  absentServers,
  isWorkRequest,
  type Message,
  messagesAmong,
  movedData,
  omittedExchanges,
} from './messages.ts'
import { migrationBars, migrationClauses, migrationsIn, programsBeside } from './migrations.ts'
import { type Command, namesOf } from './names.ts'
import { refusalClauses, refusalsAmong } from './rivals.ts'
import {
  absenceClause,
  type Extent,
  faultClauses,
  hostsOf,
  itemsOfTopic,
  outageItems,
} from './shared.ts'
import { extentOf } from './transaction.ts'

/** A job with more messages than this is drawn with the session's summaries, until the user zooms in. */
const MOST_MESSAGES = 70

const transactionsIn = (trace: Trace, command: number): Transaction[] =>
  transactionsOf(trace).filter((each) => each.command === command)

/** The name of its level, once it has begun. */
export function firstTransactionOf(
  trace: Trace,
  command: number,
  prefix: number,
): string | undefined {
  const first = transactionsIn(trace, command).find((each) => startOf(each) < prefix)
  return first && namesOf(trace).byTopic.get(first.topic)
}

/** When the prompt returns or the shell's machine crashes. NONE if neither happens. */
function endOf({ trace, outages }: LessonModel, { entity, index }: Command): number {
  const ended = trace.recordsOf(entity, index).find((at) => trace.read(at).type === 'commandEnded')
  const host = trace.parentOf(entity)
  return ended ?? outages.find((each) => each.host === host && each.at > index)?.at ?? NONE
}

/** A command's last error may only pass on a status, as in make's “Error 75”, and then needs the cause that its programs have stated. */
function failureOf({ trace, work }: LessonModel, { command, index }: Command): string {
  const error = errorOf(trace, command) ?? ''
  const { operations, decisions } = work()
  const result = operations.find(({ start }) => start === index)?.result
  const cause = decisions.find(({ rule }) => rule === result)?.rule.slice(FAILS.length) ?? ''
  if (error.toLowerCase().includes(cause.toLowerCase())) return error
  return error ? `${error} (${cause})` : cause
}

function clausesOf(model: LessonModel, begun: Command, extent: Extent): Clause[] {
  const { trace } = model
  const { command, line } = begun
  const ofEnd = (status: number, time: number): string => {
    if (status === INTERRUPTED) return 'The command is stopped.'
    const error = status !== 0 && failureOf(model, begun)
    if (status !== 0) return `The command fails${error ? `: ${error}` : ''}.`
    return `The prompt returns after ${roughLength(time - begun.time)}.`
  }
  const ofPrograms = recordsOf(trace, ['taskBegun', 'commandEnded'], ...extent)
    .filter((each) => each.command === command)
    .filter((each) => each.type === 'commandEnded' || each.host !== begun.host)
    .map((each): Clause => {
      const say: Clause['say'] = (who, form) =>
        each.type === 'taskBegun'
          ? `${who} ${form('starts', 'start')} “${shortLabel(each.line)}”.`
          : ofEnd(each.status, each.time)
      return { at: each.index, host: each.host, say }
    })
  const ofTransactions = transactionsIn(trace, command)
    .filter(({ to }) => to <= extent[1])
    .map((each): Clause => {
      const verb = each.outcome === 'committed' ? 'commits' : 'aborts'
      const change = changesOf(each, 'write')
      const name = attemptNameAt(trace, each, each.to)
      const subject = change ? `${name}, which is to ${change},` : name
      return { at: each.to, host: '', say: () => `${subject} ${verb}.` }
    })
  const ofGroups = groupCallsOfCommand(trace, command).flatMap((call): Clause[] => [
    { at: call.begun.index, host: '', say: () => groupCallSentence(model, call) },
    ...(call.ended
      ? [{ at: call.ended.index, host: '', say: () => groupResultSentence(model, call) }]
      : []),
  ])
  const say = (who: string): string => `The shell on ${who} runs “${line}”.`
  return [{ at: begun.index, host: begun.host, say }, ...ofPrograms, ...ofTransactions, ...ofGroups]
}

/** The requests that the session leaves out, such as that to create a process, and the data of large messages. */
function omittedMessages(
  lesson: Lesson,
  model: LessonModel,
  topic: string,
  extent: Extent,
  named: readonly Message[],
): Message[] {
  const drawn = new Set(named.map(({ packet }) => packet.exchange))
  const isWanted = ({ sent, exchange }: Packet): boolean =>
    !drawn.has(exchange) && !!model.topics.get(sent)?.includes(topic)
  // A muted arrow is the last to get a label.
  const others = omittedExchanges(lesson, model, extent, isWanted).map(
    (each): Message => (each.tone === 'reply' ? { ...each, tone: 'muted' } : each),
  )
  return [...others, ...movedData(lesson, model, extent, [...named, ...others])]
}

/** `own` are the command's items in the session, and `omitted` its other messages. */
function commandChart(
  model: LessonModel,
  { command, host }: Command,
  hosts: readonly EntityId[],
  extent: Extent,
  own: readonly Item[],
  omitted: readonly Message[],
): LessonModel {
  const { trace, overview } = model
  const moves = migrationsIn(trace, command).flatMap((each) => [
    ...programsBeside(model, each, extent),
    ...migrationBars(model, each),
  ])
  const others = [...new Set([...moves, ...outageItems(model, hosts, extent)])].filter(
    (item) => !own.includes(item),
  )
  const all = [...own, ...omitted, ...others]
  const cards = model.cards.filter((card) => hosts.includes(card.host))
  const members = membersOf(trace, command)
  const isSummarised =
    members.some((each) => each.host !== host) &&
    all.filter(({ type }) => type === 'message').length > MOST_MESSAGES
  const summaries =
    isSummarised && overview
      ? new Intervals([...itemsOfTopic(model, overview, commandTopic(command), extent), ...others])
      : undefined
  return { ...chartOf(model, cards, all), cards, overview: summaries }
}

export function commandLevel(
  lesson: Lesson,
  model: LessonModel,
  name: string,
  begun: Command,
): Level {
  const { trace } = model
  const { command, line, index } = begun
  const topic = commandTopic(command)
  const members = membersOf(trace, command)
  const commits = transactionsIn(trace, command).filter(({ proposed }) => proposed !== NONE)
  const ends = [
    endOf(model, begun),
    ...members.map(({ to }) => to),
    ...commits.map((each) => extentOf(model, each)[1]),
  ]
  const lastEvent = trace.firstAt(lastEventNs(model) + 1) - 1
  const extent: Extent = [index, Math.max(...ends.map((at) => (at === NONE ? lastEvent : at)))]
  const own = itemsOfTopic(model, model.unfolded, topic, extent)
  const messages = messagesAmong(lesson, own)
  const omitted = omittedMessages(lesson, model, topic, extent, messages)
  const absent = absentServers(model, messages)
  const migrations = migrationsIn(trace, command)
  const hosts = [
    ...new Set([
      trace.parentOf(begun.entity),
      ...hostsOf([...own, ...omitted]),
      ...absent.map(({ host }) => host),
      ...migrations.map(({ destination }) => trace.find(destination)),
    ]),
  ]
  const clauses = [
    ...clausesOf(model, begun, extent),
    ...faultClauses(model, hosts, extent),
    ...absent.map((each) => absenceClause(model, each)),
    ...refusalClauses(refusalsAmong(trace, messages)),
    ...migrations.flatMap((each) => migrationClauses(trace, each)),
  ].filter(({ at }) => at <= extent[1])
  const inner = (prefix: number): string | undefined => {
    const requests = messages.filter(isWorkRequest)
    const kill = requests.find(({ packet, at }) => packet.type === 'DESTROY' && at < prefix)
    if (kill) return messageOf(model, kill.entity)
    const first =
      messages.find(({ packet, at }) => packet.type === 'DATA' && at < prefix) ??
      requests.find(({ packet }) => packet.request === 'run') ??
      omitted.find(({ packet, at }) => packet.type === 'DATA' && at < prefix) ??
      requests[0] ??
      messages[0]
    return firstTransactionOf(trace, command, prefix) ?? (first && messageOf(model, first.entity))
  }
  const range = { from: begun.time, to: trace.time(extent[1]) }
  return {
    topic,
    kind: 'command',
    name,
    label: truncateLabel(line.trim()),
    title: `${begun.host} runs “${truncateLabel(line.trim())}”`,
    about:
      'A command seems to run on one machine. Its programs and files may be on many, which work together by messages.',
    lesson: isBuild(trace, command) ? 'parallel-make' : undefined,
    ...range,
    hasEnded: !ends.includes(NONE),
    hosts,
    events: joinClauses(trace, clauses, SILENCE_NS),
    inner,
    chart: () => commandChart(model, begun, hosts, extent, own, omitted),
    traffic: () => itemsOfTopic(model, model.traffic, topic, extent),
    pace: commandPaceOf(model, range, name),
  }
}
