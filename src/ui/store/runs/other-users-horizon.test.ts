// @slow
import { expect, test } from 'vitest'
import { sessionPaceOf } from '../../../analysis/sandbox/session-pace.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { pageRecording } from '../../../testing/library/cached-runs.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { command } from '../../../testing/runs/command.ts'
import { trialOf } from '../../../testing/runs/trial.ts'
import { at, typed } from '../../../testing/shell/session.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import { timelineScenes } from '../../views/timeline/scene.ts'
import { linkOf } from '../links/link.ts'
import { showAnswer } from '../modes/sandbox-answer.ts'
import { pictureRuns } from '../pictures/step-focus.ts'
import { skipToResult } from '../playback/sandbox-clock.ts'
import { recentFrom } from './models.ts'
import { BEHIND_NS } from './other-users-window.ts'

const SECOND = 1e9
const document = libraryDocument('whole-system')
const parameters = { ...document.sessionParameters, otherUsers: 'on', workstations: 3 }
const cursorAt = (seconds) => ({ time: seconds * SECOND, ordinal: -1 })

/** The two paces add up different pasts, so their last digits differ. */
const rounded = (data) =>
  JSON.parse(
    JSON.stringify(data, (_, value) => (typeof value === 'number' ? value.toFixed(4) : value)),
  )

async function busyPage() {
  const user = pageUser({ plays: false })
  const inputs = { ...defaultInputs(document), parameters, interventions: [typed(0, '')] }
  await user.open(document, { inputs, cursor: cursorAt(2) })
  return { ...user, secondsSimulated: () => user.state().run.summary.simulatedNs / SECOND }
}

test('a busy run is simulated a little ahead of the cursor, until its users are turned off', async () => {
  const { act, store, state, secondsSimulated } = await busyPage()
  expect(secondsSimulated()).toBe(12)
  // The lesson's runs would take the worker from this one.
  expect(state().prepared.size).toBe(0)
  await act((s) => s.typeLine('W1', 'ls'))
  await act(() => store.setState({ cursor: cursorAt(8) }))
  expect(secondsSimulated()).toBe(12)
  await act(() => store.setState({ cursor: cursorAt(12) }))
  expect([secondsSimulated(), state().cursor]).toEqual([32, cursorAt(12)])
  await act((s) => s.intervene(at(3, 'crash', 'F1')))
  expect(secondsSimulated()).toBe(13)
  await act((s) => s.typeLine('W1', 'pwd'))
  expect(state().prepared.size).toBe(1)
  await act((s) => s.setParameter('otherUsers', 'off'))
  expect(state().inputs.horizonNs).toBeUndefined()
})

test('an action shows its first second at once, and Skip ahead waits for its result', async () => {
  const { act, store, state, secondsSimulated } = await busyPage()
  const shown = new Set()
  store.subscribe(({ run, held }) => {
    if (!held && run.inputs.interventions.length > 1) shown.add(run.summary.simulatedNs / SECOND)
  })
  await act((s) => {
    s.typeLine('W1', 'sleep 4')
    skipToResult(store)
  })
  expect([[...shown], secondsSimulated()]).toEqual([[3, 12], 12])
  expect(state().cursor.time / SECOND).toBeCloseTo(6.1, 0)
})

test('a fault is shown at once too, but removing it waits for the result', async () => {
  const { act, store, state } = await busyPage()
  const asked = []
  store.subscribe(({ inputs }, before) => {
    if (inputs.interventions !== before.inputs.interventions) asked.push(inputs.horizonNs / SECOND)
  })
  const { interventions } = state().inputs
  await act((s) => s.intervene(at(2, 'crash', 'F1')))
  await act((s) => s.change({ interventions }))
  expect(asked).toEqual([3, 12])
})

test('an answer finds an event that comes several seconds after its previous step', async () => {
  const { act, store, state } = await busyPage()
  const steps = [{ afterMs: 14_000 }, { after: 'W2 commits its change to log', do: 'crash:W2' }]
  const values = { otherUsers: 'on', workstations: 4 }
  await act(() => showAnswer(store, { question: '', answer: '', steps, values }))
  expect(state().inputs.interventions.at(-1).time).toBeGreaterThan(18 * SECOND)
})

test('a link gives the same instant in another tab, and the same run on the command line', async () => {
  const first = await busyPage()
  await first.act((s) => s.typeLine('W1', 'cat calc.h'))
  await first.act((s) => s.intervene(at(3, 'crash', 'F1')))
  await first.act(() => first.store.setState({ cursor: cursorAt(5) }))
  const link = linkOf(first.state())
  const second = pageUser({ plays: false })
  await second.follow(link)
  const { fingerprint } = first.state().run.summary
  expect(second.state()).toMatchObject({ cursor: cursorAt(5), notice: null })
  expect(second.state().run.summary.fingerprint).toBe(fingerprint)
  expect(second.words()).toBe(first.words())
  const { status, out } = await command('run', '--link', link)
  expect([status, JSON.parse(out).fingerprint]).toEqual([0, fingerprint])
  expect(JSON.parse(out).terminals.W1).toContain('extern int token')
})

test('the model of the last seconds draws and paces them as that of the whole run does', async () => {
  const interventions = [
    typed(0, ''),
    typed(9, 'make -B'),
    at(14, 'crash', 'F1'),
    at(15, 'crash', 'P1'),
    typed(15, 'ls'),
  ]
  const inputs = { ...defaultInputs(document), parameters, interventions, horizonNs: 20 * SECOND }
  const { open, state } = pageUser({ plays: false })
  await open(document, { inputs, cursor: cursorAt(1) })
  const [run, wholeRun] = [0, 1].map(() => ({
    ...state().run,
    ...trialOf(pageRecording(document, inputs, 'everything')),
  }))
  const sinceAt = (seconds) => recentFrom({ ...state(), run, cursor: cursorAt(seconds) })
  const since = sinceAt(14)
  expect(since).toBe(run.trace.firstAt(14 * SECOND - BEHIND_NS.first))
  const models = [await loadLessonModel({ ...run, since }), await loadLessonModel(wholeRun)]
  expect(models[0].traffic.all.length).toBeLessThan(0.7 * models[1].traffic.all.length)
  const size = { width: 950, height: 400 }
  const view = { tab: 'timeline', timeRange: null, unfolded: [], isLive: true }
  for (const seconds of [12, 14.01, 14.3, 14.7, 15.02, 15.7, 17, 19.5]) {
    const [recent, whole] = models.map((model) => {
      const runs = pictureRuns({ ...state(), cursor: cursorAt(seconds) }, model)
      const { secondsAt } = sessionPaceOf(model)
      const panels = [
        ...sceneOf(runs, undefined, size),
        ...timelineScenes()(runs, size, view).panels,
      ]
      const watched = secondsAt(seconds * SECOND) - secondsAt(12 * SECOND)
      return rounded({ shapes: panels.map(({ sketch }) => sketch.shapes), watched })
    })
    expect(recent, `at ${seconds} s`).toEqual(whole)
  }
  expect([sinceAt(12), sinceAt(11)]).toEqual([since, 0])
})
