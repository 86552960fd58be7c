import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { exchange, trial } from '../../testing/runs/trial.ts'
import { buildLessonModel } from './build.ts'
import { describeItem } from './events.ts'
import { Highlights } from './highlights.ts'
import { cursorAt, positionAt } from './position.ts'
import { labelAt } from './repeats.ts'
import { Intervals, latest } from './sorted.ts'

const lostReply = trial(libraryDocument('lost-reply'))
const commit = trial(libraryDocument('two-phase-commit'))
const sentences = (model) => model.items.all.map((item) => describeItem(item, NONE))

test('a run without a description shows loss, timeout, retransmission and variables', () => {
  const model = buildLessonModel(lostReply, [])
  expect(sentences(model).slice(2)).toEqual([
    'A sends ADD to S. ADD reaches S.',
    'S sends OK to A. OK does not reach A.',
    'A: timeout.',
    'A resends ADD to S. ADD reaches S.',
    'S: duplicate.',
    'S resends OK to A. OK reaches A.',
  ])
  expect(model.cards[1].rows[0].history.map(({ chips }) => chips)).toEqual([['100'], ['105']])
})

test('a hidden message is still shown if the user drops it', () => {
  const model = buildLessonModel(lostReply, [(lesson) => lesson.nameMessages(() => null)])
  expect(sentences(model)).toEqual(['S sends OK to A. OK does not reach A.', 'A: timeout.'])
})

test('a unicast that is broadcast to find its destination has one arrow', () => {
  const updates = buildLessonModel(commit, []).traffic.all.filter(({ label }) => label === 'UPDATE')
  expect(updates.map(({ arrivals }) => arrivals.map(({ to }) => to.name))).toEqual([
    ['P1'],
    ['P2'],
    ['P3'],
  ])
})

test('a process with its own lane shows local messages', () => {
  const model = buildLessonModel(commit, [(lesson) => lesson.node('C.client', { name: 'Client' })])
  expect(sentences(model)[0]).toMatch(/^Client sends BEGIN.* to C\./)
})

test('repeats collapse and count only what has happened', () => {
  const { all } = buildLessonModel(trial(exchange(20)), []).items
  expect(all).toHaveLength(2)
  expect(labelAt(all[1], NONE)).toBe('OK × 20')
  expect(labelAt(all[1], all[1].repeats[6].at)).toBe('OK × 6')
})

test('a crash ends spans and clears rows unless they are durable', () => {
  const run = trial(exchange(9), { interventions: [{ action: 'crash', target: 'S', time: 5e6 }] })
  const describe = (lesson) => {
    lesson.row(0, 'S', 'Cache', ['x'])
    lesson.row(0, 'S', 'Log', ['y'], { durable: true })
    lesson.span(1, undefined, 'S', 'serving')
  }
  const { cards, items } = buildLessonModel(run, [describe])
  expect(latest(cards[1].statuses, run.trace.length).text).toBe('crashed')
  expect(cards[1].rows.slice(0, 2).map(({ history }) => history.at(-1).chips)).toEqual([[], ['y']])
  expect(run.trace.time(items.all[0].end)).toBe(5e6)
})

test('every event has a cursor of its own', () => {
  const model = buildLessonModel(commit, [])
  const positions = model.events.map((_, i) => i + 1)
  expect(positions.map((position) => positionAt(model, cursorAt(model, position)))).toEqual(
    positions,
  )
})

test('a pattern that names machines does not match labels', () => {
  const highlights = new Highlights(['P*', 'P2: YES'], buildLessonModel(commit, []))
  expect(highlights.ofName('P1')).toEqual(['P*'])
  expect(highlights.of('PREPARE', 'C')).toEqual([])
  expect(['P1', 'P2'].map((owner) => highlights.of('YES', owner))).toEqual([[], ['P2: YES']])
})

test('an interval that began long ago is found', () => {
  const all = Array.from({ length: 500 }, (_, at) => ({ at, end: at === 63 ? NONE : at + 1 }))
  expect(new Intervals(all).overlapping(400, 401, 9).map(({ at }) => at)).toEqual([63, 399, 400])
})
