// @slow
import { expect, test } from 'vitest'
import { loadDocument } from '../../../../scenario/document/loading/load.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { LAYOUTS, MACHINE_SHAPES } from '../../../../simulation/trace/stage-plan.ts'
import { labelProblems } from '../../../../testing/audit/labels.ts'
import { wordsOfSketch } from '../../../../testing/pictures/sketch-words.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { replacesCards } from '../../../store/scenario.ts'
import { drawFailure } from '../failures.ts'
import { loadLessonModel } from '../load-model.ts'
import { sceneOf } from '../scene.ts'
import { boxAround, centreOf, growBox, overlap, Sketch } from '../sketch.ts'

const PING = `
class Peer(Node):
    count = 3
    def start(self):
        self.log = []
        if self.index == 1:
            self.set_timer("ping", 10)
    def on_ping(self):
        self.send(nodes(Peer)[1], "hello")
    def on_hello(self, sender):
        self.log = ["a", "b", "c", "d"]
show(Peer, "log")
latency(10)
run_for(50)
`
const RING = `stage("ring", [{"names": ["P*"], "outside": [
    {"state": "log", "as": "cells", "room": 3}, {"state": "ping", "as": "timer"}, {"state": "size"}]}])
on_stage(Peer, size=lambda p: f"size {len(p.log)}")`

const load = (display) => loadDocument({ format: 1, protocol: PING + display }, { hosts: 8 })

async function stageOf(document, interventions = [], parameters = {}) {
  const model = await loadLessonModel(trial(document, { interventions, parameters }))
  return (ms, step = {}, size = { width: 840, height: 600 }) => {
    const cursor = { time: ms * 1e6, ordinal: -1 }
    const whole = { first: { time: 0, ordinal: 0 }, to: cursor, figures: ['topology'], ...step }
    return sceneOf([{ model, cursor }], whole, size)[0]
  }
}

const textsOf = ({ sketch }) => sketch.shapes.flatMap(({ text }) => text ?? [])
const boxesOf = ({ sketch }, type) =>
  sketch.targets.filter((each) => each.type === type).map(({ box }) => box)

test('a message travels from its sender to its receiver, and stays only if it is highlighted', async () => {
  const at = await stageOf(load(RING).document)
  const [sender, receiver] = boxesOf(at(0), 'machine').map(centreOf)
  const ys = [12, 15, 18].map((ms) => centreOf(boxesOf(at(ms), 'message')[0])[1])
  expect([sender[1], ...ys, receiver[1]]).toEqual(
    [...new Set([sender[1], ...ys, receiver[1]])].sort((a, b) => a - b),
  )
  expect([9, 15, 21].map((ms) => textsOf(at(ms)).includes('HELLO'))).toEqual([false, true, false])
  expect(textsOf(at(21, { highlight: ['HELLO'] }))).toContain('HELLO')
})

test('the sets of a figure follow the run, and a step can leave them out', async () => {
  const display = `stage("tiers", [{"names": ["P*"], "sets": "holders"}])
@figure
def holders():
    empty = [p.id for p in states(Peer) if not p.log]
    members = [{"label": p.id} for p in states(Peer)]
    return {"type": "sets", "members": members, "sets": [{"label": "Empty", "members": empty}]}`
  const at = await stageOf(load(display).document)
  expect(wordsOfSketch(at(15).sketch)).toContain('Empty (P1, P2, P3)')
  expect(wordsOfSketch(at(21).sketch)).toContain('Empty (P1, P3)')
  expect(textsOf(at(21, { show: { messages: ['Empty'] } }))).toContain('Empty')
  expect(textsOf(at(21, { show: { messages: ['HELLO'] } }))).not.toContain('Empty')
})

test('a lost message keeps its label only if it is highlighted', async () => {
  const at = await stageOf(load(RING).document, [{ time: 0, action: 'lose', target: 'P1/hello.1' }])
  expect(textsOf(at(21))).not.toContain('HELLO')
  expect(textsOf(at(21, { highlight: ['HELLO'] }))).toContain('HELLO')
})

