/** Brings runs from the workers to the store: the main run, the compared run and the lesson's other runs. */

import type { StoreApi } from 'zustand/vanilla'
import { type StepPlace, StepSearch, stepCursors } from '../../../analysis/story/story-steps.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import { linkFingerprint } from '../../../sharing/links/same-run.ts'
import type { Chunk } from '../../../simulation/trace/record.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { RunSetup, RunSummary } from '../../../simulation/trace/setup.ts'
import { Trace } from '../../../simulation/trace/trace.ts'
import { type RunJob, SimulationClient } from '../../../worker/client.ts'
import { EarlyRuns } from '../../../worker/client-early-runs.ts'
import type { RunView, Store } from '../app-state.ts'
import { lessonFaults } from '../changes/faults.ts'
import { stepPlaces } from '../changes/values.ts'
import { linkedCursor } from '../links/linked-cursor.ts'
import { bookmarkOf } from '../modes/bookmark.ts'
import { returnTo, updateExperiment } from '../modes/go.ts'
import { answerHere, experimentHere } from '../modes/mode.ts'
import { showsCode } from '../scenario.ts'
import { syncQuestion } from '../story/questions.ts'
import { runToPrepare } from '../story/step-runs.ts'
import { storyOf } from '../story/steps.ts'
import { BackgroundRuns } from './background-runs.ts'
import { missedFaultsNotice } from './missed-faults.ts'
import { removedMachineNotice } from './removed-machine.ts'
import { collect, runViewOf } from './run-view.ts'
import { whenIdle, workOn } from './slices.ts'

/** Steps are searched for after each of the first chunks, and then only when the run is complete. */
const EARLY_CHUNKS = 4

/** The number of records to search before yielding to other work. */
const RECORDS_PER_SLICE = 1 << 13

/** A growing run redraws all views, so the interval doubles between these bounds. */
const REDRAW_MS = { first: 300, most: 2000 }

interface Incoming {
  setup: RunSetup | null
  trace: Trace
  chunks: number
  summary: RunSummary | null
  /** When the run was requested. */
  since: number
}

export class Runs {
  private readonly store: StoreApi<Store>
  private readonly main = new SimulationClient()
  readonly early = new EarlyRuns(this.main)
  readonly background: BackgroundRuns
  private otherClient: SimulationClient | null = null
  /** The document whose run is being prepared. */
  private preparing: ScenarioDocument | null = null
  private stopMain: (() => void) | null = null
  private arriving: (() => void) | null = null
  /** The limit of records applies from the user's first change on, so that a link or a file always opens. */
  private isLimited = false

  constructor(store: StoreApi<Store>) {
    this.store = store
    this.background = new BackgroundRuns(store)
  }

  private isRedrawScheduled = false

  /** The fingerprint in the link that was opened last. If the run has another, its records may have moved. */
  linkedFingerprint: string | undefined

  /** Starts the worker early, so that the first run is posted before the screen is drawn. */
  startWorker(): void {
    this.main.ensure()
  }

  /** Returns to this scenario's last finished run, if it has one. */
  cancel(): void {
    const { notify } = this.store.getState()
    this.stop()
    if (this.returnToHeld())
      return notify({ sentence: 'Simulation cancelled. The previous settings are restored.' })
    const sentence = 'Simulation cancelled.'
    this.store.setState({ refused: sentence, awaitsLinkCursor: false })
    notify({ sentence, action: { label: 'Run again', run: () => this.retry() } })
  }

  /** Drops the run that is being simulated for the screen. */
  stop(): void {
    this.stopMain?.()
    this.stopMain = null
    this.arriving = null
  }

  /** Shows the requested run now, and not in the next task, if the gallery has finished it. */
  showFinished(): void {
    const { arriving } = this
    this.arriving = null
    arriving?.()
  }

