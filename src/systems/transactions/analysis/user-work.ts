/** The fate of each call in a user's transactions, and the locks that explain it. */

import type { Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  done,
  failed,
  groupBy,
  joinWithAnd,
  userNames,
  waiting,
  wholeTransactionNames,
} from '../../../analysis/api.ts'
import { BRANCH_STATES, Field } from '../../../simulation/trace/fields.ts'
import { isWholeTransaction } from '../records.ts'
import { type Deadlock, deadlocksOf } from './deadlocks.ts'
import { lockWaitsAt } from './lock-waits.ts'
import { endsTransaction, type UserCall, userCallsOf } from './user-calls.ts'
import { userWaitsOf } from './user-waits.ts'

function accessFate(lesson: Lesson, call: UserCall, deadlocks: readonly Deadlock[]): Fate {
  const { start, end, tid } = call
  const [, label = '', item] = start.request.split(' ')
  const id = tid > 0 ? `T${tid}` : label
  const isDuring = (at: number): boolean => at > start.index && (!end || at < end.index)
  const wait = lesson
    .records('lockWaitsFor')
    .find(({ waiter, index }) => waiter === tid && isDuring(index))
  const deadlock = deadlocks.find(({ at, cycle }) => isDuring(at) && cycle.includes(id))
  const restsOn = [
    ...(deadlock?.restsOn ?? (wait ? [wait.index] : [])),
    ...(end ? [end.index] : []),
  ]
  if (!end) return { ...waiting(wait ? `the lock on ${item}` : 'a reply'), restsOn }
  if (end.type === 'userBegan') return { ...done('', `${id} begins`), restsOn }
  const fate: Fate =
    end.type === 'clientRead' || end.type === 'clientWrote'
      ? done(
          end.type === 'clientRead' ? String(end.value) : '',
          `${id} ${call.verb}s ${item} = ${end.value}${wait ? `, after waiting for T${wait.holder}` : ''}`,
        )
      : failed('aborted', `${id} aborts`)
  if (!deadlock) return { ...fate, restsOn }
  const victim = lesson
    .records('change:branchState')
    .find(
      ({ index, name, after }) =>
        index > deadlock.at && after === 'aborted' && deadlock.cycle.includes(name),
    )
  const names = joinWithAnd(deadlock.cycle.map(userNames(lesson)).sort())
  const until = victim ? `, until ${victim.host} aborts ${victim.name}` : ''
  return { ...fate, restsOn, sentence: `${names} deadlock${until}` }
}

function describeSuccess(work: WorkDraft, { start, end, verb }: UserCall, name: string): void {
  if (isWholeTransaction(verb)) return
  const item = start.request.split(' ')[2]
  const state = (act: string, reason: string): void =>
    end && work.because(end, end.host, act, reason)
  if (end?.type === 'userBegan')
    state(`begins ${name} without a lock`, 'a transaction locks an item only when it first uses it')
  else if (end?.type === 'clientRead')
    state(`reads ${item} for ${name}`, `no other transaction has an exclusive lock on ${item}`)
  else if (end?.type === 'clientWrote')
    state(`writes ${item} for ${name}`, `${name} now has the exclusive lock on ${item}`)
}

/** The sites know only ids, and a bare “aborts” could mean either transaction. Returns each one's first timeout. */
function nameDecisions(
  lesson: Lesson,
  work: WorkDraft,
  calls: readonly UserCall[],
): Map<string, number> {
  const { trace } = lesson
  const named = userNames(lesson)
  const ids = new Map(
    lesson.records('change:branchState', 'voted').map(({ entity, name }) => [entity, name]),
  )
  const waiters = new Map(
    lesson.records('lockWaitsFor').map(({ index, waiter }) => [index, waiter]),
  )
  // One transaction's end lets the next go on, so the causes of a decision may lead to another transaction.
  const callOf = (id: string, at: number): number | undefined =>
    calls.findLast(({ tid, start }) => `T${tid}` === id && start.index <= at)?.start.index
  const timeouts = new Map<string, number>()
  const aborts = new Set(
    lesson.records('change:branchState').filter(({ after }) => after === 'aborted'),
  )
  work.reword((decision) => {
    const { at, act, reason, rule } = decision
    // A reader records no decision, only the change of state that follows.
    const abort =
      act === 'aborts alone'
        ? [...aborts].find(({ index, host }) => index > at && host === trace.nameOf(decision.host))
        : undefined
    if (abort) aborts.delete(abort)
    const id = abort?.name ?? ids.get(trace.entity(at)) ?? ''
    const name = named(id)
    const about = callOf(waiters.has(at) ? `T${waiters.get(at)}` : id, at)
    if (name === id) return { ...decision, about, act: named(act), reason: named(reason) }
    if (abort && !timeouts.has(id)) timeouts.set(id, at)
    const withObject = act.replace(/^(commits|aborts)/, `$1 ${name}`)
    return {
      ...decision,
      about,
      act: withObject === act ? `${act} for ${name}` : withObject,
      rule: `${rule} ${name}`,
    }
  })
  return timeouts
}

