/** Converts between the page's state and a link. */

import { BEGIN } from '../../../analysis/cursors.ts'
import { bindDocument } from '../../../scenario/document/binding/bind.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { horizonProblem } from '../../../scenario/document/horizon.ts'
import { changedParameters, valuesOf } from '../../../scenario/document/parameters.ts'
import { MAY_BE_NEWER, orRefused, type Refused } from '../../../scenario/document/refusal.ts'
import type { Annotation } from '../../../scenario/document/schema/annotation-schema.ts'
import { pageIndex } from '../../../scenario/document/story/pages.ts'
import { isComposed, TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { fitsLink, formatIntervention } from '../../../sharing/links/interventions.ts'
import { type Author, decodeWith, encodeWith } from '../../../sharing/links/link-text.ts'
import { linkToPage, mayNamePage } from '../../../sharing/links/page-links.ts'
import type { Carrier, WholeCarrier } from '../../../sharing/links/payloads.ts'
import { resolveRevision } from '../../../sharing/links/revision.ts'
import { linkFingerprint, RUN_MAY_DIFFER } from '../../../sharing/links/same-run.ts'
import type { LinkState } from '../../../sharing/links/state.ts'
import { mayPredateSandbox, opensAccount } from '../../../sharing/upgrade/account-links.ts'
import { mayBeReleasedPage } from '../../../sharing/upgrade/old-links.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { download } from '../../drawing/controls/download.ts'
import type { AppState, FindScenario, Mark, Notice, Opening, Source } from '../app-state.ts'
import { comparedInputs } from '../changes/before.ts'
import { experimentIndex } from '../changes/experiment.ts'
import { isSameRun } from '../changes/values.ts'
import { loadFailure, notLoaded } from '../load-failure.ts'
import { questionBookmark } from '../modes/bookmark.ts'
import { demonstrationBehind, experimentHere, runModeOf, STORY } from '../modes/mode.ts'
import { loadScenarioFigures } from '../pictures/scenario-figures.ts'
import { apartFromLecture, isOnlyCode, isRound } from '../scenario.ts'
import { restingPage } from '../story/pages.ts'
import { isVariationRefused } from '../story/step-runs.ts'
import { currentStep, outside, storyOf } from '../story/steps.ts'
import { carrierOfScreen, loadCarrierFor, loadedCarrier } from './carrier.ts'
import { missingPartNotice } from './missing-part.ts'
import {
  courseLink,
  EDITOR_LINK,
  labLink,
  markLink,
  PROTOCOL_LINK,
  SYLLABUS_LINK,
} from './plain-links.ts'
import { linkedViewpoint, viewpointOf } from './viewpoint.ts'

/** The hash of the page's address; empty for the gallery. */
export function linkOf(state: AppState): string {
  const { document, inputs, screen } = state
  if (screen === 'lab') return labLink(state.labQuery)
  if (screen === 'marking') return markLink(state.markedLink)
  if (screen === 'course') return courseLink(state.coursePage)
  if (screen === 'editor') return EDITOR_LINK
  if (screen === 'protocol') return PROTOCOL_LINK
  if (screen === 'syllabus') return SYLLABUS_LINK
  if (screen !== 'scenario' || !document || !inputs) return ''
  return encodeWith(carrierOfScreen(), linkStateOf({ ...state, document, inputs }))
}

/** An answer is handed in by itself, because the lecture would make its link ten times as long. */
export function forHandingIn<T extends AppState>(state: T): T {
  const { document, challenge, inputs } = state
  const isAnswer = document?.exercise
    ? document.protocol !== document.exercise.starter
    : challenge !== null && inputs !== null && inputs.interventions.length > 0
  return isAnswer ? apartFromLecture(state) : state
}

type ScenarioState = AppState & { readonly document: ScenarioDocument; readonly inputs: RunInputs }

/** A page of the library's lesson is named, so that its link follows the page when the lesson is rewritten. */
export function linkStateOf(state: ScenarioState): LinkState {
  const link = linkToInstant(state)
  const page = mayNamePage(link) && restingPage(state)
  if (page) return linkToPage(link, page)
  return mayBeReleasedPage(link) && storyOf(state).length > 0 ? { ...link, isExact: true } : link
}

function linkToInstant(state: ScenarioState): LinkState {
  const { document, inputs } = state
  // With too many faults the link would not open, and a reload would lose the scenario as well.
  if (!fitsLink(inputs.interventions)) {
    const plain = { ...inputs, interventions: [] }
    return linkToInstant({
      ...state,
      inputs: plain,
      cursor: BEGIN,
      selection: null,
      mode: STORY,
      ownScenario: null,
    })
  }
  const main = state.named === null ? questionBookmark(state)?.inputs : state.main
  const { time, ordinal } = state.cursor
  const summary = state.run?.inputs === inputs ? state.run.summary : null
  const { annotation, challenge, lecture, ownScenario } = state
  const record = state.selection?.record
  const source = state.base ?? { document, authored: state.authored }
  // A teacher's steps and challenges rely on the lesson as it is now.
  const own = (!annotation &&
    challenge === null &&
    source.authored &&
    loadedCarrier()?.carried(source.document)) || { document: source.document }
  return {
    inputs: { ...inputs, parameters: changedParameters(document, inputs.parameters) },
    ...(source.authored ? own : {}),
    ...(annotation ? { annotation } : {}),
    ...(isRound(state) && { practice: document.story.map(({ id }) => id) }),
    ...(lecture ? { lecture } : {}),
    ...(ownScenario && { ownScenario }),
    ...(challenge === null ? {} : { challenge }),
    cursor: { time: Math.round(time), ordinal },
    ...modeInLink(outside(state)),
    ...mainOf(document, main),
    ...linkedChanges(state),
    ...experimentOf(state),
    ...(state.pane === 'why' ? { why: record ?? 'now' } : {}),
    selection: state.selection?.entity ?? null,
    ...(record !== undefined && state.pane !== 'why' ? { record } : {}),
    ...(state.selection?.comparedRun === 2 ? { selectedIn: 2 } : {}),
    view: {
      ...linkedViewpoint(state),
      ...(state.code && !isOnlyCode(state) ? { code: true } : {}),
      compare: compareOf(state),
    },
    ...(summary ? { fingerprint: linkFingerprint(summary.fingerprint) } : {}),
  }
}

export function experimentOf(
  state: AppState,
): Pick<LinkState, 'experiment' | 'isRevealed' | 'main'> {
  const { document, inputs, named } = state
  const experiment = experimentHere(state)
  if (!experiment || !document || !inputs) return {}
  const { baseline, explanation, step, isRevealed } = experiment
  if (isOnlyCode(state) && !explanation) return {}
  const { interventions } = baseline
  const isTried = named === null && !isSameRun(document, baseline, { ...inputs, interventions })
  const main = { parameters: changedParameters(document, baseline.parameters), seed: baseline.seed }
  const index = explanation ? experimentIndex(state) : (step ?? 0)
  return { experiment: index + 1, ...(isRevealed && { isRevealed }), ...(isTried ? { main } : {}) }
}

/** Left out if the main run has the defaults. */
export function mainOf(
  document: ScenarioDocument,
  main: LinkState['main'] | null,
): Pick<LinkState, 'main'> {
  if (!main) return {}
  const parameters = changedParameters(document, main.parameters)
  const isUsual = Object.keys(parameters).length === 0 && main.seed === defaultInputs(document).seed
  return isUsual ? {} : { main: { parameters, seed: main.seed } }
}

/** What a link needs, besides its run, to open in this mode. The map is part of its view. */
function modeInLink(
  state: ScenarioState,
): Pick<LinkState, 'step' | 'answer' | 'watch' | 'showsAccount' | 'demonstration'> {
  const mode = runModeOf(state)
  const page = experimentHere(state)?.page
  const demonstration = demonstrationBehind(experimentHere(state))
  const origin = { ...(page && { step: page }), ...(demonstration && { demonstration }) }
  switch (mode.kind) {
    case 'answer':
      return { step: mode.storyStep.id, answer: true }
    case 'takeaway':
      return { step: TAKEAWAY }
    case 'watch':
      return { ...origin, watch: formatIntervention(mode.fault) }
    case 'account':
      return { ...origin, showsAccount: true }
    case 'operations':
      return mayPredateSandbox(state.inputs) ? { ...origin, showsAccount: false } : origin
    case 'experiment':
    case 'code':
      return origin
    case 'shell':
    case 'challenge':
      return mode.experiment ? origin : stepOf(state)
    case 'story':
    case 'draft':
      return stepOf(state)
  }
}

/** The step is named if the run and the instant alone might open another one. */
function stepOf(state: AppState): Pick<LinkState, 'step'> {
  const { storySteps, document, named } = state
  const index = currentStep({ ...state, approach: null })
  const step = storyOf(state)[index]?.id
  if (step && isComposed(document) && (storySteps[index] || named !== null)) return { step }
  return !step || index === currentStep({ ...state, approach: null, pinned: 0 }) ? {} : { step }
}

function compareOf(state: AppState): LinkState['view']['compare'] {
  const [{ document, comparison }, inputs] = [state, comparedInputs(state)]
  // A scenario's link has the run of its `compare` line already.
  if (!inputs || !document || comparison?.kind === 'text') return null
  const [parameters, { interventions }] = [changedParameters(document, inputs.parameters), inputs]
  return fitsLink(interventions) ? { parameters, interventions } : null
}

export type LinkResult =
  | {
      readonly ok: true
      readonly opening: Opening
      readonly note: string | null
      /** The link is to an earlier revision of its scenario. */
      readonly isRevised: boolean
      /** Says which parts of the link have no effect; empty if all do. */
      readonly ignored: string
    }
  | ({ readonly ok: false } & Notice)

/** Decodes a link. Returns a promise, which never rejects, if its scenario must be loaded first. */
export function readLink(
  hash: string,
  find: FindScenario,
  author: Author = 'anybody',
  carrier: Carrier | null = loadedCarrier(),
): LinkResult | Promise<LinkResult> {
  const decoded = decodeWith(carrier, hash, author)
  if (!decoded)
    return loadCarrierFor(hash).then(
      (loaded) => readLink(hash, find, author, loaded),
      () => ({ ok: false, ...loadFailure('The link decoder') }),
    )
  if (!decoded.ok) return decoded
  const { state } = decoded
  const { scenario } = state.inputs
  if (state.edit || state.isLesson) {
    const lesson = find(scenario)
    return lesson instanceof Promise
      ? lesson.then(
          (its) => editedOpening(state, its),
          () => ({ ok: false, ...notLoaded(scenario) }),
        )
      : editedOpening(state, lesson)
  }
  const found = state.document ?? find(scenario)
  if (!found)
    return {
      ok: false,
      sentence: `This link is to a lesson “${scenario}” that does not exist here. ${MAY_BE_NEWER}`,
    }
  if (state.practice) return roundOpening(state, found)
  const upgrades = mayBeReleasedPage(state)
    ? import('../../../sharing/upgrade/upgrade-link.ts')
    : null
  const figures = state.ownScenario?.resolved && loadScenarioFigures()
  if (!(found instanceof Promise || upgrades || figures)) return openingAsSeen(state, found)
  return Promise.all([upgrades, found, figures]).then(
    ([loaded, document]) => openingAsSeen(loaded?.upgradeLink(state) ?? state, document),
    () => ({ ok: false, ...notLoaded(scenario) }),
  )
}

const noEdition = (): LinkResult => ({ ok: false, ...loadFailure('The lesson’s earlier edition') })

/** An answer to a challenge opens on the run that its student saw. */
function openingAsSeen(link: LinkState, found: ScenarioDocument): LinkResult | Promise<LinkResult> {
  const result = openingOf(link, found)
  const seen = (result.ok && loadedCarrier()?.withFormerRun(link, result)) || result
  return seen instanceof Promise ? seen.catch(noEdition) : seen
}

async function roundOpening(
  link: LinkState,
  found: ScenarioDocument | Promise<ScenarioDocument>,
): Promise<LinkResult> {
  const { scenario } = link.inputs
  const round = await import('./practice.ts')
    .then(({ loadRound }) => loadRound(scenario, found, link.practice ?? []))
    .catch(() => null)
  if (round === null) return { ok: false, ...loadFailure('The practice') }
  if (!round) return cannotOpen(`“${scenario}” has no practice`)
  const result = openingOf(link, round.document)
  if (!result.ok) return result
  const base = { document: await found, authored: false }
  const opening = { ...result.opening, authored: true, base }
  return { ...result, opening, ignored: round.notice || result.ignored }
}

function offerToSave(lines: string | undefined): Pick<Notice, 'action'> {
  if (!lines) return {}
  const run = (): void => download('changed-lines.txt', new Blob([lines], { type: 'text/plain' }))
  return { action: { label: 'Save the changed lines', run } }
}

function editedOpening(
  state: LinkState,
  lesson: ScenarioDocument | undefined,
): LinkResult | Promise<LinkResult> {
  const { editsCurrent, withLesson } = loadedCarrier() as WholeCarrier
  const open = (editions: readonly ScenarioDocument[]): LinkResult => {
    const edited = withLesson(state, lesson, editions)
    if (!edited.ok) return { ...edited, ...offerToSave(edited.ownLines) }
    const { document, note } = edited
    const result = openingOf({ ...state, document }, document)
    return result.ok ? { ...result, note } : result
  }
  if (editsCurrent(state, lesson)) return open([])
  return import('../../../sharing/upgrade/editions.ts').then(
    ({ editionsOf }) => open(editionsOf(state.inputs.scenario)),
    noEdition,
  )
}

type Annotated = Source & Pick<AppState, 'annotation' | 'base'>

/** A draft leaves the document as it is. */
export function withAnnotation(
  base: Source,
  annotation: Annotation | null,
): { readonly ok: true; readonly source: Annotated } | Refused {
  const carrier = loadedCarrier()
  if (!annotation?.run || !carrier) return { ok: true, source: { ...base, annotation, base: null } }
  const load = carrier.annotated(base.document, annotation)
  if (!load.ok) return load
  return { ok: true, source: { document: load.document, authored: true, annotation, base } }
}

const cannotOpen = (reason: string): LinkResult => ({
  ok: false,
  sentence: `This link cannot be opened: ${reason.replace(/\.$/, '')}. ${MAY_BE_NEWER}`,
})

function openingOf(link: LinkState, found: ScenarioDocument): LinkResult {
  const state = loadedCarrier()?.withFinishedDraft(link, found) ?? link
  const { inputs, view, challenge = null, lecture = null } = state
  const revision = resolveRevision(link.inputs.revision, found.revision)
  if (!revision.ok) return revision
  const base = { document: found, authored: state.document !== undefined }
  const result = withAnnotation(base, state.annotation ?? null)
  if (!result.ok) return cannotOpen(result.sentence)
  const { document } = result.source
  for (const { parameters } of state.main ? [inputs, state.main] : [inputs]) {
    const bind = bindDocument(document, parameters)
    if (!bind.ok) return cannotOpen(bind.sentence)
  }
  const tooLong = horizonProblem(document, inputs)
  if (tooLong) return cannotOpen(tooLong.replace(/^The/, 'the'))
  const unknown = orRefused(() => ({ ok: true, values: valuesOf(document, state.changes ?? {}) }))
  if ('sentence' in unknown) return cannotOpen(unknown.sentence)
  if (challenge !== null && !document.challenges?.some(({ id }) => id === challenge))
    return cannotOpen(`the lesson has no challenge “${challenge}”`)
  const isUnknown = state.page !== undefined && pageIndex(document, state.page) < 0
  const page = isUnknown ? undefined : state.page
  const lost = missingPartNotice(document, state)
  const opening: Opening = {
    ...result.source,
    challenge,
    lecture,
    ownScenario: state.ownScenario,
    inputs: isUnknown ? defaultInputs(document) : { ...inputs, revision: document.revision },
    page,
    cursor: state.cursor,
    fingerprint: state.fingerprint,
    step: state.step,
    answer: state.answer,
    main: state.main,
    changes: state.changes,
    experiment: state.experiment,
    isRevealed: state.isRevealed,
    showsAccount: opensAccount(state),
    watch: state.watch,
    demonstration: state.demonstration,
    entersSandbox: state.entersSandbox,
    isMap: view.whatIf !== undefined,
    selection: selectionOf(state),
    viewpoint: viewpointOf(state),
    tab: view.tab ?? 'diagram',
    code: view.code ?? false,
    compare: view.compare,
  }
  const ignored = [lost, ...(link.ignored ?? [])].filter(Boolean).join(' ')
  const { isRevised } = revision
  // A page is shown as it is now, and a checksum is compared when its run arrives.
  const note = isRevised && !link.page && !state.fingerprint ? RUN_MAY_DIFFER : null
  return { ok: true, opening, note, isRevised, ignored }
}

function selectionOf({ selection, selectedIn, why, ...link }: LinkState): Mark | null {
  const record = link.record ?? why
  if (selection === null) return null
  return {
    entity: selection,
    ...(typeof record === 'number' ? { record } : {}),
    ...(selectedIn ? { comparedRun: selectedIn } : {}),
  }
}

/** Values with which the step's run was refused are left out, because the recipient could not tell why the step lacks them. */
function linkedChanges(state: AppState): Pick<LinkState, 'changes'> {
  const { changes } = state
  return Object.keys(changes).length === 0 || isVariationRefused(state) ? {} : { changes }
}
