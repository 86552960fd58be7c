// @slow
import { expect, test } from 'vitest'
import { machineTracks } from '../../../analysis/timeline/machine-tracks.ts'
import { coverageOf } from '../../../analysis/timeline/track.ts'
import { tapEventsOf } from '../../../analysis/wire/tap-events.ts'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { slidesOf } from '../../../testing/library/slides.ts'
import { wordsOfSketch } from '../../../testing/pictures/sketch-words.ts'
import { exchange, records, room, trial } from '../../../testing/runs/trial.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import { transformRange } from '../../store/pictures/timeline-zoom.ts'
import { timelineScenes } from './scene.ts'

async function drawn(run, { time = run.trace.time(run.trace.length - 1), step, ...settings } = {}) {
  const runs = [{ model: await loadLessonModel(run), cursor: { time, ordinal: -1 }, step }]
  const timeRange = { from: 0, to: run.trace.time(run.trace.length - 1) }
  const all = { tab: 'timeline', timeRange, unfolded: [], ...settings }
  const { panels, left, right } = timelineScenes()(runs, { width: 1000, height: 460 }, all)
  const [{ sketch, rows }] = panels
  const { from, to } = all.timeRange
  return {
    sketch,
    rows,
    names: rows.map(({ name }) => name),
    texts: sketch.shapes.flatMap(({ text }) => text ?? []),
    described: sketch.targets.map(({ description }) => description).join('\n'),
    x: (ns) => left + ((ns - from) / (to - from)) * (right - left),
  }
}

const parameters = { fanOut: 'parallel' }
const commit = trial(libraryDocument('two-phase-commit'), { parameters })
const timeRange = { from: 58e6, to: 96e6 }

test('has the tracks that the run has, one row for each machine, and the diagram’s labels', async () => {
  const { names, texts } = await drawn(commit, { timeRange })
  expect(names).toEqual(['T1', 'Ethernet', 'C', 'P1', 'P2', 'P3'])
  expect(texts).toEqual(expect.arrayContaining(['PREPARE × 3', 'YES', 'in doubt']))
  expect(texts.filter((text) => text.startsWith('YES ×'))).toEqual([])
})

test('an unfolded machine has its disk access where and for as long as it happened', async () => {
  const { names, sketch, x } = await drawn(commit, { timeRange, unfolded: ['C'] })
  expect(names).toEqual(expect.arrayContaining(['coordinator', 'disk', 'timers', 'C kernel']))
  const opened = await drawn(commit, { timeRange, unfolded: ['C', 'C kernel'] })
  expect(opened.names.filter((name) => !names.includes(name))).toContain('processor')
  const { trace } = commit
  const { box, record } = sketch.targets.find(({ description }) => description.startsWith('disk:'))
  expect(trace.kind(record)).toBe(Kind.diskOpen)
  expect(box.x).toBeCloseTo(x(trace.time(record)))
  expect(box.x + box.width).toBeCloseTo(x(trace.time(trace.closeOf(record))))
})

test('nothing after the cursor is drawn', async () => {
  const { texts, described } = await drawn(commit, { timeRange, time: 70e6, unfolded: ['C'] })
  expect(described).toContain('PREPARE')
  expect(texts.join() + described).not.toMatch(/YES|in doubt|Phase 2|COMMIT/)
})

test('a lost reply shows the timer that recovers it and the descriptor that remembers it', async () => {
  const { described, texts } = await drawn(trial(libraryDocument('lost-reply')), {
    timeRange: { from: 0, to: 120e6 },
    unfolded: ['S'],
  })
  expect(texts).toContain('lost')
  expect(described).toMatch(/^A: timer: retransmission, at .*, for 100 ms\.$/m)
  expect(described).toMatch(/^aliens: replied: /m)
})

test('in a bundle of arrows, every label has a place that hides no other arrow', async () => {
  const { sketch } = await drawn(trial(libraryDocument('lost-reply')), {
    timeRange: { from: 0, to: 110e6 },
    time: 50e6,
  })
  const messages = sketch.targets.filter(({ type }) => type === 'message')
  const rightmost = Math.max(
    ...messages.flatMap(({ path }) => path.match(/(?<=[ML])[\d.]+/g).map(Number)),
  )
  expect(messages).toHaveLength(4)
  for (const { box } of messages) {
    expect(box.width).toBeGreaterThan(12)
    expect(box.x).toBeGreaterThan(rightmost)
  }
})

test('replies to two clients are labelled separately, and several senders share no count', async () => {
  const { texts } = await drawn(trial(libraryDocument('price-of-consistency')), {
    timeRange: { from: 35e6, to: 245e6 },
  })
  expect(texts.filter((text) => /^v0( ×|$)/.test(text))).toEqual(['v0', 'v0'])
})