  /** The state that the picture still shows, if the user has changed a run of this scenario. */
  private beforeChange(): Store['held'] {
    const { held, document, awaitsLinkCursor, awaitedPage } = this.store.getState()
    return held?.document !== document || awaitsLinkCursor || awaitedPage ? null : held
  }

  private jobFor(inputs: RunInputs, document: ScenarioDocument): RunJob {
    return { inputs, document, level: 'everything', ...(this.isLimited && { isLimited: true }) }
  }

  /** Goes back to the run that the picture still shows. False if there is none in this scenario. */
  private returnToHeld(): boolean {
    const held = this.beforeChange()
    if (!held) return false
    returnTo(this.store, bookmarkOf(held), { bookmarks: held.bookmarks, waiting: [] })
    return true
  }

  /** Simulates the run for the screen. */
  start(inputs: RunInputs, document: ScenarioDocument): void {
    // This run displaces one that is being prepared, which is asked for again afterwards.
    this.preparing = null
    this.isLimited = this.beforeChange() !== null
    const incoming: Incoming = {
      setup: null,
      trace: new Trace(),
      chunks: 0,
      summary: null,
      since: performance.now(),
    }
    const show = (): void => {
      if (!incoming.setup) return
      const { setup, trace, summary } = incoming
      const run = runViewOf(inputs, document, { setup, trace, summary })
      this.store.setState((state) => ({ run, traceVersion: state.traceVersion + 1 }))
      this.locateSteps(incoming, summary !== null)
      const { authored, notify } = this.store.getState()
      const missed = missedFaultsNotice(run, authored, lessonFaults(this.store.getState()))
      // Beside the code, such faults are usual after an edit, and its panel counts them.
      if (missed !== null && !showsCode(this.store.getState()))
        notify({ sentence: missed, isAboutRun: true })
    }
    this.stop()
    const job = this.jobFor(inputs, document)
    const finished = this.early.take(job)
    if (finished) {
      Object.assign(incoming, finished)
      // The run is shown in a later task, so that the caller can first queue the actions that wait for it.
      this.arriving = show
      return void setTimeout(() => this.arriving === show && this.showFinished())
    }
    this.stopMain = this.early.run(job, {
      setup: (setup, past = []) => {
        const trace = new Trace(past, this.store.getState().run?.trace)
        Object.assign(incoming, { setup, trace, chunks: past.length })
        if (past.length > 0) show()
      },
      chunk: (chunk) => {
        this.append(incoming, chunk, show)
        // The worker waits until the views have indexed the chunk.
        return whenIdle()
      },
      done: (summary) => {
        incoming.summary = summary
        show()
      },
      failed: (sentence) => this.fail(sentence, incoming.setup),
      died: (cause, ns, last) => this.reportWorkerDeath(cause, ns, last),
    })
  }

  private append(incoming: Incoming, chunk: Chunk, show: () => void): void {
    incoming.trace.append(chunk)
    if (incoming.chunks++ === 0) {
      // The summary follows the last chunk at once, and shows the run.
      if (!chunk.last) show()
    } else {
      this.scheduleRedraw(incoming)
      this.locateSteps(incoming, false)
    }
  }

  /** Many chunks may arrive while the views draw once. */
  private scheduleRedraw({ since }: Incoming): void {
    if (this.isRedrawScheduled) return
    this.isRedrawScheduled = true
    const pause = Math.min(REDRAW_MS.most, Math.max(REDRAW_MS.first, performance.now() - since))
    setTimeout(() => {
      this.isRedrawScheduled = false
      this.store.setState((state) => ({ traceVersion: state.traceVersion + 1 }))
    }, pause)
  }

