/** Chooses what is simulated: the scenario, its parameters, faults and the run to compare with. */

import type { StoreApi } from 'zustand/vanilla'
import { actWords } from '../../analysis/describe-intervention.ts'
import { moment } from '../../analysis/numbers.ts'
import { defaultInputs } from '../../document/default-inputs.ts'
import type { ScenarioDocument } from '../../document/document.ts'
import type { Intervention } from '../../trace/run-inputs.ts'
import { notLoaded } from '../loading/load-failure.ts'
import type { AppActions } from './app-actions.ts'
import type { AppState, FindScenario, RunView, Store } from './app-state.ts'
import { stateAfter } from './experiment.ts'
import { openLecture } from './lecture.ts'
import { linkOf } from './link.ts'
import { rememberPresenting } from './memory.ts'
import { NOTHING_SELECTED, runToCompare } from './on-screen.ts'
import { NEW_SCENARIO, openRun } from './opening.ts'
import { rerun, withoutComparison } from './rerun.ts'
import type { Runs } from './runs.ts'

type ComparedRuns = Pick<
  AppActions,
  | 'open'
  | 'openRun'
  | 'gallery'
  | 'openLab'
  | 'openEditor'
  | 'openProtocol'
  | 'openSyllabus'
  | 'openMarking'
  | 'openLecture'
  | 'change'
  | 'cancelRun'
  | 'compare'
>

const NO_SCENARIO: Partial<AppState> = {
  document: null,
  inputs: null,
  annotation: null,
  base: null,
  challenge: null,
  lecture: null,
  selection: null,
}

export function comparedRuns(store: StoreApi<Store>, runs: Runs, find: FindScenario): ComparedRuns {
  const get = store.getState
  return {
    open: (id) => open(store, find, id),
    openRun: (opening) => openRun(store, runs, opening),
    gallery: () => leave(store, { screen: 'gallery' }),
    openLab: (labQuery = '') => leave(store, { screen: 'lab', labQuery }),
    openEditor: () => leave(store, { screen: 'editor' }),
    openProtocol: () => leave(store, { ...NEW_SCENARIO, ...NO_SCENARIO, screen: 'protocol' }),
    openSyllabus: () => leave(store, { screen: 'syllabus' }),
    openMarking: (markedLink) => leave(store, { screen: 'marking', markedLink }),
    openLecture: (lecture) => openLecture(store, find, lecture),
    change: (changes) => {
      const { inputs, run, pane } = get()
      if (!inputs) return
      const changed = { ...inputs, ...changes }
      rerun(store, runs, changed, {
        ...stateAfter(get(), changed),
        comparisonCandidate: run,
        ...(pane === 'what-if' && { pane: 'story' }),
      })
    },
    cancelRun: () => runs.cancel(),
    compare: (on) => compare(store, runs, on),
  }
}

function leave(store: StoreApi<Store>, to: Pick<AppState, 'screen'> & Partial<AppState>): void {
  // Otherwise a reload would open the next scenario in presentation mode.
  rememberPresenting(false)
  const state = store.getState()
  const left = state.screen === 'scenario' && state.document
  const origin = left ? { title: left.title, link: linkOf(state) } : state.origin
  store.setState({
    ...to,
    origin: to.screen === 'gallery' ? null : origin,
    tab: 'diagram',
    leftPages: [],
    waiting: [],
    approach: null,
    needed: null,
    playing: false,
    presenting: false,
    dialog: null,
    notice: null,
  })
}

function open(store: StoreApi<Store>, find: FindScenario, id: string): void {
  const { notify, openRun } = store.getState()
  const found = find(id)
  if (!found) {
    store.setState({ screen: 'gallery' })
    return notify({ sentence: `There is no scenario “${id}”. Choose one below.` })
  }
  const start = (document: ScenarioDocument): void =>
    openRun({ document, authored: false, inputs: defaultInputs(document) })
  if (!(found instanceof Promise)) return start(found)
  const { screen, document: before } = store.getState()
  // The user may have navigated away meanwhile.
  const isWaiting = (): boolean => {
    const now = store.getState()
    return now.screen === screen && now.document === before
  }
  found.then(
    (document) => isWaiting() && start(document),
    () => isWaiting() && notify(notLoaded(id)),
  )
}

export function announceFault(
  store: StoreApi<Store>,
  run: RunView,
  intervention: Intervention,
): void {
  const description = `At ${moment(intervention.time)} ${actWords(run.trace, intervention).replaceAll('**', '')}.`
  store.setState({ announcement: `${description} This is another run.` })
}

export function sortedByTime(list: readonly Intervention[]): readonly Intervention[] {
  return [...list].sort((one, two) => one.time - two.time)
}

function compare(store: StoreApi<Store>, runs: Runs, on: boolean): void {
  const state = store.getState()
  const { comparisonCandidate, other, replay, document, notify } = state
  if (!on) return store.setState(withoutComparison(state))
  if (other || !document) return
  const wanted = runToCompare(state)
  if (!wanted)
    return notify({
      sentence: 'There is only one run. Inject a fault or change a parameter first.',
    })
  const known = [replay?.home.run, comparisonCandidate].find((run) => run?.inputs === wanted)
  store.setState({ ...NOTHING_SELECTED, other: known ?? null })
  if (!known) runs.startOther(wanted, document)
}
