// @slow
import { expect, test } from 'vitest'
import { stretchOf } from '../../../explanation/fault-points.ts'
import { faultMapOf, tryPoint } from '../../../many-runs/what-if/fault-map.ts'
import { linesOf } from '../../../many-runs/what-if/results/window-list.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { inputsOfRound } from '../../../scenario/document/story/case-rounds.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { HALF_SENT } from '../../../testing/fixtures/half-sent.ts'
import { documentFrom } from '../../../testing/protocols/planted.ts'
import { usersDocument } from '../../../testing/users-work/users-work.ts'
import { growBox, overlap } from '../../drawing/picture/sketch.ts'
import { NUMBER_WIDTH } from './banded-grid.ts'
import { fitMapDiagram } from './fit-diagram.ts'
import { mapDiagram, momentOfMap, openingPlace } from './map-diagram.ts'
import { placeWindows } from './window-places.ts'

test('a round of a long run has the page to itself', async () => {
  const document = libraryDocument('raft-log')
  const [round] = document.whatIf.rounds
  const { model } = (await faultMapOf(document, inputsOfRound(document, round), 'crash')).baseline
  const moment = momentOfMap(model, 'crash')
  const { fromNs, toNs } = stretchOf(model, round)
  const place = openingPlace(moment, fromNs, toNs)
  const { scroll } = mapDiagram(moment, { width: 900, height: 590 }, place).layout
  expect(place.start).toBeGreaterThan(0)
  expect([scroll.earlier, scroll.end]).toEqual([place.start, place.end])
})

test('in Present, a map of eight machines shows all of their lanes, and that it is not to scale', async () => {
  const document = libraryDocument('reverse-path')
  const inputs = inputsOfRound(document, document.whatIf.rounds[0])
  const moment = momentOfMap((await faultMapOf(document, inputs, 'crash')).baseline.model, 'crash')
  const [{ grid, sketch }, scale] = fitMapDiagram(
    moment,
    { width: 928, height: 590 },
    { start: 0 },
    true,
  )
  expect(grid.bands.size).toBe(8)
  expect(sketch.shapes.map(({ text }) => text)).toContain('Time is not to scale')
  expect(sketch.height * scale).toBeLessThanOrEqual(591)
  expect(16 * scale).toBeGreaterThanOrEqual(13)
})

test('a band and its dots leave the second line of a mark clear', async () => {
  const document = usersDocument('quotes.scenario.json')
  const { model } = (await faultMapOf(document, defaultInputs(document), 'isolate')).baseline
  const size = { width: 1000, height: 620 }
  const { layout, grid } = mapDiagram(momentOfMap(model, 'isolate'), size, { start: 0 })
  const marks = layout.slots.filter(({ item }) => item.type === 'mark')
  expect(marks.some(({ box }) => box.height > 2 * layout.textSize)).toBe(true)
  // The dots reach 8 px above their band.
  for (const { item, box } of marks)
    expect(box.y + box.height, item.label).toBeLessThan(grid.bands.get(item.node.host).y - 8)
})

test.each(['no second attempt', 'a crash at the first start'])(
  'a crash between sends lies before the stretch that follows it: %s',
  async (name) => {
    const document = documentFrom(HALF_SENT[name])
    const map = await faultMapOf(document, defaultInputs(document), 'crash')
    const outcomes = new Map()
    for (const index of map.points.keys()) outcomes.set(index, await tryPoint(map, index))
    const size = { width: 900, height: 590 }
    const diagram = mapDiagram(momentOfMap(map.baseline.model, 'crash'), size, { start: 0 })
    const placed = placeWindows(diagram, linesOf([], { ...map, outcomes }), map.round.toNs)
    const { window, box } = placed.find((each) => each.window.point.unsent)
    const next = placed.find(
      (each) =>
        each.window.fromNs === window.toNs &&
        each.window.toNs > window.toNs &&
        each.box.y === box.y,
    )
    expect(box.x + box.width).toBeLessThanOrEqual(next.box.x)
  },
)

const MAPS = ['two-phase-commit', 'paxos', 'stable-storage', 'token-site'].flatMap((id) =>
  ['crash', 'lose'].flatMap((kind) =>
    id === 'stable-storage' && kind === 'lose' ? [] : [[id, kind]],
  ),
)