test('a loss before the motion of a step is marked only if it is highlighted', async () => {
  const at = await stageOf(load(RING).document, [{ time: 0, action: 'lose', target: 'P1/hello.1' }])
  const played = { time: 25e6, ordinal: -1 }
  const steps = [{}, { played }, { played, highlight: ['lost'] }]
  expect(steps.map((step) => boxesOf(at(30, step), 'message').length)).toEqual([1, 0, 1])
})

const EXPERIMENT = { show: { mode: 'experiment', history: { entries: [], end: 1e6 } } }

test('in an experiment the cross of a loss fades, but a step or a highlight keeps it', async () => {
  const { document } = loadDocument(
    { format: 1, protocol: PING.replace('run_for(50)', 'run_for(200)') + RING },
    { hosts: 8 },
  )
  const at = await stageOf(document, [{ time: 0, action: 'lose', target: 'P1/hello.1' }])
  const crossAt = (ms, step) => {
    const cross = at(ms, step).sketch.shapes.find(({ stroke }) => stroke === 'loss')
    return cross ? (cross.opacity ?? 1) : 0
  }
  expect([21, 70, 150].map((ms) => crossAt(ms, EXPERIMENT))).toEqual([1, 0.5, 0])
  expect([{}, { ...EXPERIMENT, highlight: ['lost'] }].map((step) => crossAt(150, step))).toEqual([
    1, 1,
  ])
})

test('in an experiment no cross stays beside a machine that has restarted', async () => {
  const at = await stageOf(load(RING).document, [
    { time: 1e6, action: 'crash', target: 'P2' },
    { time: 25e6, action: 'reboot', target: 'P2' },
  ])
  expect([21, 26].map((ms) => boxesOf(at(ms, EXPERIMENT), 'message').length)).toEqual([1, 0])
})

test('the cross of a lost message keeps clear of a machine that it passes', async () => {
  const cut = [{ time: 0, action: 'isolate', target: 'A3' }]
  const at = await stageOf(libraryDocument('paxos'), cut)
  for (const height of [260, 320, 400]) {
    const stage = at(30, {}, { width: 920, height })
    const passed = stage.sketch.targets.find(
      ({ type, entity }) => type === 'machine' && entity === 'A2',
    ).box
    expect(stage.sketch.signs).not.toEqual([])
    expect(stage.sketch.signs.filter((sign) => overlap(sign, growBox(passed, 8)))).toEqual([])
  }
})

test('a message that a partition stops goes no further than the partition’s outline', async () => {
  const cut = [{ time: 0, action: 'isolate', target: 'A3,P2' }]
  const at = await stageOf(libraryDocument('paxos'), cut, { quorum: 1 })
  const outsideAt = (ms) => {
    const { shapes, targets } = at(ms, {}, { width: 1000, height: 350 }).sketch
    const { box: outline } = shapes.find(({ box, weight, dashed }) => box && weight === 3 && dashed)
    return targets
      .filter(({ type, entity }) => type === 'message' && entity.startsWith('P2/'))
      .map(({ box }) => !overlap(growBox(outline, 4), boxAround(centreOf(box), 1, 1)))
  }
  const outside = Array.from({ length: 60 }, (_, i) => outsideAt(i / 2)).flat()
  expect(new Set(outside)).toEqual(new Set([false]))
})

test('on a cable, a message stops at an isolated machine, and not between two that hear each other', async () => {
  const cut = [{ time: 90e6, action: 'isolate', target: 'P2' }]
  const at = await stageOf(libraryDocument('two-phase-commit'), cut, { fanOut: 'parallel' })
  const { signs, targets } = at(97, {}, { width: 1000, height: 350 }).sketch
  const { box } = targets.find(({ type, entity }) => type === 'machine' && entity === 'P2')
  expect(signs.map((sign) => Math.abs(centreOf(sign)[0] - centreOf(box)[0]) < 20)).toEqual([true])
})

test('a highlighted message keeps its label if a partition stops it at once', async () => {
  const at = await stageOf(load(RING).document, [{ time: 0, action: 'isolate', target: 'P1' }])
  expect(textsOf(at(21, { highlight: ['HELLO'] }))).toContain('HELLO')
})

