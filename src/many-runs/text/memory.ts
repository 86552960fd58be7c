/** The runs that the resolver has simulated, and what it has read from them. With these, an edit simulates only what it changes. */
import { LruCache } from '../../base/lru-cache.ts'
import type { ExplainedRun } from '../../explanation/explanation.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { LIMITS } from '../../scenario/document/limits.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { recordRun } from '../what-if/recorded-run.ts'

/** A run with the last line and one without it, for the text's values and the compared ones. */
const RUNS_KEPT = 4
const ANSWERS_KEPT = 2000

/** It is awaited before each simulation, and cancels the work by throwing. */
export type BeforeRun = () => Promise<void> | void

/** Inputs name their scenario and its revision, so one memory serves all of the library's systems. */
export class TextMemory {
  private readonly runs = new LruCache<string, ExplainedRun>(RUNS_KEPT)
  private readonly answers = new LruCache<string, unknown>(ANSWERS_KEPT)

  /** The run is bare, so it has every result but cannot be drawn. */
  async runOf(
    document: ScenarioDocument,
    inputs: RunInputs,
    beforeRun?: BeforeRun,
    setupEndNs = 0,
  ): Promise<ExplainedRun> {
    const key = JSON.stringify([inputs, setupEndNs])
    let run = this.runs.get(key)
    if (!run) {
      await beforeRun?.()
      run = await recordRun(document, inputs, undefined, undefined, { isBare: true, setupEndNs })
    }
    this.runs.set(key, run)
    // Together they take no more memory than the longest run that is allowed.
    while (
      [...this.runs.values()].reduce((sum, { summary }) => sum + summary.records, 0) >
      LIMITS.records
    )
      this.runs.delete(this.runs.oldestKey() as string)
    return run
  }

  /** `question` holds all that the answer depends on. The answer must not refer to a run, which it would keep alive. */
  async recall<Answer>(question: unknown, find: () => Promise<Answer>): Promise<Answer> {
    const key = JSON.stringify(question)
    const answer = this.answers.has(key) ? (this.answers.get(key) as Answer) : await find()
    this.answers.set(key, answer)
    return answer
  }
}
