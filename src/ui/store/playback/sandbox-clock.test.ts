// @slow
// The sandbox's one clock: where an action lands, when the clock runs and waits, and how far it goes.
import { expect, test, vi } from 'vitest'
import { LIMITS } from '../../../scenario/document/limits.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { testPage } from '../../../testing/page/page.ts'
import { SimulationClient } from '../../../worker/client.ts'
import { ask } from '../../experimenting/act/asking.ts'
import { mapJobOf } from '../changes/what-if.ts'
import { linkOf, readLink } from '../links/link.ts'
import { laterActions, removeLaterActions } from '../modes/operations.ts'
import { advanceClock, clockOf, isPaused, skipToResult } from './sandbox-clock.ts'

async function sandbox(id) {
  const page = testPage(libraryDocument, { plays: false })
  const { store, state, act } = page
  await page.open(libraryDocument(id), { entersSandbox: true })
  const call = (machine, text) => {
    const [name, ...words] = text.split(' ')
    const offer = state().run.setup.offers[machine].find((each) => each.name === name)
    return act(() => ask(store, machine, offer, words))
  }
  return {
    ...page,
    call,
    fault: (action, target) => act((s) => s.intervene({ time: s.cursor.time, action, target })),
    watch: (seconds) => act(() => advanceClock(store, seconds)),
    skip: () => act(() => skipToResult(store)),
    results: () =>
      clockOf(state())
        .model.work()
        .operations.map(({ result }) => result),
  }
}

test('a message takes about a second to cross, and then the clock waits for the next action', async () => {
  const { state, call, watch } = await sandbox('lamport-clocks')
  expect(state().playing).toBe(false)
  await call('P1', 'send P2')
  await watch(0.9)
  expect(state().playing).toBe(true)
  await watch(0.2)
  expect([state().playing, isPaused(state())]).toEqual([false, false])
  const { time } = state().cursor
  await call('P2', 'send P3')
  expect(state().inputs.interventions[1].time - time).toBeLessThanOrEqual(1000)
  expect(state().playing).toBe(true)
})

test('an action in the middle of a flight happens at the instant on screen', async () => {
  const { state, call, watch, fault } = await sandbox('paxos')
  await call('P1', 'propose X')
  await watch(0.5)
  const { time } = state().cursor
  await call('P2', 'propose Y')
  await fault('crash', 'A1')
  expect(state().inputs.interventions.map((each) => each.time)).toEqual([0, time, time])
  expect(state()).toMatchObject({ cursor: { time }, playing: true })
})

test('paused stays paused through an action, Skip ahead and Undo', async () => {
  const { state, act, call, skip } = await sandbox('paxos')
  await act((s) => s.play(false))
  await call('P1', 'propose X')
  expect(state()).toMatchObject({ cursor: { time: 0 }, playing: false })
  await skip()
  expect(state().cursor.time).toBe(clockOf(state()).settledNs)
  await act((s) => s.undo())
  expect([isPaused(state()), state().inputs.interventions]).toEqual([true, []])
})

test('a wait for a timeout leaves a few seconds to restart the server', async () => {
  const { state, call, watch, fault, results } = await sandbox('lost-reply')
  await fault('crash', 'S')
  await call('A', 'get')
  const { secondsAt, model } = clockOf(state())
  const givesUp = model.trace.time(model.work().operations[0].end)
  const seconds = secondsAt(givesUp) - secondsAt(state().cursor.time)
  expect(seconds).toBeGreaterThan(3)
  expect(seconds).toBeLessThan(15)
  const failure = results()
  await watch(2)
  await fault('reboot', 'S')
  expect(results()).not.toEqual(failure)
})

test('heartbeats go on beyond the scenario’s end, until the sandbox has been watched for fifteen minutes', async () => {
  const { state, watch } = await sandbox('raft-election')
  const { simulatedNs } = state().run.summary
  const begun = clockOf(state()).secondsAt(state().cursor.time)
  let watched = 0
  for (; state().playing && watched < 2 * LIMITS.sandboxSeconds; watched += 10) await watch(10)
  const clock = clockOf(state())
  expect(state().cursor.time).toBe(clock.limitNs)
  expect(clock.limitNs).toBeGreaterThan(simulatedNs)
  expect(clock.secondsAt(clock.limitNs) - begun).toBeCloseTo(LIMITS.sandboxSeconds, 0)
  expect(watched).toBeLessThanOrEqual(LIMITS.sandboxSeconds + 10)
  expect((await readLink(linkOf(state()), libraryDocument)).opening.inputs).toEqual(state().inputs)
})

test('the worker trails the cursor by more than a message’s flight', async () => {
  const trail = vi.spyOn(SimulationClient.prototype, 'trail')
  const { state, watch } = await sandbox('raft-election')
  await watch(10)
  const { inputs, instantsNs } = trail.mock.lastCall[0]
  const { secondsAt } = clockOf(state())
  expect(inputs).toBe(state().inputs)
  expect(instantsNs).toHaveLength(1)
  expect(secondsAt(state().cursor.time) - secondsAt(instantsNs[0])).toBeCloseTo(3)
})

test('acting in the past keeps the later actions until they are removed', async () => {
  const { store, state, act, call, skip, fault } = await sandbox('paxos')
  await call('P1', 'propose X')
  await skip()
  await call('P2', 'propose Y')
  await act((s) => s.seek({ time: 1000, ordinal: -1 }))
  await fault('crash', 'P1')
  expect(isPaused(state())).toBe(true)
  expect(laterActions(state()).map(({ text }) => text)).toEqual(['propose Y'])
  await act(() => removeLaterActions(store))
  expect(state().inputs.interventions.map(({ action }) => action)).toEqual(['call', 'crash'])
  expect(state().cursor.time).toBe(1000)
})

test('the map covers the run up to the cursor, and the Lesson has no horizon', async () => {
  const { state, act, call, watch } = await sandbox('paxos')
  await call('P1', 'propose X')
  await watch(2)
  const { time } = state().cursor
  await act((s) => s.visit('map'))
  expect(mapJobOf(state()).untilNs).toBe(time)
  await act((s) => s.visit('lesson'))
  expect(linkOf(state())).not.toContain('horizon')
})

test('a link with an absurd horizon is refused before anything is simulated', async () => {
  const link = signLink('p.raft-election@1~byHand=on!horizon=9000000000000000')
  expect(await readLink(link, libraryDocument)).toMatchObject({
    ok: false,
    sentence: expect.stringContaining('can run for at most'),
  })
})

test('Skip ahead stops at a result before a later timeout, so that a transaction can be staged step by step', async () => {
  const { act, call, skip, results } = await sandbox('two-phase-commit')
  await act((s) => s.play(false))
  for (const text of ['begin T', 'write T a 1', 'commit T']) {
    await call('C', text)
    await skip()
  }
  expect(results().at(-1)).toBe('committed')
})

test('Skip ahead waits for the run of a pending action, and does not leave the instant of an open menu', async () => {
  const { store, state, act, call } = await sandbox('paxos')
  await call('P1', 'propose X')
  await act((s) => {
    s.intervene({ time: 0, action: 'crash', target: 'A1' })
    s.openMenu({})
    skipToResult(store)
    expect(state().cursor.time).toBe(0)
  })
  expect(state()).toMatchObject({ cursor: { time: 0 }, menu: { time: 0 }, waiting: [] })
  await act((s) => {
    s.intervene({ time: 0, action: 'reboot', target: 'A1' })
    skipToResult(store)
  })
  expect(state().cursor.time).toBe(clockOf(state()).settledNs)
})
