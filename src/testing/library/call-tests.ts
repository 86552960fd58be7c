/** Random operations of the user's, with tolerated faults, violate no promised invariant and are stated truly. */
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../document/document.ts'
import { RULE_GROUPS } from '../audit/audit.ts'
import { sweepSize } from '../sweep-size.ts'
import { callProblems } from './random-calls.ts'

const STATED = ['work', 'headline', 'list'].flatMap((group) => RULE_GROUPS[group])

export function testCalls(document: ScenarioDocument): void {
  test('keeps its invariants and states its work truly under random operations', {
    timeout: 120_000,
  }, async () => {
    for (let seed = 1; seed <= sweepSize(8); seed++)
      expect(await callProblems(document, seed, STATED)).toEqual([])
  })
}
