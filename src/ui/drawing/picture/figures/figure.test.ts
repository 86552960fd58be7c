import { expect, test } from 'vitest'
import { buildLessonModel } from '../../../../analysis/lesson/build.ts'
import { cursorAt } from '../../../../analysis/lesson/position.ts'
import { planPlot, plotRequests } from '../../../../many-runs/lab/plot-plan.ts'
import { keyOf } from '../../../../many-runs/lab/run-request.ts'
import { failedResult } from '../../../../many-runs/lab/run-result.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { slideProblems } from '../../../../testing/library/slides.ts'
import { wordsOfSketch } from '../../../../testing/pictures/sketch-words.ts'
import { exchange, trial } from '../../../../testing/runs/trial.ts'
import { FIGURES } from '../../../../testing/samples/lesson-figures.ts'
import { sceneOf } from '../scene.ts'
import { onSharedAxes } from './shared-axes.ts'
import { sweepFigure } from './sweep-figure.ts'

const model = buildLessonModel(trial(exchange(1)), [])
const cursor = cursorAt(model, model.events.length)
const step = { to: cursor, figures: ['sample'], show: { cards: false } }
const runOf = (figure) => ({ model, cursor, step, plots: new Map([['sample', figure]]) })
const sceneWith = (figures, width = 840, height = 600) =>
  sceneOf(figures.map(runOf), undefined, { width, height })
const sample = (name) => FIGURES.find(({ title }) => title === name)

test.each(FIGURES)(
  '$title: fits alone, in a third of the width, at half height and on a phone',
  (figure) => {
    for (const [width, height] of [
      [840, 600],
      [290, 420],
      [840, 270],
      [420, 270],
    ])
      expect(
        slideProblems({ runs: [] }, sceneWith([figure], width, height)),
        `${width} × ${height}`,
      ).toEqual([])
  },
)

test('a small figure is magnified, and one that cannot be read is reported', () => {
  expect(sceneWith([sample('Quorums')])[0].scale).toBe(2)
  const [{ sketch }] = sceneWith([{ type: 'code', title: 'Long', lines: Array(60).fill('skip') }])
  expect(sketch.problems).toEqual(['figure too large for its panel: "Long"'])
})

test('a time axis with an origin counts from zero', () => {
  const rows = [{ label: 'A', bars: [] }]
  const chart = { type: 'gantt', title: 'Call', origin: 250e3, from: 250e3, to: 1250e3, rows }
  const texts = sceneWith([chart])[0].sketch.shapes.flatMap(({ text }) => text ?? [])
  expect(texts.filter((text) => text.endsWith('µs')).slice(0, 2)).toEqual(['+0 µs', '+200 µs'])
})

test('a table says how many rows it leaves out', () => {
  const [{ sketch }] = sceneWith([sample('Table')])
  expect(sketch.shapes.map(({ text }) => text).join()).toMatch(/\d+ of 40 rows/)
})

test('a cell keeps its identity as it moves through a queue', () => {
  const [a, b] = ['a', 'b'].map((id) => ({ id, text: id }))
  const placeOfB = (cells) =>
    sceneWith([{ type: 'slots', title: 'Queue', rows: [{ cells }] }])[0].sketch.shapes.find(
      ({ id }) => id === 'b',
    ).box.x
  expect(placeOfB([b, ''])).toBeLessThan(placeOfB([a, b]))
})

test('the bars of two runs have one scale', () => {
  const bars = (value) => ({
    type: 'bars',
    title: 'Cost',
    unit: 'ms',
    rows: [{ label: 'A', parts: [{ value }] }],
  })
  const [short, long] = sceneWith([bars(10), bars(40)]).map(
    ({ sketch, scale }) => scale * sketch.shapes.find(({ id }) => id?.startsWith('bar')).box.width,
  )
  expect(long / short).toBeCloseTo(4)
})