  private locateSteps(incoming: Incoming, whole: boolean): void {
    const { trace, chunks } = incoming
    const state = this.store.getState()
    const { document } = state
    if (!document || (!whole && chunks > EARLY_CHUNKS)) return
    const story = stepPlaces({ ...state, document }, storyOf(state))
    if (whole && chunks > EARLY_CHUNKS) return this.searchInBackground(trace, story)
    const storySteps = stepCursors(trace, story)
    // Each update redraws all views.
    const hasChanged =
      whole || chunks === 1 || !isSameSteps(storySteps, this.store.getState().storySteps)
    if (hasChanged) this.setStorySteps(storySteps, whole)
  }

  /** Searches a long run for its steps between frames. */
  private searchInBackground(trace: Trace, story: readonly StepPlace[]): void {
    const search = new StepSearch(trace, story)
    workOn(() => {
      if (this.store.getState().run?.trace !== trace) return false
      if (search.look(RECORDS_PER_SLICE)) return true
      this.setStorySteps(search.cursors, true)
      return false
    })
  }

  private setStorySteps(storySteps: Store['storySteps'], whole: boolean): void {
    const { awaitsLinkCursor, document, cursor, pinned, run } = this.store.getState()
    const isEdited =
      document?.protocol !== undefined &&
      this.linkedFingerprint !== linkFingerprint(run?.summary?.fingerprint ?? '')
    const isLinked = whole && awaitsLinkCursor && isEdited
    this.store.setState({
      storySteps,
      stepsLocated: whole,
      ...(isLinked ? { cursor: linkedCursor(cursor, storySteps[pinned]) } : {}),
      ...(whole ? { awaitsLinkCursor: false } : {}),
    })
    syncQuestion(this.store)
  }

  private fail(sentence: string, setup?: RunSetup | null): void {
    const { held, inputs: wanted } = this.store.getState()
    const obstacle =
      held?.run &&
      setup &&
      wanted &&
      removedMachineNotice(this.store, held.run, setup, wanted.parameters)
    // An answer is shown without its run, so that the lesson can go on.
    if (!answerHere(this.store.getState()) && this.returnToHeld())
      return this.store
        .getState()
        .notify(obstacle ?? { sentence: `${asSentence(sentence)} Nothing was changed.` })
    this.store.setState({ refused: sentence, awaitsLinkCursor: false })
    const { notify, run, inputs } = this.store.getState()
    // Without a run the page lists no faults, so the notice must offer to remove them.
    const stuck = run === null && inputs !== null && inputs.interventions.length > 0
    const without = { label: 'Run without the faults', run: () => this.retryWithoutFaults() }
    notify({ sentence: asSentence(sentence), ...(stuck ? { action: without } : {}) })
  }

  private retryWithoutFaults(): void {
    const { change, notify } = this.store.getState()
    notify(null)
    change({ interventions: [] })
  }

  private reportWorkerDeath(cause: 'silent' | 'error', ns: number, last: boolean): void {
    const how = cause === 'silent' ? 'did not respond' : 'stopped with an error'
    const where = ns > 0 ? `at ${moment(ns)} of the run` : 'before the run began'
    if (!last) {
      this.store.getState().notify({
        sentence: `The simulator ${how} ${where}. It was restarted; your place is kept.`,
      })
      return
    }
    this.store.setState({ awaitsLinkCursor: false, refused: 'The simulator stopped.' })
    this.store.getState().play(false)
    this.store.getState().notify({
      sentence: `The simulator ${how} again, ${where}, and stays stopped.`,
      action: { label: 'Try again', run: () => this.retry() },
    })
  }

  private retry(): void {
    const { inputs, document } = this.store.getState()
    this.store.setState({ notice: null, refused: null, stepsLocated: false })
    if (inputs && document) this.start(inputs, document)
  }

