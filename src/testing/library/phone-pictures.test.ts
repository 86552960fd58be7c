// @slow
// A narrow picture must not say something else than a wide one.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { slideOf } from './lesson-pages.ts'
import { problemsOfPhoneChoices } from './phone-part-requirements.ts'
import { phonePanels } from './slides.ts'

const shapesOf = async (lesson, step) =>
  phonePanels(await slideOf(lesson, step), { width: 390, height: 328 }).flatMap(
    ({ sketch }) => sketch.shapes,
  )
const textsOf = async (lesson, step) =>
  (await shapesOf(lesson, step)).flatMap(({ text }) => text ?? [])

test.each([
  ['host-selection', 'taken'],
  ['host-selection', 'five-multicast'],
  ['processor-pool', 'shared'],
])('in %s, %s, no arrow is drawn across another machine', async (lesson, step) => {
  const shapes = await shapesOf(lesson, step)
  // Only such a stretch of an arrow is faint.
  expect(shapes.filter(({ type, opacity }) => type === 'path' && opacity < 1)).toEqual([])
})

test('equal messages lose their numbers before a label lies on another arrow', async () => {
  expect(await textsOf('host-selection', 'five-multicast')).toEqual(
    expect.arrayContaining(['REFUSED', 'STARTED']),
  )
})

test('a wait that continues below states its duration once', async () => {
  const slide = await slideOf('sweep-after-crash', 'sweep')
  const [run] = slide.runs
  const [probing] = run.step.waits
  // A second wait makes the diagram too long for one row.
  const idle = { lane: 'B', from: { kind: 'crash' }, to: probing.from }
  const runs = [{ ...run, step: { ...run.step, waits: [idle, probing] } }]
  const waits = phonePanels({ ...slide, runs }, { width: 390, height: 328 })
    .flatMap(({ sketch }) => sketch.shapes.map(({ text }) => text))
    .filter((text) => /^wait/.test(text))
  expect(waits).toEqual(['waited 1.75 s', 'waiting', 'waited 802 ms'])
})

test('a narrow bar between two others keeps its label', async () => {
  expect(await textsOf('job-as-a-group', 'resume')).toContain('suspended')
})

test('“cut off” does not follow the label of the message that arrives', async () => {
  const shapes = await shapesOf('primary-backup', 'silence')
  const pings = shapes.filter(({ text }) => text === 'PING(1)').map(({ box }) => box)
  const [, arrived] = pings
  expect(pings).toHaveLength(4)
  const following = shapes.filter(
    ({ text, box }) => text === 'cut off' && box.x < arrived.x + arrived.width + arrived.height,
  )
  expect(following).toEqual([])
})

test('a choice that leaves out what a sentence points at is found', async () => {
  const lesson = libraryDocument('two-phase-commit')
  const wrong = { yes: 'figures', instant: 'machines' }
  const story = lesson.story.map((step) =>
    step.id in wrong ? { ...step, onPhone: wrong[step.id] } : step,
  )
  expect(await problemsOfPhoneChoices({ ...lesson, story })).toMatchObject({
    // The first is lit only on the way, between two ties.
    yes: ['“P*: Log” is not among the figures', '“C: Votes” is not among the figures'],
    instant: ['“log COMMIT” is not among the machines'],
  })
})
