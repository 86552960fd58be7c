// @slow
// Compares the Timeline of a small scenario with the messages of its run.

import { describe, expect, test } from 'vitest'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { subjectOf } from '../../../analysis/lesson/why-subject.ts'
import { hasCollision } from '../../../analysis/timeline/hints.ts'
import { explain } from '../../../explanation/explain.ts'
import { givesReason } from '../../../explanation/explanation.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { parseIntervention } from '../../../sharing/links/interventions.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { labelProblems } from '../../../testing/audit/labels.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import { overlap } from '../../drawing/picture/sketch.ts'
import { linkedViewpoint } from '../../store/links/viewpoint.ts'
import { pictureOfNewStep } from '../../store/pictures/chart.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { timelineScale, timelineScenes } from './scene.ts'

const document = libraryDocument('whole-system')

/** `pause` is the idle time between two actions, in ms. */
const scenario = (pause = 0) => [
  '40ms:type:W1:group join workers P1 P2 P3',
  `${260 + pause}ms:type:W2:begin`,
  `${305 + 2 * pause}ms:type:W2:echo 90 > savings`,
  `${433 + 3 * pause}ms:type:W1:group send -a workers hello`,
  `${433 + 3 * pause}ms:type:W2:commit`,
]

const modelOf = (actions, parameters = {}) =>
  loadLessonModel(
    trial(document, {
      parameters: { ...document.sessionParameters, pool: 4, ...parameters },
      interventions: actions
        .map((each) => parseIntervention(each).intervention)
        .sort((a, b) => a.time - b.time),
    }),
  )

/** The Timeline's box in px, below the machines and without them. */
const BOXES = {
  laptop: { width: 950, height: 340 },
  'laptop without machines': { width: 950, height: 635 },
  phone: { width: 390, height: 230 },
  'phone without machines': { width: 390, height: 412 },
}

function drawn(model, box, settings = {}, time = model.trace.simulatedNs) {
  const runs = [{ model, cursor: { time, ordinal: -1 } }]
  const scale = timelineScale(runs, box)
  const { range, panels } = timelineScenes()(
    runs,
    { width: box.width / scale, height: box.height / scale },
    { tab: 'timeline', timeRange: null, unfolded: [], isLive: true, ...settings },
  )
  const [panel] = panels
  return {
    range,
    panel,
    rows: panel.rows.map(({ name }) => name).join(' '),
    texts: panel.sketch.shapes.flatMap(({ text }) => text ?? []),
    arrows: panel.sketch.targets.filter(({ path }) => path),
  }
}

/** A multicast is known by its text, and never by SEND alone. */
const verbOf = (label) =>
  label
    .replace(/^\w+: /, '')
    .replace(/^SEND /, '')
    .split(/[ ,]/)[0]

/** The first attempts in a range, without the lookups, the acknowledgements and the parts of a quorum read. */
const sentIn = ({ trace, unfolded }, { from, to }) =>
  unfolded.all.filter(
    ({ type, at, label, dashed, arrivals }) =>
      type === 'message' &&
      !dashed &&
      arrivals.length > 0 &&
      /^(JOIN|SEND|REPLY|WRITE|PREPARE|YES|COMMIT|ABORT)\b/.test(label) &&
      from <= trace.time(at) &&
      trace.time(at) <= to,
  )

function expectEveryMessage(model, { range, panel, texts }) {
  const sent = sentIn(model, range)
  expect(sent.length).toBeGreaterThan(9)
  const tipless = sent.filter(
    ({ arrivals }) => !arrivals.some(({ at }) => panel.sketch.tips.has(at)),
  )
  expect(tipless.map(({ label }) => label)).toEqual([])
  expect(texts.map(verbOf)).toEqual(expect.arrayContaining(sent.map(({ label }) => verbOf(label))))
  expect(labelProblems(panel)).toEqual([])
}

const clean = await modelOf(scenario())
const firstVote = clean.unfolded.all.find(({ label }) => label === 'YES')
const multicast = clean.unfolded.all.find(({ label }) => label === 'SEND hello')

describe.each([
  ['no fault', scenario()],
  ['long pauses', scenario(5000)],
  ['two crashes', [...scenario(), '440ms:crash:P2', '470ms:crash:F2']],
  ['a dropped vote', [...scenario(), `433ms:lose:${clean.trace.nameOf(firstVote.entity)}`]],
  ['a dropped multicast', [...scenario(), `433ms:lose:${clean.trace.nameOf(multicast.entity)}@P3`]],
  ['a partition', [...scenario(), '432ms:isolate:P3']],
])('a multicast beside a commit, with %s', (_, actions) => {
  test('draws and labels every message in view, in any window', async () => {
    const model = await modelOf(actions)
    for (const box of Object.values(BOXES)) expectEveryMessage(model, drawn(model, box))
  })

  test('is whole on a laptop, also after Fit run', async () => {
    const model = await modelOf(actions)
    for (const timeRange of [null, { from: 0, to: model.trace.simulatedNs, fitsRun: true }]) {
      const chart = drawn(model, BOXES.laptop, { timeRange })
      expect(sentIn(model, chart.range)).toEqual(sentIn(model, { from: 0, to: Infinity }))
      expectEveryMessage(model, chart)
      expect(chart.rows).toBe('workers W1 P1 P2 P3 W2 F1 F2 F3 Others Transactions Ethernet')
    }
  })
})

