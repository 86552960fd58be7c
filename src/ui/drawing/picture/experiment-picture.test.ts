// @slow
import { expect, test } from 'vitest'
import { Intervals } from '../../../analysis/lesson/sorted.ts'
import { withSubject } from '../../../analysis/lesson/subject.ts'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { explain } from '../../../explanation/explain.ts'
import { faultsOf } from '../../../explanation/faults.ts'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { namedInputs, runOfStep, stepPicture } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { CAUSE_RADIUS, placeCauses } from './cause-places.ts'
import { stepOfPicture } from './composition.ts'
import { lanesOfDiagram } from './lanes.ts'
import { sceneOf } from './scene.ts'
import { splitInTwoLines } from './sequence/grid.ts'
import { FOOTER } from './sequence/layout.ts'
import { boxAround, overlap } from './sketch.ts'

/** The picture of the result of a fault, or of new values, at a step. With `line`, the picture after choosing the line with those words. */
async function resultOf(id, stepId, fault, view = {}, line = undefined) {
  const document = libraryDocument(id)
  const step = document.story.find((each) => each.id === stepId) ?? document.story[stepId]
  const named = runOfStep(document, step)
  const baseline = await explainedRun(document, named ? namedInputs(document, named) : {})
  const [to] = stepCursors(baseline.model.trace, [step])
  const picture = stepOfPicture(document, stepPicture(document, step), baseline.model, to)
  const change =
    typeof fault === 'string'
      ? { interventions: [...baseline.inputs.interventions, parseFault(fault)] }
      : { parameters: { ...baseline.inputs.parameters, ...fault } }
  const run = await explainedRun(document, { ...baseline.inputs, ...change })
  const result = explain({ document, baseline, picture, run }).steps.at(-1)
  const chosen = line && result.causes.find(({ sentence }) => sentence.includes(line))
  const cursor = chosen
    ? { time: run.model.trace.time(chosen.end), ordinal: -1 }
    : result.picture.to
  const runs = [{ model: run.model, cursor, step: { ...result.picture, ...view } }]
  const panels = sceneOf(runs, undefined, { width: 930, height: 610 })
  const panel = panels.find(({ name }) => name === 'Sequence diagram') ?? panels[0]
  const { shapes, targets } = panel.sketch
  return {
    panel,
    panels,
    result,
    run,
    baseline,
    model: run.model,
    metrics: run.summary.metrics,
    causes: result.causes,
    places: placeCauses(panels, result.causes, run.model),
    texts: shapes.flatMap(({ text }) => text ?? []),
    labels: targets
      .filter(({ type }) => !['more', 'fold', 'scroll'].includes(type))
      .map(({ label }) => label),
  }
}

test('a crashed machine leaves the lane of its folded group', async () => {
  const { texts } = await resultOf('swap-the-name', 'problem', '4.118706555s:crash:R1', {
    first: undefined,
    show: undefined,
  })
  expect(texts).toEqual(expect.arrayContaining(['R1', 'R3', 'crashed']))
})

test('a crash begins at one place on all the lanes of its machine', async () => {
  const { panel } = await resultOf(
    'four-notations',
    'semaphores',
    '6ms:reboot:M',
    { figures: ['sequence'] },
    'crashes',
  )
  const bars = panel.sketch.targets.filter(({ label }) => label === 'crashed')
  expect(bars.length).toBeGreaterThan(1)
  expect(new Set(bars.map(({ box }) => box.x.toFixed(1))).size).toBe(1)
})

test('a machine that is cut off is named beside a figure that leaves it out', async () => {
  const { texts } = await resultOf('raft-log', 'commit-rule', '150ms:isolate:C1')
  expect(texts).toContain('C1 cut off')
})

test.each([
  ['parallel-make', 'biggest-last', '10s:crash:M'],
  ['remote-execution', 'shown', '428.094325ms:reboot:U'],
])('in %s, an author’s picture does not hide the fault', async (id, step, fault) => {
  const { places, causes } = await resultOf(id, step, fault)
  expect(places.map(({ cause }) => cause)).toContain(causes.find(({ isFault }) => isFault))
})

test('a reply is drawn with its request', async () => {
  const { labels } = await resultOf('swap-the-name', 'problem', '4.113497976s:crash:E1')
  expect(labels).toContain('OK')
  expect(labels[labels.indexOf('OK') - 1]).toBe('COMMIT v2')
})

