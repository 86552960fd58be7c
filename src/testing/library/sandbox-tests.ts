// Every sandbox of operations is played with its own buttons.

import { expect, test } from 'vitest'
import { sentenceMatcher } from '../../analysis/sandbox/named-events.ts'
import { askedIn } from '../../analysis/sandbox/operation-rows.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { lessonModelOf } from '../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { press, pressesHere } from '../../ui/experimenting/sandbox/pressing.ts'
import { linkOf, readLink } from '../../ui/store/links/link.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { clockOf, skipToResult } from '../../ui/store/playback/sandbox-clock.ts'
import { sandboxScene } from '../../ui/views/timeline/sandbox/scene.ts'
import { testPage } from '../page/page.ts'
import { fullSandbox } from '../sandbox/full-sandbox.ts'
import { columnOf, misplacedReasons, pageAfter } from '../sandbox/sandbox-column.ts'

export async function sandbox(id) {
  const page = testPage()
  await page.open(libraryDocument(id), { entersSandbox: true })
  return page
}

const recordsOf = ({ trace }, count) =>
  Array.from({ length: count }, (_, i) =>
    [trace.time(i), trace.kind(i), trace.nameOf(trace.entity(i)), trace.cause(i)].join(),
  )

const screenOf = (state) => ({
  cursor: state.cursor,
  fingerprint: state.run.summary.fingerprint,
  picture: sceneOf(pictureRuns(state), undefined, { width: 1006, height: 630 }).map(({ sketch }) =>
    JSON.stringify(sketch),
  ),
})

function askedSince({ run }, earlier) {
  const { interventions } = run.inputs
  return askedIn(lessonModelOf(run), interventions, run.summary.didNotApply).filter(
    ({ call }) => call && !earlier.includes(call),
  )
}

/** The protocols that never settle, such as an election without a majority, are left after this many results. */
const MOST_SKIPS = 8

/** A paused sandbox, in which each action is followed to its results with Skip ahead. */
export async function pausedSandbox(id) {
  const { store, state, act, open } = testPage(libraryDocument, { plays: false })
  await open(libraryDocument(id), { entersSandbox: true })
  await act((s) => s.play(false))
  async function follow(action) {
    await act(action)
    for (let n = 0; n < MOST_SKIPS && state().cursor.time < clockOf(state()).settledNs; n++)
      await act(() => skipToResult(store))
  }
  async function askedBy(button) {
    const earlier = state().inputs.interventions
    await follow(() => press(store, button))
    const asked = askedSince(state(), earlier)
    expect(asked.length, state().notice?.sentence).toBeGreaterThan(0)
    return asked
  }
  return { store, state, act, follow, askedBy }
}

/** A refusal is no reason of the protocol's: it means that the sandbox cannot even try. */
const hasOutcome = (operation) =>
  operation?.state === 'done' ||
  (operation?.state === 'failed' && !operation.isRefused && !!operation.sentence)

/** The first of each set of machines whose names differ only in their numbers. */
const oneOfEachRole = (hosts) =>
  new Map(hosts.toReversed().map(({ name }) => [name.replace(/\d+$/, ''), name])).values()

export const hasSandbox = ({ switches }: ScenarioDocument): boolean =>
  switches.some(({ key }) => key === 'byHand')

export function testSandbox(document: ScenarioDocument): void {
  if (!hasSandbox(document)) return
  const { id } = document
  test('each button starts operations that end, and a link shows the same screen', async () => {
    const { store, state, act } = await sandbox(id)
    for (const i of pressesHere(state()).keys()) {
      const earlier = state().inputs.interventions
      await act(() => press(store, i))
      expect(state().notice).toBeNull()
      const asked = askedSince(state(), earlier)
      expect(asked.length).toBeGreaterThan(0)
      for (const { call, operation } of asked)
        expect(operation?.state, `${call.text}: ${operation?.result}`).toMatch(
          i === 0 ? /done/ : /done|failed/,
        )
    }
    await act((s) => s.play(false))
    const screen = screenOf(state())
    const { opening } = await readLink(linkOf(state()), libraryDocument)
    await act((s) => s.gallery())
    await act((s) => s.openRun(opening))
    expect(state().mode).toMatchObject({ kind: 'operations', isPaused: true })
    expect(screenOf(state())).toEqual(screen)
  })
}