test('with two servers and lines that wait for their shell, every message has a label', async () => {
  const times = [40, 160, 205, 233, 233]
  const model = await modelOf(
    scenario().map((action, i) =>
      action.replace(/^\d+/, times[i]).replace('W1', 'alice').replace('W2', 'bob'),
    ),
    { fileServers: 2, printers: 0, names: 'W1:alice,W2:bob,F1:north,F2:south' },
  )
  for (const box of Object.values(BOXES)) expectEveryMessage(model, drawn(model, box))
})

test('the bars of a join and of a send can be told apart', () => {
  const { texts } = drawn(clean, BOXES.laptop)
  expect(texts.filter((text) => text.startsWith('group'))).toEqual(['group join', 'group send'])
})

test('the legend has a collision only after one has happened', () => {
  const [{ index }] = recordsOf(clean.trace, ['collision']).filter(({ time }) => time > 433e6)
  expect([0, index, index + 1].map((prefix) => hasCollision(clean, prefix))).toEqual([
    false,
    false,
    true,
  ])
})

test('a count means attempts, and not receivers', async () => {
  expect(drawn(clean, BOXES.laptop).texts.filter((text) => text.includes('×'))).toEqual([])
  const { texts } = drawn(await modelOf([...scenario(), '470ms:crash:F2']), BOXES.laptop)
  expect(texts.filter((text) => text.includes('×'))).toEqual(['COMMIT × 5'])
})

test('while the commit runs, the axis stands still, and nothing later is drawn', () => {
  const [early, late] = [440e6, 470e6].map((time) => drawn(clean, BOXES.laptop, {}, time))
  expect(early.range).toEqual(late.range)
  expect(early.texts).not.toContain('PREPARE')
  expect(late.texts).toContain('PREPARE')
  expect(late.texts.join()).not.toContain('COMMIT')
})

test('commits are summarised only where their messages are too many', async () => {
  const saves = Array.from({ length: 12 }, (_, i) => `${40 + 200 * i}ms:type:W1:echo ${i} > a`)
  const model = await modelOf(saves)
  const votesIn = (settings) =>
    drawn(model, BOXES.laptop, settings).arrows.filter(({ label }) => label === 'YES').length
  expect(votesIn({})).toBeGreaterThanOrEqual(6)
  expect(votesIn({ timeRange: { from: 0, to: model.trace.simulatedNs, fitsRun: true } })).toBe(0)
})

test('Why? lists the verdicts behind the bar “in doubt”', async () => {
  const run = await explainedRun(document, {
    parameters: document.sessionParameters,
    interventions: [parseIntervention('40ms:type:W1:echo hi > note').intervention],
  })
  const { trace, unfolded } = run.model
  const bar = unfolded.all.find(({ label }) => label === 'in doubt')
  const selection = { entity: trace.nameOf(bar.entity), record: bar.at }
  const subject = subjectOf(run.model, trace.length, { selection })
  const answer = explain({ document, run, baseline: null, subject, selected: selection.entity })
  expect(givesReason(answer)).toBe(true)
  expect(JSON.stringify(answer.steps.at(-1).causes)).toContain('may not decide alone')
})

test('a link holds Hide the machines, and a new page keeps it', async () => {
  const user = pageUser({ plays: false })
  await user.follow(signLink('p.two-phase-commit@3!machines=hidden'))
  expect(pictureRuns(user.state())[0].step.show.cards).toBe(false)
  expect(linkedViewpoint(user.state()).hidesMachines).toBe(true)
  expect(pictureOfNewStep(user.state()).hidesCards).toBe(true)
})

test('two multicasts are told apart by their texts, also on a phone', async () => {
  const model = await modelOf([
    '40ms:type:W1:group join workers P1 P2',
    '200ms:type:W1:group send -a workers add 100',
    '201ms:type:W2:group send -a workers interest',
  ])
  for (const box of Object.values(BOXES)) {
    const texts = drawn(model, box).texts.map((text) => text.replace(/^(W\d: )?(SEND )?/, ''))
    expect(texts).toEqual(expect.arrayContaining(['add 100', 'interest']))
    expect(texts).not.toContain('SEND')
  }
})

test('a stored highlight of SEND marks a multicast although its label is no longer cut to that', async () => {
  const model = await modelOf([
    '40ms:type:W1:group join workers P1 P2',
    '200ms:type:W1:group send -a workers add 100',
  ])
  const cursor = { time: model.trace.simulatedNs, ordinal: -1 }
  const runs = [{ model, cursor, step: { to: cursor, highlight: ['SEND'] } }]
  const settings = { tab: 'timeline', timeRange: null, unfolded: [] }
  const [{ sketch }] = timelineScenes()(runs, BOXES.phone, settings).panels
  const label = sketch.shapes.find(({ text }) => text?.endsWith('add 100'))
  expect(sketch.highlights.filter(({ box }) => overlap(box, label.box))).toHaveLength(1)
})

test('lost READs of different files do not share a label', async () => {
  const model = await modelOf([
    '40ms:type:W1:cat main.c',
    '40ms:type:W2:cat eval.c',
    '300ms:isolate:W1,W2',
    '310ms:type:W1:cat main.c',
    '310ms:type:W2:cat eval.c',
  ])
  const lost = drawn(model, BOXES.laptop).texts.filter((text) => /READ.* × /.test(text))
  expect(lost).toEqual(['READ main.c × 6', 'READ eval.c × 6'])
})
