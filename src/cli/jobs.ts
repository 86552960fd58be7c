/** What a thread of the pool can do. Inputs and results are plain data. */

import { LruCache } from '../base/lru-cache.ts'
import { judgeAttempt } from '../many-runs/search/attempt.ts'
import { Check } from '../many-runs/search/check.ts'
import type { Counterexample } from '../many-runs/search/results/check.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'

export interface Search {
  /** Differs for each search of a command. */
  readonly id: number
  readonly document: ScenarioDocument
  readonly inputs: RunInputs
}

const checks = new LruCache<number, Check>(8)

/** Loading a protocol takes as long as many runs. */
function checkOf({ id, document, inputs }: Search): Check {
  const check = checks.get(id) ?? new Check(document, inputs)
  checks.set(id, check)
  return check
}

export const JOBS = {
  judge: judgeAttempt,
  scan: (job: Search & { from: number; to: number }): ReturnType<Check['scan']> =>
    checkOf(job).scan(job.from, job.to),
  shrink: (job: Search & { index: number }): Counterexample | null =>
    checkOf(job).attempt(job.index),
}