test.each([
  ['mutual-exclusion', 'later-request', '0ms:isolate:P2', { figures: ['sequence'] }],
  ['lamport-clocks', 'rules', '14.131ms:isolate:P1', { figures: ['sequence'] }],
])('in %s, a number covers no sign and no other number', async (...experiment) => {
  const { panel, places } = await resultOf(...experiment)
  const { x, y, scale, sketch } = panel
  const size = (2 * CAUSE_RADIUS) / scale
  const boxes = places.map(({ at }) =>
    boxAround([(at[0] - x) / scale, (at[1] - y) / scale], size, size),
  )
  expect(Math.min(boxes.length, sketch.signs.length)).toBeGreaterThan(1)
  for (const box of boxes)
    expect([...sketch.signs, ...boxes].filter((other) => overlap(box, other))).toEqual([box])
})

test('a label breaks before its arguments, but not before empty brackets', () => {
  expect(splitInTwoLines('Receive() returns')).toEqual(['Receive()', 'returns'])
  expect(splitInTwoLines('ACCEPT(11,X)')).toEqual(['ACCEPT', '(11,X)'])
})

const timesIn = (labels, label) => labels.filter((each) => each === label).length

test('a hidden retransmission is drawn if it makes up for a loss, and the next call is not', async () => {
  const { labels } = await resultOf('eden-ejects', 0, '353.727944ms:lose:A.sender/send1/REPLY.1')
  expect(timesIn(labels, 'DELIVER m1')).toBe(2)
  expect(labels).not.toContain('DELIVER m2')
})

test('a hidden retransmission is drawn if its receiver has restarted', async () => {
  const { labels } = await resultOf('eden-ejects', 'reactivated', '4.407957058s:reboot:H2')
  expect(labels.slice(labels.indexOf('restart'))).toContain('READ at H2')
})

test('the number of a decision to send stands at the sender', async () => {
  const { panel, places } = await resultOf(
    'eden-ejects',
    0,
    '353.727944ms:lose:A.sender/send1/REPLY.1',
  )
  const { record, start } = panel.sketch.targets.findLast(({ label }) => label === 'OK')
  const { at } = places.find(({ cause }) => cause.records[0] === record)
  expect(Math.abs((at[1] - panel.y) / panel.scale - start[1])).toBeLessThan(2 * CAUSE_RADIUS)
})

test.each([
  ['job-as-a-group', 'suspend', '110ms', 'X'],
  ['whole-system', 'write', '647.778621ms', 'P5'],
])(
  'in %s, an idle machine that is cut off has a lane, which says so once',
  async (id, step, at, name) => {
    const { panel } = await resultOf(id, step, `${at}:isolate:${name}`, {}, 'cuts off')
    const rowsOf = (label) =>
      panel.sketch.shapes.filter(({ text }) => label.test(text)).map(({ at }) => at[1])
    const [lane] = rowsOf(new RegExp(`^${name}$`))
    expect(rowsOf(/^cut( off)?$/).filter((y) => Math.abs(y - lane) < 10)).toHaveLength(1)
  },
)

test('the map cuts only the link of an isolated machine', async () => {
  const { panels } = await resultOf('gateway-firewall', 'denied', '301.299956ms:isolate:N', {
    figures: ['sequence'],
  })
  const cut = panels[0].sketch.shapes.filter(
    ({ d, stroke, dashed }) => d && dashed && stroke === 'loss',
  )
  expect(cut).toHaveLength(1)
})

test('a second partition does not end the first', async () => {
  const { model } = await resultOf('paxos', 'problem', '27.237ms:isolate:P1')
  expect(model.phases.at(-1).text).toBe('A3 and P2 cut off; P1 cut off')
})

test.each([
  ['byzantine-generals', 'majority', '18.5ms:crash:G3'],
  ['ethernet-under-load', 'range', '78912ns:reboot:S4'],
  ['program-load', 'placed-window', '10922416ns:crash:W'],
])('in %s, a figure is whole or gives way', async (...experiment) => {
  const { panels } = await resultOf(...experiment)
  expect(panels.filter(({ sketch }) => sketch.isPartial || sketch.isTruncated)).toEqual([])
})

