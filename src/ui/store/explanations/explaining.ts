/** Keeps the store's explanations up to date: the experiment's, the "Why" pane's, and a varied step's caption. */

import type { StoreApi } from 'zustand/vanilla'
import { compareCursors } from '../../../analysis/cursors.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { stretchOf, subjectOf } from '../../../analysis/lesson/why-subject.ts'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import type { ExplainedRun, Omission, StartingPicture } from '../../../explanation/explanation.ts'
import { omissionsOf } from '../../../explanation/omissions.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import {
  figuresOf,
  runKey,
  TAKEAWAY,
  takeawayPicture,
} from '../../../scenario/document/story/pictures.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf, loadLessonModel } from '../../drawing/picture/load-model.ts'
import { momentOf } from '../../drawing/picture/moment.ts'
import { startingPicture } from '../../drawing/picture/stage/seating.ts'
import type { AppState, RunView, Store } from '../app-state.ts'
import {
  experimentIndex,
  explanationHere,
  isAtResult,
  needsCaption,
} from '../changes/experiment.ts'
import { hasTyped } from '../changes/faults.ts'
import { loadFailure } from '../load-failure.ts'
import { updateExperiment } from '../modes/go.ts'
import type { Experiment } from '../modes/mode.ts'
import { experimentHere } from '../modes/mode.ts'
import { unfoldedAtFirst } from '../pictures/history-fold.ts'
import { runOf, selectedPicture } from '../pictures/selected-run.ts'
import { showExperimentStep } from '../playback/experiment-playback.ts'
import { isRunComplete } from '../runs/on-screen.ts'
import { challengeHere, showsCode } from '../scenario.ts'
import { keepingOwnWords } from '../story/own-words.ts'
import { preparedRun } from '../story/step-runs.ts'
import { captionHere, stepHere } from '../story/steps.ts'
import { captionOf } from './caption.ts'
import { explainDemonstration } from './demonstration.ts'
import { tryToExplain } from './try-to-explain.ts'

/** The picture of the step at which the change was made, located in the baseline. */
function pictureOfPage(
  document: ScenarioDocument,
  page: string | undefined,
  { model, inputs }: ExplainedRun,
): StartingPicture {
  const steps = [...activeSteps(document, inputs.parameters), ...document.story]
  const picture =
    page === TAKEAWAY ? takeawayPicture(document) : steps.find(({ id }) => id === page)
  const to = picture && stepCursors(model.trace, [picture])[0]
  const end = { time: model.trace.simulatedNs, ordinal: -1 }
  return to
    ? startingPicture(document, picture, model, to)
    : { to: end, figures: figuresOf(document, picture) }
}

/** A run that is at hand, such as the one before the latest fault, is not simulated again. */
function withKnownSummary(
  { prepared }: AppState,
  document: ScenarioDocument,
  omission: Omission,
): Omission {
  const run = prepared.get(runKey(document, omission.inputs))
  return run === undefined ? omission : { ...omission, summary: run?.summary ?? null }
}

class Explainer {
  private readonly store: StoreApi<Store>
  private readonly requested = new WeakSet<RunView>()
  private asked: { model: LessonModel; key: string } | undefined
  /** Whether the code was in view when the experiment was explained. */
  private hadCode = false

  constructor(store: StoreApi<Store>) {
    this.store = store
  }

  update(): void {
    const state = this.store.getState()
    const { document } = state
    const experiment = experimentHere(state)
    if (!document || state.screen !== 'scenario' || !isRunComplete(state)) return
    const isOutdated = this.hadCode !== showsCode(state) && !!experiment?.explanation?.failed.length
    if (
      experiment &&
      (experiment.explanation === undefined || experiment.omissions.length > 0 || isOutdated)
    )
      this.explainExperiment(state, document, experiment)
    else if (needsCaption(state)) this.writeCaption(state, document)
    this.answerWhy(this.store.getState(), document)
  }

  /** Undefined until the run and its model are there. */
  private withModel(run: RunView | null | undefined): ExplainedRun | undefined {
    if (!run?.summary) return undefined
    const model = lessonModelOf(run)
    // The model of a long session may lack its beginning.
    if (model && !model.since) return { ...run, model, summary: run.summary }
    if (this.requested.has(run)) return undefined
    this.requested.add(run)
    loadLessonModel(run).then(
      () => this.update(),
      () => this.store.getState().notify(loadFailure('The explanation')),
    )
    return undefined
  }

  /** Null for a run that has failed. */
  private prepared(document: ScenarioDocument, inputs: RunInputs): ExplainedRun | null | undefined {
    const run = this.store.getState().prepared.get(runKey(document, inputs))
    return run === null ? null : this.withModel(run)
  }