test('of many machines, the one with a highlighted status has a row throughout the step', async () => {
  const { names } = await drawn(trial(libraryDocument('ethernet-under-load')), {
    timeRange: { from: 0, to: 650e3 },
    time: 50e3,
    step: { to: { time: 600e3, ordinal: -1 }, highlight: ['sending'] },
  })
  expect(names).toContain('S20')
  expect(names).not.toContain('S19')
})

test('the token’s track names its holders', async () => {
  const { described } = await drawn(trial(libraryDocument('token-site')), {
    timeRange: { from: 0, to: 100e6 },
  })
  expect(new Set(described.match(/^Token: at R\d/gm)).size).toBeGreaterThan(1)
})

test('a pipe’s track has its levels', () => {
  const { trace, setup } = trial(libraryDocument('pipeline'))
  const pipes = setup.hosts
    .flatMap((host) => machineTracks(trace)(host).resources())
    .filter(({ name }) => name.endsWith(' level'))
  const levels = pipes.flatMap(({ spans, lookOf }) =>
    spans.all.map((span) => lookOf(span, 0).level),
  )
  expect(levels).toHaveLength(records(trace, Kind.pipeLevel).length)
  expect([Math.min(...levels), Math.max(...levels)]).toEqual([0, 1])
})

test('a crash ends all that its machine was doing', async () => {
  const interventions = [{ time: 65e6, action: 'crash', target: 'P1' }]
  const run = trial(libraryDocument('two-phase-commit'), { parameters, interventions })
  const { sketch, rows, x, texts } = await drawn(run, { timeRange, unfolded: ['P1'] })
  const [top, bottom] = ['P1', 'P2'].map((name) => rows.find((row) => row.name === name))
  const parts = sketch.targets.filter(
    ({ type, box }) =>
      type === 'event' && box.y > top.y + top.edge && box.y < bottom.y - bottom.edge - 3,
  )
  expect(texts).toContain('crashed')
  expect(parts.length).toBeGreaterThan(2)
  expect(Math.max(...parts.map(({ box }) => box.x + box.width))).toBeCloseTo(x(65e6))
})

test('a long run is a histogram of bounded size, which adds up to the time at work', async () => {
  const run = trial(exchange(1500))
  const { sketch, texts } = await drawn(run, { unfolded: ['A', 'S'] })
  expect(texts).toContainEqual(expect.stringMatching(/^3,0\d\d messages: zoom in/))
  expect(sketch.shapes.length + sketch.targets.length).toBeLessThan(150)
  const { trace, setup } = run
  const [{ spans }] = machineTracks(trace)(setup.hosts[0]).processors()
  const busy = spans.all.reduce((sum, { at, end }) => sum + trace.time(end) - trace.time(at), 0)
  expect(coverageOf(trace, spans)(Number.MAX_SAFE_INTEGER)).toBe(busy)
})

const stations = (metres, frameBytes) => {
  const traffic = { arrivals: 'endless', frameBytes, frames: 1 }
  const hosts = [0, metres].map((metre, i) => ({
    name: `S${i + 1}`,
    metre,
    role: 'station',
    traffic,
  }))
  return trial(room({ network: { preset: 'eth10', metres }, hosts, processes: [], timeMs: 3 }))
}

test('the wire marks where two signals meet, and where their senders detect it', async () => {
  const { texts } = await drawn(stations(1000, 64), {
    tab: 'wire',
    timeRange: { from: 0, to: 14_000 },
  })
  expect(texts).toEqual(expect.arrayContaining(['collision at 500 m', 'collision detected']))
})

test('the wire numbers a station’s first frame only once there is a second', async () => {
  const run = trial(libraryDocument('ethernet-collision'), {
    parameters: { byHand: 'on' },
    interventions: ['0ms:call:S1:send', '2ms:call:S1:send'].map(parseFault),
  })
  const namesAt = async (time) => {
    const { described } = await drawn(run, {
      tab: 'wire',
      time,
      timeRange: { from: 0, to: 200_000 },
    })
    return [...new Set(described.match(/S1’s frame( \d)?/g))]
  }
  expect(await namesAt(1e6)).toEqual(['S1’s frame'])
  expect(await namesAt(3e6)).toEqual(['S1’s frame 1'])
})

test.each([
  [1000, 'collision detected'],
  [15_000, 'late collision'],
])('on a cable of %i m the first event is “%s”', (metres, label) => {
  expect(tapEventsOf(stations(metres, 1000))[0].label).toBe(label)
})

