// @slow
import { expect, test } from 'vitest'
import { buildLessonModel } from '../../../analysis/lesson/build.ts'
import { cursorAt } from '../../../analysis/lesson/position.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { wordsOfSketch } from '../../../testing/pictures/sketch-words.ts'
import { exchange, trial } from '../../../testing/runs/trial.ts'
import { FIGURES } from '../../../testing/samples/lesson-figures.ts'
import { loadLessonModel } from './load-model.ts'
import { sceneOf } from './scene.ts'
import { centreOf, overlap, pathThrough } from './sketch.ts'

const SIZES = [
  { width: 1000, height: 650 },
  { width: 700, height: 480 },
  { width: 420, height: 520 },
]
const modelOf = (id) => loadLessonModel(trial(libraryDocument(id)))
const textsOf = ({ sketch }) => sketch.shapes.filter(({ type }) => type === 'text')
const highlighted = (panels) =>
  panels.flatMap(({ sketch }) => sketch.highlights.flatMap(({ matches }) => matches))

function problems(panel) {
  const { width, height } = panel.sketch
  return textsOf(panel).flatMap(({ text, box }, i, all) => [
    ...(box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height
      ? []
      : [`${text} is outside`]),
    ...all
      .slice(0, i)
      .filter((other) => overlap(box, other.box))
      .map((other) => `${text} overlaps ${other.text}`),
  ])
}

test.each(['two-phase-commit', 'ordered-multicast', 'reply-implosion'])(
  '%s: labels stay apart and inside throughout playback',
  async (id) => {
    const model = await modelOf(id)
    for (const size of SIZES)
      for (let part = 0; part <= 20; part++) {
        const cursor = cursorAt(model, (model.events.length * part) / 20)
        expect(sceneOf([{ model, cursor }], undefined, size).flatMap(problems)).toEqual([])
      }
  },
)

test('an old highlighted message stays in view, and nothing after the cursor is drawn', async () => {
  const model = await modelOf('two-phase-commit')
  const to = cursorAt(model, model.events.length)
  const step = { to, highlight: ['P1: YES'] }
  for (const size of SIZES)
    expect(highlighted(sceneOf([{ model, cursor: to }], step, size))).toEqual(['P1: YES'])
  const cursor = model.trace.cursorAfter(
    model.items.all.find(({ label }) => label === 'PREPARE').at,
  )
  const texts = sceneOf([{ model, cursor }], step, SIZES[0])
    .flatMap(textsOf)
    .map(({ text }) => text)
  expect(texts).toContain('PREPARE')
  expect(texts.join()).not.toMatch(/YES|COMMIT|Phase 2/)
})

test('pipelined messages have their labels on their own arrows, tied to them, or at their heads in flight', async () => {
  const model = await modelOf('circuit-or-messages')
  let labels = 0
  for (let position = 0; position <= Math.min(60, model.events.length); position += 4) {
    const cursor = cursorAt(model, position)
    const { sketch } = sceneOf(
      [{ model, cursor }],
      { to: cursor, figures: ['sequence'] },
      SIZES[0],
    ).at(-1)
    const lanes = sketch.shapes
      .filter(({ d, stroke }) => d && stroke === 'line-strong')
      .map(({ d }) => Number(d.split(' ').at(-1)))
    for (const { box, path, label } of sketch.targets.filter((target) => target.path)) {
      const [x1, y1, x2, y2] = path.match(/[-\d.]+/g).map(Number)
      const [x, y] = centreOf(box)
      // The label of a sheaf stands beyond the first or last lane, where it hides no arrow.
      if (lanes.every((lane) => lane < y) || lanes.every((lane) => lane > y)) continue
      const distance = Math.abs(x1 + ((x2 - x1) * (y - y1)) / (y2 - y1) - x)
      const isTied = sketch.shapes.some(({ d }) => d === pathThrough([x1, y1], [x, y]))
      const isInFlight = !lanes.includes(y2)
      const isAtHead = Math.abs(x - x2) < box.width / 2 + 9 && Math.abs(y - y2) < box.height
      expect(distance <= box.width / 2 + 1 || isTied || (isInFlight && isAtHead), label).toBe(true)
      labels++
    }
  }
  expect(labels).toBeGreaterThan(20)
})

test('a frame that a rebooted host discards is not drawn as lost', async () => {
  const interventions = [{ time: 5_066_000_000, action: 'reboot', target: 'Old' }]
  const model = await loadLessonModel(
    trial(libraryDocument('process-migration'), { interventions }),
  )
  const last = model.items.all.findLast(({ label }) => label === 'ADD')
  expect(last.arrivals.map(({ lost }) => lost)).toEqual(['ignored'])
})

const diagramAtEnd = (model, step = {}) => {
  const cursor = cursorAt(model, model.events.length)
  return sceneOf([{ model, cursor }], { to: cursor, ...step }, SIZES[0]).at(-1)
}