test.each(MAPS)('the pages of %s together place every window of %s', async (id, kind) => {
  const document = libraryDocument(id)
  const { baseline, points } = await faultMapOf(document, defaultInputs(document), kind)
  // Each point is a window of its own, which is the most that a picture can be asked to hold.
  const outcomes = new Map(
    points.map((_, i) => [i, { key: `${i}`, kind: `${i}`, verdict: 'changed' }]),
  )
  const lines = linesOf([], { points, outcomes })
  const moment = momentOfMap(baseline.model, kind)
  const endNs = Math.max(...points.map(({ toNs }) => toNs))
  const seen = new Set()
  for (let place = { start: 0 }; place;) {
    const diagram = mapDiagram(moment, { width: 600, height: 500 }, place)
    const placed = placeWindows(diagram, lines, endNs)
    for (const own of placed) {
      seen.add(own.line.number)
      if (kind !== 'crash') continue
      const others = placed.filter((each) => each !== own)
      const covers = (box) =>
        others.some((each) =>
          [each.box, each.number].some((it) => overlap(it, growBox(box, -0.01))),
        )
      expect([own.box, own.number].filter(covers)).toEqual([])
      expect(own.number.width).toBeGreaterThanOrEqual(NUMBER_WIDTH)
      expect(own.number.y + own.number.height).toBeLessThanOrEqual(diagram.sketch.height)
    }
    place = diagram.later
  }
  expect(lines.length).toBeGreaterThan(3)
  expect(lines.filter(({ number }) => !seen.has(number))).toEqual([])
})

/** The bands of one machine's crashes, and the things that are drawn on its lane. */
async function laneOf(id, changes, machine) {
  const document = libraryDocument(id)
  const map = await faultMapOf(document, { ...defaultInputs(document), ...changes }, 'crash')
  const { points, baseline } = map
  const outcomes = new Map()
  for (const [index, point] of points.entries())
    if (point.machine === machine) outcomes.set(index, await tryPoint(map, index))
  const moment = momentOfMap(baseline.model, 'crash')
  const diagram = mapDiagram(moment, { width: 920, height: 590 }, { start: 0 })
  const endNs = Math.max(...points.map(({ toNs }) => toNs))
  const bands = placeWindows(diagram, linesOf([], { points, outcomes }), endNs)
  return {
    bands,
    diagram,
    startOf: (name) =>
      bands.find(({ window: { outcome } }) => [outcome.case, outcome.result].includes(name)).box.x,
    drawn: (label) =>
      diagram.layout.slots.findLast(
        ({ item }) => item.node.name === machine && item.label.startsWith(label),
      ),
  }
}

const PARALLEL = { parameters: { fanOut: 'parallel' } }

let triedLane: ReturnType<typeof laneOf> | undefined
/** Several tests read this lane, which takes a run for each of its crashes. */
const coordinatorsLane = () => (triedLane ??= laneOf('two-phase-commit', PARALLEL, 'C'))

test('the coordinator’s band changes where its messages leave, and not where they arrive', async () => {
  const { startOf, drawn } = await coordinatorsLane()
  expect(startOf('blocks')).toBeCloseTo(drawn('PREPARE').x)
  expect(startOf('coordinator-after-commit')).toBeCloseTo(drawn('COMMIT').x)
})

test('the coordinator’s crash visibly blocks between its COMMIT record and its message', async () => {
  const { startOf, drawn, diagram } = await coordinatorsLane()
  const { x, y } = drawn('log COMMIT').box
  const { box } = diagram.sketch.shapes.find(({ box }) => box?.x === x && box.y === y)
  expect(startOf('coordinator-after-commit') - box.x - box.width).toBeGreaterThan(NUMBER_WIDTH)
  expect(diagram.later).toBeNull()
})

test('a participant’s band changes where the box of its forced write ends', async () => {
  const { startOf, drawn, diagram } = await laneOf('two-phase-commit', PARALLEL, 'P3')
  const { x, y } = drawn('log COMMIT').box
  const { box } = diagram.sketch.shapes.find(({ box }) => box?.x === x && box.y === y)
  expect(startOf('ok')).toBeCloseTo(box.x + box.width)
})

test('a bar that begins with a request begins where the band changes', async () => {
  const changes = { parameters: { entries: '1' }, seed: 63 }
  const { bands, drawn } = await laneOf('mutual-exclusion', changes, 'P3')
  const { x } = drawn('REQUEST')
  expect(bands.map(({ box }) => box.x)).toContain(x)
  expect(Math.abs(x - drawn('waiting').x)).toBeLessThanOrEqual(4)
})

test('a proposer’s band turns wrong where its ACCEPT leaves', async () => {
  const interventions = [{ time: 0, action: 'isolate', target: 'A3,P2' }]
  const changes = { parameters: { quorum: 1 }, seed: 6, interventions }
  const { startOf, drawn } = await laneOf('paxos', changes, 'P1')
  expect(startOf('wrong')).toBeCloseTo(drawn('ACCEPT').x)
})

test('a narrow window keeps its edges at its events, and has its number outside', async () => {
  const document = libraryDocument('two-phase-commit')
  const { baseline, points } = await faultMapOf(document, defaultInputs(document), 'crash')
  const outcomes = new Map(points.map((_, i) => [i, { key: `${i}` }]))
  const moment = momentOfMap(baseline.model, 'crash')
  const diagram = mapDiagram(moment, { width: 920, height: 590 }, { start: 0 })
  const endNs = Math.max(...points.map(({ toNs }) => toNs))
  const bands = placeWindows(diagram, linesOf([], { points, outcomes }), endNs)
  const narrow = bands.filter(({ box }) => box.width < NUMBER_WIDTH)
  expect(narrow.length).toBeGreaterThan(5)
  for (const { box, number } of narrow) expect(overlap(box, number)).toBe(false)
  for (const { box, window } of bands.filter((each) => each.window.fromNs > 0))
    expect(box.x).toBeCloseTo(diagram.edgeOf(window.point.host, window.from, window.fromNs))
})

