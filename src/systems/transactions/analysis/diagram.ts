/** Two-phase commit in the Lesson view: votes, logs, locks and the time spent in doubt. */

import type { ByCode, Chip, Lesson, LessonRecord, Tone } from '../../../analysis/api.ts'
import { groupBy, hostName, isRunByHand, joinWithAnd, userNames } from '../../../analysis/api.ts'
import { wholeTransactionNames } from '../../../analysis/wording/transaction-names.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { describeCommitWork } from './commit-work.ts'
import { describeItemsStage } from './items-stage.ts'
import { keepAlivesOf } from './keep-alives.ts'
import { dequeuedProcess } from './lock-waits.ts'
import { describeReaderWork } from './reader-work.ts'
import { describeCoordinatorStates, describeStates, TWO_PHASE } from './states-figure.ts'
import { nameUserAccesses } from './user-accesses.ts'

const MESSAGES: ByCode<string> = {
  'decision request': 'DECISION?',
  'peer decision request': 'DECISION?',
  'read only': 'READ-ONLY',
  volatile: 'VOLATILE',
  'read item': 'READ',
}
export const TONES: Readonly<Record<string, Tone>> = {
  prepared: 'timer',
  committed: 'reply',
  aborted: 'loss',
}

export function describeLogs(lesson: Lesson, withIds = true, onCards = true): void {
  const named = userNames(lesson)
  let writing: { record: LessonRecord<'logForced'>; word: string }[] = []
  const logs = new Map<string, { entries: string[]; durable: number }>()
  for (const record of lesson.records(
    'logAppended',
    'logForced',
    'logFound',
    'logWritten',
    'crash',
  )) {
    const { type, host } = record
    if (type === 'crash' && !logs.has(host)) continue
    const log = logs.get(host) ?? { entries: [], durable: 0 }
    logs.set(host, log)
    if (type === 'logWritten' || type === 'logFound')
      log.durable = Math.max(log.durable, record.sequence)
    if (type === 'crash') log.entries.length = log.durable
    else if (type !== 'logWritten') {
      const [transaction, word = ''] = record.contents.toUpperCase().split(' ')
      log.entries[record.sequence - 1] = withIds ? named(`${word} ${transaction}`) : word
      if (type === 'logForced') writing.push({ record, word })
    }
    // Only a write that completes gets a mark, so that an interrupted COMMIT does not look like a commit point.
    const ended = writing.filter(
      (each) =>
        each.record.host === host && (type === 'crash' || each.record.sequence <= log.durable),
    )
    writing = writing.filter((each) => !ended.includes(each))
    // By hand, the user can still interrupt a write that has begun, so its mark is at its end.
    for (const each of type === 'crash' ? [] : ended)
      lesson.mark(isRunByHand(lesson) ? record : each.record, host, `log ${each.word}`, 'strong')
    const chips = log.entries.map(
      (text, i): Chip => ({ text, tone: i < log.durable ? 'plain' : 'pending' }),
    )
    lesson.row(record, host, 'Log', chips, { durable: true, stageOnly: !onCards })
  }
}

export function describeBranches(lesson: Lesson, unreported?: ReadonlySet<number>): void {
  const readOnlyVotes = lesson.records('voted').filter(({ vote }) => vote === 'readOnly')
  const readOnly = new Set(readOnlyVotes.map(({ entity }) => entity))
  // Beside a user's transaction, a bare “committed” would be read as its outcome.
  const hasUsers = lesson.records('userBegan').length > 0
  const named = userNames(lesson)
  const wholeNames = new Set(wholeTransactionNames(lesson.trace).values())
  const showState = (record: LessonRecord, state: string, tone: Tone | undefined): void => {
    if (!hasUsers) return lesson.status(record, record.entity, state, tone)
    const name = named(record.name)
    // A step that highlights “committed” does not mean a transaction that the user has named.
    const alias = name === record.name || wholeNames.has(name) ? state : undefined
    lesson.status(record, record.entity, `${name} ${state}`, tone, alias)
  }
  const inDoubt = new Map<number, LessonRecord>()
  for (const record of lesson.records('change:branchState', 'recovered', 'logForced')) {
    if (unreported?.has(record.index)) continue
    if (record.type === 'logForced') {
      // The doubt ends when the decision is known, before its record is on disk.
      for (const [branch, since] of inDoubt) {
        if (since.host !== record.host || record.contents !== `${since.name} commit`) continue
        lesson.span(since, record, branch, 'in doubt', { tone: 'timer' })
        inDoubt.delete(branch)
      }
      continue
    }
    const { entity } = record
    const since = inDoubt.get(entity)
    const text = record.type === 'recovered' ? record.state : record.after
    if (text !== 'none') showState(record, text, TONES[text])
    else if (readOnly.has(entity)) showState(record, 'read-only', 'muted')
    if (since && text === 'prepared' && record.type !== 'recovered') continue
    if (since) lesson.span(since, record, entity, 'in doubt', { tone: 'timer' })
    inDoubt.delete(entity)
    if (text === 'prepared') inDoubt.set(entity, record)
  }
  for (const [entity, since] of inDoubt)
    lesson.span(since, undefined, entity, 'in doubt', { tone: 'timer' })
}

