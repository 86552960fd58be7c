// @slow
// The Timeline of a session in which faults stop messages, and of its explanation.
import { describe, expect, test } from 'vitest'
import { hasTransaction } from '../../../analysis/timeline/hints.ts'
import { explain } from '../../../explanation/explain.ts'
import { sessionBaseline } from '../../../explanation/session-baseline.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { labelProblems } from '../../../testing/audit/labels.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { testPage } from '../../../testing/page/page.ts'
import {
  BOXES,
  document,
  drawn,
  fault,
  LAPTOP,
  MAKE,
  modelOf,
  PHONE,
  type,
} from '../../../testing/page/session-chart.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { placeCauses } from '../../drawing/picture/cause-places.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import { centreOf } from '../../drawing/picture/sketch.ts'
import { readLink } from '../../store/links/link.ts'
import { explainFaults } from '../../store/modes/shell.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { timelineScenes } from './scene.ts'

const build = await modelOf(MAKE)

test('Explain opens with its result', async () => {
  const { store, state, act } = testPage(libraryDocument, { plays: false })
  const link = signLink(
    'p.whole-system@2!do=0ns:type:W1:make!do=1s:crash:P2!t=4000000000!exact=yes',
  )
  const { opening } = await readLink(link, libraryDocument)
  await act((page) => page.openRun(opening))
  await act(() => explainFaults(store))
  const { step, explanation } = state().mode.experiment
  expect(explanation.steps.length).toBeGreaterThan(1)
  expect(step).toBe(explanation.steps.length - 1)
})

test('the numbers of an explanation are in order on each row', async () => {
  const faults = [
    fault(1543, 'crash', 'P2'),
    fault(1543, 'crash', 'F1'),
    fault(6157, 'reboot', 'F1'),
  ]
  const inputs = { parameters: document.sessionParameters, interventions: [...MAKE, ...faults] }
  const run = await explainedRun(document, inputs)
  const baseline = await explainedRun(document, sessionBaseline(run.inputs))
  const { causes, picture } = explain({ document, run, baseline }).steps.at(-1)
  const { panels } = drawn(run.model, picture.to.time / 1e6, LAPTOP, { causes, isLive: false })
  const places = placeCauses(panels, causes, run.model)
  for (const machine of ['W1', 'F1']) {
    const xs = places.filter(({ cause }) => cause.machine === machine).map(({ at: [x] }) => x)
    expect(xs.length).toBeGreaterThan(1)
    expect(xs).toEqual(xs.toSorted((a, b) => a - b))
  }
})

test('a blocked message is labelled where it stops, and not on an idle processor’s row', async () => {
  const cut = { ...fault(262, 'cut', 'cable'), amount: 350 }
  const model = await modelOf([type(39, 'make -B'), cut])
  for (const size of BOXES) {
    const { arrows, places, text } = drawn(model, 1950, size)
    const rows = Object.fromEntries(places)
    const labels = arrows.filter(({ label, box }) => /READ/.test(label) && box.width > box.height)
    expect(text).toMatch(/^P1, P2, P4, P6: READ$/m)
    for (const { box } of labels) {
      expect(centreOf(box)[1]).toBeGreaterThan(rows.F1)
      expect(centreOf(box)[1]).toBeLessThan(rows.F3)
    }
  }
})

const CUT = { ...fault(262, 'cut', 'cable'), amount: 350 }
const blocked = await modelOf([type(39, 'make -B'), CUT, type(1953, 'make -B')])

describe('two builds without a quorum', () => {
  test.each([LAPTOP, PHONE])('in $width px, all compilers are blocked and fail', (box) => {
    const { arrows, barsOf } = drawn(blocked, 1950, box)
    expect(arrows.filter(({ label }) => /READ/.test(label))).toHaveLength(1 + 8)
    for (const name of ['P1', 'P2', 'P4', 'P6']) expect(barsOf(name).at(-1).label).toBe('fails')
  })

  test('the second shows each search stopped once, and no marks of the first', () => {
    const { arrows, barsOf } = drawn(blocked, 3000)
    expect(arrows.map(({ label }) => label)).toEqual(['READ src', ...Array(4).fill('LOCATE')])
    for (const { path } of arrows.slice(1)) expect(path.match(/M/g)).toHaveLength(2)
    expect(barsOf('W1').map(({ label }) => label)).toEqual(['make -B', 'fails: no quorum'])
  })

  test('there is no transaction to click, as there is after a build’s first commit', () => {
    const has = (run, ms) => hasTransaction(run, run.trace.firstAt(ms * 1e6))
    expect([has(blocked, 1950), has(build, 500), has(build, 2000)]).toEqual([false, false, true])
  })
})

test('a lost message’s label adjoins its sign or is left out', async () => {
  const model = await modelOf([type(39, 'make -B'), fault(1592, 'crash', 'F1')])
  const { arrows, x } = drawn(model, 2510, PHONE)
  expect(arrows.some(({ label }) => /READ/.test(label))).toBe(true)
  for (const { box } of arrows) expect(box.x).toBeLessThan(x(2510e6) + 12)
})

test('a count includes the first attempt', async () => {
  const interventions = [
    type(32, 'cat paper', 'W'),
    fault(121, 'crash', 'F1'),
    type(122, 'cat paper', 'W'),
  ]
  const run = trial(libraryDocument('one-machine-image'), {
    parameters: { change: 'none' },
    interventions,
  })
  expect(drawn(await loadLessonModel(run), 1400).text).toContain('READ paper × 6')
})

test('after a crash of W1 in the tour, the member that is left has a row, and resends are left out', async () => {
  const { state, act } = testPage(libraryDocument, { plays: false })
  const link = signLink('p.whole-system@2!do=4.08s:crash:W1!t=9390000000!tab=timeline')
  const { opening } = await readLink(link, libraryDocument)
  await act((page) => page.openRun(opening))
  const settings = { tab: 'timeline', timeRange: null, unfolded: [] }
  const [panel] = timelineScenes()(pictureRuns(state()), LAPTOP, settings).panels
  expect(panel.rows.map(({ name }) => name)).toContain('P5')
  const outputs = panel.sketch.targets.filter(({ path, label }) => path && label === 'OUTPUT')
  expect(outputs).toHaveLength(3)
  expect(labelProblems(panel)).toEqual([])
})
