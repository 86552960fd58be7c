// @slow
// More leaves out what the column shows, and nothing becomes unreachable by that.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { startOf } from '../../../many-runs/search/results/challenge.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { userOf } from '../../../testing/page/page-user.ts'
import { ParametersPane } from '../../experimenting/parameters/parameters-pane.tsx'
import { ChallengePane } from '../../lesson/challenge/challenge-pane.tsx'
import { PaneButtons } from '../../lesson/story/pane-buttons.tsx'
import { Items } from './items.tsx'

const narrowWindow = { matches: false }
beforeEach(() => vi.stubGlobal('matchMedia', () => narrowWindow))
afterEach(() => vi.unstubAllGlobals())

test('Notes and Things to try are in More only while the column does not show them', async () => {
  const user = await userOf('parallel-make')
  const entries = /Things to try.*Notes/s
  expect(user.text(PaneButtons)).toMatch(/Notes.*Things to try/s)
  expect(user.text(Items)).not.toMatch(/Notes|Things to try/)
  narrowWindow.matches = true
  expect(user.text(Items)).toMatch(entries)
  narrowWindow.matches = false
  await user.act((s) => s.setPane('events'))
  expect(user.text(Items)).toMatch(entries)
})

test('a challenge’s seed is under Parameters, and beside the goal if the task is to find one', async () => {
  const library = libraryDocument('ethernet-collision')
  const [free, fixed] = library.challenges
  const open = (challenge) =>
    userOf(library.id, {
      document: { ...library, challenges: [challenge] },
      inputs: startOf(library, challenge),
      challenge: challenge.id,
    })
  const withFaults = await open(free)
  expect(withFaults.text(ChallengePane)).not.toContain('Seed')
  expect(withFaults.text(ParametersPane)).toContain('Seed')
  expect((await open(fixed)).text(ParametersPane)).not.toContain('Seed')
  const withoutFaults = await open({ ...free, budget: { ...free.budget, faults: 0 } })
  expect(withoutFaults.text(ChallengePane)).toContain('Seed')
})
