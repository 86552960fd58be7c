/** Check in the page. Its result outlasts a change of view, and belongs to one document and its parameters. */

import { create } from 'zustand'
import type { StoreApi } from 'zustand/vanilla'
import { failureOf } from '../../../analysis/protocol/failure.ts'
import {
  budgetOf,
  CHECK_RUNS,
  type Counterexample,
  checkedParameters,
  type Example,
  noWorkSentence,
  type Tally,
  tooSlowSentence,
} from '../../../many-runs/search/results/check.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { changedParameters } from '../../../scenario/document/parameters.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { interventionName, type RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { runCheck } from '../../../worker/client-pool.ts'
import type { CheckRequest } from '../../../worker/messages.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'
import { bookmarkOf } from '../../store/modes/bookmark.ts'
import { offerReturn } from '../../store/modes/experiment.ts'
import { showResult } from '../../store/playback/experiment-playback.ts'
import { endOf, jump } from '../../store/playback/lesson-playback.ts'
import { NOTHING_SELECTED } from '../../store/runs/on-screen.ts'
import { afterRun } from '../../store/runs/when-ready.ts'
import { maySearch } from '../../store/scenario.ts'

export interface CheckState extends Omit<Tally, 'mostSteps'> {
  readonly document: ScenarioDocument
  readonly parameters: string
  /** The user's calls that it makes. */
  readonly calls: readonly string[]
  readonly status: 'running' | 'found' | 'clean' | 'no work' | 'too slow' | 'cancelled' | 'failed'
  /** Runs that have passed. */
  readonly done: number
  readonly tried: readonly string[]
  readonly found?: Counterexample
  /** Why it failed, found no work, or is too slow. */
  readonly sentence?: string
}

export const hasVerdict = ({ status }: CheckState): boolean =>
  !['running', 'cancelled', 'failed'].includes(status)

const useLatest = create<{ check: CheckState | null }>(() => ({ check: null }))
let stop: (() => void) | undefined

const parametersOf = ({ document, inputs }: AppState): string =>
  JSON.stringify(
    document &&
      inputs &&
      changedParameters(document, checkedParameters(document, inputs.parameters)),
  )

const callsOf = ({ inputs }: AppState): string[] =>
  inputs?.interventions
    .filter(isCall)
    .map((call) => `${call.time} ${interventionName(call)} ${call.text}`) ?? []

/** A counterexample or an example may come from the protocol's own workload, and then has none of the calls. */
const isAbout = (check: CheckState | null, state: AppState): boolean =>
  check?.document === state.document &&
  check.parameters === parametersOf(state) &&
  callsOf(state).every((call) => check.calls.includes(call))

/** Moves to the experiment's result, to the run's violation or error, or else to its end. */
export function showOutcome(store: StoreApi<Store>): void {
  const state = store.getState()
  const { run } = state
  if (!run?.summary || state.refused !== null) return
  if (showResult(store)) return
  const end = failureOf(run).record
  jump(store, end === NONE ? endOf(state) : run.trace.cursorAfter(end))
}

/** Makes a run that reaches a goal the run on screen, at the instant at which it does. */
export function showExample(store: StoreApi<Store>, { time, ...inputs }: Example): void {
  showRun(store, inputs, () => jump(store, { time, ordinal: -1 }))
}

/** The run replaces the one on screen. If that was staged with calls, the user can return to it. */
function showRun(store: StoreApi<Store>, inputs: Partial<RunInputs>, move: () => void): void {
  const before = store.getState()
  before.change(inputs)
  afterRun(store, move)
  if (callsOf(before).length > 0) offerReturn(store, bookmarkOf(before))
}

export const cancelCheck = (): void => stop?.()

const hasFailed = (run: AppState['run']): boolean =>
  !!run?.summary && failureOf(run).record !== NONE

/** For an edited document, the latest run that failed before that edit or an earlier one. */
const lastCounterexamples = new WeakMap<ScenarioDocument, RunInputs>()

export function keepCounterexample({ document, run }: AppState, edited: ScenarioDocument): void {
  const last = run && hasFailed(run) ? run.inputs : document && lastCounterexamples.get(document)
  if (last && last.interventions.length > 0) lastCounterexamples.set(edited, last)
}

/** Whether the run on screen has the faults under which the code failed before an edit. */
export function repeatsCounterexample({ document, inputs }: AppState): boolean {
  const last = document && lastCounterexamples.get(document)
  const faultsOf = ({ interventions }: RunInputs): string =>
    interventions.map(interventionName).join()
  return !!last && !!inputs && faultsOf(last) === faultsOf(inputs)
}

export function checkJobOf({
  document,
  inputs,
}: AppState): Pick<CheckRequest, 'document' | 'inputs' | 'near'> | null {
  if (!document || !inputs) return null
  const start = {
    ...defaultInputs(document),
    parameters: inputs.parameters,
    interventions: inputs.interventions.filter(isCall),
  }
  return { document, inputs: start, near: lastCounterexamples.get(document) }
}

function showCounterexample(store: StoreApi<Store>, { inputs }: Counterexample): void {
  store.setState({ ...NOTHING_SELECTED, pane: 'story' })
  showRun(store, inputs, () => showOutcome(store))
}

const checked = new WeakSet<ScenarioDocument>()

/** A Check that the user has not asked for. It leaves a failing run on screen, since a link may be meant to show that. */
export function checkOnce(store: StoreApi<Store>, document: ScenarioDocument): void {
  if (checked.has(document) || !maySearch(store.getState())) return
  startCheck(store, (_, found) =>
    afterRun(store, () => {
      if (!hasFailed(store.getState().run)) showCounterexample(store, found)
    }),
  )
}

/** Checks the store's document with its parameters. A counterexample usually becomes the run on screen. */
export function startCheck(store: StoreApi<Store>, onFound = showCounterexample): void {
  const state = store.getState()
  const job = checkJobOf(state)
  if (!job) return
  const { document } = job
  checked.add(document)
  cancelCheck()
  let check: CheckState = {
    document,
    parameters: parametersOf(state),
    calls: callsOf(state),
    status: 'running',
    done: 0,
    tried: [],
    sometimes: {},
  }
  const update = (change: Partial<CheckState>): void => {
    check = { ...check, ...change }
    useLatest.setState({ check })
  }
  update({})
  const unsubscribe = store.subscribe((now) => {
    if (!isAbout(check, now) || now.screen !== state.screen) cancelCheck()
  })
  stop = runCheck(
    { ...job, runs: CHECK_RUNS },
    {
      progressed: (done, tried, tally) => update({ done, tried, ...tally }),
      tooSlow: () => update({ status: 'too slow', sentence: tooSlowSentence(budgetOf(document)) }),
      found: (found) => {
        update({ status: 'found', found })
        onFound(store, found)
      },
      failed: (sentence) => update({ status: 'failed', sentence }),
      ended: () => {
        unsubscribe()
        if (check.status !== 'running') return
        if (check.done < CHECK_RUNS) update({ status: 'cancelled' })
        else if (check.hasWorked) update({ status: 'clean' })
        else update({ status: 'no work', sentence: noWorkSentence(document, check) })
      },
    },
  )
}

/** The latest Check, if it was of the document and parameters on screen. */
export function useCheck(): CheckState | null {
  const { check } = useLatest()
  return useApp((state) => isAbout(check, state)) ? check : null
}
