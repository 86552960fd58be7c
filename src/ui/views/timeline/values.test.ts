// @slow
// Compares the values that a session's pictures show with what its servers held and its frames carried.
import { expect, test } from 'vitest'
import { rowOf } from '../../../analysis/lesson/row-of.ts'
import { spreadSeeds } from '../../../testing/harness/sweep-size.ts'
import { type } from '../../../testing/page/session-chart.ts'
import { drawGroupSession } from '../../../testing/shell/group-oracle.ts'
import { drawSession } from '../../../testing/shell/oracle.ts'
import { filesInBytes, watchedSession } from '../../../testing/shell/value-oracle.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import { withPlan } from '../../drawing/picture/whole-figure.ts'
import { timelineScenes } from './scene.ts'

const VALUE = /(\w+) = (\S+)(?: \(v(\d+)\))?/
const SERVERS = ['F1', 'F2', 'F3']

async function watched({ parameters, interventions }, seed = 1) {
  const oracle = watchedSession({
    seed,
    parameters: { ...parameters, tour: 'off' },
    interventions: interventions.toSorted((a, b) => a.time - b.time),
  })
  return { ...oracle, model: await loadLessonModel(oracle.run) }
}

const runAt = (model, cursor, show = { hasValues: true }) => ({
  model,
  cursor,
  step: { to: cursor, show },
})

/** It is wide enough for every label's longest form. */
const chartOf = (run, width = 6000) =>
  timelineScenes()(
    [run],
    { width, height: 700 },
    { tab: 'timeline', timeRange: null, unfolded: [], isLive: true },
  ).panels[0].sketch

const chartAt = (model, cursor, show) => chartOf(runAt(model, cursor, show))

/** The saved figure of a scenario whose setup ends at `fromNs`, and which hides nothing. */
function figureAt(model, cursor, fromNs) {
  const plan = { fromNs, endNs: cursor.time, omittedHosts: [], struck: [], late: [], marks: [] }
  const run = runAt(model, cursor, { hasValues: true, isSaved: true })
  return chartOf(withPlan(run, { ...plan, draws: () => true }))
}

function expectHeld({ heldAt }, server, label, record) {
  const [, name, value, version] = VALUE.exec(label)
  const entry = heldAt(server, name, record)
  expect(entry?.data, `${server}: ${label} at record ${record}`).toBe(`${value}\n`)
  if (version) expect(entry.version).toBe(Number(version))
}

/** Returns the kind of each value that it has compared. */
function checkChart(session, cursor) {
  const { model, bytesAt, bytesOfExchange, changes } = session
  const fromNs = Math.max(1, cursor.time - 400e6)
  const charts = [chartAt(model, cursor), figureAt(model, cursor, fromNs)]
  return charts
    .flatMap(({ targets }) => targets)
    .flatMap(({ label, record, path, bar }) => {
      const [, name, value] = VALUE.exec(label) ?? []
      if (!value) return []
      expect(record).toBeLessThan(model.trace.prefix(cursor))
      if (path) {
        // One arrow may stand for a READ and its reply.
        const bytes = (label.startsWith('READ') ? bytesOfExchange : bytesAt)(record)
        expect(filesInBytes(bytes), label).toContain(`${name} = ${value}`)
        return /^[A-Z]+/.exec(label)?.[0] ?? 'reply'
      }
      if (label.startsWith('reads ')) {
        const held = SERVERS.map((server) => session.heldAt(server, name, record)?.data)
        expect(held, label).toContain(`${value}\n`)
        return 'result'
      }
      const isFirst = record === model.trace.firstAt(fromNs)
      if (!isFirst) expect(changes.find(({ at }) => at === record)?.host).toBe(bar.owner)
      for (const each of label.split(', ').filter((part) => VALUE.test(part)))
        expectHeld(session, bar.owner, each, record)
      return isFirst ? 'first' : 'lane'
    })
}

/** Each state of a server's file is compared at its start, and just before the next. */
const checkStage = (session) =>
  session.model.cards
    .filter(({ name }) => SERVERS.includes(name))
    .flatMap((card) =>
      rowOf(card, 'File').history.flatMap(({ at, chips: [chip] }, i, all) => {
        if (!chip?.withValue) return []
        const end = Math.max(at, (all[i + 1]?.at ?? session.model.trace.length) - 1)
        for (const record of [at, end]) expectHeld(session, card.name, chip.withValue, record)
        return 'stage'
      }),
    )

test('in random sessions with faults, each value is what its message carried or its server held', async () => {
  const reached = new Set()
  for (const seed of spreadSeeds({ tiers: 3, full: 120 })) {
    const { parameters, interventions } = drawSession(seed)
    // Appending would make most files long. The audit after the faults adds only time.
    const own = interventions
      .filter(({ time, text = '' }) => time < 300e9 && !/make|migrate/.test(text))
      .map((each) => (each.text ? { ...each, text: each.text.replace('>>', '>') } : each))
    const session = await watched({ parameters, interventions: own }, seed)
    const { trace } = session.model
    const stores = session.changes.filter(({ entry }) => entry?.workstation)
    for (const { at } of stores.filter((_, i) => i % 6 === 0 || i === stores.length - 1))
      for (const kind of checkChart(session, trace.cursorAfter(at))) reached.add(kind)
    for (const kind of checkStage(session)) reached.add(kind)
  }
  expect([...reached]).toEqual(expect.arrayContaining(['WRITE', 'reply', 'first', 'lane', 'stage']))
})