  private explainExperiment(state: Store, document: ScenarioDocument, before: Experiment): void {
    const run = this.withModel(state.run)
    if (run && before.demonstration)
      return updateExperiment(this.store, {
        explanation: explainDemonstration(document, run, before.demonstration),
      })
    const baseline = this.prepared(document, before.baseline)
    if (!run || baseline === undefined) return
    const isFirst = before.explanation === undefined
    const experiment = { document, run, baseline, showsCode: showsCode(state) }
    const wanted =
      before.omissions.length > 0
        ? before.omissions
        : omissionsOf(experiment).map((inputs) => ({ inputs }))
    const omissions = wanted.map((each) => withKnownSummary(state, document, each))
    const isFinal = omissions.every(({ summary }) => summary !== undefined)
    if (!isFinal && before.omissions.length > 0) return
    if (!isFinal && (before.isLinked || !isFirst))
      return updateExperiment(this.store, { omissions: wanted })
    this.hadCode = experiment.showsCode
    const explanation = tryToExplain({
      ...experiment,
      challenge: challengeHere(state),
      picture: baseline && pictureOfPage(document, before.page, baseline),
      omissions: isFinal ? omissions : undefined,
    })
    updateExperiment(this.store, { explanation, omissions: isFinal ? [] : wanted })
    if (isFirst) this.store.setState((now) => ({ unfolded: unfoldedAtFirst(now) }))
    else this.stayOnStep(state)
  }

  /** The final explanation may stop at other instants than the one that it replaces. */
  private stayOnStep(before: AppState): void {
    const [old, now] = [explanationHere(before), explanationHere(this.store.getState())]
    const index = experimentIndex(before)
    const stop = old?.steps[index]?.picture.to
    if (!now || !stop || compareCursors(before.approach?.to ?? before.cursor, stop) !== 0) return
    const last = now.steps.length - 1
    const isLast = index === old.steps.length - 1
    const motion = before.approach?.next ? 'play on' : before.approach ? 'play' : 'jump'
    showExperimentStep(this.store, isLast ? last : Math.max(0, Math.min(index, last - 1)), motion)
  }

  private writeCaption(state: Store, document: ScenarioDocument): void {
    const { named, run: shown } = state
    const step = stepHere(state)
    if (!step || !shown || captionHere(state)) return
    const run = this.withModel(shown)
    const own = named === null ? run : this.withModel(preparedRun(state, named))
    if (run && own)
      this.store.setState({
        caption: {
          run: shown,
          step,
          ...keepingOwnWords(state, step, captionOf(document, step, run, own)),
        },
      })
  }

  private answerWhy(state: Store, document: ScenarioDocument): void {
    const { pane, selection, whyAnswer } = state
    const experiment = experimentHere(state)
    if (pane !== 'why') {
      if (whyAnswer !== undefined) this.store.setState({ whyAnswer: undefined })
      return
    }
    const view = runOf(state, selection)
    const run = this.withModel(view)
    if (!run) return
    const isSandbox = state.mode.kind === 'operations'
    const isExperiment = experiment !== null && view === state.run && !isSandbox
    // A run that is its own baseline has only the lesson's faults.
    const usual = hasTyped(state) || isSandbox ? null : run
    const baseline = isExperiment ? this.prepared(document, experiment.baseline) : usual
    if (baseline === undefined) return
    const { model } = run
    const { cursor, step: picture } = selectedPicture(state)
    const { prefix, highlighted } = momentOf({ model, cursor }, selection ? undefined : picture)
    const subject =
      (!selection && !state.inside && isAtResult(state)
        ? experiment?.explanation?.witness
        : undefined) ??
      subjectOf(model, prefix, { selection, highlighted: [...highlighted.values()].flat() })
    const selected = selection?.entity
    const stretch = stretchOf(model, prefix, selection && state.selectedBar)
    const key = `${subject} ${selected} ${stretch?.at} ${stretch?.end}`
    if (whyAnswer !== undefined && this.asked?.model === model && this.asked.key === key) return
    this.asked = { model, key }
    const ofPage =
      baseline && isExperiment ? pictureOfPage(document, experiment.page, baseline) : picture
    this.store.setState({
      whyAnswer:
        subject === NONE
          ? null
          : tryToExplain({ document, run, baseline, picture: ofPage, subject, selected, stretch }),
    })
  }
}

export function explainRuns(store: StoreApi<Store>): void {
  const explainer = new Explainer(store)
  store.subscribe(() => explainer.update())
  explainer.update()
}
