/** Every question of a lesson's practice has one answer, and asks something of its own. */
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { LibraryEntry } from '../../scenario/document/library-entry.ts'
import { drawRound, ROUND_LENGTH } from '../../scenario/document/story/practice-round.ts'
import {
  cachedPool,
  choiceProblems,
  faultProblems,
  runProblems,
  wordingProblems,
} from './practice-problems.ts'

export function testPractice(_: ScenarioDocument, entry: LibraryEntry): void {
  if (!entry.practice) return

  test('exactly one choice holds in each practice question, and they fill a round', async () => {
    expect(drawRound(await cachedPool(entry), () => 0)).toHaveLength(ROUND_LENGTH)
  })

  test('each practice question is a valid step, about a run that no step shows', async () => {
    expect(await wordingProblems(entry)).toEqual([])
  })

  test('the situations of each practice question have different answers', async () => {
    expect(await choiceProblems(entry)).toEqual([])
  })

  test('no practice question repeats another, and each plays forwards', async () => {
    expect(await runProblems(entry)).toEqual([])
  })

  if (entry.practice.some(({ kind }) => kind === 'ending'))
    test('the exact instant of a practice question’s fault decides nothing', async () => {
      expect(await faultProblems(entry)).toEqual([])
    })
}
