/** The text in the protocol screen. After a pause in typing it is loaded, and replaces the document on screen. */

import { create } from 'zustand'
import type { StoreApi } from 'zustand/vanilla'
import { failureOf } from '../../../analysis/protocol/failure.ts'
import { bindDocument } from '../../../scenario/document/binding/bind.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { newProtocol } from '../../../scenario/document/templates/new-protocol.ts'
import { editedCopy } from '../../../sharing/links/edited-lesson.ts'
import type { CodeProblem, Original } from '../../../sharing/links/own-copy.ts'
import type { OwnScenario } from '../../../sharing/links/state.ts'
import { currentExercise } from '../../../sharing/upgrade/current-exercise.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { findScenario } from '../../site/loading/library.ts'
import type { AppState, Opening, Store } from '../../store/app-state.ts'
import { isAtResult } from '../../store/changes/experiment.ts'
import { appliedChanges } from '../../store/changes/values.ts'
import { withAnnotation } from '../../store/links/link.ts'
import { loadFailure } from '../../store/load-failure.ts'
import { shownTitle } from '../../store/own-scenario.ts'
import { endOf } from '../../store/playback/lesson-playback.ts'
import { afterRun } from '../../store/runs/when-ready.ts'
import { sourceOf, whyCodeIsFixed } from '../../store/scenario.ts'
import { pageHere } from '../../store/story/steps.ts'
import {
  type Draft,
  editDraft,
  nameDraft,
  openDraft,
  protocolDraftFrom,
  rememberProtocolDraft,
  startDraft,
  useDrafts,
} from '../editor/drafts.ts'
import { keepCounterexample, showOutcome } from './use-check.ts'
import '../../store/links/own-document.ts'

const PAUSE_MS = 500
const STEPS_LEFT_OUT = 'The teacher’s pages do not fit this code, and are left out until they do.'
const CHALLENGE_LEFT_OUT = 'The challenge does not fit this code, and is left out until it does.'
const NOT_IN_LECTURE =
  'Your lecture keeps its code, and this edit is under Drafts. To give it to students, choose Add what is on screen in the outline.'
const scenarioLeftOut = (own: OwnScenario): string =>
  `The edited code runs, and is shared, without the title, text and captions of “${shownTitle(own)}”. That scenario itself is unchanged.`

type Teaching = Pick<AppState, 'annotation' | 'challenge'>

interface Code {
  readonly text: string
  /** Counts the texts opened, so that the editor can tell a new text from an edit. */
  readonly opened: number
  /** The user has changed the text since it was opened. */
  readonly isEdited: boolean
  /** Why the text that was loaded last cannot run. */
  readonly problem: (CodeProblem & { readonly text: string }) | null
  /** The library's code, if an earlier draft was opened in its place. */
  readonly replaced: string | null
}

export const useCode = create<Code>(() => ({
  text: '',
  opened: 0,
  isEdited: false,
  problem: null,
  replaced: null,
}))

/** The document that the text belongs to; null before it first loads. */
let shown: ScenarioDocument | null | undefined
/** Every edit starts from this, so a step that one edit drops can return with the next. */
let original: Original = { id: 'protocol' }
let isLibrary = false
/** The text was opened where it cannot be changed. */
let isFixed = false
/** The steps or the challenge that did not fit the last edit, and may fit the next. */
let leftOut: Teaching | null = null
/** The document on screen has an earlier release's exercise, and `original` the current one. */
let isOutdated = false
let draftId: string | undefined
let timer: ReturnType<typeof setTimeout> | undefined
/** The cursor follows the outcome of the run, which has not arrived yet. */
let followsOutcome = false

/** Whether the text belongs to this document. */
export const isEditing = (document: ScenarioDocument): boolean => document === shown

/** The seed and the faults stay, so that a repair meets the run that broke the protocol. */
function inputsFor(document: ScenarioDocument, { inputs, document: before }: AppState): RunInputs {
  const fresh = defaultInputs(document)
  if (!inputs) return fresh
  const fits = ([key, value]: [string, RunInputs['parameters'][string]]): boolean =>
    bindDocument(document, { [key]: value }).ok
  const hasSameNodes = JSON.stringify(before?.hosts) === JSON.stringify(document.hosts)
  return {
    ...fresh,
    parameters: Object.fromEntries(Object.entries(inputs.parameters).filter(fits)),
    seed: inputs.seed,
    interventions: hasSameNodes ? inputs.interventions : [],
  }
}

function isAtOutcome(state: AppState): boolean {
  const { run, cursor } = state
  if (!run?.summary) return followsOutcome || !state.document
  return (
    isAtResult(state) ||
    cursor.time >= endOf(state).time ||
    run.trace.prefix(cursor) > failureOf(run).record
  )
}

function followOutcome(store: StoreApi<Store>): void {
  followsOutcome = true
  afterRun(store, () => {
    followsOutcome = false
    showOutcome(store)
  })
}

/** The edited code with the teacher's steps or the challenge on top, as before the edit. Null if they do not fit it. */
function withTeaching(
  edited: ScenarioDocument,
  { annotation, challenge }: Teaching,
): Omit<Opening, 'inputs'> | null {
  const result = withAnnotation({ document: edited, authored: true }, annotation)
  if (!result.ok) return null
  const fits =
    challenge === null || result.source.document.challenges?.some(({ id }) => id === challenge)
  return fits ? { ...result.source, challenge } : null
}

