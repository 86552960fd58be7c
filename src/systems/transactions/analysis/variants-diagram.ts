/** Commit variants in the Lesson view: the protocol, and a ledger of what it has cost each site. */

import { hostName, type Lesson, type MessageStyle, Schedule } from '../../../analysis/api.ts'
import { describeBranches, describeLogs, describeMessages } from './diagram.ts'
import { describeStates, THREE_PHASE, TWO_PHASE } from './states-figure.ts'
import { describeVariantWork } from './variants-work.ts'

const ONE_WAY: Readonly<Record<string, MessageStyle>> = {
  'GLOBAL-COMMIT': { name: 'COMMIT', tone: 'request' },
  'GLOBAL-ABORT': { name: 'ABORT', tone: 'request' },
  'DECISION-ACK': { name: 'ACK', tone: 'reply' },
}

interface Cost {
  readonly index: number
  readonly host: string
}

interface Round {
  readonly index: number
  readonly label: string
}

function protocolMessages(lesson: Lesson): Cost[] {
  const sent = new Map(lesson.records('packetOut').map((record) => [record.entity, record.index]))
  return lesson.packets
    .filter(
      ({ entity, program, type }) =>
        sent.has(entity) &&
        program !== 'variant-client' &&
        (type === 'SEND' || type === 'REPLY' || type in ONE_WAY),
    )
    .map(({ sent: index, from }) => ({ index, host: hostName(lesson.trace, from) }))
}

function describeLedger(lesson: Lesson, hosts: readonly string[]): void {
  const columns: Record<string, readonly Cost[]> = {
    Messages: protocolMessages(lesson),
    'Forced records': lesson.records('logForced'),
    'Unforced records': lesson.records('logAppended'),
    'Log disk writes': lesson.records('logWritten'),
  }
  const rows = [...hosts, 'Total'].map((label, i) => ({
    label,
    lists: Object.values(columns).map((all) =>
      all.filter(({ host }) => host === label || i === hosts.length),
    ),
  }))
  lesson.figure('ledger', (now) => ({
    type: 'table',
    title: 'Cost of the commit protocol',
    columns: Object.keys(columns),
    rows: rows.map(({ label, lists }) => ({
      label,
      cells: lists.map((list) => String(now.past(list).length)),
    })),
  }))
}

/** Whether each participant holds any lock, for the stage. */
function describeLocks(lesson: Lesson): void {
  const held = new Map<number, string>()
  for (const record of lesson.records('change:lockHolder', 'crash')) {
    if (record.type === 'crash') {
      for (const [lock, host] of held) if (host === record.host) held.delete(lock)
    } else if (record.after >= 0) held.set(record.entity, record.host)
    else held.delete(record.entity)
    const isHeld = [...held.values()].includes(record.host)
    lesson.row(
      record,
      record.host,
      'Locks',
      [isHeld ? 'locked' : { text: 'free', tone: 'muted' }],
      { stageOnly: true },
    )
  }
}

const LOG_ROWS = ['log PREPARED', 'log COMMIT']

/** One participant to scale: how long it holds its lock, and when its records reach the disk. */
function describeLockTime(lesson: Lesson, host: string): void {
  const schedule = new Schedule(['Lock', ...LOG_ROWS])
  const records = lesson
    .records('change:lockHolder', 'logForced', 'logAppended', 'logWritten', 'crash')
    .filter((record) => record.host === host)
  for (const record of records) {
    const { type } = record
    if (type === 'change:lockHolder' && record.after >= 0)
      schedule.begin(record, 'Lock', 'held', 'timer')
    else if (type === 'logForced' || type === 'logAppended') {
      const row = `log ${record.contents.split(' ')[1]?.toUpperCase()}`
      const [label, tone] =
        type === 'logForced' ? (['forced', 'strong'] as const) : (['unforced', 'pending'] as const)
      if (LOG_ROWS.includes(row)) schedule.begin(record, row, label, tone)
    }
    if (type === 'crash' || type === 'logWritten')
      for (const row of LOG_ROWS) schedule.end(record, row)
    if (type === 'crash' || (type === 'change:lockHolder' && record.after < 0))
      schedule.end(record, 'Lock')
  }
  const source = schedule.figure(`${host}’s lock and log writes (solid: forced)`, 12)
  const origin = records.find(({ type }) => type === 'change:lockHolder')?.time ?? 0
  const acks = lesson.packets
    .filter(
      ({ type, request, isReply, from }) =>
        (type === 'DECISION-ACK' || (isReply && request === 'commit')) &&
        hostName(lesson.trace, from) === host,
    )
    .map(({ sent }) => ({
      index: sent,
      at: lesson.trace.time(sent),
      label: 'ACK sent',
      tone: 'reply' as const,
    }))
  lesson.figure('lock-time', (now) => {
    const chart = source(now)
    return chart.type === 'gantt' && now.time > origin
      ? { ...chart, origin, from: Math.max(origin, chart.from), markers: now.past(acks, 1) }
      : chart
  })
}