test('a machine has an arrow to another only while its state names it', async () => {
  const display = `stage("ring", [{"names": ["P*"], "pointsTo": "next"}])
on_stage(Peer, next=lambda p: "P3" if p.log else None)`
  const at = await stageOf(load(display).document)
  const hasArrow = (ms) => at(ms).sketch.shapes.some(({ type }) => type === 'path')
  expect([5, 21].map(hasArrow)).toEqual([false, true])
})

test('a machine in the background is drawn only if it fails or the step names it', async () => {
  const { document } = load('stage("ring", [{"names": ["P1"], "background": True}])')
  const at = await stageOf(document)
  const crashed = await stageOf(document, [{ time: 15e6, action: 'crash', target: 'P1' }])
  const stages = [at(21), at(21, { show: { machines: ['P1'] } }), crashed(21)]
  expect(stages.map((each) => textsOf(each).includes('P1'))).toEqual([false, true, true])
})

test('a highlighted message stays even if the history folds it as a repeat', async () => {
  const protocol = PING.replace('"hello")', '"hello")\n        self.set_timer("ping", 20)').replace(
    'run_for(50)',
    'run_for(200)',
  )
  const at = await stageOf(
    loadDocument({ format: 1, protocol: protocol + RING }, { hosts: 8 }).document,
  )
  const first = { time: 145e6, ordinal: -1 }
  expect(textsOf(at(165, { first, highlight: ['HELLO'] }))).toContain('HELLO')
})

test('a timer drains with the time', async () => {
  const at = await stageOf(load(RING).document)
  const left = (ms) => at(ms).sketch.shapes.find(({ fill }) => fill === 'timer')?.box.width
  expect(left(8) / left(2)).toBeCloseTo(0.25)
  expect(left(11)).toBeUndefined()
  expect(wordsOfSketch(at(2).sketch)).toContain('ping about 80 % left')
})

test('values beyond the declared room are counted, and listed in words', async () => {
  const stage = (await stageOf(load(RING).document))(21)
  expect(textsOf(stage)).toEqual(expect.arrayContaining(['+2', 'c', 'd', 'size 4']))
  expect(stage.sketch.targets.at(-1).list[1].text).toContain('log a b c d')
})

test.each([
  ['lose', 'P1/hello.1', 'lost'],
  ['isolate', 'P2', 'cut off'],
])(
  'after “%s”, a message ends in the sign that the legend has for its fate',
  async (action, target, fate) => {
    const { sketch } = (await stageOf(load(RING).document, [{ time: 0, action, target }]))(21)
    const { box } = sketch.targets.find(({ type }) => type === 'message')
    const expected = new Sketch(840, 600)
    drawFailure(expected, centreOf(box), fate, [0, 0])
    const commandsOf = ({ d = '' }) => d.replace(/[^a-z]/gi, '')
    const signs = sketch.shapes.filter(({ stroke, weight }) => stroke === 'loss' && weight === 3)
    expect(signs.filter(({ dashed }) => !dashed).map(commandsOf)).toEqual(
      expected.shapes.map(commandsOf),
    )
  },
)

test('a partition is drawn, stops a message, and moves no machine', async () => {
  const { document } = load(RING)
  const cut = (await stageOf(document, [{ time: 1e6, action: 'isolate', target: 'P2' }]))(21)
  expect(textsOf(cut)).toContain('cut off')
  expect(textsOf(cut)).not.toContain('size 4')
  expect(cut.sketch.signs).toHaveLength(1)
  expect(boxesOf(cut, 'partition')).toHaveLength(1)
  expect(boxesOf(cut, 'machine')).toEqual(boxesOf((await stageOf(document))(0), 'machine'))
})

test.each([RING, ''])(
  'a machine that a step leaves out keeps its place and its state',
  async (display) => {
    const at = await stageOf(load(display).document)
    const muted = at(21, { show: { machines: ['P1'] } })
    expect(boxesOf(muted, 'machine')).toEqual(boxesOf(at(21), 'machine'))
    expect(muted.sketch.shapes.find(({ text }) => text === 'd').ink).toBe('ink-3')
  },
)