test.each([
  ['ethernet-collision', 'first', '8us:reboot:S2'],
  ['ethernet-under-load', 'plateau', '10ms:isolate:S1'],
])(
  'in %s, the chart stands alone, because a diagram would have no frames',
  async (...experiment) => {
    const { panels, causes } = await resultOf(...experiment)
    expect(panels.at(-1).name).toMatch(/^Signals on a cable/)
    // The chart follows the cursor, so each number is sought where its line leads.
    expect(causes).not.toEqual([])
    for (const { sentence } of causes) {
      const { places } = await resultOf(...experiment, {}, sentence)
      expect(places.map(({ cause }) => cause.sentence)).toContain(sentence)
    }
  },
)

test('a crash brings the diagram to a figure of events', async () => {
  const { labels } = await resultOf('snapshots', 'overtake', '12.352ms:crash:B1')
  expect(labels).toContain('crashed')
})

test('a call is drawn with the work that it causes', async () => {
  const { labels } = await resultOf('three-dialects', 'v', '58.694262ms:isolate:V2')
  expect(labels).toContain('SEND')
  expect(timesIn(labels, 'execute')).toBe(timesIn(labels, 'SEND'))
})

test('a value that leaves its step as it was is shown by its causes', async () => {
  const { result } = await resultOf('message-exchange', 0, { exchanges: 2 })
  expect(result.text).not.toContain('The picture')
  expect(result.picture.figures).toContain('sequence')
})

test('a step keeps a crash by its kind, and not by its label', async () => {
  const { model } = await resultOf('lost-reply', 'duplicate', '50ms:crash:S')
  const swapped = model.unfolded.all.map((item) => ({
    ...item,
    label: item.label === 'crashed' ? 'stopped' : 'crashed',
  }))
  const { unfolded } = withSubject(
    { ...model, unfolded: new Intervals(swapped) },
    { topic: 'none' },
  )
  expect(unfolded.all.map(({ label }) => label)).toEqual(['stopped'])
})

test('a state that lasts to the result has its bar', async () => {
  const { labels } = await resultOf('raft-election', 'partition', { stepDown: 'off' })
  expect(labels).toEqual(expect.arrayContaining(['leader, term 1', 'leader, term 2']))
})

test('a message that a partition stops ends before the line', async () => {
  const { panel } = await resultOf('two-phase-commit', 'instant', '0ms:isolate:C')
  const { shapes, targets } = panel.sketch
  const yOf = (path) => Number(path.match(/[\d.]+/g)[3])
  const line = yOf(shapes.find(({ stroke, dashed }) => dashed && stroke === 'loss').d)
  const arrows = targets.filter(({ start }) => start)
  expect(arrows.map(({ label }) => label)).not.toEqual([])
  expect(shapes.some(({ d }) => d?.endsWith('h18m-18 6h18'))).toBe(true)
  for (const { start, path } of arrows) expect(yOf(path) < line).toBe(start[1] < line)
})

/** The mark or bar that is nearest to the number of a cause. */
function markAt({ panel, places }, words) {
  const { at } = places.find(({ cause }) => cause.sentence.includes(words))
  const [x, y] = [(at[0] - panel.x) / panel.scale, (at[1] - panel.y) / panel.scale]
  const distance = ({ box }) =>
    Math.hypot(x - clamp(x, box.x, box.x + box.width), y - clamp(y, box.y, box.y + box.height))
  return panel.sketch.targets.toSorted((a, b) => distance(a) - distance(b))[0].label
}

test.each([
  ['lost-reply', 'duplicate', '103.387229ms:isolate:S', 'call fails'],
  ['remote-execution', 'shown', '428.094325ms:reboot:U', 'gives up on PRINT'],
])('in %s, the number of a decision stands on its own mark', async (id, step, fault, mark) => {
  expect(markAt(await resultOf(id, step, fault, {}, 'gives up'), 'gives up')).toBe(mark)
})

test('a machine decides on its own lane, and not on that of its disk', async () => {
  const { model } = await explainedRun(libraryDocument('hundred-workstations'), {
    parameters: { workstations: 2, seconds: 9 },
  })
  expect(model.lanes[0].name).toBe('F1 disk')
  const additions = [{ at: 0, host: model.lanes[0].host, label: 'decides', tone: 'plain' }]
  expect(withSubject(model, { additions }).unfolded.all[0].node.name).toBe('F1')
})

