// @slow
// A scenario's figure on the page: it is whole, states its outcome, and omits only what its author has chosen.
import { readFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { scenarioTab } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser } from '../../../testing/page/teacher-walk.ts'
import { resolvedText } from '../../../testing/runs/resolved-text.ts'
import { editText } from '../../authoring/scenario-text/editing.ts'
import { keptSize } from '../../drawing/picture/kept-size.ts'
import { sizeBeforeZoom } from '../../drawing/picture/legible-height.ts'
import { scaleFor, sceneOf } from '../../drawing/picture/scene.ts'
import { hideableName, hideMessages } from '../../experimenting/act/hide-act.tsx'
import { progressWords, replay } from '../modes/replay.ts'
import { pictureRuns } from './step-focus.ts'

beforeEach(() => emptyBrowser(vi.stubGlobal))
afterEach(() => vi.unstubAllGlobals())

const LAPTOP = { width: 840, height: 560 }
const PHONE = { width: 390, height: 420 }
const LOST = 'system lost-reply\nset duplicateTable=off\nA add 5\ndrop REPLY'
const blackboard = (name) => readFileSync(`src/testing/fixtures/blackboard/${name}.txt`, 'utf8')

function drawn(state, box) {
  const runs = pictureRuns(state)
  const size = keptSize(runs, box)
  const zoom = scaleFor(size)
  const panels = sceneOf(runs, undefined, sizeBeforeZoom(size, zoom))
  const of = (name, run = 1) =>
    panels.filter((each) => each.name.includes(name) && each.comparedRun === run)
  const textsIn = (some) =>
    some.flatMap(({ sketch, scale }) =>
      sketch.shapes.flatMap((each) =>
        each.type === 'text' ? { text: each.text, size: each.size * scale * zoom } : [],
      ),
    )
  const words = (name, run) =>
    textsIn(of(name, run))
      .map(({ text }) => text.replaceAll('\u00a0', ' '))
      .join(' ')
  const rows = of('Sequence diagram')
  return { runs, size, rows, words, labels: textsIn(rows), chart: words('Sequence diagram') }
}

async function figureOf(text, box = LAPTOP) {
  const tab = scenarioTab()
  await tab.write(text)
  return { ...tab, ...drawn(tab.state(), box) }
}

test('both runs have a heading and their outcome', async () => {
  const { runs, words, chart } = await figureOf(`${LOST}\ncompare duplicateTable=kept`)
  expect(runs.map(({ title }) => title)).toEqual([
    'Run 1: Duplicate filter: off',
    'Run 2: Duplicate filter: on disk: at most once',
  ])
  expect(words('Outcome')).toMatch(
    /✕ ADD 5 is executed twice.*“At-most-once execution” is violated at S/,
  )
  expect(words('Outcome', 2)).toMatch(
    /^ADD 5 is executed once and returns 105\. “At-most-once execution” holds/,
  )
  expect(chart).toContain('(executed twice)')
})

test('a later read leaves the violation in the outcome, and no outcome comes early', async () => {
  const { words, store, state, act } = await figureOf(`${LOST}\nA get`)
  expect(words('Outcome')).toContain('executed twice')
  await act(() => replay(store))
  expect(drawn(state(), LAPTOP).words('Outcome')).toBe('Not to scale.')
})

test.each([
  ['laptop', LAPTOP, 11],
  ['phone', PHONE, 10],
])('on a %s, a long story continues in further rows, and the picture grows', async (_, box, px) => {
  const text = blackboard('fencing2').replace(/compare.*/, '')
  const { runs, rows, size, chart, labels, words } = await figureOf(text, box)
  const [{ model, step, cursor }] = runs
  const { plan } = step.show
  const wanted = model.unfolded.all.filter(({ type, at }) => {
    const ns = model.trace.time(at)
    return type === 'message' && ns >= plan.fromNs && ns <= cursor.time
  })
  const labelled = rows.flatMap(({ sketch }) => sketch.targets.map(({ record }) => record))
  const missing = wanted.filter(({ at }) => !labelled.includes(at))
  expect(new Set(missing.map(({ label }) => label.slice(0, 4)))).toEqual(new Set(['PING', 'VIEW']))
  expect(words('Outcome')).toMatch(/Omitted: other periodic PING.*VIEW/)
  expect(rows.length).toBeGreaterThan(1)
  expect(size.height).toBeGreaterThan(box.height)
  expect(chart).not.toContain('Earlier')
  expect(Math.min(...labels.map((each) => each.size))).toBeGreaterThan(px - 0.5)
})

