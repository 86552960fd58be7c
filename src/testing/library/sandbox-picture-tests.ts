/** The rules of legibility hold in a sandbox as it is played. */
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { clockOf } from '../../ui/store/playback/sandbox-clock.ts'
import { labelProblems } from '../audit/labels.ts'
import { coveredTexts, legibilityProblems } from './legibility-requirements.ts'
import { type Frame, frameAt, playedFrames, watchedUntil } from './sandbox-frames.ts'
import { hasSandbox, pausedSandbox } from './sandbox-tests.ts'

const READING_SECONDS = 30

const problemsOf = ({ name, panels }: Frame): string[] =>
  panels.flatMap((panel) =>
    [...labelProblems(panel), ...legibilityProblems([panel], []), ...coveredTexts(panel)].map(
      (problem) => `${name}, ${panel.name}: ${problem}`,
    ),
  )

export function testSandboxPictures(document: ScenarioDocument): void {
  if (!hasSandbox(document)) return
  test('the sandbox is legible in motion and after a fault', async () => {
    expect((await playedFrames(document.id)).flatMap(problemsOf)).toEqual([])
  })

  if (!document.byHand?.layout) return
  test('its layout keeps the whole first operation in the Diagram while the user reads', async () => {
    const { state, askedBy } = await pausedSandbox(document.id)
    const [{ time, operation }] = await askedBy(0)
    const { trace, unfolded } = clockOf(state()).model
    const request = unfolded.all.find(
      ({ type, at }) => type === 'message' && trace.time(at) >= time,
    )
    const { panels } = frameAt(
      state(),
      watchedUntil(state(), trace.time(operation.end), READING_SECONDS),
    )
    const { targets, lanes } = panels.find(({ name }) => name === 'Sequence diagram').sketch
    const arrow = targets.find(({ type, record }) => type === 'message' && record === request.at)
    // An arrow that has begun to scroll away starts between the lanes.
    expect(arrow?.start[1]).toBe(lanes.find(({ name }) => name === request.node.name).y)
  })
}
