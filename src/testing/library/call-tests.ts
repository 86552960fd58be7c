/** Random operations of the user's, with tolerated faults, violate no promised invariant and are stated truly. */
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { REQUIREMENT_GROUPS } from '../audit/audit.ts'
import { sweepSize } from '../harness/sweep-size.ts'
import { callProblems } from './random-calls.ts'

const STATED = ['work', 'headline', 'list'].flatMap((group) => REQUIREMENT_GROUPS[group])

export function testCalls(document: ScenarioDocument): void {
  test('keeps its invariants and states its work truly under random operations', {
    timeout: 120_000,
  }, async () => {
    const applied = new Set<string>()
    for (let seed = 1; seed <= sweepSize({ tiers: 2, full: 8 }); seed++)
      expect(await callProblems(document, seed, STATED, applied)).toEqual([])
    expect(applied.size > 0, 'a fault has taken effect').toBe(document.tolerates?.length > 0)
  })
}
