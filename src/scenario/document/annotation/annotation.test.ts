// @slow
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { lecturePart } from '../../../sharing/links/lecture.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../../sharing/links/state.ts'
import { lessonOfDraft } from '../../../sharing/upgrade/draft-steps.ts'
import { command } from '../../../testing/runs/command.ts'
import { library, libraryDocument } from '../../registry/catalogue.ts'
import { defaultInputs, runScenario } from '../../runner/run.ts'
import { namedInputs, takeawayPicture } from '../story/pictures.ts'
import { applyAnnotation, testOf } from './annotation.ts'
import { applyFinishedParts } from './unfinished-steps.ts'

const base = libraryDocument('two-phase-commit')
const crash = { time: 120e6, action: 'crash', target: 'C' }
const run = { switches: { participants: 2 }, seed: 7, interventions: [crash] }
const question = {
  text: 'What do they do?',
  metric: 'participantState',
  choices: [
    { text: 'Wait', is: '=', value: 'in-doubt' },
    { text: 'Decide', is: '!=', value: 'in-doubt' },
  ],
  because: '',
}
const step = { time: 121e6, title: '', text: 'C has crashed.' }
const lesson = { title: 'Blocking', steps: [{ ...step, question }], takeaway: '', run }
const place = { cursor: { time: 0, ordinal: 0 }, selection: null, view: USUAL_VIEW }
const stateOf = (more) => ({ inputs: defaultInputs(base), ...place, ...more })

test('a lesson opens with the run that its author saw', async () => {
  const seen = runScenario(
    base,
    { ...defaultInputs(base), ...run, parameters: run.switches },
    { level: 'everything' },
  )
  const { document } = applyAnnotation(base, lesson)
  const link = encodeLink(stateOf({ inputs: defaultInputs(document), annotation: lesson }))
  const opened = JSON.parse((await command('run', '--link', link)).out)
  expect(opened).toMatchObject({ records: seen.records, metrics: seen.metrics, missingBeats: [] })
  expect(opened.metrics.participantState).toBe('in-doubt')
  expect(link.length, 'only the differences').toBeLessThan(600)
})

test('every library scenario can be annotated', () => {
  const plain = { title: '', steps: [{ ...step, time: 0 }], takeaway: 'The end.' }
  const refused = library.flatMap((document) => {
    const load = applyAnnotation(document, {
      ...plain,
      run: { switches: {}, seed: 1, interventions: [] },
    })
    return load.ok ? [] : `${document.id}: ${load.sentence}`
  })
  expect(refused).toEqual([])
})

const asking = (changes) => [{ ...step, question: { ...question, ...changes } }]
const { metric: _, ...unmarked } = question
const numbers = (...choices) => asking({ metric: 'forcedWrites', choices })

test.each([
  [[], 'The lesson has no step yet.'],
  [asking({ text: '' }), 'Step 1: type the question'],
  [[{ ...step, question: unmarked }], 'Step 1: mark exactly one choice as correct'],
  [[{ ...step, question: { ...unmarked, invariant: 'agreement' } }], /choice 1 must test whether/],
  [[{ ...step, question: { ...unmarked, variable: 'X.node/n' } }], /^Step 1: variable: .*"X"/],
  [asking({ variable: 'C.node/n' }), 'give only one of metric and variable'],
  [asking({ until: 0 }), 'Step 1: the answer is read before the question is asked'],
  [[{ ...step, text: '{metric:nothing}' }], /^Step 1: .*not among the metrics/],
  [
    numbers({ text: 'a', is: '<', value: 'few' }, { text: 'b', is: '=', value: '3' }),
    'Step 1, choice 1: “few” is not a number',
  ],
  [
    numbers({ text: 'a', is: '<=', value: '3' }, { text: 'b', is: '>=', value: '3' }),
    'Step 1: choice 1 and choice 2 can both be right',
  ],
  [[{ ...step, ties: [{ sentence: 0, time: 2 * step.time }] }], 'tied to an event after the step'],
  [Array(13).fill(asking({})[0]), 'Step 13: a lesson has at most 12 questions'],
])('a mistake is named in the form’s terms, and costs no step: %#', (steps, sentence) => {
  expect(applyAnnotation(base, { ...lesson, steps }).sentence).toMatch(sentence)
  if (steps.length === 0) return
  const { document, problems } = applyFinishedParts(base, { ...lesson, steps })
  expect(document.story.map(({ text }) => text.replace('\u2060', ''))).toEqual(
    steps.map(({ text }) => text),
  )
  expect(problems.filter(Boolean)).toEqual([problems.at(-1)])
})