export function testSandboxAnswers(document: ScenarioDocument): void {
  const answered = (document.byHand?.questions ?? []).filter((each) => typeof each !== 'string')
  for (const { question, steps, values, shows = [] } of answered)
    test(`answers “${question}”`, async () => {
      const { state } = await pageAfter(document, steps, values)
      const column = columnOf(state())
      const session = [...state().inputs.interventions.map(formatIntervention), ...column].join(
        '\n',
      )
      const isViolation = (line: string): boolean => line.startsWith('✕')
      expect(shows, session).not.toEqual([])
      expect(
        shows.filter((pattern) => !column.some(sentenceMatcher(pattern))),
        session,
      ).toEqual([])
      expect(column.some(isViolation), session).toBe(shows.some(isViolation))
      expect(misplacedReasons(state()), session).toEqual([])
    })
}

export function testSandboxSessions({ id, hosts }: ScenarioDocument): void {
  test('the buttons can be pressed again', async () => {
    const { state, askedBy } = await pausedSandbox(id)
    const buttons = [...pressesHere(state()).keys()]
    for (const i of [...buttons, ...buttons])
      for (const { call, operation } of await askedBy(i))
        expect(operation?.state, `${call.text}: ${operation?.result}`).toMatch(
          i === 0 ? /done/ : /done|failed/,
        )
  })

  // A partition needs two machines.
  const isAlone = hosts.length === 1 && !hosts[0].count
  test.each([
    ['crash', (target) => ({ action: 'reboot', target })],
    ...(isAlone ? [] : [['isolate', () => ({ action: 'heal', target: 'cable' })] as const]),
  ])(
    'after “%s” and its repair, an operation completes or gives its reason',
    async (action, repairOf) => {
      const { state, act, follow, askedBy } = await pausedSandbox(id)
      for (const target of oneOfEachRole(state().run.setup.hosts)) {
        for (const entry of [{ action, target }, repairOf(target)])
          await follow((s) => s.intervene({ time: s.cursor.time, ...entry }))
        expect(state().inputs.interventions).toHaveLength(2)
        for (const { call, operation } of await askedBy(0))
          expect(hasOutcome(operation), `${target}, ${call.text}: ${operation?.result}`).toBe(true)
        for (let left = 3; left > 0; left--) await act((s) => s.undo())
      }
    },
  )

  test('the first action moves no row of the Timeline, unless it adds a machine’s', async () => {
    const { state, askedBy } = await pausedSandbox(id)
    const rowsNow = () =>
      sandboxScene(
        pictureRuns(state()),
        { width: 1006, height: 300 },
        { timeRange: null, unfolded: [] },
      )
        .panels[0].rows.filter(({ type }) => type === 'lane')
        .map(({ name, y }) => `${name} ${Math.round(y)}`)
    const before = rowsNow()
    await askedBy(0)
    const after = rowsNow()
    if (after.length <= before.length) expect(after).toEqual(before)
  })

  test('a later horizon changes no earlier record', async () => {
    const { store, state, act } = await sandbox(id)
    await act(() => press(store, 0))
    await act((s) => s.play(false))
    const { run } = state()
    const endNs = run.summary.simulatedNs
    const count = run.trace.firstAt(endNs)
    await act((s) => s.change({ horizonNs: 2 * endNs }))
    if (run.summary.endReason === 'time')
      expect(state().run.summary.simulatedNs).toBeGreaterThan(endNs)
    expect(recordsOf(state().run, count)).toEqual(recordsOf(run, count))
  })
}

/** Simulating and drawing 200 operations in Python takes up to half a minute. */
const FULL_TIMEOUT_MS = 240_000

/** A sandbox holds as many actions as a link does. */
export function testFullSandbox(document: ScenarioDocument): void {
  test('takes every action, and loses no result or figure', {
    timeout: FULL_TIMEOUT_MS,
  }, async () => {
    const { summary, brokenFigures } = await fullSandbox(document)
    expect(summary.error?.message).toBeUndefined()
    expect(summary.endReason).toMatch(/^(time|quiescent)$/)
    expect(summary.didNotApply).toEqual([])
    expect(summary.warnings ?? []).toEqual([])
    expect(brokenFigures).toEqual([])
  })
}
