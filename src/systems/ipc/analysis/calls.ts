/** What every IPC lesson shows: blocked processes, failed calls and program variables. */

import type { EntityId, Lesson, Tone } from '../../../analysis/api.ts'
import { argumentsOf, isDeclared } from '../../../analysis/api.ts'
import { outcomeOf } from '../../../simulation/trace/kinds.ts'

const STATES: Readonly<Record<string, readonly [string, Tone]>> = {
  receiving: ['blocked in Receive', 'muted'],
  'awaiting-reply': ['blocked in Send', 'pending'],
  delaying: ['sleeping', 'muted'],
  moving: ['transferring data', 'strong'],
  blocked: ['idle', 'muted'],
  dead: ['exited', 'muted'],
}

export const stateLabel = (state: string): readonly [string, Tone] =>
  STATES[state] ?? ['running', 'strong']

/** Variable names are part of the fingerprint, so they are relabelled here. */
const VARIABLES: Readonly<Record<string, string>> = {
  answers: 'Replies',
  'balance seen': 'Result',
  failures: 'Errors',
  printing: 'Ping',
  trespass: 'Illegal MoveTo',
  'jobs done': 'Jobs executed',
}

/** Processes that share a host get a lane and a row each. */
function describeStates(
  lesson: Lesson,
  processes: ReadonlySet<EntityId>,
  clients: readonly EntityId[],
): void {
  const records = lesson.records('change:state').filter(({ entity }) => processes.has(entity))
  const baseName = (name: string): string => name.replace(/#\d+$/, '')
  const names = new Map<string, Set<string>>()
  for (const { host, name } of records)
    names.set(host, (names.get(host) ?? new Set<string>()).add(baseName(name)))
  const withLane = new Set<EntityId>()
  for (const record of records) {
    const [text, tone] = stateLabel(record.after)
    if (names.get(record.host)?.size === 1) lesson.status(record, record.entity, text, tone)
    else {
      withLane.add(record.entity)
      lesson.row(record, record.host, baseName(record.name), [{ text, tone }])
    }
  }
  for (const process of withLane)
    lesson.node(process, clients.includes(process) ? { order: -1 } : {})
}

function describeVariables(lesson: Lesson, processes: ReadonlySet<EntityId>): void {
  const scripts = new Set(lesson.processes('script'))
  lesson.omit('variables')
  for (const record of lesson.records('change:value', 'change:text')) {
    const { entity, name } = record
    const text = String(record.after)
    const owner = lesson.trace.parentOf(entity)
    if (scripts.has(owner)) lesson.row(record, entity, name, [text])
    else if (processes.has(owner))
      lesson.row(
        record,
        entity,
        VARIABLES[name] ?? name.charAt(0).toUpperCase() + name.slice(1),
        [text],
        { durable: argumentsOf(lesson, owner).storage === 'disk' },
      )
  }
}

/** Without this mark, an answer for a call that has ended would seem to reach its client. */
function markDiscarded(lesson: Lesson, clients: readonly EntityId[]): void {
  const { trace } = lesson
  for (const record of lesson.records('ignored')) {
    const { name, reason, entity, receiver } = record
    const isAnswer =
      (name.startsWith('REPLY.') && reason !== 'notMine') ||
      (name.startsWith('DATA.') && reason === 'staleIncarnation')
    if (isAnswer && clients.includes(trace.parentOf(trace.parentOf(entity))))
      lesson.mark(record, receiver, 'discarded', 'muted')
  }
}

export function describeCalls(lesson: Lesson, client: string, server: string): void {
  const isUnused = (each: EntityId): boolean =>
    isDeclared(lesson, each) && argumentsOf(lesson, each).byHand === 'on'
  const processes = new Set(lesson.processes(client, server).filter((each) => !isUnused(each)))
  describeStates(lesson, processes, lesson.processes(client))
  describeVariables(lesson, processes)
  markDiscarded(lesson, lesson.processes(client))
  lesson.phrases({
    discarded: ['discards the answer'],
    'call rejected': ['learns that its call is rejected'],
    'call fails': ['reports that its call has failed'],
  })
  for (const process of lesson.processes(client)) lesson.role(process, 'client')
  for (const record of lesson.records('sendClose')) {
    const { result } = record
    if (
      result !== 'replied' &&
      outcomeOf(result) !== 'nobody-waits' &&
      processes.has(lesson.trace.parentOf(record.entity))
    )
      lesson.mark(
        record,
        record.entity,
        result === 'noSuchProcess' ? 'call rejected' : 'call fails',
        'loss',
      )
  }
  lesson.nameMessages(({ program, type }) =>
    program === client && type.startsWith('GETPID')
      ? { name: type === 'GETPID' ? 'LOOKUP' : 'FOUND', tone: 'muted' }
      : undefined,
  )
}
