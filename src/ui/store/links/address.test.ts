// @slow
// The address without a browser: its bar is a word, its clock is turned by hand.

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { StoreApi } from 'zustand/vanilla'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { CARRIER } from '../../../sharing/links/payloads.ts'
import { RUN_DIFFERS, RUN_MAY_DIFFER } from '../../../sharing/links/same-run.ts'
import { USUAL_VIEW } from '../../../sharing/links/state.ts'
import { makefileOf, withMakefile } from '../../../systems/make/intake/own-makefile.ts'
import { parallelMake } from '../../../systems/make/scenarios/parallel-make/document.ts'
import { fixtureDocument } from '../../../testing/fixtures/scenarios.ts'
import { importsSettled } from '../../../testing/harness/pending-imports.ts'
import { FakeBrowser } from '../../../testing/page/fake-browser.ts'
import { installFakeClient, restoreClient } from '../../../testing/page/fake-client.ts'
import { testPage } from '../../../testing/page/page.ts'
import { trial } from '../../../testing/runs/trial.ts'
import type { Store } from '../app-state.ts'
import { setOtherUsers } from '../changes/parameter-actions.ts'
import { advanceClock, setPaused } from '../playback/sandbox-clock.ts'
import { createAppStore } from '../store.ts'
import { stepHere } from '../story/steps.ts'
import { Address } from './address.ts'
import { setCarrier } from './carrier.ts'
import { linkOf } from './link.ts'

// As the page does when it is there.
setCarrier(CARRIER)

const document = fixtureDocument('lost-reply') as ScenarioDocument
/** Longer than an address waits to be written. */
const LONG_MS = 2000

let store: StoreApi<Store>
function open(authored: boolean): void {
  new Address(store, fixtureDocument).start()
  store.getState().openRun({ document, authored, inputs: defaultInputs(document) })
  vi.advanceTimersByTime(LONG_MS)
  browser.written = []
}
function playTo(time: number): void {
  store.setState({ playing: true, cursor: { time, ordinal: 0 } })
  vi.advanceTimersByTime(LONG_MS)
}

let browser: FakeBrowser

