// @slow
// In Present a slide remote can leave an experiment and the Sandbox, but not by one press too many.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { press } from '../../experimenting/sandbox/pressing.ts'
import { cuesOf } from '../../teaching/presenter/cues.ts'
import { advanceClock } from '../playback/sandbox-clock.ts'
import { pageHere } from '../story/steps.ts'
import { behaviourOf } from './behaviours.ts'
import { offersToLeave } from './edge.ts'

const crash = (s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'P2' })
const call = (s) => s.intervene({ time: s.cursor.time, action: 'call', target: 'C', text: 'run' })
const toSandbox = (s) => s.visit('sandbox')

const DETOURS = {
  experiment: ['two-phase-commit', [crash], (s) => s.notice.action.run()],
  operations: ['two-phase-commit', [toSandbox, call], toSandbox],
  shell: ['whole-system', [toSandbox], toSandbox],
}

test.each(Object.keys(DETOURS).flatMap((kind) => [1, -1].map((direction) => [kind, direction])))(
  'the remote leaves the mode %s in direction %i for the step that was left, and nothing is lost',
  async (kind, direction) => {
    const [id, actions, comeBack] = DETOURS[kind]
    const { state, act, open } = testPage()
    await open(libraryDocument(id))
    await act((s) => s.present(true))
    await act((s) => s.storyStep(1))
    const [page, { title }] = [pageHere(state()), cuesOf(state())]
    for (const action of actions) await act(action)
    const { interventions } = state().inputs
    const { time } = state().cursor
    for (let i = 0; i < 10 && !offersToLeave(state(), direction); i++)
      await act((s) => s.storyStep(direction))
    expect([state().mode.kind, offersToLeave(state(), direction)]).toEqual([kind, true])
    expect(cuesOf(state()).returnTitle).toBe(title)
    const furthest = Math.max(time, state().cursor.time)
    await act((s) => s.storyStep(direction))
    expect([state().mode.kind, pageHere(state())]).toEqual(['story', page])
    await act(comeBack)
    expect([state().mode.kind, state().inputs.interventions]).toEqual([kind, interventions])
    if (kind !== 'experiment') expect(state().cursor.time).toBe(furthest)
  },
)

test('the offer ends with Present, outside which keys never leave', async () => {
  const { state, act, open } = testPage()
  await open(libraryDocument('two-phase-commit'), { entersSandbox: true })
  await act((s) => s.present(true))
  await act((s) => s.storyStep(-1))
  expect(offersToLeave(state(), -1)).toBe(true)
  await act((s) => s.present(false))
  expect(state().notice).toBeNull()
  for (const direction of [-1, -1, 1, 1, 1]) await act((s) => s.storyStep(direction))
  expect(state().mode.kind).toBe('operations')
})

const pressFirst = (_, store) => press(store, 0)
const crashOf = (target) => (s) => s.intervene({ time: s.cursor.time, action: 'crash', target })

test.each([
  ['heartbeats', 'raft-log', [pressFirst]],
  ['elections that nobody wins', 'raft-election', ['S1', 'S2', 'S3'].map(crashOf)],
  ['gossip', 'eventual-consistency', [pressFirst]],
  ['the shell’s timers', 'whole-system', [(s) => s.typeLine('W1', 'ls')]],
])('in spite of %s, an embedded Sandbox gives the remote back', async (_, id, actions) => {
  const { store, state, act, open } = testPage(libraryDocument, { plays: false })
  store.setState({ embed: true })
  await open(libraryDocument(id), { entersSandbox: true })
  for (const action of actions) await act((s) => action(s, store))
  const isAtEdge = (direction) =>
    behaviourOf(state()).isAtEdge(state(), { direction, isDirect: false })
  expect(isAtEdge(1)).toBe(false)
  for (const direction of [1, -1]) {
    for (let i = 0; i < 8 && !isAtEdge(direction); i++) await act((s) => s.storyStep(direction))
    expect(isAtEdge(direction)).toBe(true)
  }
})

test('Next leaves a Sandbox whose clock keeps running, and it is found running', async () => {
  const { store, state, act, open } = testPage()
  await open(libraryDocument('raft-log'), { entersSandbox: true })
  await act((s) => s.present(true))
  await act(() => press(store, 0))
  await act((s) => s.storyStep(1))
  const { horizonNs } = state().inputs
  await act(() => advanceClock(store, 100))
  expect(state().inputs.horizonNs).toBeGreaterThan(horizonNs)
  const { cursor } = state()
  await act((s) => s.storyStep(1))
  expect(state().mode.kind).toBe('story')
  await act(toSandbox)
  expect(state()).toMatchObject({ cursor, playing: true })
})