test('plots and Gantt charts take the extent of the larger run', () => {
  const [plot, gantt] = [sample('Plot'), sample('Gantt chart')]
  const larger = { ...plot, series: [{ label: 'A', points: [[30, 50]] }] }
  expect(onSharedAxes(plot, larger)).toMatchObject({ x: { max: 30 }, y: { max: 50 } })
  expect(onSharedAxes(gantt, { ...gantt, from: 1e6, to: 6e6 })).toMatchObject({ from: 0, to: 5e6 })
})

test('a sweep is drawn as the means of its first metric, or else says why it failed', () => {
  const plan = planPlot(libraryDocument('pipeline'), 'buffers', 3)
  const resultsOf = (result) =>
    new Map(plotRequests(plan).map((each) => [keyOf(each), result(each)]))
  const { series } = sweepFigure(
    plan,
    resultsOf(({ seed }) => ({ metrics: { [plan.metrics[0].name]: seed }, failures: [] })),
  )
  expect(series[0].points).toEqual(plan.lines[0].sweeps[0].values.map((x) => [x, 2]))
  expect(
    sweepFigure(
      plan,
      resultsOf(() => failedResult('refused', 'It failed.')),
    ).fields[0].text,
  ).toBe('It failed.')
})

test('compared Gantt charts have one type size', () => {
  const gantt = sample('Gantt chart')
  const rows = (length) => Array.from({ length }, (_, i) => ({ label: `P${i}`, bars: [] }))
  const [few, many] = sceneWith([1, 5].map((length) => ({ ...gantt, rows: rows(length) })))
  expect(few.scale).toBe(many.scale)
})

test('a marker’s line is interrupted where it would cross a label', () => {
  const [{ sketch }] = sceneWith([
    {
      type: 'bars',
      title: 'Cost',
      unit: 'ms',
      markers: [{ at: 5, label: 'limit' }],
      rows: [{ label: 'A', parts: [{ value: 10, label: 'work' }] }],
    },
  ])
  const { box } = sketch.shapes.find(({ text }) => text === 'work: 10')
  const [above, below] = sketch.shapes
    .filter(({ d, dashed }) => d && dashed)
    .map(({ d }) => d.match(/[\d.]+/g).map(Number))
  expect(above[3]).toBeLessThan(box.y)
  expect(below[1]).toBeGreaterThan(box.y + box.height)
})

test('a wide figure takes the width that its neighbour can spare', () => {
  const code = (line) => ({ type: 'code', title: 'Code', lines: [line] })
  const plots = new Map([
    ['wide', code('x'.repeat(36))],
    ['narrow', code('x')],
  ])
  const run = { model, cursor, step: { ...step, figures: [...plots.keys()] }, plots }
  const [wide, narrow] = sceneOf([run], undefined, { width: 840, height: 600 })
  expect(narrow.x).toBeGreaterThan(420)
  expect(wide.scale).toBeGreaterThan(1)
})

test('a diagram of events says which lie before a cut, and which messages have not arrived', () => {
  const [{ sketch }] = sceneWith([sample('A cut')])
  expect(wordsOfSketch(sketch)).toContain(
    'Arrow from a 1 on T1 to c 2 on T2: $10. Arrow from event 1 on T2 to T3, where it has not arrived (dashed). The region “snapshot” covers: up to a 1 on T1; up to event 1 on T2; nothing on T3.',
  )
})

test('a ring places identifiers clockwise from the top, and keys outside their nodes', () => {
  const [{ sketch }] = sceneWith([sample('Identifiers')])
  const [top, right, bottom, left, below] = ['T2', 'N4', 'N8', 'N12', 'K8'].map(
    (name) => sketch.shapes.find(({ text }) => text === name).at,
  )
  const radius = (right[0] - left[0]) / 2
  expect(radius).toBeGreaterThan(0)
  expect(bottom[1] - right[1]).toBeCloseTo(radius)
  expect(top[1]).toBeLessThan(right[1] - radius)
  expect(below[1]).toBeGreaterThan(bottom[1])
  expect(wordsOfSketch(sketch)).toContain(
    'Clockwise: T2, N4, K8, N8, N12. A thick arc runs clockwise from 12 to 4. Arrow from N4 to N8: +4.',
  )
})

