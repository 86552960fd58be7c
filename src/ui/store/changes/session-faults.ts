/** Keeps each fault of a typed session on its message when an earlier action changes that message's number or time. */

import type { StoreApi } from 'zustand/vanilla'
import type { Item, LessonModel } from '../../../analysis/lesson/model.ts'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { actsOn } from '../../../simulation/trace/actions.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { type Intervention, interventionName } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { Store } from '../app-state.ts'
import { stayingInside } from '../inside/entering.ts'
import { changeRun } from '../modes/change-run.ts'
import { sortedByTime } from './added.ts'
import { hasTyped, userFaults } from './faults.ts'
import { aimedAt, frameOf, struckItem } from './struck-messages.ts'

/** A fault, with the way to find its message in another run. */
interface Aim {
  readonly fault: Intervention
  readonly sentNs: number
  readonly find: (model: LessonModel) => Item | undefined
}

/** A reply is known by its request, because its own label may hold a version that an earlier line changes. */
function nameOf({ unfolded }: LessonModel, item: Item): string {
  const { label, node, arrivals, underWayTo = [], request } = item
  const [receiver, other] = new Set([...arrivals.map(({ to }) => to), ...underWayTo])
  const asked = request && unfolded.all.find(({ at, type }) => type === 'message' && at === request)
  return `${node.name} ${other ? '' : receiver?.name} ${asked ? `answers ${asked.label}` : label}`
}

const belongsTo = ({ topics }: LessonModel, { at }: Item, command: number): boolean =>
  topics.get(at)?.includes(`command ${command}`) ?? false

/** Finds the message by its place among the like messages of its typed line, as in “the first COMMIT of `echo two > b`”. */
function aimOf(fault: Intervention, old: LessonModel): Aim | undefined {
  const struck = struckItem(old, fault)
  const lines = recordsOf(old.trace, ['lineTyped'])
  const typed = struck && lines.find(({ command }) => belongsTo(old, struck, command))
  if (!struck || !typed) return undefined
  const name = nameOf(old, struck)
  const equalLines = ({ trace }: LessonModel): typeof lines =>
    recordsOf(trace, ['lineTyped']).filter(
      ({ host, line }) => host === typed.host && line === typed.line,
    )
  const alike = (model: LessonModel, command: number): Item[] =>
    model.unfolded.all.filter(
      (item) =>
        frameOf(model, item) !== NONE &&
        belongsTo(model, item, command) &&
        nameOf(model, item) === name,
    )
  const before = equalLines(old)
  const linePlace = before.findIndex(({ index }) => index === typed.index)
  const place = alike(old, typed.command).indexOf(struck)
  const find = (model: LessonModel): Item | undefined => {
    const now = equalLines(model)
    // With as many equal lines as before, the line may have been moved.
    const same =
      now.length === before.length ? now[linePlace] : now.find(({ time }) => time === typed.time)
    return same && alike(model, same.command)[place]
  }
  return { fault, sentNs: old.trace.time(struck.at), find }
}

/** `aims` has each by the fault that now stands for it. */
function aimAgain(
  store: StoreApi<Store>,
  aims: Map<string, Aim>,
  runsLeft: number,
  then: () => void,
): void {
  const state = store.getState()
  const { inputs, run, refused, back, waiting, announcement } = state
  const model = lessonModelOf(run)
  if (!inputs || !model || refused !== null || runsLeft === 0) return then()
  const aimed = inputs.interventions.map((fault) => {
    const text = interventionName(fault)
    const aim = aims.get(text)
    const same = aim?.find(model)
    const isMissed = run?.summary?.didNotApply.includes(text)
    if (!aim || !same || (!isMissed && struckItem(model, fault) === same)) return fault
    const { cut: _cut, ...moved } = aimedAt(aim.fault, aim.sentNs, model, same)
    aims.set(interventionName(moved), aim)
    return interventionName(moved) === text ? fault : moved
  })
  if (aimed.every((fault, i) => fault === inputs.interventions[i])) return then()
  const along = { back, waiting, announcement, ...stayingInside(state) }
  changeRun(store, { ...inputs, interventions: sortedByTime(aimed) }, along, () =>
    aimAgain(store, aims, runsLeft - 1, then),
  )
}

/** Call this before the session changes, and its result when the new run is ready. That calls `then` once every fault is in place. */
export function followMessages(store: StoreApi<Store>): (then: () => void) => void {
  const state = store.getState()
  const model = hasTyped(state) ? lessonModelOf(state.run) : null
  const aims = userFaults(state)
    .filter(({ action, target }) => actsOn(action, 'message') && !target.includes('*'))
    .flatMap((fault) => (model && aimOf(fault, model)) ?? [])
  const byFault = new Map(aims.map((aim) => [interventionName(aim.fault), aim]))
  // A fault that has struck another message has disturbed the run in which its own is sought, and so needs a second run.
  return (then) => aimAgain(store, byFault, 2 * aims.length, then)
}
