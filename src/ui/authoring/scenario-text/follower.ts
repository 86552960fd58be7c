/**
 * Keeps a scenario's text and its run in step. After typing, the resolver gives the run. After any other change of the inputs,
 * such as a menu's, the writer edits the text. Neither adds to Undo, because the edit that they follow has done that.
 */
import { createStore, type StoreApi } from 'zustand/vanilla'
import { cached } from '../../../base/cached.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import { withValues } from '../../../scenario/text/edit.ts'
import type { TextProblem } from '../../../scenario/text/parsed-text.ts'
import type { ResolvedRun } from '../../../scenario/text/resolved-text.ts'
import type { OwnScenario } from '../../../sharing/links/state.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { askText } from '../../../worker/client-text.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { startingValue } from '../../store/changes/before.ts'
import { undoBookmark } from '../../store/modes/change-run.ts'
import { isClocked } from '../../store/modes/mode.ts'
import { openingOf } from '../../store/own-scenario.ts'
import { resolvedRunHere } from '../../store/resolved-run.ts'
import { isReady, whenReady } from '../../store/runs/when-ready.ts'
import { resolveInPage } from '../own-scenario/resolving.ts'
import { hasRun, withText, withWords } from '../own-scenario/scenario-text.ts'
import { showResolved } from '../own-scenario/showing.ts'
import { showWritten } from './show-written.ts'

/** What is wrong with a text. */
interface Verdict {
  readonly text?: string | undefined
  readonly problems: readonly TextProblem[]
}

/** The last text of each run, with its comments. */
const wholeTexts = new WeakMap<ResolvedRun, string>()

interface Job {
  readonly scenario: OwnScenario
  readonly key: string
  readonly controller: AbortController
}

class Follower {
  readonly verdict = createStore<Verdict>(() => ({ problems: [] }))
  private readonly store: StoreApi<Store>
  /** It stays after a refusal, which must not be asked for again. */
  private job: Job | undefined
  /** The key of the inputs that the writer has refused. */
  private unwritten: string | undefined
  private seen: readonly unknown[] = []
  private timer: ReturnType<typeof setTimeout> | undefined

  constructor(store: StoreApi<Store>) {
    this.store = store
    store.subscribe(() => this.follow())
    queueMicrotask(() => this.follow())
  }

  /** Resolves nothing for a while, because the next keystroke is about to come. */
  pause(ms: number): void {
    clearTimeout(this.timer)
    this.timer = setTimeout(() => {
      this.timer = undefined
      this.follow()
    }, ms)
  }

  private follow(): void {
    const state = this.store.getState()
    const { document, ownScenario: own, inputs, comparison, editsText } = state
    const isShown = isClocked(state.mode) && state.screen === 'scenario'
    const isSettled = isReady(state) && state.waiting.length === 0 && state.refused === null
    const seen = [own, inputs, comparison, editsText, isShown, isSettled, this.timer]
    if (seen.every((each, i) => each === this.seen[i])) return
    const isNewComparison = comparison !== this.seen[2]
    this.seen = seen
    if (!document || !inputs || !own || !isShown || (own.text === undefined && !editsText))
      return this.stop()
    if (isNewComparison && this.writeComparison(state, own)) return
    const key = runKey(document, { ...inputs, horizonNs: 0 })
    const isResolved = hasRun(own)
    if (isResolved && own.resolved) wholeTexts.set(own.resolved.main, own.text ?? '')
    if (!resolvedRunHere(state) && key !== this.unwritten) {
      // An action's faults may still be moved to their messages.
      if (isSettled) this.start(own, key, (signal) => this.write(document, inputs, key, signal))
      else if (key !== this.job?.key) this.stop()
    } else if (isResolved || own.text === undefined) this.stop()
    else if (this.timer === undefined)
      this.start(own, own.text, (signal) =>
        this.resolve({ document, inputs }, own.text ?? '', signal),
      )
    else if (own.text !== this.job?.key) this.stop()
  }

  private stop(): void {
    this.job?.controller.abort()
    this.job = undefined
    this.setAwaited(false)
  }

  private setAwaited(awaitsText: boolean): void {
    if (this.store.getState().awaitsText !== awaitsText) this.store.setState({ awaitsText })
  }

  private start(own: OwnScenario, key: string, work: (signal: AbortSignal) => Promise<void>): void {
    const scenario = openingOf(own)
    if (this.job?.key === key && this.job.scenario === scenario) return
    this.job?.controller.abort()
    const controller = new AbortController()
    const { signal } = controller
    this.job = { scenario, key, controller }
    this.setAwaited(true)
    work(signal)
      .catch(
        (error: Error) =>
          signal.aborted || this.store.getState().notify({ sentence: error.message }),
      )
      .then(() => signal.aborted || this.setAwaited(false))
  }

  /** Compare under Parameters becomes the `compare` line. Returns whether it has. */
  private writeComparison(state: AppState, own: OwnScenario): boolean {
    const key = state.comparison?.kind === 'value' ? state.comparison.key : undefined
    const value = key && startingValue(state, key)
    if (!key || value === undefined || own.text === undefined) return false
    const ownScenario = withText(own, withValues(own.text, 'compare', { [key]: value }))
    const comparison = own.resolved?.compared ? ({ kind: 'text' } as const) : null
    const back = ownScenario.text === own.text ? state.back : undoBookmark(state)
    this.store.setState({ ownScenario, comparison, back })
    return true
  }

  private async resolve(
    shown: { readonly document: ScenarioDocument; readonly inputs: RunInputs },
    text: string,
    signal: AbortSignal,
  ): Promise<void> {
    const answer = await resolveInPage(text, shown, signal)
    if (signal.aborted) return
    this.verdict.setState({ text, problems: answer.ok ? [] : answer.problems })
    if (!answer.ok) return
    const { back, undone, editsText } = this.store.getState()
    showResolved(this.store, answer, { back })
    // Another system opens afresh.
    if (answer.document !== shown.document) this.store.setState({ back, undone, editsText })
  }

  private async write(
    document: ScenarioDocument,
    inputs: RunInputs,
    key: string,
    signal: AbortSignal,
  ): Promise<void> {
    const own = this.store.getState().ownScenario as OwnScenario
    const { resolved, title, instructions } = own
    const original = resolved && (wholeTexts.get(resolved.main) ?? resolved.text)
    // Students may have been given a scenario that has no text yet, so its run stays exactly as it is.
    const keepsInstants = title !== '' || instructions !== ''
    const answer = await (resolved && original !== undefined
      ? askText('rewrite', [document, original, resolved, inputs], signal)
      : askText('write', [document, inputs, keepsInstants], signal)
    ).catch((error: Error) => ({ ok: false as const, problems: [{ sentence: error.message }] }))
    if (signal.aborted) return
    if (answer.ok) {
      const text = resolved ? answer.text : withWords(answer.text, { title, instructions })
      const written = { document, text, resolution: answer.resolved }
      return whenReady(this.store, () => {
        if (!signal.aborted) showWritten(this.store, written, original)
      })
    }
    this.unwritten = key
    const why = answer.problems[0]?.sentence.replace(/^Line \d+: /, '')
    const lacks = resolved ? 'The text lacks this change.' : 'This run cannot be written as a text.'
    this.store.setState({
      notice: { sentence: `${lacks} ${why}` },
      ...(!resolved && { editsText: null }),
    })
  }
}

export const followerOf = cached((store: StoreApi<Store>) => new Follower(store))
