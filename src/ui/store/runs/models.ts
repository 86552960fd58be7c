/** Builds the models of the runs on screen, and gives the store the scale of events that its moves need. */
import type { StoreApi } from 'zustand/vanilla'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import type { RecordIndex } from '../../../simulation/trace/record.ts'
import { type Intervention, isTyped } from '../../../simulation/trace/run-inputs.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'
import { lessonModelOf, loadLessonModel } from '../../drawing/picture/load-model.ts'
import type { AppState, RunView, Store } from '../app-state.ts'
import { levelHere } from '../inside/level-here.ts'
import { loadFailure } from '../load-failure.ts'
import { experimentHere } from '../modes/mode.ts'
import { scenarioFigures } from '../pictures/scenario-figures.ts'
import { secondRunOf } from '../pictures/step-focus.ts'
import { rivalRun, variedRival } from '../story/rival.ts'
import { eventScale } from './event-scale.ts'
import { BEHIND_NS } from './other-users-window.ts'

const LONG_SESSION = 20
const RECENT_LINES = 3

function recentAmongUsers(state: AppState, run: RunView): RecordIndex {
  const shownNs = Math.min(state.cursor.time, levelHere(state)?.from ?? Number.POSITIVE_INFINITY)
  const since = lessonModelOf(run)?.since
  if (since === undefined) return run.trace.firstAt(shownNs - BEHIND_NS.first)
  const isEnough = since <= run.trace.firstAt(shownNs - BEHIND_NS.needed)
  return isEnough ? since : run.trace.firstAt(shownNs - BEHIND_NS.later)
}

/** Where the model of a long session may begin: a few lines or seconds back, until the user looks at something earlier. */
export function recentFrom(state: AppState): RecordIndex {
  const { run, cursor, other, mode } = state
  const lines: readonly Intervention[] = run?.inputs.interventions.filter(isTyped) ?? []
  const time = lines.at(-RECENT_LINES)?.time ?? 0
  const needsAll = other !== null || mode.kind === 'map' || experimentHere(state)
  if (run?.setup.otherUsers && mode.kind === 'shell' && !needsAll)
    return recentAmongUsers(state, run)
  const isEnough = lines.length > LONG_SESSION && cursor.time >= time && !needsAll
  return run && isEnough ? run.trace.firstAt(time) : 0
}

/** Whether the user's change has called for a second run that cannot be drawn yet. */
export function awaitsSecondRun(state: AppState): boolean {
  if (state.refused !== null || !(state.comparison || variedRival(state))) return false
  const second = secondRunOf(state)
  if (state.pendingOther || (second && !lessonModelOf(second))) return true
  return !state.comparison && rivalRun(state) === undefined
}

/** Tells a new trace where the setup of its scenario, or of the pages made of one, ends. An edit may move that without changing the run, whose names are then made anew. */
function setupFollower(): (state: Store) => void {
  const told = new WeakMap<Trace, number>()
  return (state) => {
    const { run, other, document, inputs, comparison, pendingOther, runs } = state
    const ofPages = state.annotation?.setupEndNs
    // The model of a later page's run may be built before that is on screen.
    if (ofPages)
      for (const each of state.prepared.values())
        if (each && !told.has(each.trace)) each.trace.setupEndNs = ofPages
    for (const each of [run, ofPages || comparison?.kind === 'text' ? other : null]) {
      if (!each || !document) continue
      const ns = ofPages ?? scenarioFigures()?.setupEndNs(state, each === other) ?? 0
      const known = told.get(each.trace)
      const isCurrent = each === other ? !pendingOther : each.inputs === inputs
      if (known === ns || (known !== undefined && !isCurrent)) continue
      told.set(each.trace, ns)
      if (known === undefined) each.trace.setupEndNs = ns
      else if (each === other) runs.startOther(each.inputs)
      else runs.start(each.inputs, document)
    }
  }
}

export function loadModels(store: StoreApi<Store>): void {
  /** The earliest record from which each trace's model has been asked for. */
  const requested = new WeakMap<Trace, RecordIndex>()
  let scaled: LessonModel | null = null
  const fail = (error: unknown): void => {
    console.error(error)
    const notice = loadFailure('The picture')
    store.setState({ notice, refused: notice.sentence })
  }
  const load = (run: RunView | null, since: RecordIndex): void => {
    const model = lessonModelOf(run)
    if (!run?.summary || (model && (model.since ?? 0) <= since)) return
    if ((requested.get(run.trace) ?? Number.POSITIVE_INFINITY) <= since) return
    requested.set(run.trace, since)
    loadLessonModel({ ...run, since }).then(
      () => store.setState(({ traceVersion }) => ({ traceVersion: traceVersion + 1 })),
      fail,
    )
  }
  const followSetup = setupFollower()
  store.subscribe(() => {
    const state = store.getState()
    if (!state.run) return
    followSetup(state)
    load(state.run, recentFrom(state))
    load(secondRunOf(state), 0)
    const model = lessonModelOf(state.run)
    if (!model || (model === scaled && state.scale?.trace === model.trace)) return
    scaled = model
    store.setState({ scale: eventScale(model) })
  })
}