test.each([
  ['encloses a mark made during it', ({ sent }) => sent + 1, true],
  ['does not enclose a mark made as it ends', ({ arrivals }) => arrivals[0].at, false],
])('a span %s', (_, markAt, isEnclosed) => {
  const model = buildLessonModel(trial(exchange(1)), [
    (lesson) => {
      const [packet] = lesson.packets
      lesson.span(packet.sent, packet.arrivals[0].at + 1, packet.from, 'job')
      lesson.mark(markAt(packet), packet.from, 'a mark with a long label')
    },
  ])
  const { shapes, targets } = diagramAtEnd(model).sketch
  const { box: mark } = targets.find(({ label }) => label.startsWith('a mark'))
  const { box: span } = shapes.find(({ radius }) => radius === 8)
  const beyond = span.x + span.width - (mark.x + mark.width)
  expect(beyond > -4).toBe(isEnclosed)
  // It ends with the mark or with the arrival, whichever is drawn further right.
  const tip = Number(/L([\d.]+)/.exec(targets.find(({ type }) => type === 'message').path)[1])
  expect(span.x + span.width - Math.max(tip, mark.x + mark.width)).toBeLessThan(4)
})

test('a multicast stops at a partition, and reaches the lanes before it', async () => {
  const interventions = [{ time: 0, action: 'cut', target: 'cable', amount: 115 }]
  const model = await loadLessonModel(
    trial(libraryDocument('ordered-multicast'), { interventions, parameters: { lossPercent: 0 } }),
  )
  const data = model.items.all.find(({ label }) => label.startsWith('DATA #1'))
  expect(data.arrivals.filter(({ lost }) => lost)).toHaveLength(3)
  const cursor = model.trace.cursorAfter(data.end)
  const { sketch } = sceneOf([{ model, cursor }], undefined, SIZES[0]).at(-1)
  const partition = sketch.shapes.find(({ stroke, weight }) => stroke === 'loss' && weight === 3)
  const tips = (path) => [...path.matchAll(/L[\d.]+ ([\d.]+)/g)].map(([, y]) => Number(y))
  const ends = tips(sketch.targets.find(({ label }) => label === data.label).path)
  expect(ends).toHaveLength(2)
  // The sign for "cut off" stands just before the line.
  const gap = tips(partition.d)[0] - Math.max(...ends)
  expect(gap).toBeGreaterThan(0)
  expect(gap).toBeLessThanOrEqual(11)
})

test('a Gantt bar that is too short for its label has it underneath', () => {
  const bars = [
    { from: 0, to: 10, label: 'request' },
    { from: 10, to: 1000, label: 'work' },
  ]
  const figure = { type: 'gantt', title: 'Chart', from: 0, to: 1000, rows: [{ label: 'A', bars }] }
  const model = buildLessonModel(trial(exchange(1)), [
    (lesson) => lesson.figure('chart', () => figure),
  ])
  const texts = textsOf(diagramAtEnd(model, { figures: ['chart'] }))
  const y = (label) => texts.find(({ text }) => text === label).at[1]
  expect(y('request')).toBeGreaterThan(y('work') + 20)
})

test('stations at one place share a label in the space-time diagram', async () => {
  const model = await loadLessonModel(
    trial(libraryDocument('ethernet-under-load'), { parameters: { runMs: 20 } }),
  )
  const texts = textsOf(diagramAtEnd(model)).map(({ text }) => text)
  expect(texts).toEqual(expect.arrayContaining(['S1–S6', 'S19–S24']))
})

test('a comparison shows every lane of both runs', async () => {
  const model = await modelOf('ordered-multicast')
  const run = { model, cursor: cursorAt(model, 30), title: 'Run' }
  const diagrams = sceneOf([run, run], { to: run.cursor, figures: ['sequence'] }, SIZES[0]).filter(
    ({ name }) => name.endsWith('diagram'),
  )
  const lanes = diagrams.map(
    (panel) => textsOf(panel).filter(({ text }) => /^R\d$/.test(text)).length,
  )
  expect(lanes).toEqual([5, 5])
})

test.each(FIGURES)('$title: is legible, described and can be highlighted', (figure) => {
  const model = buildLessonModel(trial(exchange(1)), [
    (lesson) => lesson.figure('sample', () => figure),
  ])
  const cursor = cursorAt(model, model.events.length)
  for (const size of SIZES) {
    const panels = sceneOf(
      [{ model, cursor }],
      { to: cursor, figures: ['sample'], highlight: ['T2'] },
      size,
    )
    expect(panels.flatMap(problems)).toEqual([])
    expect(highlighted(panels)).toContain('T2')
    expect(wordsOfSketch(panels.at(-1).sketch)).toContain('T2')
  }
})

test('a step’s diagram is enlarged only while its labels have room', async () => {
  const model = await modelOf('two-phase-commit')
  const scaleUpTo = (position, size) => {
    const to = cursorAt(model, position)
    const step = { to, first: cursorAt(model, 0), figures: ['sequence'], show: { cards: false } }
    return sceneOf([{ model, cursor: to }], step, size).at(-1).scale
  }
  expect(scaleUpTo(3, SIZES[0])).toBeGreaterThan(1.2)
  expect(scaleUpTo(model.events.length, SIZES[0])).toBeLessThan(scaleUpTo(3, SIZES[0]))
  expect(scaleUpTo(3, SIZES[2])).toBe(1)
})