const SIZE = { width: 1300, height: 420 }
const FITTED = { tab: 'timeline', timeRange: null, unfolded: [] }
const TO_SCALE = { ...FITTED, isToScale: true }
const at = (ms) => ({ time: ms * 1e6, ordinal: -1 })

test('a build has one layout from its start until the next command with messages', async () => {
  const document = libraryDocument('whole-system')
  const interventions = ['make', 'help'].map((text, i) => ({
    time: i * 9e9,
    action: 'type',
    target: 'W1',
    text,
  }))
  const model = await loadLessonModel(
    trial(document, { parameters: document.sessionParameters, interventions }),
  )
  const sceneAt = timelineScenes()
  const scenes = [500, 1400, 4800, 9100].map((ms) =>
    sceneAt([{ model, cursor: at(ms) }], SIZE, FITTED),
  )
  expect(new Set(scenes.map(({ panels }) => panels[0].rows)).size).toBe(1)
  const { panels, height, left, right } = scenes.at(-1)
  const bars = (pattern) =>
    panels[0].sketch.targets.filter(({ description }) => pattern.test(description))
  expect(height).toBeCloseTo(SIZE.height)
  expect(bars(/^W1: make/)[0].box.width).toBeGreaterThan(0.8 * (right - left))
  expect(bars(/^F\d: T\d .* ends in commit/)).toHaveLength(18)
  expect(bars(/^Transaction: T1 on P1: main\.o · ends in commit/)).toHaveLength(1)
  const texts = panels[0].sketch.shapes.map(({ text }) => text)
  expect(texts).toEqual(
    expect.arrayContaining([
      'T2 eval.o ✓',
      expect.stringMatching(/^job “.* · W1, P1, P2, P4, P6$/),
    ]),
  )
  expect(model.sections.map(({ figure }) => figure)).toEqual(['activity', 'activity'])
})

test('an idle gap is folded and labelled, and so is a timeout that would squeeze its messages', async () => {
  const skipped = async (id, from, to) => {
    const model = await loadLessonModel(trial(libraryDocument(id)))
    const runs = [{ model, cursor: at(to), step: { first: at(from), to: at(to) } }]
    return wordsOfSketch(timelineScenes()(runs, SIZE, TO_SCALE).panels[0].sketch)
  }
  expect(await skipped('ordered-multicast', 20, 35)).toMatch(/The axis skips [\d.]+ ms/)
  expect(await skipped('lost-reply', 0, 110)).toMatch(/^The axis skips 98 ms/)
})

test('a forced write has one label, and the transaction’s bar waits for its coordinator', async () => {
  const slides = await slidesOf(libraryDocument('two-phase-commit'))
  const textsOf = (name, cursor) => {
    const [run] = slides.find((slide) => slide.name === name).runs
    const { panels } = timelineScenes()([{ ...run, cursor: cursor ?? run.cursor }], SIZE, FITTED)
    return panels[0].sketch.shapes.flatMap(({ text }) => text ?? [])
  }
  expect(textsOf('yes').filter((text) => text.includes('PREPARED'))).toEqual(
    Array(3).fill('log PREPARED'),
  )
  expect(textsOf('aborted', at(70)).filter((text) => /voting|aborted →/.test(text))).toEqual([
    'voting',
    'voting; aborted at P1',
  ])
  expect(textsOf('aborted')).not.toContain('Phase')
})

/** The runs of a teacher's step in ordered-multicast. */
async function multicastRuns(picture) {
  const story = [{ id: 'own', title: 'Own', text: '', ...picture }]
  const [{ runs }] = await slidesOf({ ...libraryDocument('ordered-multicast'), story })
  return runs
}
const OWN_MESSAGE = { kind: 'broadcast', entity: 'R1.member/letter1' }

test('a comparison shows that the survivors deliver C1 in one run only', async () => {
  const range = { from: OWN_MESSAGE, at: { kind: 'logged', nth: -1 } }
  const runs = await multicastRuns({
    run: 'crash',
    ...range,
    show: { cards: false, lanes: ['R*'], messages: ['deliver C1', 'deliver B2'] },
    compare: { run: 'resilient', ...range, place: 'below' },
  })
  const delivering = timelineScenes()(runs, SIZE, FITTED).panels.map(
    ({ sketch }) => sketch.shapes.filter(({ text }) => text?.includes('deliver C1')).length,
  )
  expect(delivering).toEqual([0, 3])
})

test('marks on one tick are labelled in their order', async () => {
  const runs = await multicastRuns({
    run: 'gap',
    from: { kind: 'numbered' },
    at: { ms: 35 },
    show: { lanes: ['R1', 'R4'], messages: ['DATA *', 'NACK *', 'R4: deliver *'] },
  })
  const [{ sketch }] = timelineScenes()(runs, SIZE, FITTED).panels
  expect(sketch.shapes.map(({ text }) => text)).toContain('deliver B1, deliver A1')
})