test.each([
  [' 3 ', 3],
  ['2,5', 2.5],
  ['0,125', 0.125],
  ['1,500', 1500],
  ['in-doubt', 'in-doubt'],
])('the typed value “%s”', (value, read) => expect(testOf({ is: '=', value }).value).toBe(read))

test('a challenge keeps its author’s parameters, but not the faults', () => {
  const challenge = {
    goal: 'Block.',
    hint: '',
    faults: 1,
    actions: ['crash'],
    metric: 'participantState',
    is: '=',
    value: 'in-doubt',
  }
  const { document } = applyAnnotation(base, { ...lesson, challenge })
  const { metrics } = runScenario(document, defaultInputs(document), { level: 'nothing' })
  expect(metrics).toMatchObject({ participantState: 'committed', forcedWrites: 5 })
  expect(document.challenges.map(({ goal }) => goal)).toEqual(['Block.'])
})

test('any annotation and lecture survive their link', async () => {
  const text = (maxLength) =>
    fc.string({ unit: 'grapheme', maxLength }).filter((each) => each.length <= maxLength)
  const steps = fc.array(
    fc.record(
      { time: fc.maxSafeNat(), title: text(20), text: text(100) },
      { noNullPrototype: true },
    ),
    { maxLength: 5 },
  )
  await fc.assert(
    fc.property(text(20), steps, fc.boolean(), fc.boolean(), (title, its, isDraft, inLecture) => {
      const annotation = { title, steps: its, takeaway: '', ...(isDraft ? {} : { run }) }
      const own = encodeLink(stateOf({ annotation }))
      const lecture = { title, lessons: [lecturePart('One', own)], index: 0 }
      const state = stateOf({ annotation, ...(inLecture ? { lecture, challenge: 'a-1' } : {}) })
      expect(decodeLink(encodeLink(state))).toEqual({ ok: true, state })
    }),
    { seed: 32, numRuns: 150 },
  )
})

test('a lecture holds a link that is longer than one text may be', () => {
  const link = Array.from({ length: 2500 }, (_, i) => (i * 7919).toString(36)).join('')
  const lecture = { title: '', lessons: [lecturePart('Long', link)], index: 0 }
  const decoded = decodeLink(encodeLink(stateOf({ lecture })))
  expect(decoded.state.lecture.lessons[0].link.join('')).toBe(link)
  expect(decodeLink(encodeLink(stateOf({ lecture: { ...lecture, index: 1 } }))).ok).toBe(false)
})

test('the steps of a lesson with several runs keep their runs and pictures', () => {
  const usual = defaultInputs(base)
  const crashed = { ...usual, interventions: [crash] }
  const second = { ...step, question, from: 50e6, machines: 'C, P1', compare: 0 }
  const runs = [{ title: '', switches: {}, seed: 1, interventions: [] }]
  const steps = [{ ...step, run: 0 }, second]
  const draft = { title: '', steps, runs, takeaway: 'It blocks.', takeawayStep: 1 }
  const annotation = lessonOfDraft(base, draft, crashed)
  const { state } = decodeLink(encodeLink(stateOf({ annotation })))
  const { document } = applyAnnotation(base, state.annotation)
  expect(document.story.map(({ run }) => namedInputs(document, run))).toEqual([usual, crashed])
  expect(takeawayPicture(document)).toMatchObject({
    run: 'run-2',
    from: { ms: 50 },
    show: { machines: ['C', 'P1'] },
    compare: { run: 'run-1' },
  })
})
