/** Keeps each entry of a run by hand after what it followed, and each fault on its message, when a parameter changes how long things take. */

import type { StoreApi } from 'zustand/vanilla'
import { namedEventsOf } from '../../../analysis/lesson/lane-events.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { waitsAt } from '../../../analysis/lesson/waiting.ts'
import { count } from '../../../analysis/wording/numbers.ts'
import { NS_PER_US } from '../../../base/time-units.ts'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { Intervention, RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf, loadLessonModel } from '../../drawing/picture/load-model.ts'
import type { RunView, Store } from '../app-state.ts'
import { changeRun } from '../modes/change-run.ts'
import { showResult } from '../playback/experiment-playback.ts'
import { afterRun } from '../runs/when-ready.ts'
import { onSameMessage, otherTargetNotice, struckMessage } from './struck-messages.ts'

/** The times of a run's events, and of the ends of its operations, by names that another run shares. */
function timesOf(model: LessonModel): Record<'events' | 'ends', Map<string, number>> {
  const { trace } = model
  const named = (all: readonly (readonly [string, number])[]): Map<string, number> => {
    const seen = new Map<string, number>()
    const ordinal = (name: string): number =>
      seen.set(name, (seen.get(name) ?? 0) + 1).get(name) ?? 0
    return new Map(all.map(([name, time]) => [`${name} ${ordinal(name)}`, time]))
  }
  const events = namedEventsOf(model).flatMap(({ host, words, time, done }) => [
    [`${trace.nameOf(host)} begins ${words}`, time] as const,
    [`${trace.nameOf(host)} ends ${words}`, done] as const,
  ])
  const ends = model
    .work()
    .operations.filter(({ isShared }) => !isShared)
    .map(({ host, label, end }) => {
      const time = end === NONE ? Number.NaN : trace.time(end)
      return [`${trace.nameOf(host)} ${label}`, time] as const
    })
  return { events: named(events), ends: named(ends) }
}

/** Places the entries one by one, each in the run of those before it. `simulate` gives null if that run fails. */
export async function retimeEntries(
  old: LessonModel,
  inputs: RunInputs,
  simulate: (inputs: RunInputs) => Promise<LessonModel | null>,
): Promise<Intervention[]> {
  const before = timesOf(old)
  const placed: Intervention[] = []
  for (const [i, entry] of inputs.interventions.entries()) {
    const earlier = { ...inputs, interventions: [...placed] }
    const model = await simulate(earlier)
    if (!model) return [...inputs.interventions]
    const { events, ends } = timesOf(model)
    const [previous, oldPrevious] = [
      placed.at(-1)?.time ?? 0,
      inputs.interventions[i - 1]?.time ?? 0,
    ]
    const [event, eventTime] = [...before.events].findLast(
      ([, time]) => time <= entry.time && time >= entry.time - NS_PER_US,
    ) ?? ['', 0]
    const shifted = entry.time + Math.max(0, previous - oldPrevious)
    // A fault strikes at its event, but a call only has to follow it.
    const own = Math.max(
      (events.get(event) ?? Number.NaN) + entry.time - eventTime || shifted,
      isCall(entry) ? shifted : 0,
    )
    const ended = [...before.ends].map(
      ([name, time]) => (time <= entry.time && ends.get(name)) || 0,
    )
    const awaited = Math.min(
      Math.max(0, ...ended),
      waitsAt(model, earlier) ?? Number.POSITIVE_INFINITY,
    )
    const ordered = entry.time === oldPrevious ? previous : Math.max(previous, own, awaited)
    const followed = onSameMessage(entry, old, model, ordered)
    const time = followed ? Math.max(previous, followed.time) : ordered
    const { cut: _cut, ...rest } = followed ?? entry
    placed.push(time === entry.time && rest.target === entry.target ? entry : { ...rest, time })
  }
  return placed
}

/** The run in which the latest entries were made. A slider may change a value again before they are placed. */
const madeIn = new WeakMap<
  StoreApi<Store>,
  { entries: readonly Intervention[]; model: LessonModel; run: RunView }
>()

/** Call this before a parameter changes, and its result afterwards. */
export function watchOrder(store: StoreApi<Store>): () => void {
  const { run, document } = store.getState()
  const shown = lessonModelOf(run)
  if (run && shown && madeIn.get(store)?.entries !== run.inputs.interventions)
    madeIn.set(store, { entries: run.inputs.interventions, model: shown, run })
  return () =>
    afterRun(store, async () => {
      const { inputs, refused } = store.getState()
      const made = madeIn.get(store)
      if (!document || !inputs || made?.entries !== inputs.interventions || refused !== null) return
      const isCurrent = (): boolean => store.getState().inputs === inputs
      const simulate = async (needed: RunInputs): Promise<LessonModel | null> => {
        const known = () => store.getState().prepared.get(runKey(document, needed))
        if (!isCurrent()) return null
        if (known() === undefined) store.setState({ needed })
        await new Promise<void>((resolve) => afterRun(store, resolve))
        const found = known()
        return found ? loadLessonModel(found) : null
      }
      const interventions = await retimeEntries(made.model, inputs, simulate)
      const moved = interventions.filter((each, i) => each !== inputs.interventions[i]).length
      const reportTargets = (): void => {
        const { run: now, notify } = store.getState()
        const [notice] = made.entries.flatMap(
          (entry, i) =>
            otherTargetNotice(now, interventions[i] ?? entry, struckMessage(made.run, entry)) ?? [],
        )
        if (notice) notify(notice)
      }
      if (!isCurrent()) return
      if (moved === 0) return reportTargets()
      const announcement = `${count(moved, 'later action')} moved, to stay in order.`
      changeRun(
        store,
        { ...inputs, interventions },
        { back: store.getState().back, notice: null, announcement },
        () => {
          showResult(store)
          reportTargets()
        },
      )
    })
}