/** Runs the text now, unless it runs already. False if it has an error. */
export function loadCode(store: StoreApi<Store>): boolean {
  clearTimeout(timer)
  const { text } = useCode.getState()
  const state = store.getState()
  if (state.document !== shown || !(state.screen === 'scenario' || state.screen === 'protocol'))
    return false
  if (whyCodeIsFixed(state) !== null) return true
  const copy =
    text === shown?.protocol && !isOutdated ? null : editedCopy(original, text, isLibrary)
  if (copy && !copy.ok) {
    const { line, column, endColumn, message } = copy.problem
    useCode.setState({ problem: { line: line || 1, column, endColumn, message, text } })
    return false
  }
  useCode.setState({ problem: null })
  if (!copy) return true
  const { annotation, challenge, cursor, lecture, pane, dialog } = state
  const teaching = (!annotation && challenge === null && leftOut) || { annotation, challenge }
  const taught = withTeaching(copy.document, teaching)
  const source = taught ?? { document: copy.document, authored: true }
  const { document } = source
  const kept = state.refused === null && !leftOut ? state.notice : null
  const earlier = state.ownScenario ? { sentence: scenarioLeftOut(state.ownScenario) } : kept
  const sentence = teaching.challenge === null ? STEPS_LEFT_OUT : CHALLENGE_LEFT_OUT
  const leavesLecture = lecture?.id !== undefined && sourceOf(state)?.document === original
  const notice = !taught ? { sentence } : leavesLecture ? { sentence: NOT_IN_LECTURE } : earlier
  leftOut = taught ? null : teaching
  const follows = isAtOutcome(state)
  shown = document
  isOutdated = false
  keepCounterexample(state, document)
  if (draftId !== undefined) nameDraft(draftId, document.title)
  rememberProtocolDraft(draftId === undefined ? null : { id: draftId, loaded: text })
  const inputs = inputsFor(document, state)
  const step = follows ? undefined : pageHere(state)
  state.openRun({
    ...source,
    inputs,
    cursor,
    step,
    changes: follows ? {} : appliedChanges({ ...state, document, inputs }),
    lecture,
    code: true,
    isEdit: true,
    showsAccount: state.mode.kind === 'account',
    isMap: state.mode.kind === 'map',
  })
  store.setState({ pane, dialog, notice, whatIf: state.whatIf })
  if (follows) followOutcome(store)
  return true
}

/** Otherwise an old answer could be Solved here, and not when it is marked. */
async function renewExercise(store: StoreApi<Store>, opened: Original): Promise<void> {
  if (!opened.exercise) return
  const exercise = await currentExercise(opened.exercise, findScenario).catch(() => null)
  if (original !== opened || exercise === opened.exercise) return
  if (!exercise) return store.getState().notify(loadFailure('The exercise’s marking'))
  original = { ...opened, exercise }
  isOutdated = true
  loadCode(store)
}

/** Takes the text of the document on screen, or of the draft that continues it. */
export function openCode(store: StoreApi<Store>): void {
  const state = store.getState()
  const [{ document, cursor }, source, wasFixed] = [state, sourceOf(state), isFixed]
  isFixed = whyCodeIsFixed(state) !== null
  const draft = isFixed ? undefined : protocolDraftFrom(document?.protocol ?? null)
  const isOpen = document === shown && isFixed === wasFixed
  if (isOpen && (document || (draft && draft.id === draftId))) return
  const { display, exercise } = draft?.protocol ?? {}
  shown = document
  original = source?.document ?? {
    id: 'protocol',
    ...(display !== undefined && { protocolDisplay: display }),
    ...(exercise && { exercise }),
  }
  isLibrary = source?.authored === false
  leftOut = null
  draftId = draft?.id
  followsOutcome = isOutdated = false
  if (draft) openDraft(draft)
  const text = draft?.text ?? document?.protocol ?? newProtocol
  const replaced = isLibrary && text !== document?.protocol ? (document?.protocol ?? null) : null
  useCode.setState(({ opened }) => ({
    text,
    opened: opened + 1,
    isEdited: false,
    problem: null,
    replaced,
  }))
  // The start of a run is an empty diagram.
  if (document?.story.length === 0 && cursor.time === 0) followOutcome(store)
  loadCode(store)
  void renewExercise(store, original)
}

/** What a draft or a file must keep beside the text. */
export function protocolOfCode(): NonNullable<Draft['protocol']> {
  const { protocolDisplay: display, exercise } = original
  return { ...(display !== undefined && { display }), ...(exercise && { exercise }) }
}

/** A text that is replaced stays under Drafts, and `text` starts another draft. */
export function editCode(store: StoreApi<Store>, text: string, isReplaced: boolean): void {
  if (whyCodeIsFixed(store.getState()) !== null) return
  const { document, notify } = store.getState()
  const replaced = useCode.getState().text
  // Code that a link has brought has no draft until it is edited.
  if (isReplaced && draftId === undefined && document && !isLibrary)
    if (replaced !== original.exercise?.starter)
      startDraft(document.title, replaced, protocolOfCode())
  useCode.setState({ text, isEdited: true })
  if (isReplaced || draftId === undefined || useDrafts.getState().current?.id !== draftId)
    startDraft(document?.title ?? 'Protocol', text, protocolOfCode())
  else if (editDraft({ text }))
    notify({
      sentence:
        'Another tab changed this draft, so your text continues as a copy. Both are under Drafts.',
    })
  draftId = useDrafts.getState().current?.id
  if (draftId) rememberProtocolDraft({ id: draftId, loaded: document?.protocol ?? null })
  clearTimeout(timer)
  timer = setTimeout(() => loadCode(store), PAUSE_MS)
}

export function replaceCode(store: StoreApi<Store>, text: string): void {
  editCode(store, text, true)
  useCode.setState(({ opened }) => ({ opened: opened + 1, replaced: null }))
  loadCode(store)
}

/** Code that never ran stays under Drafts, and “New protocol” starts afresh. */
export function closeCode(): void {
  if (shown === null) rememberProtocolDraft(null)
}