test('a window without a case marks each instant that was tried, between that stretch’s events', async () => {
  const changes = { parameters: { algorithm: 'central', entries: '1' }, seed: 23 }
  const { bands, diagram } = await laneOf('mutual-exclusion', changes, 'S')
  expect(bands.some(({ window }) => window.points.length > 1)).toBe(true)
  for (const { window, triedXs } of bands) {
    expect(triedXs).toHaveLength(window.points.length)
    for (const [i, { host, from, fromNs, to, toNs }] of window.points.entries()) {
      expect(triedXs[i]).toBeGreaterThanOrEqual(diagram.edgeOf(host, from, fromNs))
      expect(triedXs[i]).toBeLessThanOrEqual(diagram.edgeOf(host, to, toNs))
    }
  }
})

test('a written case holds for its whole window, which therefore has no marks', async () => {
  const { bands } = await coordinatorsLane()
  expect(bands.flatMap(({ triedXs }) => triedXs)).toEqual([])
})

test.each(['causal-multicast', 'paxos'])(
  'in %s, a later arrival lies further right',
  async (id) => {
    const document = libraryDocument(id)
    const inputs = inputsOfRound(document, document.whatIf.rounds[0])
    const { model } = (await faultMapOf(document, inputs, 'crash')).baseline
    const { layout } = mapDiagram(
      momentOfMap(model, 'crash'),
      { width: 980, height: 620 },
      { start: 0 },
    )
    const heads = layout.slots.flatMap(({ item, endXs }) =>
      item.arrivals.map(({ at }, i) => ({ ns: model.trace.time(at), x: endXs[i] })),
    )
    expect(heads.length).toBeGreaterThan(7)
    expect(heads.filter((a) => heads.some((b) => a.ns < b.ns && b.x - a.x < 7))).toEqual([])
  },
)

test('a band ends at the run’s last event if that lies on its lane', async () => {
  const document = libraryDocument('causal-multicast')
  const inputs = inputsOfRound(document, document.whatIf.rounds[0])
  const { bands, diagram } = await laneOf('causal-multicast', inputs, 'P2')
  const { box } = bands.at(-1)
  expect(box.x + box.width).toBeCloseTo(
    Math.max(...diagram.layout.slots.flatMap(({ endXs }) => endXs)),
  )
})

test.each(['P1', 'P2', 'P3'])('the bar of %s ends where its RELEASE leaves', async (machine) => {
  const changes = { parameters: { algorithm: 'central', entries: '1' }, seed: 22 }
  const { drawn } = await laneOf('mutual-exclusion', changes, machine)
  expect(drawn('inside').endXs[0]).toBeCloseTo(drawn('RELEASE').x)
})

test('the bands end with the page’s time, before a message that arrives later', async () => {
  const document = libraryDocument('paxos')
  const inputs = inputsOfRound(document, document.whatIf.rounds[1])
  const { baseline, points } = await faultMapOf(document, inputs, 'crash')
  const lines = linesOf([], { points, outcomes: new Map(points.map((_, i) => [i, { key: '' }])) })
  const endNs = Math.max(...points.map(({ toNs }) => toNs))
  const moment = momentOfMap(baseline.model, 'crash')
  const end = moment.model.unfolded.all.findIndex(({ label }) => label.startsWith('ACCEPT(12'))
  const diagram = mapDiagram(moment, { width: 1000, height: 620 }, { start: 0, end })
  const heads = diagram.layout.slots.flatMap(({ item, endXs }) =>
    item.arrivals.map(({ at }, i) => ({ ns: baseline.model.trace.time(at), x: endXs[i] })),
  )
  const late = heads.filter(({ ns }) => ns > diagram.toNs).map(({ x }) => x)
  const timely = heads.filter(({ ns }) => ns <= diagram.toNs).map(({ x }) => x)
  const bands = placeWindows(diagram, lines, endNs)
  expect(late).toHaveLength(1)
  expect(bands).toHaveLength(5)
  for (const { box } of bands) {
    expect(box.x + box.width).toBeLessThan(late[0])
    expect(box.x + box.width).toBeGreaterThanOrEqual(Math.max(...timely))
  }
})

test('bars that begin at one instant begin at one place', async () => {
  const document = libraryDocument('raft-election')
  const { model } = (await faultMapOf(document, defaultInputs(document), 'crash')).baseline
  const size = { width: 1200, height: 700 }
  const { slots } = mapDiagram(momentOfMap(model, 'crash'), size, { start: 0 }).layout
  const xs = slots.filter(({ item }) => item.label === 'follower, term 0').map(({ x }) => x)
  expect(xs).toEqual(Array(5).fill(xs[0]))
})
