import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { playbackProblems } from './playback-requirements.ts'

export function testPlayback(document: ScenarioDocument): void {
  test('between the steps no event moves, no round is partial and no text is stale', async () => {
    expect(await playbackProblems(document)).toEqual([])
  })
}
