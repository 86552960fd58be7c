// @slow
import { expect, test } from 'vitest'
import { recordsOf } from '../../../analysis/api.ts'
import { rowOf } from '../../../analysis/lesson/row-of.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { at, typed } from '../../../testing/shell/session.ts'
import { loadLessonModel } from '../../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../../ui/drawing/picture/scene.ts'
import { timelineScenes } from '../../../ui/views/timeline/scene.ts'
import { captionAt } from './captions.ts'
import { commandTopic } from './work.ts'

const SIZE = { width: 950, height: 340 }

const modelOf = (interventions, parameters = {}) =>
  loadLessonModel(
    trial(libraryDocument('whole-system'), {
      parameters: { tour: 'off', pool: 4, ...parameters },
      interventions,
      horizonNs: 4e9,
    }),
  )

// W1 and W2 share P2. W1's older job moves past the crashed P3 to P4, where its newer one runs.
const model = await modelOf([
  typed(0.039, 'primes 900000 @ P2 &'),
  typed(0.2, 'primes 800000 @ P4 &'),
  typed(0.4, 'primes 700000 @ P2 &', 'W2'),
  at(0.5, 'crash', 'P3'),
  typed(0.6, 'migrate %1 P4'),
  at(2, 'crash', 'P2'),
])
const { trace } = model
const [begun, frozen, thawed] = recordsOf(trace, ['migrationBegun', 'guestFrozen', 'guestThawed'])
const notice = recordsOf(trace, ['textShown']).find(({ output }) => output.includes('Exit'))

function drawnAt(time, figure, show = {}) {
  const cursor = { time, ordinal: -1 }
  const panels = sceneOf([{ model, cursor }], { to: cursor, figures: [figure], show }, SIZE)
  return panels.flatMap(({ sketch }) => sketch.drawn)
}

function timelineOf(shown, timeRange) {
  const runs = [{ model: shown, cursor: { time: timeRange.to, ordinal: -1 } }]
  return timelineScenes()(runs, SIZE, { tab: 'timeline', timeRange, unfolded: [] }).panels[0]
}

function screenAt({ cards }, host, prefix) {
  const card = cards.find(({ name }) => name === host)
  return latest(rowOf(card, 'Output').history, prefix).chips[0].text
}

test('on a shared processor, Messages names both programs, and the one that is frozen', () => {
  const barsAt = ({ time, index }) =>
    drawnAt(time, 'sequence')
      .find(({ type }) => type === 'diagram')
      .slots.map(({ item }) => item)
      .filter((item) => item.type === 'span' && item.node.name === 'P2')
      .filter((item) => item.at <= index && index < item.end)
      .map(({ label }) => label)
  expect([begun, frozen, thawed].map(barsAt)).toEqual([
    ['W1: primes; W2: primes'],
    ['W1: primes 900000 frozen; W2: primes'],
    ['W2: primes'],
  ])
})

test('Messages names two programs of one user on one processor, and counts three', async () => {
  const lines = ['primes 900000', 'sleep 9', 'sleep 8'].map((line, i) =>
    typed(0.1 + i, `${line} @ P2 &`),
  )
  const alone = await modelOf(lines)
  const labelAt = (time) => {
    const cursor = { time, ordinal: -1 }
    const index = alone.trace.firstAt(time) - 1
    return sceneOf([{ model: alone, cursor }], { to: cursor, figures: ['sequence'] }, SIZE)
      .flatMap(({ sketch }) => sketch.drawn)
      .find(({ type }) => type === 'diagram')
      .slots.map(({ item }) => item)
      .filter(({ type, node, end }) => type === 'span' && node.name === 'P2' && index < end)
      .map(({ label }) => label)
  }
  expect([1e9, 2e9, 3e9].map(labelAt)).toEqual([['primes'], ['primes; sleep 9'], ['3 programs']])
})

test('beside the loss of another program, the caption names the one that continues', () => {
  expect(captionAt(model, trace.firstAt(notice.time + 1e8))).toBe(
    '“primes 900000” continues on P4, still in the process group of W1’s job 1. P3 and P2 are down.',
  )
})

test('a workstation’s screen shows that its background job has ended', () => {
  expect(screenAt(model, 'W2', notice.index + 1)).toMatch(/^\[1\] Exit/)
})

test('the head of an arrow that passes a bar lies in its receiver’s row', () => {
  const { sketch, rows } = timelineOf(model, { from: begun.time, to: frozen.time })
  const { y, height } = rows.find(({ name }) => name === 'P4')
  const pages = model.unfolded.all.filter(
    ({ label, end }) => label === 'PAGE' && end < frozen.index,
  )
  const tips = pages.flatMap(({ arrivals }) => sketch.tips.get(arrivals[0].at)?.[1] ?? [])
  expect(tips.length).toBeGreaterThan(0)
  const HEAD = 7
  expect(Math.min(...tips) - HEAD).toBeGreaterThanOrEqual(y - height / 2)
})

test('inside a migration, the job that moves has the outline', () => {
  const { command } = recordsOf(trace, ['commandBegun']).find(({ line }) => /^migrate/.test(line))
  const drawn = drawnAt(begun.time, 'topology', { topic: commandTopic(command) })
  expect(drawn.flatMap(({ text = '' }) => (/job .*”: /.test(text) ? text : []))).toEqual([
    'W1’s job 1 “primes 900000 @ P2 &”: W1, P2',
  ])
})

test('among other users, a line that leaves a job in the background has started it', async () => {
  const lines = [typed(0.039, 'primes 900000 @ P2 &'), typed(1.5, 'ps')]
  const busy = await modelOf(lines, { workstations: 4, otherUsers: 'brief' })
  const { targets } = timelineOf(busy, { from: 0, to: 3e9 }).sketch
  expect(targets.flatMap(({ bar, label }) => (bar?.owner === 'W1' ? label : []))).toEqual([
    'primes 900000 @ P2 & · started',
    'ps · done',
  ])
  expect(screenAt(busy, 'W1', busy.trace.firstAt(1e9))).toBe('✓ started')
})