/** A round begins with the coordinator's forced write, if it has one, so that the write does not seem part of the round before. */
function roundsOf(lesson: Lesson): Round[] {
  const rounds: Round[] = []
  const forced = lesson.records('logForced')
  const precommit = lesson.packets.find(({ code }) => code === 'precommit')
  if (precommit) {
    const write = forced.find(({ contents }) => contents.endsWith(' precommit'))
    rounds.push({ index: Math.min(write?.index ?? Infinity, precommit.sent), label: 'Precommit' })
  }
  const takeover = lesson.packets.find(({ code }) => code === 'state?')
  if (takeover) rounds.push({ index: takeover.sent, label: 'Termination protocol' })
  for (const record of lesson.records('commitBegun', 'decided')) {
    if (record.type === 'commitBegun') rounds.push({ index: record.index, label: 'Voting' })
    else if (record.source === 'votes') {
      const write = forced.findLast(
        ({ index, host, contents }) =>
          index < record.index &&
          host === record.host &&
          contents === `${record.name} ${record.decision}`,
      )
      rounds.push({ index: (write ?? record).index, label: 'Decision' })
    }
  }
  return rounds.sort((a, b) => a.index - b.index)
}

/** The rounds as headings of the diagram, and as the rows of a table of what each has cost. */
function describeRounds(lesson: Lesson): void {
  const rounds = roundsOf(lesson)
  for (const { index, label } of rounds) lesson.phase(index, label)
  const costs = [protocolMessages(lesson), lesson.records('logForced')].map((all) =>
    all.map(({ index }) => ({
      index,
      round: rounds.findLast((each) => each.index <= index)?.label,
    })),
  )
  lesson.figure('round-costs', (now) => ({
    type: 'table',
    title: 'Cost of each round',
    columns: ['Messages', 'Forced writes'],
    rows: [...new Set(now.past(rounds).map(({ label }) => label)), 'Total'].map((label) => ({
      label,
      cells: costs.map((all) =>
        String(now.past(all).filter(({ round }) => label === 'Total' || round === label).length),
      ),
    })),
  }))
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables')
  const hosts = new Set<string>()
  for (const role of ['coordinator', 'participant'])
    for (const host of new Set(
      lesson.processes(`variant-${role}`).map((each) => hostName(lesson.trace, each)),
    )) {
      hosts.add(host)
      lesson.role(host, role)
      lesson.status(0, host, 'idle', 'muted')
      lesson.row(0, host, 'Log', [], { durable: true })
    }
  describeMessages(lesson)
  lesson.nameMessages(({ type, code, request, isReply }) => {
    if (request === 'state?' && isReply && code === 'precommit') return 'PRECOMMITTED'
    if (isReply && request === 'abort' && code !== '' && code !== 'refused')
      return { name: 'ACK', tone: 'reply' }
    return isReply && code === 'preabort' ? 'PREABORTED' : ONE_WAY[type]
  })
  describeLogs(lesson, lesson.records('commitBegun').length > 1)
  describeBranches(lesson)
  describeLocks(lesson)
  describeLedger(lesson, [...hosts])
  describeLockTime(lesson, [...hosts][1] ?? '')
  const variant = String(
    Object.values(lesson.setup.programs ?? {}).find(({ args }) => args.variant)?.args.variant,
  )
  lesson.work((work) => describeVariantWork(lesson, work))
  describeStates(lesson, [...hosts].slice(1), variant === 'three-phase' ? THREE_PHASE : TWO_PHASE)
  describeRounds(lesson)
  lesson.phrases({
    'in doubt': ['is in doubt', 'is no longer in doubt'],
    'presume abort': ['presumes that the transaction has aborted'],
    'presume commit': ['presumes that the transaction has committed'],
    'unforced ABORT': ['logs ABORT without forcing it to disk'],
    'unforced COMMIT': ['logs COMMIT without forcing it to disk'],
  })
  for (const record of lesson.records(
    'pageUpdated',
    'pageFlushBegun',
    'outcomePresumed',
    'logAppended',
    'recordOf',
  )) {
    const { type, host } = record
    if (type === 'pageUpdated')
      lesson.row(record, host, 'Page', [{ text: 'dirty, in memory', tone: 'pending' }])
    else if (type === 'pageFlushBegun') lesson.row(record, host, 'Page', ['sent to disk'])
    else if (type === 'outcomePresumed') lesson.mark(record, host, `presume ${record.decision}`)
    else if (type === 'recordOf' && record.recordType === 'precommit')
      lesson.status(record, host, 'precommitted', 'timer')
    else if (type === 'logAppended' && /commit|abort/.test(record.contents)) {
      // A mark is as wide as its label, and an unforced write must not look longer than a forced one.
      const decision = /abort/.test(record.contents) ? 'ABORT' : 'COMMIT'
      lesson.mark(record, host, 'unforced', 'pending', `unforced ${decision}`)
    }
  }
}
