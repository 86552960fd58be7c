// @slow
import { describe, expect, test } from 'vitest'
import { sandboxModel } from '../../../../analysis/sandbox/drawn-model.ts'
import { obstacleAt, transitNs, transmissionOf } from '../../../../analysis/sandbox/progress.ts'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { library, libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { HELD_US } from '../../../../simulation/trace/calls.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { explainedOnce, explainedRun } from '../../../../testing/experiments/experiments.ts'
import { sampleOfLessons, sweepSize } from '../../../../testing/harness/sweep-size.ts'
import { changesByLaterActions, shapesAt } from '../../../../testing/library/later-actions.ts'
import { wordsOfSketch } from '../../../../testing/pictures/sketch-words.ts'
import { sceneOf } from '../../../drawing/picture/scene.ts'
import type { Sketch } from '../../../drawing/picture/sketch.ts'
import { sandboxStep } from '../../../store/pictures/sandbox-focus.ts'
import { sandboxScene } from './scene.ts'

const sandboxes = library.filter(({ switches }) => switches.some(({ key }) => key === 'byHand'))

describe.each(sampleOfLessons(sandboxes).map((document) => [document.id, document]))(
  '%s',
  (_, document) => {
    test('a later action changes nothing in the picture of an earlier instant', async () => {
      for (let seed = 1; seed <= sweepSize({ tiers: 1, full: 5 }); seed++)
        expect(await changesByLaterActions(document, seed)).toEqual([])
    })
  },
)

async function sandbox(id: string, entries: string[], horizonNs?: number) {
  const document = libraryDocument(id)
  const parameters = { ...document.byHand?.values, byHand: 'on' }
  const inputs = { parameters, interventions: entries.map(parseFault), horizonNs }
  const run = await explainedOnce(document, inputs)
  const runsAt = (ms: number, opened: string[] = []) => {
    const cursor = { time: Math.round(ms * 1e6), ordinal: -1 }
    return [{ model: run.model, cursor, step: sandboxStep(document, run, cursor, opened) }]
  }
  return {
    document,
    run,
    timelineAt: (ms: number, { width = 1000, timeRange = null } = {}) =>
      sandboxScene(runsAt(ms), { width, height: 300 }, { timeRange, unfolded: [] }),
    prefixAt: (ms: number) => run.model.trace.prefix(runsAt(ms)[0].cursor),
    stageAt: (ms: number) => sceneOf(runsAt(ms), undefined, { width: 1000, height: 620 })[0].sketch,
    diagramAt: (ms: number, opened?: string[]) =>
      sceneOf(runsAt(ms, opened), undefined, { width: 1000, height: 620 }).at(-1).sketch,
  }
}

const COMMIT = ['60ms:call:C:begin T', '61ms:call:C:write T a 1', '64ms:call:C:commit T']

const textsOf = ({ shapes }: Sketch): string[] =>
  shapes.flatMap((shape) => (shape.type === 'text' ? shape.text : []))

test('a write to Raft has its arrows apart, and is still on the Timeline after half a minute', async () => {
  const { document, run, timelineAt } = await sandbox('raft-log', ['310ms:call:C1:write 1'], 2e9)
  const { start, end } = run.model.work().operations.find(({ isShared }) => !isShared)
  const [from, to] = [start, end].map((at) => run.model.trace.time(at))
  const { x, range } = timelineAt(to / 1e6 + 30 * document.byHand.paceMs)
  expect(range.from).toBeLessThan(from)
  expect(x(to) - x(from)).toBeGreaterThan(300)
})

test('a message that is cut off ends beyond the rows that it passes', async () => {
  const { timelineAt } = await sandbox('job-as-a-group', ['1ms:isolate:W3', '5ms:call:O:create 3'])
  const { tips, shapes } = timelineAt(50).panels[0].sketch
  const [w2, w3] = ['W2', 'W3'].map((name) => shapes.findLast(({ text }) => text === name).at[1])
  const lowest = Math.max(...[...tips.values()].map(([, y]) => y))
  expect(lowest).toBeGreaterThanOrEqual((w2 + w3) / 2)
})

test('Fit run shortens a wait, and a multicast says whom it has missed', async () => {
  const { timelineAt } = await sandbox('job-as-a-group', [
    '1ms:call:O:create 3',
    '5s:isolate:W3',
    '6s:call:O:destroy',
  ])
  const { x, range, right, playhead, panels } = timelineAt(6010, {
    timeRange: { from: 0, to: 1, fitsRun: true },
  })
  expect(range.from).toBe(0)
  expect(playhead).toBeLessThan(right)
  expect(x(10e6) - x(1e6)).toBeGreaterThan(200)
  expect(textsOf(panels[0].sketch).join()).toContain('misses W3')
})

test('a phone has room for the name of the transactions’ row', async () => {
  const { timelineAt } = await sandbox('two-phase-commit', COMMIT)
  expect(textsOf(timelineAt(90, { width: 390 }).panels[0].sketch)).toContain('Transaction')
})

test('T1 stays where it is when T2 begins', async () => {
  const { timelineAt } = await sandbox('two-phase-commit', [
    '60ms:call:C:run 1',
    '64ms:call:D:run 2',
  ])
  const [before, after] = [63, 66].map((ms) =>
    timelineAt(ms).panels[0].sketch.targets.filter(({ bar }) => bar?.owner === 'Transaction'),
  )
  expect([before.length, after.length]).toEqual([1, 2])
  expect(after[0].box.y).toBeCloseTo(before[0].box.y)
})

test('without a constant pace, the Timeline only scrolls, and says that it is not to scale', async () => {
  const { timelineAt } = await sandbox('two-phase-commit', [...COMMIT, '66ms:crash:P1'])
  const scenes = [64.5, 65, 67, 90].map((ms) => timelineAt(ms))
  const distances = scenes.map(({ x }) => x(64.4e6) - x(64e6))
  for (const distance of distances) expect(distance).toBeCloseTo(distances[0])
  expect(wordsOfSketch(scenes[0].panels[0].sketch)).toContain('not to scale')
})

test('a frame reaches its receiver on the stage about when an idle kernel takes it', async () => {
  for (const id of ['lost-reply', 'two-phase-commit', 'stale-cache', 'nested-transactions']) {
    const document = libraryDocument(id)
    const { model } = await explainedRun(document, {})
    const shares = model.traffic.all.flatMap((item) =>
      item.arrivals
        .filter(({ at, lost }) => !lost && model.trace.kind(at) === Kind.packetIn)
        .map((arrival) => {
          const taken =
            model.trace.time(arrival.at) - model.trace.time(transmissionOf(model, item, arrival.at))
          return transitNs(model, item, arrival) / taken
        }),
    )
    // The estimate leaves out the bits that frame a packet.
    expect(Math.abs(Math.max(...shares) - 1), id).toBeLessThan(0.15)
  }
})

test('heartbeats are one band in the Diagram, which opens, and no frame grows with the run', async () => {
  const { diagramAt, timelineAt } = await sandbox('raft-election', [], 8e9)
  const bandsOf = ({ targets }) => targets.filter(({ type }) => type === 'fold')
  const [band, ...others] = bandsOf(diagramAt(7000))
  expect([band.label, others]).toEqual([expect.stringMatching(/^\d\d more$/), []])
  expect(bandsOf(diagramAt(7000, [band.entity]))).toEqual([])
  expect(diagramAt(7000).shapes.length).toBe(diagramAt(2000).shapes.length)
  const [early, late] = [2000, 7000].map((ms) => timelineAt(ms).panels[0].sketch.shapes.length)
  expect(late).toBeLessThan(1.2 * early)
})

test('a longer run changes nothing in the picture', async () => {
  const [short, long] = await Promise.all(
    [2e9, 4e9].map((horizonNs) => sandbox('raft-election', ['400ms:crash:S2'], horizonNs)),
  )
  expect(long.run.model.trace.length).toBeGreaterThan(short.run.model.trace.length)
  for (const time of [185e6, 600e6, 1500e6])
    expect(shapesAt(long.document, long.run, time)).toEqual(
      shapesAt(short.document, short.run, time),
    )
})

test('Earlier leads to the first event of the Diagram, and Later back to the present', async () => {
  const { document, run } = await sandbox('raft-election', ['400ms:crash:S2'], 2e9)
  const cursor = { time: 900e6, ordinal: -1 }
  const runs = [{ model: run.model, cursor, step: sandboxStep(document, run, cursor) }]
  const buttonAt = (pan: number, label: string) =>
    sceneOf(runs, undefined, { width: 1000, height: 620 }, { zoom: 1, pan })
      .at(-1)
      .sketch.targets.find((each) => each.label === label)
  const pressed = (start: number, label: string): number => {
    let pan = start
    for (let i = 0; i < 40 && buttonAt(pan, label); i++) pan = buttonAt(pan, label).pan
    expect(buttonAt(pan, label)).toBeUndefined()
    return pan
  }
  const first = pressed(0, '‹ Earlier')
  expect(first).toBeGreaterThan(0)
  expect(pressed(first, 'Later ›')).toBe(0)
})

test('an arrow keeps its slope while it scrolls out of the Diagram', async () => {
  const { diagramAt, prefixAt } = await sandbox('paxos', [
    '0ms:call:P1:propose X',
    '8ms:call:P2:propose Y',
  ])
  const seen = new Map<string, { slope: number; y: number }>()
  let clipped = 0
  for (let ms = 0; ms < 18; ms += 0.25) {
    const { targets, lanes, tips } = diagramAt(ms)
    const arrived = new Set(
      [...tips].flatMap(([at, [x]]) => (at < prefixAt(ms) ? x.toFixed(1) : [])),
    )
    for (const { entity, path = '' } of targets)
      for (const line of path.split('M').slice(1)) {
        const [x0, y0, x1, y1] = line.split(/[ L]/).map(Number)
        expect(x0).toBeGreaterThan(lanes[0].left - 0.1)
        if (!arrived.has(x1.toFixed(1)) || lanes.every(({ y }) => Math.abs(y - y1) > 0.1)) continue
        const own = { slope: (x1 - x0) / (y1 - y0), y: y0 }
        const first = seen.get(`${entity} ${y1}`) ?? own
        seen.set(`${entity} ${y1}`, first)
        expect(own.slope / first.slope, `${entity} at ${ms} ms`).toBeCloseTo(1, 1)
        if (own.y !== first.y) clipped++
      }
  }
  expect(clipped).toBeGreaterThan(0)
})

/** The first message of a sandbox after its first entry, and the trails on the stage. */
async function firstMessage(id: string, entries: string[]) {
  const { run, stageAt } = await sandbox(id, entries)
  const { trace, traffic } = run.model
  const [call] = entries.map(parseFault)
  const item = traffic.all.find(({ at }) => trace.time(at) >= call.time)
  const trailsAt = (ms: number) =>
    stageAt(ms).shapes.filter(({ layer, weight }) => layer === 'trails' && weight > 2)
  return { name: trace.nameOf(item.entity), item, trailsAt }
}

const REQUEST = '0ms:call:P1:propose X'

test('a held message stands where it was, and goes on from there when it is released', async () => {
  const free = await firstMessage('paxos', [REQUEST])
  const ms = 0.3
  for (const us of [HELD_US, 3000]) {
    const held = await firstMessage('paxos', [REQUEST, `${ms}ms:hold:${free.name}=${us}`])
    for (const later of [0, 1, 3]) expect(held.trailsAt(ms + later)).toEqual(free.trailsAt(ms))
    if (us < HELD_US) expect(held.trailsAt(ms + 3.2)).toEqual(free.trailsAt(ms + 0.2))
  }
})

test.each([
  ['lasts', []],
  ['is healed at once', ['0.61ms:heal:cable']],
])('a message that has left its sender stops at a partition that %s', async (_, repair) => {
  const { item, trailsAt } = await firstMessage('paxos', [REQUEST, '0.6ms:isolate:P1', ...repair])
  expect(item.arrivals.every(({ lost }) => lost)).toBe(true)
  expect(trailsAt(0.6)).toHaveLength(3)
  // Two copies have passed the outline around P1, and the third goes as far as that.
  expect(trailsAt(0.95).slice(0, 2)).toEqual(trailsAt(0.6).slice(0, 2))
  expect(trailsAt(0.99)).toEqual(trailsAt(0.95))
})

test('a partition stops a frame before it, unless the frame has left the cable', async () => {
  const call = '5ms:call:A:set 10'
  const { run } = await sandbox('lost-reply', [call])
  const { trace, traffic } = run.model
  const start = transmissionOf(run.model, traffic.all[0], trace.length)
  const [opens, closes] = [start, trace.closeOf(start)].map((record) => trace.time(record))
  for (const ns of [opens - 1000, opens + 1000, closes + 20_000]) {
    const model = sandboxModel((await sandbox('lost-reply', [call, `${ns}ns:isolate:A`])).run.model)
    const [item] = model.traffic.all
    const [arrival] = item.arrivals
    expect(obstacleAt(model, item, arrival, arrival.at).isPassed, `${ns}`).toBe(!arrival.lost)
  }
})

test('a message that is dropped during a pause is crossed out at once, where it is', async () => {
  const { name } = await firstMessage('paxos', [REQUEST])
  const { stageAt } = await sandbox('paxos', [REQUEST, `0.3ms:lose:${name}@A1`])
  const crossesAt = (ms: number) => stageAt(ms).shapes.filter(({ stroke }) => stroke === 'loss')
  expect(crossesAt(0.29)).toEqual([])
  expect(crossesAt(0.3)).toHaveLength(1)
  expect(crossesAt(0.9)).toEqual(crossesAt(0.3))
})

describe('the Diagram', () => {
  const bandsOf = ({ targets }: Sketch): string[] =>
    targets.flatMap(({ type, label }) => (type === 'fold' ? label : []))

  test('does not take the answer to a new request for a repeat', async () => {
    const { diagramAt } = await sandbox('nested-transactions', [
      '60ms:call:W:book A',
      '100ms:call:W:book A',
      '200ms:call:W:abort T',
    ])
    expect(textsOf(diagramAt(500))).toContain('ABORT')
    expect(bandsOf(diagramAt(500))).toEqual([])
  })

  test('counts a timeout and its resend as one repeat', async () => {
    const { run, diagramAt } = await sandbox('optimistic-pages', [
      '25ms:crash:F',
      '25ms:call:C1:increment 0',
    ])
    const resends = run.model.unfolded.all.filter(({ dashed }) => dashed)
    expect(bandsOf(diagramAt(4000))).toEqual([`${resends.length - 1} more`])
  })

  test('shows every round of a migration', async () => {
    const { diagramAt } = await sandbox('process-migration', ['50ms:call:Old:migrate New'])
    const texts = textsOf(diagramAt(2000))
    expect(
      texts
        .join()
        .match(/round \d/g)
        .sort(),
    ).toEqual(['round 1', 'round 2', 'round 3'])
    expect(texts.filter((text) => text === 'PAGES')).toHaveLength(4)
  })

  test('keeps two competing requests in view until both are served', async () => {
    const { diagramAt } = await sandbox('mutual-exclusion', [
      '0ms:call:P1:request',
      '100us:call:P2:request',
    ])
    expect(textsOf(diagramAt(50)).filter((text) => text.startsWith('REQUEST'))).toHaveLength(2)
  })
})

test('a crash does not shrink Chord’s ring', async () => {
  const placesAfter = async (...faults: string[]) => {
    const { stageAt } = await sandbox('consistent-hashing', [...faults, '0ms:call:N8:lookup 54'])
    return stageAt(20).targets.flatMap(({ type, box }) => (type === 'machine' ? box : []))
  }
  const usual = await placesAfter()
  expect(usual).toHaveLength(10)
  expect(await placesAfter('0ms:crash:N42')).toEqual(usual)
})

test('the Ethernet’s charts show a crash and a cut, which leaves the other frames whole', async () => {
  const sends = ['0us:call:S1:send', '120us:call:S1:send']
  const faults = ['80us:cut:cable=1000', '100us:heal:cable', '110us:crash:S2']
  const whole = await sandbox('ethernet-collision', sends)
  const { diagramAt, timelineAt } = await sandbox('ethernet-collision', [
    sends[0],
    ...faults,
    sends[1],
  ])
  const signalsOf = ({ shapes }: Sketch) => shapes.filter(({ fill }) => fill === 'request-tint')
  expect(signalsOf(diagramAt(0.19))).toHaveLength(signalsOf(whole.diagramAt(0.19)).length)
  expect(textsOf(diagramAt(0.07))).not.toContain('cable cut')
  expect(textsOf(diagramAt(0.19))).toContain('cable cut')
  expect(textsOf(timelineAt(0.19).panels[0].sketch)).toContain('crashed')
})