/** The first transaction is active until the voting begins, unless an abort or its coordinator's crash comes first. */
function describeActivePhase(lesson: Lesson): void {
  const [first] = lesson.records('change:branchState')
  if (!first) return
  lesson.phase(first, userNames(lesson)(`${first.name}: active`))
  const end = lesson
    .records('commitBegun', 'change:branchState', 'crash')
    .find(
      ({ type, index, entity, host }) =>
        index > first.index &&
        (type === 'commitBegun' ||
          entity === first.entity ||
          (type === 'crash' && host === first.host)),
    )
  if (end && end.type !== 'commitBegun') lesson.phase(end, '')
}

interface Committing {
  readonly name: string
  readonly host: string
  isDecided: boolean
}

/** The heading covers every message under it, so it names all the transactions that are being committed. */
function phaseHeading(all: readonly Committing[]): string {
  const names = (isDecided: boolean): string =>
    joinWithAnd(all.filter((each) => each.isDecided === isDecided).map(({ name }) => name))
  if (all.length === 0) return ''
  if (all.every(({ isDecided }) => isDecided)) return `Phase 2: decision on ${names(true)}`
  if (all.every(({ isDecided }) => !isDecided)) return `Phase 1: voting on ${names(false)}`
  return `Both phases: voting on ${names(false)}, decision on ${names(true)}`
}

export function describePhases(lesson: Lesson): void {
  const open = new Map<number, Committing>()
  const forced = new Map<string, LessonRecord>()
  const named = userNames(lesson)
  const head = (from: LessonRecord): void =>
    lesson.phase(from, named(phaseHeading([...open.values()])))
  // No record ends an aborted transaction, or one whose coordinator has crashed. It keeps the heading until another takes it.
  const abandoned = new Set<number>()
  describeActivePhase(lesson)
  const records = lesson.records(
    'userBegan',
    'commitBegun',
    'logForced',
    'decided',
    'forgotten',
    'crash',
  )
  for (const record of records) {
    const { entity, name, host } = record
    const transaction = open.get(entity)
    if (record.type === 'logForced') forced.set(`${host} ${record.contents}`, record)
    else if (record.type === 'crash') {
      for (const [each, { host: its }] of open) if (its === host) abandoned.add(each)
    } else if (record.type === 'userBegan') {
      const ended = [...abandoned].filter((each) => open.get(each)?.isDecided)
      for (const each of ended) open.delete(each)
      if (ended.length > 0) head(record)
    } else if (record.type === 'commitBegun') {
      for (const each of abandoned) open.delete(each)
      open.set(entity, { name, host, isDecided: false })
      head(record)
    } else if (transaction && record.type === 'decided') {
      transaction.isDecided = true
      if (record.decision !== 'commit') abandoned.add(entity)
      // Phase 2 begins with the write of the COMMIT record, unless a crash interrupted it.
      const write = record.decision === 'commit' && forced.get(`${host} ${name} commit`)
      head(write && open.size === 1 && !isRunByHand(lesson) ? write : record)
    } else if (transaction) {
      for (const each of [entity, ...abandoned]) open.delete(each)
      head(record)
    }
  }
}

const ABORTS: Readonly<Record<string, string>> = {
  itself: 'abort',
  presumption: 'presume abort',
  impatience: 'unilateral abort',
}

interface Waiter {
  readonly since: LessonRecord<'lockAwaited'>
  name: string
}

function describeHolders(lesson: Lesson, withIds: boolean): void {
  const named = userNames(lesson)
  for (const record of lesson.records('change:lockHolder', 'lockShared', 'lockUpgraded')) {
    const show = (chip: Chip): void =>
      lesson.row(record, record.host, `Lock ${record.name}`, [chip])
    if (record.type === 'lockShared') show(named(`shared by ${record.readers}`))
    else if (record.type === 'lockUpgraded') show(named(`held by T${record.holder}`))
    else if (record.after < 0) show({ text: 'free', tone: 'muted' })
    else show(withIds ? named(`held by ${lesson.trace.localName(record.after)}`) : 'held')
  }
}