test('hidden messages and machines are left out, and one line says so', async () => {
  const text = 'system two-phase-commit\nset participants=3\nC run 1\nhide ok, PREPARE, P3, NEVER'
  const { chart, words, rows } = await figureOf(text)
  expect(chart).toContain('YES')
  expect(chart).not.toMatch(/\b(OK|PREPARE)\b/)
  expect(rows[0].sketch.lanes.map(({ name }) => name)).not.toContain('P3')
  expect(words('Machines')).toContain('P3')
  expect(words('Outcome')).toMatch(/Omitted: ok and PREPARE; machine P3\.$/)
})

test.each([`${LOST}\nhide REPLY, S, A`, LOST.replace(/^(A|drop)/gm, 'setup $1')])(
  'neither a struck message nor a violation can be hidden: %j',
  async (text) => {
    const { chart, words } = await figureOf(text)
    expect(chart).toMatch(/REPLY 105.*REPLY 110/)
    expect(chart).toMatch(/lost/)
    expect(words('Outcome')).toContain('executed twice')
  },
)

test('the chart and Replay begin after the setup', async () => {
  const { chart, words, store, state, act } = await figureOf(
    'system lost-reply\nsetup A add 7\nA add 5',
  )
  expect(chart).toContain('REPLY 112')
  expect(chart).not.toMatch(/add 7|107/i)
  expect(words('Outcome')).toContain('Omitted: the setup.')
  await act(() => replay(store))
  expect(state().cursor.time).toBe(state().inputs.interventions[1].time - 1)
  expect(progressWords(state())).toBe('0 of 1')
})

test('on the page, a figure of events invites the user to choose one', async () => {
  const { words } = await figureOf('system lamport-clocks\nP1 send P2\nP3 send P2')
  expect(words('')).toContain('Choose an event')
})

test('with room to spare, the labels grow as a lesson’s do', async () => {
  const { labels } = await figureOf('system lost-reply\nA get', { width: 1260, height: 900 })
  expect(labels.find(({ text }) => text.startsWith('REPLY')).size).toBeGreaterThan(16 * 1.5 * 1.1)
})

test('an arrow’s menu adds its name to the hide line, unless a fault strikes it', async () => {
  const { state, store, runs, finish } = await figureOf(`${LOST}\nhide FOUND # Routine.`)
  const nameAt = (label) => {
    const { at } = runs[0].model.unfolded.all.find((item) => item.label.startsWith(label))
    return hideableName(state(), { record: at })
  }
  expect(['LOOKUP', 'REPLY', 'FOUND'].map(nameAt)).toEqual(['LOOKUP', undefined, undefined])
  await finish(hideMessages(store, 'LOOKUP'))
  expect(state().ownScenario.text).toBe(`${LOST}\nhide FOUND, LOOKUP # Routine.`)
})

test('a late duplicate has its label, and looks discarded', async () => {
  const { chart } = await figureOf('system lost-reply\nA add 5\ndelay ADD by 300 ms\nA get')
  expect(chart.match(/ADD/g)).toHaveLength(2)
  expect(chart).toContain('discarded')
})

test('transactions are numbered after the setup, also when only that word is added', async () => {
  const text = 'system two-phase-commit\nC run 1\nC run 2'
  const { chart, store, state, act } = await figureOf(text)
  expect(chart).toMatch(/T1: WRITE.*a=1.*T2: WRITE.*a=2/)
  await act(() => editText(store, text.replace('C run', 'setup C run')))
  const after = drawn(state(), LAPTOP).chart
  expect(after).toMatch(/T1: WRITE.*a=2/)
  expect(after).not.toMatch(/T[02]|a=1/)
})

test.each([
  ['system two-phase-commit\nsetup C run 1\nC run 2\ndrop T1: WRITE', 'lost'],
  ['system whole-system\nsetup W1 echo 1 > a\nW1 begin', 'T1'],
])('lines and their results number transactions as the figure does: %j', async (text, words) => {
  expect((await resolvedText(text)).runs[0].results.at(-1).words).toBe(words)
})

test('on a phone, only the held arrow of a multicast goes on in the next rows', async () => {
  const { rows } = await figureOf(blackboard('causal'), PHONE)
  const questions = rows.flatMap(({ sketch }) => {
    const { slots } = sketch.drawn.find(({ type }) => type === 'diagram')
    return slots
      .filter(({ item }) => item.type === 'message' && item.label.includes('question'))
      .map(({ item }) => [item.label.split(' ')[0], item.arrivals.map(({ to }) => to.name)])
  })
  expect(questions.length).toBeGreaterThan(1)
  expect(questions).toEqual([
    ['question', ['P2', 'P3']],
    ...questions.slice(1).map(() => ['held:', ['P3']]),
  ])
})