/** The end of a whole transaction, by its id. */
export type Ending = (id: string) => { fate: Fate; end: LessonRecord | undefined }

/** A transaction is under way while its coordinator has it open, or while a participant does and no site has decided. */
function unfinishedOf(lesson: Lesson): Set<string> {
  const { trace } = lesson
  const decided = new Set(lesson.records('decided').map(({ name }) => name))
  const branches = groupBy(lesson.records('change:branchState'), ({ name }) => name)
  const isActive = ({ entity }: LessonRecord): boolean =>
    BRANCH_STATES[trace.value(entity, Field.branchState, trace.length) ?? -1] === 'active'
  const open = [...branches].filter(([id, changes]) =>
    (decided.has(id) ? changes.slice(0, 1) : changes).some(isActive),
  )
  return new Set(open.map(([id]) => id))
}

/** The fate of a call that ends its transaction. One that has not begun yet fails if its machine crashes. */
function endingFate(
  { tid, end }: UserCall,
  name: string,
  unfinished: ReadonlySet<string>,
  endingOf: Ending,
  lastLocks: ReturnType<typeof lockWaitsAt>,
): ReturnType<Ending> {
  if (tid === 0 && end) return { fate: failed('aborted', `${name} cannot begin`), end }
  const ending = endingOf(`T${tid}`)
  const isUnderWay = tid === 0 || (unfinished.has(`T${tid}`) && ending.fate.state !== 'waiting')
  if (!isUnderWay) return ending
  const lock = lastLocks.find(({ waiters }) => waiters.includes(`T${tid}`))
  return { fate: waiting(lock ? `the lock on ${lock.item}` : 'a reply'), end: undefined }
}

export function describeUserWork(lesson: Lesson, work: WorkDraft, endingOf: Ending): void {
  const calls = userCallsOf(lesson)
  if (calls.length === 0) return
  const deadlocks = deadlocksOf(lesson)
  const timeouts = nameDecisions(lesson, work, calls)
  const named = userNames(lesson)
  const waitsOf = userWaitsOf(lesson, deadlocks)
  const unfinished = unfinishedOf(lesson)
  const lastLocks = lockWaitsAt(lesson.trace, lesson.setup, lesson.trace.length)
  for (const call of calls) {
    const { start, verb, tid } = call
    const whole = wholeTransactionNames(lesson.trace).get(start.entity)
    const name = whole ?? named(`T${tid}`)
    const isEnd = endsTransaction(call)
    const { fate, end } = isEnd
      ? endingFate(call, name, unfinished, endingOf, lastLocks)
      : { fate: accessFate(lesson, call, deadlocks), end: call.end }
    const timeout = fate.state === 'failed' ? timeouts.get(`T${tid}`) : undefined
    const isVictim = isEnd && timeout && deadlocks.some(({ cycle }) => cycle.includes(`T${tid}`))
    describeSuccess(work, call, name)
    work.operation(start, end && Math.max(end.index, (call.end ?? start).index), start.host, {
      label: whole ? `${whole} (value ${start.request.split(' ')[1] ?? 1})` : start.request,
      plural: whole ? 'transactions' : 'operations',
      durable: isEnd && tid > 0,
      ...fate,
      // No site knows of the deadlock, so only the result can name it.
      ...(isVictim && { words: 'aborted after a deadlock' }),
      ...(verb === 'abort' && end && { state: 'done' }),
      sentence: fate.sentence && named(fate.sentence) + (isVictim ? ' after a deadlock' : ''),
      restsOn: [...(fate.restsOn ?? []), timeout],
      waits: waitsOf(call),
    })
  }
}