function describeWaiters(lesson: Lesson): void {
  const { trace } = lesson
  const named = userNames(lesson)
  const queues = new Map<string, Waiter[]>()
  // A waiting transaction has a mark instead, because several of them share their client's lane.
  const blocked = ({ since, name }: Waiter, until?: LessonRecord): void => {
    if (name !== hostName(trace, since.waiter)) return
    // A client is blocked until its reply arrives. One that gives up is still in the server's queue.
    const end = lesson
      .records('sendClose')
      .find(
        ({ entity, index }) =>
          trace.within(entity, EntityType.process) === since.waiter &&
          index > since.index &&
          (until?.type !== 'crash' || index < until.index),
      )
    const last = until?.type === 'crash' ? (end ?? until) : end
    const arrival = lesson.packets
      .filter(({ exchange, type }) => exchange === end?.entity && type === 'REPLY')
      .flatMap(({ arrivals }) => arrivals)
      .find(({ lost }) => !lost)
    lesson.span(since, arrival?.at ?? last, since.waiter, 'blocked', { tone: 'timer' })
    const show = (at: LessonRecord, text: string, tone: Tone): void =>
      lesson.row(at, name, 'Read', [{ text, tone }], { stageOnly: true })
    show(since, 'blocked', 'timer')
    if (end && end.result !== 'replied') show(end, 'failed', 'loss')
    else if (end && until?.type === 'lockGranted') show(end, 'served', 'reply')
    else if (last) show(last, '', 'plain')
  }
  for (const record of lesson.records(
    'lockAwaited',
    'lockDenied',
    'lockWaitsFor',
    'lockGranted',
    'crash',
  )) {
    const { type, host } = record
    const queue = queues.get(host) ?? []
    const last = queue.at(-1)
    if (type === 'lockAwaited') queue.push({ since: record, name: hostName(trace, record.waiter) })
    if (type === 'lockWaitsFor' && last) {
      last.name = named(`T${record.waiter}`)
      lesson.mark(record, host, named(`${last.name} waits for T${record.holder}`), 'timer')
    }
    const ended = queue.filter(
      ({ since }) =>
        type === 'crash' ||
        ((type === 'lockGranted' || type === 'lockDenied') &&
          since.waiter === dequeuedProcess(record)),
    )
    for (const waiter of ended) blocked(waiter, record)
    const waiting = queue.filter((each) => !ended.includes(each))
    queues.set(host, waiting)
    if (type !== 'crash')
      lesson.row(
        record,
        host,
        'Waiting',
        waiting.map(({ name }) => name),
      )
  }
  for (const waiter of [...queues.values()].flat()) blocked(waiter)
}

/** Names the messages, and hides the keep-alives of a request that waits and retransmissions to a machine that is out of reach. */
export function describeMessages(lesson: Lesson, hiddenRequest?: string): void {
  const hidden = new Set(
    lesson.packets
      .filter(({ request }) => request === hiddenRequest)
      .map(({ exchange }) => exchange),
  )
  lesson.omit('timeouts', 'duplicates')
  for (const record of lesson.records('sendClose'))
    if (record.result === 'noAnswer' && !hidden.has(record.entity))
      lesson.mark(record, record.host, 'timeout', 'timer')
  const keepAlives = keepAlivesOf(lesson)
  lesson.nameMessages(({ sent, code, request, isReply, isRetransmission, exchange, arrivals }) => {
    if (keepAlives.has(sent) || hidden.has(exchange)) return null
    if (isRetransmission && arrivals.every(({ lost }) => lost && lost !== 'lost')) return null
    if (isReply && request === 'acknowledge') return null
    const isAck =
      isReply &&
      code !== '' &&
      code !== 'refused' &&
      (request === 'commit' || request === 'abort' || request === 'precommit')
    if (code === 'acknowledge') return { name: 'ACK', tone: 'reply' }
    return isAck ? 'ACK' : MESSAGES[code]
  })
}

const VOTES: ByCode<Chip> = {
  yes: { text: 'YES', tone: 'reply' },
  no: { text: 'NO', tone: 'loss' },
  'read only': { text: 'READ', tone: 'muted' },
}

const NO_VOTE: Chip = { text: '', tone: 'muted' }
const NOT_ASKED: Chip = { text: '–', tone: 'muted' }
/** The most cells for votes on the lesson's stage. A sandbox has one for each participant. */
const VOTE_CELLS = 3