  /** Simulates the run to compare with. */
  startOther(inputs: RunInputs): void {
    const { document, prepared } = this.store.getState()
    if (!document) return
    const known = prepared.get(runKey(document, inputs))
    if (known) return this.store.setState({ other: known, pendingOther: null })
    this.store.setState({ pendingOther: inputs })
    const isWanted = (): boolean => this.store.getState().pendingOther === inputs
    this.otherClient ??= new SimulationClient()
    this.otherClient.run(
      this.jobFor(inputs, document),
      collect(
        inputs,
        document,
        (other) => {
          if (!isWanted()) return
          const shown = { other, pendingOther: null }
          this.store.setState((state) => ({ ...shown, traceVersion: state.traceVersion + 1 }))
        },
        (sentence) => {
          const notice = { sentence: `The second run cannot be shown. ${asSentence(sentence)}` }
          if (isWanted()) this.store.setState({ comparison: null, notice })
        },
      ),
    )
  }

  /**
   * Simulates the lesson's other runs one after another, so that a step does not wait for its own. They use the main
   * worker while it is idle, because another would have to compile the simulator again.
   */
  prepare(): void {
    const state = this.store.getState()
    const { document, run } = state
    const isBusy = this.preparing === document || !this.main.isIdle
    const inputs = isBusy ? undefined : runToPrepare(state)
    if (!document || !inputs) return
    if (experimentHere(state)?.omissions.some((each) => each.inputs === inputs))
      return this.checkOmission(inputs, document)
    const key = runKey(document, inputs)
    const put = (result: RunView | null): void => {
      if (this.preparing === document) this.preparing = null
      const { prepared, needed, document: now } = this.store.getState()
      if (now !== document) return
      const isNeeded = needed !== null && runKey(document, needed) === key
      this.store.setState({
        prepared: new Map(prepared).set(key, result),
        needed: isNeeded ? null : needed,
      })
    }
    if (run?.summary && runKey(document, run.inputs) === key) return put(run)
    this.preparing = document
    const fail = (sentence: string): void => {
      this.store.getState().notify({ sentence: asSentence(sentence) })
      put(null)
    }
    this.main.run(this.jobFor(inputs, document), collect(inputs, document, put, fail))
  }

  /** Simulates a run that omits a fault, and keeps only its summary. */
  private checkOmission(inputs: RunInputs, document: ScenarioDocument): void {
    const put = (summary: RunSummary | null): void => {
      const omissions = (experimentHere(this.store.getState())?.omissions ?? []).map((each) =>
        each.inputs === inputs ? { inputs, summary } : each,
      )
      updateExperiment(this.store, { omissions })
    }
    this.main.run(
      { inputs, document, level: 'summaries' },
      { done: put, failed: () => put(null), died: (_, __, last) => last && put(null) },
    )
  }

  /** Simulates a run of the scenario on screen without showing it. It displaces one that is being prepared. */
  simulateAhead(inputs: RunInputs, done: (run: RunView) => void): void {
    const { document, notify, run } = this.store.getState()
    if (!document) return
    this.preparing = null
    const fail = (sentence: string): void => notify({ sentence: asSentence(sentence) })
    const numbered = (ahead: RunView): void => {
      ahead.trace.setupEndNs = run?.trace.setupEndNs ?? 0
      done(ahead)
    }
    const listener = collect(inputs, document, numbered, fail, run?.trace)
    this.main.run({ inputs, document, level: 'everything' }, listener)
  }

  /** Lets the worker simulate the run on screen again, up to each instant, so that the next action continues from there. */
  trail(instantsNs: readonly number[]): void {
    const { document, inputs, run } = this.store.getState()
    const canTrail = document?.protocol !== undefined || run?.setup.otherUsers !== undefined
    if (document && inputs && canTrail) this.main.trail({ document, inputs, instantsNs })
  }
}

function isSameSteps(one: Store['storySteps'], other: Store['storySteps']): boolean {
  return one.every((at, i) => at?.time === other[i]?.time && at?.ordinal === other[i]?.ordinal)
}

export function asSentence(sentence: string): string {
  const capital = sentence.charAt(0).toUpperCase() + sentence.slice(1)
  return /[.!?]$/.test(capital) ? capital : `${capital}.`
}