test('a failure is named once', async () => {
  const { texts } = await resultOf('computer-room', 'invalidate', '3.5092ms:isolate:W')
  expect(timesIn(texts, 'cut off')).toBe(1)
})

test.each([
  ['isolate', 'cut off'],
  ['crash', 'crashed'],
])('after %s, the sign belongs to the whole multiprocessor', async (action, sign) => {
  const { panels } = await resultOf('computer-room', 'problem', `3.5166ms:${action}:M1`)
  const texts = panels[0].sketch.shapes.flatMap(({ text }) => text ?? [])
  expect(texts).toContain('CPU 1')
  expect(texts.filter((text) => text.includes(sign))).toEqual([`M1 ${sign}`])
})

test('a frame that arrives just before a partition is drawn before it', async () => {
  const { panel, model } = await resultOf(
    'pipeline',
    'ask-faster',
    '39.42646ms:isolate:C',
    {},
    'cuts off',
  )
  const last = model.unfolded.all.findLast(
    ({ arrivals: [first] }) => first?.to.name === 'C' && !first.lost,
  )
  const mark = panel.sketch.targets.find(({ label }) => label === 'cut off')
  expect(panel.sketch.tips.get(last.arrivals[0].at)[0]).toBeLessThanOrEqual(mark.box.x)
})

test('a quorum is drawn with all its answers', async () => {
  const { labels } = await resultOf('paxos', 'overlap', '23.3ms:crash:A2')
  expect(timesIn(labels, 'ACCEPTED(22)')).toBe(2)
})

test('the number of a loss does not stand on a copy that a partition stops', async () => {
  const { model, run, baseline } = await resultOf(
    'raft-election',
    'partition',
    '454.999ms:lose:S4/heartbeat.1',
  )
  const { drawn: records } = faultsOf(run, baseline).find(({ isChange }) => isChange)
  const copies = model.unfolded.all
    .flatMap(({ arrivals }) => arrivals)
    .filter(({ at }) => records.includes(at))
  expect(copies.map(({ to }) => to.name).sort()).toEqual(['S1', 'S3', 'S5'])
})

test('the chart of one collision has all its numbers at the result', async () => {
  const { places, causes } = await resultOf('ethernet-collision', 'first', '8us:reboot:S2')
  expect(places).toHaveLength(causes.length)
})

test('the triangle of an entry gives way to the number of a cause', async () => {
  const { panels, places, causes, model } = await resultOf(
    'swap-the-name',
    'problem',
    '4.118706555s:crash:R1',
    { first: undefined, show: undefined },
  )
  const hidden = (run) => {
    const [lane] = lanesOfDiagram(run, panels)
    return places.filter(({ at }) => lane.hidesLabel(boxAround(at, 2, 2)))
  }
  expect(hidden({ model }).length).toBeLessThan(places.length)
  expect(hidden({ model, causes })).toEqual(places)
})

test('a fault from before a chart’s range is numbered on the stage', async () => {
  const { model } = await explainedRun(libraryDocument('ethernet-collision'), {
    interventions: ['0ns:pin:S1=0', '51.675us:pin:S1=3', '222.5us:pin:S1=7'].map(parseFault),
  })
  const to = { time: 683_775, ordinal: -1 }
  const runs = [{ model, cursor: to, step: { to, figures: ['space-time'] } }]
  const panels = sceneOf(runs, undefined, { width: 930, height: 610 })
  const fault = { number: 1, at: 0, records: [0], machine: 'S1', isFault: true }
  expect(panels[1].sketch.pointAt('S1', 0, 0)).toBeUndefined()
  expect(placeCauses(panels, [fault], model)[0].at[1]).toBeLessThan(panels[1].y)
})

test.each([340, 360, 380, 400])('at 390×%i, no number stands in the footer', async (height) => {
  const { model, result, causes } = await resultOf('two-phase-commit', 'yes', '78.5ms:crash:C')
  const runs = [{ model, cursor: result.picture.to, step: result.picture }]
  const panels = sceneOf(runs, undefined, { width: 390, height })
  const { y, sketch, scale } = panels.find((each) => each.sketch.isHistory)
  const levels = placeCauses(panels, causes, model).map(({ at }) => at[1])
  expect(levels.length).toBeGreaterThan(1)
  expect(Math.max(...levels)).toBeLessThanOrEqual(y + (sketch.height - FOOTER) * scale)
})
