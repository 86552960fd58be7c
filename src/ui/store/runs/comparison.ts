/** Compare: keeps the run from before a change beside the one on screen. */

import { dequal } from 'dequal'
import type { StoreApi } from 'zustand/vanilla'
import { nowAt } from '../../../analysis/lesson/figure.ts'
import { firstDifference } from '../../../analysis/timeline/first-difference.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import { partingOf } from '../../../explanation/parting.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { Comparison, RunView, Store } from '../app-state.ts'
import { comparedByText, comparedInputs, comparisonsHere } from '../changes/before.ts'
import { isAmongOtherUsers } from '../changes/other-users.ts'
import { isSameRun } from '../changes/values.ts'
import { cursorIn } from '../pictures/other-cursor.ts'
import { pictureHere } from '../story/steps.ts'
import { withoutComparison } from './on-screen.ts'

export function compare(
  store: StoreApi<Store>,
  comparison: Comparison | null | undefined = comparisonsHere(store.getState())[0],
): void {
  const state = store.getState()
  if (comparison !== null && isAmongOtherUsers(state))
    state.notify({ sentence: 'Two runs can be shown only without other users.' })
  else if (comparison === undefined)
    state.notify({ sentence: 'There is only one run. Add a fault or change a parameter first.' })
  else if (!comparison) store.setState(withoutComparison(state))
  else if (!dequal(comparison, state.comparison)) store.setState({ comparison, selection: null })
}

/** When the pictures first differ, or else the records. Undefined if the runs are identical. */
export function differenceNs(run: RunView, other: RunView): number | undefined {
  const [one, two] = [lessonModelOf(run), lessonModelOf(other)]
  const parting = one && two ? partingOf(one, two) : undefined
  return parting?.ns ?? firstDifference(run.trace, other.trace, run.summary !== null)?.time
}

/** Whether the step draws only figures that are the same in both runs, such as a makefile's graph. */
function hasEqualFigures(state: Store, run: RunView, other: RunView): boolean {
  const { figures = [], show } = pictureHere(state) ?? {}
  const drawn = (view: RunView, name: string): unknown => {
    const at = view === run ? state.cursor : cursorIn(state, view)
    return lessonModelOf(view)?.figures.get(name)?.(nowAt(view.trace.prefix(at), at.time))
  }
  const isEqual = (name: string): boolean =>
    drawn(run, name) !== undefined && dequal(drawn(run, name), drawn(other, name))
  return show?.cards === false && figures.length > 0 && figures.every(isEqual)
}

/** Two equal pictures would suggest that the value changes nothing. */
function offerDifference(state: Store, run: RunView, other: RunView): void {
  const ns = state.mode.kind === 'story' ? differenceNs(run, other) : undefined
  if (ns === undefined) return
  if (ns > Math.max(state.cursor.time, cursorIn(state, other).time))
    state.notify({
      sentence: `The two runs have the same events until ${moment(ns)}.`,
      action: { label: 'Go there', run: state.toDifference },
    })
  else if (hasEqualFigures(state, run, other))
    state.notify({
      sentence: 'The two runs differ, but not in this step’s picture.',
      action: { label: 'Next step', run: () => state.storyStep(1) },
    })
}

/** Looks at each pair once, whether a button, a slider or a link has brought it. */
function offerDifferences(store: StoreApi<Store>): void {
  let seen: readonly RunView[] = []
  store.subscribe(() => {
    const state = store.getState()
    const { run, other, inputs, pendingOther, held, notice } = state
    if (!other) seen = []
    if (!run || !other || pendingOther || held || run.inputs !== inputs) return
    if (!lessonModelOf(run) || !lessonModelOf(other) || (seen[0] === run && seen[1] === other))
      return
    seen = [run, other]
    if (!notice) offerDifference(state, run, other)
  })
}

/** Requests the second run whenever the comparison asks for another. */
export function followComparison(store: StoreApi<Store>): void {
  offerDifferences(store)
  store.subscribe((state, before) => {
    // A `compare` line needs no press. The new object also renews the second run.
    if (comparedByText(state) !== comparedByText(before) && comparedByText(store.getState()))
      store.setState({ comparison: { kind: 'text' } })
  })
  store.subscribe((now, before) => {
    const { comparison, inputs } = now
    const isSame = inputs === before.inputs && comparedByText(now) === comparedByText(before)
    if (comparison === before.comparison && (!comparison || isSame)) return
    const state = store.getState()
    const { document, other, pendingOther, runs } = state
    const [wanted, known] = [comparedInputs(state), pendingOther ?? other?.inputs]
    // The offer's time belongs to the earlier pair.
    if (state.notice?.action?.run === state.toDifference) state.notify(null)
    if (document && wanted && known && isSameRun(document, wanted, known)) return
    if (wanted) runs.startOther(wanted)
    else store.setState({ comparison: null, other: null, pendingOther: null, topic: null })
  })
}