test('in random sessions with groups, a lane has the texts that its member took, in that order', async () => {
  let count = 0
  for (const seed of spreadSeeds({ tiers: 1, full: 40 })) {
    const { model, changes } = await watched(drawGroupSession(seed), seed)
    const taken = changes.filter((each) => each.type === 'textReceived').slice(0, 8)
    for (const { at, host, text } of taken) {
      const { targets } = chartAt(model, model.trace.cursorAfter(at))
      const shown = targets.filter(({ record, bar }) => bar && record === at)
      expect(shown.map(({ bar, label }) => [bar.owner, label])).toEqual([[host, text]])
      count++
    }
  }
  expect(count).toBeGreaterThan(2)
})

test('an attempt that aborts lends no value to the later commit of the same version', async () => {
  const session = await watched({
    parameters: { pool: 1 },
    interventions: [
      type(40, 'begin; echo lost > x'),
      { time: 300e6, action: 'isolate', target: 'W1' },
      type(400, 'commit'),
      type(20_000, 'echo kept > x', 'W2'),
    ],
  })
  const cursor = session.model.trace.cursorAfter(session.changes.at(-1).at)
  expect([...checkChart(session, cursor), ...checkStage(session)]).toEqual(
    expect.arrayContaining(['lane', 'stage']),
  )
})

const STALE = [
  type(40, 'echo old > x'),
  { time: 300e6, action: 'isolate', target: 'F3' },
  type(400, 'echo new > x'),
]
const textsOf = ({ shapes }) => shapes.flatMap(({ text }) => text ?? [])
const stageOf = (run, start = 'x ') =>
  sceneOf([run], undefined, { width: 1100, height: 700 })
    .filter(({ sketch }) => sketch.isStage)
    .flatMap(({ sketch }) => textsOf(sketch))
    .filter((text) => text.startsWith(start))

test('a value appears when its server commits it, and has its version where replicas differ', async () => {
  const { model, changes } = await watched({ parameters: { pool: 1 }, interventions: STALE })
  const [first, last] = changes.filter(({ entry }) => entry?.data === 'new\n').map(({ at }) => at)
  const chipsAt = (record) =>
    textsOf(chartAt(model, model.trace.cursorAfter(record))).filter((text) => /^x = /.test(text))
  const old = ['x = old', 'x = old', 'x = old']
  expect(chipsAt(first - 1)).toEqual(old)
  expect(chipsAt(first).sort()).toEqual(['x = new (v2)', ...old])
  const cursor = model.trace.cursorAfter(last)
  expect(stageOf(runAt(model, cursor))).toEqual(['x = new (v2)', 'x = new (v2)', 'x = old (v1)'])
  // A lesson or a stored step keeps its labels.
  expect(stageOf(runAt(model, cursor, {}))).toEqual(['x v2', 'x v2', 'x v1'])
  expect(textsOf(chartAt(model, cursor, {})).filter((text) => text.includes('='))).toEqual([])
})

test.each([
  ['echo 123456789012', 'x = 123456789012'],
  ['echo 1234567890123', 'x = 12345678901…'],
  ['echo 5 €', 'x = 5 €'],
  ['seq 2', 'x v1'],
  ['echo', 'x v1'],
])('after “%s > x”, the lane says “%s”', async (command, chip) => {
  const { model } = await watched({
    parameters: { pool: 1, fileServers: 1 },
    interventions: [type(40, `${command} > x`)],
  })
  const { targets } = chartAt(model, { time: model.trace.simulatedNs, ordinal: -1 })
  expect(targets.findLast(({ bar }) => bar?.owner === 'F1').label).toBe(chip)
})

const endOf = ({ trace }) => ({ time: trace.simulatedNs, ordinal: -1 })

test('among several files, each value names its file at any width', async () => {
  const { model } = await watched({
    parameters: { pool: 1, fanOut: 'parallel' },
    interventions: [
      type(40, 'echo 100 > savings'),
      type(400, 'echo 50 > checking'),
      type(800, 'echo 70 > savings'),
      type(1200, 'cat checking', 'W2'),
    ],
  })
  const run = runAt(model, endOf(model))
  for (const width of [390, 700, 950, 1400]) {
    const values = textsOf(chartOf(run, width)).filter((text) =>
      /(?<!echo )\b(100|50|70)\b(?! ms)/.test(text),
    )
    expect(values.length).toBeGreaterThan(0)
    expect(values.filter((text) => !/savings = (100|70)|checking = 50/.test(text))).toEqual([])
  }
  expect(textsOf(chartOf(run))).toContain('reads checking = 50')
  expect(stageOf(run, '$ cat')).toEqual(['$ cat check…'])
})

test('a long line is shown by its beginning, wherever a short one is shown', async () => {
  const { model } = await watched({
    parameters: { pool: 1, fileServers: 1 },
    interventions: [type(40, 'echo balance: 1500 > account'), type(400, 'cat account', 'W2')],
  })
  expect(stageOf(runAt(model, endOf(model)), 'balance')).toEqual(['balance: 15…', 'balance: 15…'])
  expect(textsOf(chartAt(model, endOf(model)))).toEqual(
    expect.arrayContaining([
      'WRITE account = balance: 15…',
      'account = balance: 15…',
      'reads balance: 15…',
    ]),
  )
})
