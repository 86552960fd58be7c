import { expect, test } from 'vitest'
import { inputsOfRound } from '../../document/case-rounds.ts'
import { defaultInputs } from '../../document/default-inputs.ts'
import { stretchOf } from '../../experiment/fault-points.ts'
import { libraryDocument } from '../../registry/catalogue.ts'
import { faultMapOf, tryPoint } from '../../what-if/fault-map.ts'
import { linesOf } from '../../what-if/results/window-list.ts'
import { overlap } from '../picture/sketch.ts'
import { fitted } from './fitted.ts'
import { mapDiagram, momentOfMap, openingPlace } from './map-diagram.ts'
import { placeWindows, widened } from './window-places.ts'

test('a narrow band grows to both sides, and its neighbours still touch it', () => {
  const edges = [0, 100, 100, 100, 100, 200]
  const bands = [0, 2, 4].map((i) => edges.slice(i, i + 2))
  expect(widened(bands, [0, 200], 30).flat()).toEqual([0, 85, 85, 115, 115, 200])
})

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

test('in Present, a map of eight machines shows all of their lanes', async () => {
  const document = libraryDocument('reverse-path')
  const inputs = inputsOfRound(document, document.whatIf.rounds[0])
  const moment = momentOfMap((await faultMapOf(document, inputs, 'crash')).baseline.model, 'crash')
  const [{ grid, sketch }, scale] = fitted(moment, { width: 928, height: 590 }, { start: 0 }, true)
  expect(grid.bands.size).toBe(8)
  expect(sketch.height * scale).toBeLessThanOrEqual(591)
  expect(16 * scale).toBeGreaterThanOrEqual(13)
})

const MAPS = ['two-phase-commit', 'paxos', 'stable-storage', 'token-site'].flatMap((id) =>
  ['crash', 'lose'].flatMap((kind) =>
    id === 'stable-storage' && kind === 'lose' ? [] : [[id, kind]],
  ),
)

test.each(MAPS)('the pages of %s together place every window of %s', async (id, kind) => {
  const document = libraryDocument(id)
  const { baseline, points } = await faultMapOf(document, defaultInputs(document), kind)
  // Each point is a window of its own, which is the most that a picture can be asked to hold.
  const outcomes = new Map(points.map((_, i) => [i, { key: `${i}`, verdict: 'changed' }]))
  const lines = linesOf([], { points, outcomes })
  const moment = momentOfMap(baseline.model, kind)
  const endNs = Math.max(...points.map(({ toNs }) => toNs))
  const seen = new Set()
  for (let place = { start: 0 }; place; ) {
    const diagram = mapDiagram(moment, { width: 600, height: 500 }, place)
    const placed = placeWindows(diagram, lines, endNs)
    for (const { line, box } of placed) {
      seen.add(line.number)
      const inner = { ...box, x: box.x + 0.01, width: box.width - 0.02 }
      if (kind === 'crash')
        expect(placed.filter((each) => overlap(each.box, inner))).toHaveLength(1)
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
    startOf: (name) =>
      bands.find(({ window: { outcome } }) => [outcome.case, outcome.result].includes(name)).box.x,
    drawn: (label) =>
      diagram.layout.slots.findLast(
        ({ item }) => item.node.name === machine && item.label.startsWith(label),
      ),
  }
}

const PARALLEL = { parameters: { fanOut: 'parallel' } }

test('the coordinator’s band changes where its messages leave, and not where they arrive', async () => {
  const { startOf, drawn } = await laneOf('two-phase-commit', PARALLEL, 'C')
  expect(startOf('blocks')).toBeCloseTo(drawn('PREPARE').x)
  expect(startOf('coordinator-after-commit')).toBeCloseTo(drawn('COMMIT').x)
})

test('a participant’s band changes where the box of its forced write ends', async () => {
  const { startOf, drawn } = await laneOf('two-phase-commit', PARALLEL, 'P3')
  const { box } = drawn('log COMMIT')
  expect(startOf('ok')).toBeCloseTo(box.x + box.width)
})

test('a proposer’s band turns wrong where its ACCEPT leaves', async () => {
  const interventions = [{ time: 0, action: 'isolate', target: 'A3,P2' }]
  const changes = { parameters: { quorum: 1 }, seed: 6, interventions }
  const { startOf, drawn } = await laneOf('paxos', changes, 'P1')
  expect(startOf('wrong')).toBeCloseTo(drawn('ACCEPT').x)
})