beforeEach(() => {
  installFakeClient()
  vi.useFakeTimers()
  browser = new FakeBrowser(vi.stubGlobal)
  vi.stubGlobal('requestAnimationFrame', () => 0)
  store = createAppStore(fixtureDocument)
})
afterEach(() => {
  // A later test would otherwise simulate the runs that this one has asked for, and one of them is huge.
  restoreClient()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test.each([false, true])(
  'playback writes the address only after an action, and when it stops (a user’s file: %s)',
  (authored) => {
    open(authored)
    playTo(1000)
    playTo(2000)
    expect(browser.written).toEqual([])
    browser.send('keydown')
    playTo(3000)
    playTo(4000)
    expect(browser.written).toHaveLength(1)
    store.setState({ playing: false })
    vi.advanceTimersByTime(LONG_MS)
    expect(browser.written).toHaveLength(2)
    expect(location.hash).toBe(linkOf(store.getState()))
  },
)

test('among other users, the address has the exact instant whenever the clock is paused', async () => {
  vi.useRealTimers()
  const { store: busy, state, act, open: openPage } = testPage(libraryDocument, { plays: false })
  await openPage(libraryDocument('whole-system'), { entersSandbox: true })
  await act(() => setOtherUsers(busy, true))
  vi.useFakeTimers()
  location.hash = linkOf(state())
  new Address(busy, libraryDocument).start()
  // The pause comes before, or after, the write that the key has scheduled.
  for (const playedMs of [100, LONG_MS]) {
    browser.send('keydown')
    setPaused(busy, false)
    advanceClock(busy, 0.123)
    vi.advanceTimersByTime(playedMs)
    advanceClock(busy, 1.234)
    expect(location.hash).not.toBe(linkOf(state()))
    setPaused(busy, true)
    vi.advanceTimersByTime(LONG_MS)
    expect(location.hash).toContain(`!t=${state().cursor.time}`)
    expect(location.hash).toBe(linkOf(state()))
  }
})

test('a horizon that moves on adds no entry, and a reload has the instant on screen', () => {
  open(false)
  browser.send('click')
  playTo(1000)
  const [{ inputs }, { at, written }] = [store.getState(), browser]
  browser.written = []
  store.setState({ inputs: { ...inputs, horizonNs: 5000 } })
  playTo(2000)
  expect([written.length, browser.written, browser.at]).toEqual([1, [], at])
  const link = linkOf(store.getState())
  browser.send('pagehide')
  new Address(createAppStore(fixtureDocument), fixtureDocument).start()
  expect(location.hash).toBe(link)
})

test('without storage, Forward still finds the instant at which the clock was left', () => {
  vi.stubGlobal('sessionStorage', undefined)
  open(false)
  playTo(1000)
  browser.go(-1)
  browser.go(1)
  expect(store.getState().cursor.time).toBe(1000)
})

test('the address of a run with too many faults for a link still opens its scenario', () => {
  open(true)
  const interventions = Array.from({ length: 201 }, (_, time) => ({
    time,
    action: 'lose',
    target: '*',
  }))
  store.setState({ inputs: { ...defaultInputs(document), seed: 7, interventions } })
  vi.advanceTimersByTime(LONG_MS)
  expect(decodeLink(location.hash)).toMatchObject({
    state: { document: { id: document.id }, inputs: { seed: 7, interventions: [] } },
  })
})

test('what is done while it plays is a step, and Back leads to the instant at which it was done', () => {
  open(true)
  playTo(1000)
  browser.send('click')
  const { inputs } = store.getState()
  const interventions = [{ time: 1000, action: 'crash', target: 'A' }]
  store.setState({ inputs: inputs && { ...inputs, interventions } })
  expect(browser.written).toHaveLength(2)
})

test('a file just opened has its place in the history before what is done to it at once', () => {
  new Address(store, fixtureDocument).start()
  const inputs = defaultInputs(document)
  store.getState().openRun({ document, authored: true, inputs })
  const opened = `/${linkOf(store.getState())}`
  browser.send('click')
  const interventions = [{ time: 1000, action: 'crash', target: 'A' }]
  store.setState({ inputs: { ...inputs, interventions } })
  const done = `/${linkOf(store.getState())}`
  vi.advanceTimersByTime(LONG_MS)
  expect(browser.written).toEqual([opened, done])
})

test('what is too large for a link is there again after a reload, and is a link for nobody else', () => {
  const rules = Array.from({ length: 4000 }, (_, i) => `t${i}: t${i + 1}\n\tcc`)
  const text = [...rules, 't4000: a.c\n\tcc'].join('\n')
  const load = withMakefile(parallelMake, text)
  if (!load.ok) throw new Error(load.sentence)
  new Address(store, fixtureDocument).start()
  store
    .getState()
    .openRun({ document: load.document, authored: true, inputs: defaultInputs(load.document) })
  vi.advanceTimersByTime(LONG_MS)
  expect(location.hash.length).toBeGreaterThan(24 * 1024)
  const opened = (): string | null => {
    store = createAppStore(fixtureDocument, { screen: 'opening' })
    new Address(store, fixtureDocument).start()
    const its = store.getState().document
    return its && makefileOf(its)
  }
  expect(opened()).toBe(text)
  vi.stubGlobal('history', { ...history, state: null })
  expect(opened()).toBeNull()
  expect(store.getState().notice?.sentence).toContain('longer than 24 KB')
})

test('each action adds one history entry, and Back undoes them in turn', async () => {
  vi.useRealTimers()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const { store, state, act, open } = testPage()
  new Address(store, libraryDocument).start()
  await open(libraryDocument('two-phase-commit'))
  const place = () => [state().tab, state().inputs, stepHere(state())?.id, Boolean(state().other)]
  const places = []
  for (const action of [
    (s) => s.storyStep(1),
    (s) => s.storyStep(1),
    (s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'P2' }),
    (s) => s.compare(),
    (s) => s.setTab('timeline'),
  ]) {
    places.push(place())
    const before = browser.at
    browser.send('click')
    await act(action)
    vi.advanceTimersByTime(LONG_MS)
    expect(browser.at).toBe(before + 1)
  }
  for (const expected of places.reverse()) {
    await act(() => browser.go(-1))
    expect(place()).toEqual(expected)
  }
  await act((s) => s.openLab('view=sweep'))
  await act((s) => browser.followLink(s.origin.link))
  expect(place()).toEqual(places.at(-1))
  vi.restoreAllMocks()
})

test.each(['refused', 'ignored'])('a write that is %s is repeated', (fate) => {
  open(false)
  vi.spyOn(history, 'replaceState').mockImplementationOnce(() => {
    if (fate === 'ignored') return
    // WebKit forgets its copy of the state before it throws, and so returns a new object afterwards.
    history.state = structuredClone(history.state)
    throw new Error('Too many calls')
  })
  browser.send('click')
  playTo(5000)
  expect(browser.written).toEqual([])
  vi.advanceTimersByTime(LONG_MS)
  expect(location.hash).toBe(linkOf(store.getState()))
})

const LEAVE_AND_RETURN = {
  'a button': () => {
    store.getState().openLab('')
    browser.go(-1)
  },
  'a link': () => {
    browser.followLink('#lab')
    browser.go(-1)
  },
  Back: () => {
    browser.go(-1)
    browser.go(1)
  },
  'a reload': () => {
    browser.send('pagehide')
    vi.clearAllTimers()
    store = createAppStore(fixtureDocument, { screen: 'opening' })
    new Address(store, fixtureDocument).start()
  },
}
test.each(Object.keys(LEAVE_AND_RETURN))('a change just before leaving by %s is kept', (how) => {
  store = createAppStore(fixtureDocument)
  open(false)
  store.getState().setTab('timeline')
  const link = linkOf(store.getState())
  expect(location.hash).not.toBe(link)
  LEAVE_AND_RETURN[how]()
  expect(location.hash).toBe(link)
  expect(store.getState()).toMatchObject({ screen: 'scenario', tab: 'timeline' })
})

test('a change that is written while a reload begins is kept', () => {
  store = createAppStore(fixtureDocument)
  open(false)
  const reloaded = `${location.pathname}${location.hash}`
  store.getState().setTab('timeline')
  vi.runOnlyPendingTimers()
  browser.send('pagehide')
  history.replaceState(history.state, '', reloaded)
  store = createAppStore(fixtureDocument, { screen: 'opening' })
  new Address(store, fixtureDocument).start()
  expect(store.getState().tab).toBe('timeline')
})

test('a link that loads slowly is not overwritten by the run that still plays', async () => {
  const slow = fixtureDocument('message-exchange') as ScenarioDocument
  const loading = Promise.resolve(slow)
  new Address(store, () => loading).start()
  store.getState().openRun({ document, inputs: defaultInputs(document) })
  browser.followLink(linkOf({ ...store.getState(), document: slow, inputs: defaultInputs(slow) }))
  playTo(1000)
  await vi.advanceTimersByTimeAsync(0)
  expect(store.getState().document).toBe(slow)
})

test.each([
  ['the same checksum', 'paxos', 'aaaa.1111', 0, null],
  ['an edited invariant or comment', 'paxos', 'bbbb.1111', 0, null],
  ['an edited mark', 'paxos', 'bbbb.2222', 0, null],
  ['other records from the same code', 'paxos', 'aaaa.2222', 0, RUN_DIFFERS],
  ['other records in a later revision', 'paxos', 'bbbb.2222', 1, RUN_DIFFERS],
  ['other records without Python code', 'lost-reply', 'bbbb.2222', 0, RUN_DIFFERS],
  ['a new parameter on kernels', 'lost-reply', 'bbbb.1111', 0, null],
  ['the same records in a later revision', 'lost-reply', 'bbbb.1111', 1, null],
  ['a later revision, without a checksum', 'lost-reply', undefined, 1, RUN_MAY_DIFFER],
  ['the same revision, without a checksum', 'lost-reply', undefined, 0, null],
])('the notice after %s', async (_, id, fingerprint, raised, sentence) => {
  const released = libraryDocument(id)
  const find = () => ({ ...released, revision: released.revision + raised })
  const place = { cursor: { time: 1, ordinal: 0 }, selection: null, view: USUAL_VIEW }
  location.hash = encodeLink({ inputs: defaultInputs(released), fingerprint, ...place })
  store = createAppStore(find)
  new Address(store, find).start()
  await importsSettled()
  await vi.advanceTimersByTimeAsync(0)
  const { inputs } = store.getState()
  const run = trial(released)
  store.setState({ run: { ...run, inputs, summary: { ...run.summary, fingerprint: 'aaaa·1111' } } })
  expect(store.getState().notice?.sentence ?? null).toBe(sentence)
})