/** The votes that have reached a coordinator since it last began to commit, for the stage. */
function describeVotes(lesson: Lesson): void {
  const commits = lesson.records('commitBegun')
  const prepares = lesson.packets.filter(({ code }) => code === 'prepare')
  const asked = new Map(prepares.map(({ exchange, value }) => [exchange, `T${value}`]))
  const hosts = lesson.processes('commit-participant').map((each) => hostName(lesson.trace, each))
  const sites = [...new Set(hosts)]
  const hasOwnCells = sites.length <= VOTE_CELLS || isRunByHand(lesson)
  const options = { stageOnly: true, ...(hasOwnCells && { capacity: sites.length }) }
  const cellsOf = (votes: ReadonlyMap<string, Chip>): Chip[] => {
    if (!hasOwnCells) return [...votes.values()].filter((vote) => vote !== NOT_ASKED)
    const cells = sites.map((site) => votes.get(site) ?? NO_VOTE)
    return cells.slice(0, cells.findLastIndex((cell) => cell !== NO_VOTE) + 1)
  }
  const replies = groupBy(lesson.packets, ({ exchange }) => asked.get(exchange))
  // A restarted coordinator has forgotten that it asked, and drops a late vote.
  const ends = lesson.records('commitBegun', 'crash', 'reboot')
  for (const { index, host, name } of commits) {
    const next =
      ends.find((each) => each.index > index && each.host === host)?.index ?? lesson.trace.length
    // An empty cell must mean a vote that is missing, so a site that takes no part has a dash.
    const prepare = prepares.find(({ value }) => `T${value}` === name)
    // PREPARE begins with one bit for each site that is asked.
    const bits = prepare ? Number.parseInt(prepare.text, 10) : -1
    const others = sites.filter((_, place) => (bits & (1 << place)) === 0)
    const votes = new Map(others.map((site) => [site, NOT_ASKED]))
    lesson.row(index, host, 'Votes', cellsOf(votes), options)
    for (const { code, from, arrivals } of replies.get(name) ?? []) {
      const [vote, arrival] = [VOTES[code], arrivals.find(({ lost }) => !lost)]
      if (!vote || !arrival || arrival.at > next) continue
      votes.set(hostName(lesson.trace, from), vote)
      lesson.row(arrival.at, host, 'Votes', cellsOf(votes), options)
    }
  }
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables', 'groups')
  for (const role of ['participant', 'coordinator'])
    for (const process of lesson.processes(`commit-${role}`)) {
      lesson.role(process, role)
      lesson.row(0, process, 'Log', [], { durable: true })
      lesson.status(0, process, 'idle', 'muted')
    }
  lesson.work((work) => describeCommitWork(lesson, work))
  nameUserAccesses(lesson)
  describeMessages(lesson)
  // Presumed abort has no ACK for an ABORT: the reply only completes the kernel's Send.
  lesson.nameMessages(({ isReply, request }) => (isReply && request === 'abort' ? null : undefined))
  // A transaction's number says nothing unless there are several.
  const withIds =
    lesson.records('userBegan').length > 0 ||
    new Set(lesson.records('change:branchState').map(({ name }) => name)).size > 1
  const named = userNames(lesson)
  if (withIds)
    lesson.nameMessages(({ code, value }) =>
      code === 'update' && named(`T${value}`) === `T${value}`
        ? { name: 'UPDATE', transaction: `T${value}` }
        : undefined,
    )
  describeLogs(lesson, withIds)
  describeBranches(lesson)
  describePhases(lesson)
  describeVotes(lesson)
  describeHolders(lesson, withIds)
  describeWaiters(lesson)
  const sites = lesson.processes('commit-participant').map((each) => hostName(lesson.trace, each))
  const participants = [...new Set(sites)]
  describeStates(lesson, participants, TWO_PHASE)
  describeCoordinatorStates(lesson)
  if (isRunByHand(lesson)) describeItemsStage(lesson, participants)
  lesson.work((work) => describeReaderWork(lesson, work))
  for (const process of lesson.processes('item-reader')) lesson.role(process, 'client')
  for (const record of lesson.records('decided', 'inquiriesStopped')) {
    const { type, host } = record
    if (type === 'inquiriesStopped') lesson.mark(record, host, 'stops asking', 'loss')
    else if (record.decision === 'abort') {
      const label = ABORTS[record.source]
      if (label) lesson.mark(record, host, label, 'loss')
    }
  }
}
