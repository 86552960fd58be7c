// A scenario's mutants, and a sample of `npm run sweep`.
import { expect, test } from 'vitest'
import { Check } from '../../many-runs/search/check.ts'
import { searchGuided } from '../../many-runs/search/guided-search.ts'
import { catchMutant } from '../../many-runs/search/mutants.ts'
import { sweepSeeds } from '../../many-runs/search/sweep-seeds.ts'
import { SEEDS_TO_CATCH } from '../../scenario/registry/mutants.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import { sweepSize } from '../harness/sweep-size.ts'
import { counterexampleProblems } from '../protocols/counterexample-problems.ts'
import { cachedTrial } from './cached-runs.ts'

/** Two batches, of which the second changes parameters. The first run of each has no faults. */
const GUIDED_RUNS = 20

export function testVerification(document, { mutants }) {
  test('has an application-level liveness check with a mutant', () => {
    // `quiesces` sees only Sends and frames, which is enough only where no program runs.
    const own = (document.checks ?? []).filter((id) => id !== 'quiesces')
    const eligible =
      document.processes.length === 0 && !document.protocol ? [...own, 'quiesces'] : own
    const covered = eligible.filter((id) => mutants.some(({ check }) => check === id))
    const { checks } = cachedTrial(document).setup
    expect(covered.map((id) => checks.find((each) => each.id === id).kind)).toContain('liveness')
  })

  for (const mutant of mutants)
    test(`${mutant.check} catches the mutant without: ${mutant.fix}`, async () => {
      const caught = catchMutant(document, mutant, 1, SEEDS_TO_CATCH)
      expect(caught).not.toBeNull()
      if (document.protocol)
        expect(await counterexampleProblems(document, caught.inputs)).toEqual([])
    })

  // A protocol promises its invariants only under the faults that it claims to tolerate.
  if (document.protocol) {
    test('passes Check', () => {
      const runs = sweepSize({ tiers: 40, full: 200 })
      const result = new Check(document, defaultInputs(document)).result(runs)
      expect(result).toMatchObject({ found: null, runs, hasWorked: true })
    })
    test('has a mutant for each invariant', () => {
      expect(new Set(mutants.map(({ check }) => check))).toEqual(new Set(document.checks))
    })
    return
  }

  if (document.tolerates?.length > 0)
    test('keeps its invariants under the faults that it tolerates', () => {
      const count = sweepSize({ tiers: 3, full: 5 })
      const { failed, hits } = sweepSeeds(document, { from: 1, count, step: 1 })
      expect(failed).toEqual([])
      expect(Object.keys(hits), 'the faults that took effect').not.toEqual([])
    })

  test('has no unexplained violation under arbitrary faults', () => {
    const { unexplained, faultyRuns } = searchGuided(document, { from: 1, count: GUIDED_RUNS })
    expect(unexplained).toEqual([])
    expect(faultyRuns).toBeGreaterThanOrEqual(GUIDED_RUNS / 2)
  })
}
