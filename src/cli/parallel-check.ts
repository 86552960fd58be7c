/** Check on a pool of threads. Its parts are added up in their order, so the result is that of a single thread. */

import type { Scan } from '../many-runs/search/check.ts'
import {
  budgetOf,
  type CheckResult,
  EMPTY_TALLY,
  sumOfTallies,
} from '../many-runs/search/results/check.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'
import type { Pool } from './pool.ts'

/** The runs of one job. The first jobs are smaller, because most bugs show early. */
const PART = { least: 10, most: 200 }
/** For each thread, so many jobs are under way at most. */
const AHEAD = 8

let searches = 0

export async function parallelCheck(
  pool: Pool,
  document: ScenarioDocument,
  inputs: RunInputs,
  runs: number,
  progress?: (fraction: number) => void,
): Promise<CheckResult> {
  const search = { id: searches++, document, inputs }
  const parts: Promise<Scan>[] = []
  const ended = new AbortController()
  let [from, made, tally] = [0, 0, EMPTY_TALLY]
  for (let done = 0; made < runs; done++) {
    const ahead = pool.size === 1 ? 1 : Math.min(1 + done, AHEAD * pool.size)
    while (parts.length < ahead && from < runs) {
      const to = Math.min(runs, from + Math.min(PART.most, PART.least + Math.floor(from / 50)))
      const part = pool.run('scan', { ...search, from, to }, ended.signal)
      // An error counts only if all earlier runs have passed.
      part.catch(() => {})
      parts.push(part)
      from = to
    }
    const scan = await (parts.shift() as Promise<Scan>)
    tally = sumOfTallies(tally, scan.tally)
    made = scan.end
    if (scan.hasFailed || tally.mostSteps > budgetOf(document)) ended.abort()
    if (scan.hasFailed) {
      const found = await pool.run('shrink', { ...search, index: made - 1 })
      return { ...tally, runs: made, found, isTooSlow: false }
    }
    if (ended.signal.aborted) break
    progress?.(made / runs)
  }
  return { ...tally, runs: made, found: null, isTooSlow: ended.signal.aborted }
}