test.each(MACHINE_SHAPES)(
  'a crashed %s differs from an aborted one in fill and outline',
  async (shape) => {
    const view = { stage: { layout: 'cable', machines: [{ names: ['*'], shape }] } }
    const crash = { time: 58e6, action: 'crash', target: 'P2' }
    const { sketch } = (await stageOf({ ...libraryDocument('two-phase-commit'), view }, [crash]))(
      3000,
    )
    const bodyOf = (name) =>
      sketch.shapes.find(({ layer, weight, fill }) => layer === name && fill && weight >= 2)
    expect([bodyOf('P1').fill, !!bodyOf('P1').dashed]).toEqual(['loss-tint', false])
    expect([bodyOf('P2').fill, bodyOf('P2').dashed]).toEqual(['sunken', true])
  },
)

test('rows of cells line up after their labels, and may be large', async () => {
  const rows = `stage("ring", [{"names": ["P*"], "width": 200, "outside": [
    {"state": "log", "as": "cells", "room": 4, "label": "L"},
    {"state": "log", "as": "cells", "room": 4, "label": "Longer", "large": True}]}])`
  const { sketch } = (await stageOf(load(rows).document))(21)
  const [usual, large] = sketch.shapes.filter(({ text }) => text === 'a')
  expect(large.at[0]).toBe(usual.at[0])
  expect(large.size).toBeGreaterThan(usual.size)
})

test('a stage adds no record, so it moves no link', () => {
  const [plain, staged] = ['', RING].map((display) => trial(load(display).document).trace)
  expect(staged.length).toBe(plain.length)
})

test.each(LAYOUTS)('a scenario file arranges every shape without overlaps: %s', async (layout) => {
  for (const shape of MACHINE_SHAPES) {
    const view = { stage: { layout, machines: [{ names: ['P*'], shape, tier: 1 }] } }
    const { document } = loadDocument(
      { ...libraryDocument('two-phase-commit'), view },
      { hosts: 16 },
    )
    const stage = (await stageOf(document))(60)
    const boxes = boxesOf(stage, 'machine')
    expect(textsOf(stage)).toEqual(expect.arrayContaining(['C', 'P1', 'P2', 'P3']))
    expect(boxes.filter((a) => boxes.some((b) => a !== b && overlap(a, b)))).toEqual([])
    expect(labelProblems(stage)).toEqual([])
  }
})

test.each([
  ['stage("circle", [{"names": ["P*"]}])', /layout must be .*ring/],
  ['stage("ring", [{"names": ["P*"], "shap": "node"}])', /shap is not a known field/],
  ['stage("ring")', /needs its “machines”/],
])('%s is refused with its cause', (display, cause) => {
  expect(load(display).sentence).toMatch(cause)
})

test('a protocol may use the name stage for something of its own', () => {
  const { document } = load('def stage(n):\n    return n + 1\nassert stage(1) == 2')
  expect(trial(document).setup.stage).toBeUndefined()
})

test('a highlight brings its machine onto the stage for the whole step', async () => {
  const { document } = load('stage("ring", [{"names": ["P2"], "background": True}])')
  const at = await stageOf(document)
  const to = { time: 21e6, ordinal: -1 }
  const stages = [at(21), at(5, { to, highlight: ['d'] }), at(21, { highlight: ['HELLO'] })]
  expect(stages.map((each) => textsOf(each).includes('P2'))).toEqual([false, true, false])
})

test.each([
  ['name-lookup', ['Lookups'], { clients: 1, dies: 'nobody' }, 1104.996918],
  ['swap-the-name', ['Files', 'v3', 'has read v1'], { servers: 1 }, 4154.595896],
  ['remote-execution', ['idle'], { place: 'named' }, 428.094325],
])('a teacher’s step in %s outlines %j', async (id, highlight, parameters, ms) => {
  const at = await stageOf(libraryDocument(id), [], parameters)
  const panel = at(ms, { highlight })
  expect(panel.sketch.isStage).toBe(true)
  const outlined = panel.sketch.highlights.flatMap(({ matches }) => matches)
  expect(outlined).toEqual(expect.arrayContaining(highlight))
})