test.each([
  ['moving', 'in transit'],
  ['cut', 'cut off'],
])('an edge that is %s ends before its receiver, and is described as %s', (flag, words) => {
  const nodes = [0, 1].map((x) => ({ id: `N${x}`, at: [x, 0] }))
  const [short, delivered] = [true, false].map((isSet) => {
    const edges = [{ from: 'N0', to: 'N1', [flag]: isSet }]
    const [{ sketch }] = sceneWith([{ type: 'graph', title: 'Message', nodes, edges }])
    const [shaft, head] = sketch.shapes.filter(({ id }) => id === 'edge N0 N1')
    return {
      dashed: shaft.dashed,
      tip: Number.parseFloat(head.d.slice(1)),
      words: wordsOfSketch(sketch),
    }
  })
  expect(Boolean(short.dashed)).toBe(flag === 'moving')
  expect(short.tip).toBeLessThan(delivered.tip - 20)
  expect(short.words).toContain(`N0 to N1 (${words})`)
})

test.each(['table', 'slots'])(
  'a cell stays in place while its %s figure grows within a step',
  (type) => {
    const source = ({ time }) => {
      const row =
        time < cursor.time
          ? { label: 'A', cells: ['x'] }
          : { label: 'A leader', cells: ['x', 'longer'] }
      return { type, title: 'Log', rows: [row] }
    }
    const growing = { ...model, figures: new Map([['sample', source]]) }
    const [early, late] = [cursorAt(model, 1), cursor].map((at) => {
      const [panel] = sceneOf([{ model: growing, cursor: at, step }], undefined, {
        width: 840,
        height: 600,
      })
      return panel.sketch.shapes.filter(({ text }) => text === 'x' || text === 'longer')
    })
    expect([early.length, late.length]).toEqual([1, 2])
    expect(early[0].box).toEqual(late[0].box)
  },
)

const textsOf = (figure) => {
  const [{ sketch, scale }] = sceneWith([figure])
  return new Map(
    sketch.shapes
      .filter((shape) => shape.type === 'text')
      .map(({ text, at }) => [text, at.map((each) => each * scale)]),
  )
}

test('steady lanes stay in place when a cut appears', () => {
  const figure = {
    type: 'events',
    title: 'Run',
    steady: true,
    from: 0,
    to: 3,
    lanes: ['X', 'Y'],
    events: [],
    messages: [],
  }
  const cut = { ...figure, cuts: [{ label: 'cut', at: [1, 2] }] }
  expect(sceneWith([cut])[0].sketch.lanes).toEqual(sceneWith([figure])[0].sketch.lanes)
})

test('a listing with room for its markers stays in place when one appears', () => {
  const code = { type: 'code', title: 'Code', lines: ['skip'], longestMarker: 'thread 1' }
  const marked = { ...code, markers: [{ line: 0, label: 'thread 1' }] }
  expect(textsOf(marked).get('skip')[0]).toBe(textsOf(code).get('skip')[0])
})

test('a frame is named between the rows outside it and those inside', () => {
  const rows = [{ cells: ['out'] }, { cells: ['in'] }]
  const texts = textsOf({
    type: 'slots',
    title: 'Rows',
    rows,
    frame: { label: 'monitor', from: 1, to: 1 },
  })
  expect(['in', 'monitor', 'out'].sort((a, b) => texts.get(a)[1] - texts.get(b)[1])).toEqual([
    'out',
    'monitor',
    'in',
  ])
})

test('a chart with low rows keeps larger type in a low panel', () => {
  const rows = [...'WXYZ'].map((label) => ({ label, bars: [] }))
  const scaleOf = (rowHeight) =>
    sceneWith([{ type: 'gantt', title: 'Jobs', rowHeight, from: 0, to: 1e6, rows }], 840, 270)[0]
      .scale
  expect(scaleOf(26)).toBeGreaterThan(scaleOf(52))
})
