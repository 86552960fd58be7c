/** Plays the session that answers one of a sandbox's questions, in place of the user's own. */
import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/cursors.ts'
import { type PlacedStep, placeStep } from '../../../many-runs/text/results/answer-steps.ts'
import { firstNs, justAfter, restAfter } from '../../../many-runs/text/results/instants.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { AnsweredQuestion } from '../../../scenario/document/schema/sandbox-schema.ts'
import { hasOtherUsers } from '../../../simulation/trace/other-users.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { isOpeningLine } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'
import { sortedByTime } from '../changes/added.ts'
import { isAmongOtherUsers } from '../changes/other-users.ts'
import { describeValues, differingValues } from '../changes/values.ts'
import { resetFor } from '../fields.ts'
import { prefersNoAnimation } from '../playback/lesson-playback.ts'
import { clockOf } from '../playback/sandbox-clock.ts'
import { withHorizonAt } from '../runs/horizon.ts'
import type { Bookmark } from './bookmark.ts'
import { changeRun, undoBookmark } from './change-run.ts'
import { returnTo, updateMode } from './go.ts'
import { isClocked } from './mode.ts'
import { openingLines } from './shell.ts'

export type Question = AnsweredQuestion | string

const isAboutOthers = (question: Question): boolean =>
  typeof question !== 'string' && hasOtherUsers(question.values ?? {})

export const columnQuestions = ({ document }: AppState): Question[] =>
  document?.byHand?.questions?.filter((each) => !isAboutOthers(each)) ?? []

/** The users' rows fill the column, so the questions about them are among the things to try. */
export const otherUsersQuestions = (state: AppState): Question[] =>
  isClocked(state.mode) && isAmongOtherUsers(state)
    ? (state.document?.byHand?.questions?.filter(isAboutOthers) ?? [])
    : []

/** The questions that Things to try lists in a typed session. */
export function sessionQuestions(state: AppState): Question[] {
  if (state.mode.kind !== 'shell') return []
  const aboutOthers = otherUsersQuestions(state)
  return aboutOthers.length > 0 ? aboutOthers : columnQuestions(state)
}

/** An answer is written for the author's values and seed, whatever the user has chosen. */
function emptySession(
  state: AppState,
  document: ScenarioDocument,
  { values }: AnsweredQuestion,
): RunInputs {
  const isShell = state.mode.kind === 'shell'
  const common = isShell ? document.sessionParameters : { byHand: 'on' }
  return {
    ...defaultInputs(document),
    parameters: { ...common, ...document.byHand?.values, ...values },
    interventions: isShell ? openingLines(state) : [],
  }
}

/** Each step is placed in the run of those before it. The old picture is held until all are placed. */
export function showAnswer(store: StoreApi<Store>, question: AnsweredQuestion): void {
  const before = store.getState()
  const { document } = before
  if (!document || !isClocked(before.mode)) return
  // One Undo takes back several answers in a row.
  const back = (before.mode.answer && before.back) || undoBookmark(before)
  const mode = {
    ...before.mode,
    isPaused: false,
    pausesAtNs: undefined,
    seenNs: 0,
    answer: { question, endNs: 0 },
  }
  const along = {
    ...resetFor('place'),
    ...resetFor('sandbox'),
    named: null,
    ownScenario: null,
    mode,
    back,
  }
  const empty = emptySession(before, document, question)
  // Other users never rest, and their run is simulated only a few seconds beyond the cursor.
  const hasOthers = hasOtherUsers(empty.parameters)
  const alongAt = (time: number): Partial<AppState> =>
    hasOthers ? { ...along, cursor: { ...BEGIN, time } } : along

  function refuse(problem: string): void {
    const notice = { sentence: `This answer cannot be shown: ${problem.replace(/\.$/, '')}.` }
    returnTo(store, back, { notice })
  }

  function play(fromNs: number, endNs: number): void {
    updateMode(store, () => ({ ...mode, answer: { question, endNs } }), {
      cursor: { time: prefersNoAnimation() ? endNs : fromNs, ordinal: -1 },
      announcement: question.answer,
    })
  }

  function placeNext(inputs: RunInputs, placed: readonly PlacedStep[]): void {
    const state = store.getState()
    const clock = clockOf(state)
    // The user has acted meanwhile.
    if (state.inputs?.interventions !== inputs.interventions) return
    if (!clock || state.refused !== null) return refuse(state.refused ?? 'its run has no picture')
    const isShell = mode.kind === 'shell'
    const startNs = firstNs(clock, isShell)
    const previous = placed.at(-1) ?? { ns: startNs, actions: [] }
    const restNs = hasOthers ? previous.ns : restAfter(state.run, clock, previous.ns)
    const step = question.steps[placed.length]
    if (!step) return play(placed[0]?.ns ?? startNs, restNs)
    const next = placeStep(clock.model, step, previous, placed[0] ? justAfter(restNs) : startNs)
    if (typeof next === 'string') return refuse(next)
    const interventions = sortedByTime([...inputs.interventions, ...next.actions])
    const longer = { ...(isShell ? inputs : withHorizonAt(state, inputs, next.ns)), interventions }
    changeRun(store, longer, alongAt(next.ns), () => placeNext(longer, [...placed, next]))
  }

  changeRun(store, empty, alongAt(0), () => placeNext(empty, []))
}

/** Says how an answer's parameters differ from those of the session that it has replaced. Empty if they do not. */
export function answerValuesSentence({ document, inputs, back }: AppState): string {
  if (!document || !inputs || !back?.inputs) return ''
  const values = describeValues(document, differingValues(document, inputs, back.inputs))
  return values && `This answer uses its own parameters (${values}).`
}

/** The session that an answer has replaced, also after actions inside that answer. Start again begins a new one. */
export function sessionBeforeAnswer({ mode, inputs, back }: AppState | Bookmark): Bookmark | null {
  if (!isClocked(mode) || !back) return null
  if (mode.answer) return back
  return inputs?.interventions.every(isOpeningLine) ? null : sessionBeforeAnswer(back)
}

export function returnToSession(store: StoreApi<Store>): void {
  const own = sessionBeforeAnswer(store.getState())
  if (own) returnTo(store, own, { notice: null, waiting: [] })
}