test('a highlight that the step’s figure shows brings no machine', async () => {
  const at = await stageOf(libraryDocument('swap-the-name'), [], { editors: 1, servers: 1 })
  const hasServer = (figures) => textsOf(at(4400, { highlight: ['v2'], figures })).includes('F1')
  expect([['edits'], ['topology']].map(hasServer)).toEqual([false, true])
})

test('a mistake in the arguments of a stage is refused with its line', () => {
  const line = PING.split('\n').length
  expect(load('stage("circle", [])').sentence).toMatch(`protocol: Line ${line}: stage: layout`)
  const withDisplay = { protocol: PING, protocolDisplay: '\nstage("circle", [])' }
  expect(loadDocument(withDisplay, { hosts: 8 }).sentence).toMatch('protocolDisplay: Line 2: stage')
})

test('a stage is drawn beside the code without a call of show', () => {
  const protocol = PING.replace('show(Peer, "log")', RING)
  const { document } = loadDocument({ protocol }, { hosts: 8 })
  const state = { screen: 'protocol', document, other: null, run: trial(document) }
  expect(replacesCards(state)).toBe(false)
})

test('a machine that shows both its status and the state that colours it says “crashed” once', async () => {
  const crash = { time: 1e6, action: 'crash', target: 'H3' }
  const at = await stageOf(libraryDocument('host-selection'), [crash], { hosts: 6 })
  expect(textsOf(at(2)).filter((text) => text === 'crashed')).toHaveLength(1)
})

test('a stage’s figure stands beside the machines, and must exist', async () => {
  const declaration = 'stage("ring", [{"names": ["P*"]}], figure="logs")'
  const figure = `
@figure
def logs():
    return {"type": "slots", "legend": "Dashed cells are new.", "rows": [
        {"label": p.id, "cells": [{"text": x, "note": "new", "dashed": True} for x in p.log[:1]]}
        for p in states(Peer)]}`
  expect(load(declaration).sentence).toMatch('there is no figure')
  const model = await loadLessonModel(trial(load(declaration + figure).document))
  const cursor = { time: 30e6, ordinal: -1 }
  const size = { width: 840, height: 600 }
  const [machines, logs, history] = sceneOf([{ model, cursor }], { to: cursor }, size)
  expect([machines.y, logs.y, history.x]).toEqual([0, 0, 0])
  expect(logs.x).toBeCloseTo(machines.sketch.width * machines.scale)
  expect(textsOf(logs)).toEqual(expect.arrayContaining(['a', 'new', 'Dashed cells are new.']))
  expect(logs.sketch.shapes.filter(({ dashed }) => dashed)).toHaveLength(1)
})

test('a thing is drawn only while the state that it names has a value', async () => {
  const display = `stage("ring", [{"names": ["P*"], "outside": [{"state": "size", "while": "log"}]}])
on_stage(Peer, size=lambda p: f"size {len(p.log)}")`
  const at = await stageOf(load(display).document)
  const sizes = (ms) => textsOf(at(ms)).filter((text) => text.startsWith('size'))
  expect([sizes(5), sizes(30)]).toEqual([[], ['size 4']])
})

test('each entry of a Raft log is one box, with the term above the command at every server', async () => {
  const { shapes } = (await stageOf(libraryDocument('raft-log')))(65).sketch
  const cellOf = ({ at: [x, y] }) =>
    shapes.findLast(({ type, box }) => type === 'rect' && overlap(box, boxAround([x, y], 1, 1))).box
  const [terms, commands] = ['term 1', '1: x=1'].map((label) =>
    shapes.filter(({ text }) => text === label).map(cellOf),
  )
  expect(commands.length).toBeGreaterThanOrEqual(3)
  for (const { x, y } of commands)
    expect(terms.some((term) => term.x === x && Math.abs(term.y + term.height - y) < 0.01)).toBe(
      true,
    )
})