test('the frames of a transfer have the label of its arrow', async () => {
  const { described } = await drawn(trial(libraryDocument('process-migration')), {
    timeRange: { from: 400e6, to: 420e6 },
  })
  expect(described).toContain('Ethernet: PAGES')
})

test('a running timer counts down', async () => {
  const run = trial(libraryDocument('lost-reply'))
  const leftAt = async (time) => {
    const { texts } = await drawn(run, { timeRange: { from: 0, to: 120e6 }, time })
    return Number(/([\d.]+) ms left/.exec(texts.join())[1])
  }
  expect((await leftAt(50e6)) - (await leftAt(80e6))).toBeCloseTo(30)
})

test('Raft shows its committed entries, and its timers fire when they are due', async () => {
  const run = trial(libraryDocument('raft-log'))
  const { described } = await drawn(run, { timeRange: { from: 0, to: 100e6 } })
  expect(described.match(/^S\d: entry 1 committed/gm)).toHaveLength(3)
  const { trace, setup } = run
  const fired = setup.hosts
    .map((host) => machineTracks(trace)(host).timers())
    .flatMap(({ spans, lookOf }) =>
      spans.all.map((span) => ({ ...span, ...lookOf(span, trace.length) })),
    )
    .filter(({ tone }) => tone === 'timer')
  expect(fired.length).toBeGreaterThan(10)
  for (const { end, due } of fired) expect(trace.time(end)).toBe(due)
})

test('a multicast names the members that it reaches, and children lie under their parent', async () => {
  const job = await drawn(trial(libraryDocument('job-as-a-group')))
  expect(job.described).toContain('Multicast: SUSPEND reaches W1, W2, W3')
  expect(job.texts.join('|')).not.toContain('SUSPEND reaches')
  const { names } = await drawn(trial(libraryDocument('nested-transactions')))
  expect(names.slice(0, 2)).toEqual(['T1', '↳ T1.1 flight'])
})

test.each(['The job behaves like one process', 'O does not wait for every ACK'])(
  'in “%s”, the ended group is not named after its last member',
  async (title) => {
    const slides = await slidesOf(libraryDocument('job-as-a-group'))
    const { runs } = slides.find((slide) => slide.title === title)
    const [{ sketch, rows }] = timelineScenes()(runs, { ...SIZE, width: 900 }, TO_SCALE).panels
    const { y } = rows.find(({ name }) => name === 'Job’s group')
    const texts = sketch.shapes.filter(({ at }) => at?.[1] === y).map(({ text }) => text)
    expect(texts).toEqual(['Job’s group', expect.stringMatching(/^W1(, W2, |–)W3/)])
  },
)

test('ticks before a fold of seconds stay in milliseconds', async () => {
  const runs = await multicastRuns({
    run: 'crash',
    from: OWN_MESSAGE,
    at: { kind: 'runEnd' },
    show: { lanes: ['R*'], messages: ['DATA * C1', 'deliver C1'] },
  })
  const { range, panels } = timelineScenes()(runs, SIZE, FITTED)
  expect(range.to).toBeGreaterThan(1e9)
  expect(panels[0].sketch.shapes.map(({ text }) => text).join()).toMatch(/,50\.\d+ ms/)
})

test('zooming holds its centre still, and stays between one bit and the whole run', () => {
  const range = { from: 1000, to: 2000 }
  expect(transformRange(range, 2, -0.25, 5000)).toEqual({ from: 1125, to: 1625 })
  expect(transformRange(range, 1001, -500, 5000)).toEqual({ from: 1450, to: 1550 })
  expect(transformRange(range, 0.01, 0.5, 5000)).toEqual({ from: 0, to: 5000 })
  expect(transformRange(range, 1, -9, 5000)).toEqual({ from: 4000, to: 5000 })
})

test('a transaction’s outcome does not label the time before it', async () => {
  const model = await loadLessonModel(trial(libraryDocument('two-phase-commit')))
  const labelsUpTo = (ms) =>
    timelineScenes()([{ model, cursor: at(ms) }], SIZE, {
      ...FITTED,
      timeRange: { from: 0, to: ms * 1e6 },
    })
      .panels[0].sketch.targets.filter(({ bar }) => bar?.owner === 'T1')
      .map(({ label }) => label.split(' · ')[1])
  expect(labelsUpTo(200).join('|')).toMatch(
    /^active\|voting\|deciding\|committed at C.*\|committed$/,
  )
  expect(labelsUpTo(20_000)).toEqual(labelsUpTo(200))
})
