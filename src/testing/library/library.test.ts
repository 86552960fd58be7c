/** What every scenario of the library owes its readers, at the defaults. */
import { beforeAll, describe, expect, test } from 'vitest'
import { findRecord } from '../../analysis/matching.ts'
import { filled } from '../../analysis/placeholders.ts'
import { sentencesOf } from '../../analysis/sentences.ts'
import type {
  Comparator,
  Figure,
  PredictionTest,
  ScenarioDocument,
  StoryStep,
} from '../../document/document.ts'
import { HOST_LIMITS, loadDocument } from '../../document/load.ts'
import { toldStory } from '../../document/told.ts'
import { knownMiss } from '../../lab/figure-rows.ts'
import { library } from '../../registry/catalogue.ts'
import { derivedMetrics } from '../../runner/derive.ts'
import { known } from '../../runner/known.ts'
import { defaultInputs } from '../../runner/run.ts'
import { CHANGE } from '../../trace/fields.ts'
import { Kind } from '../../trace/kinds.ts'
import { NONE } from '../../trace/record.ts'
import type { ParameterValue, RunInputs } from '../../trace/run-inputs.ts'
import type { Trace } from '../../trace/trace.ts'
import { type Trial, trial } from '../trial.ts'
import { OTHER_ANSWERS } from './settings.ts'

type Metrics = Readonly<Record<string, ParameterValue | null>>

/** Tags that a build may fail on; counts of ours are exact. */
const GATED = ['F', 'V', '[SEED]', '[SRC]', '[ABS]', 'M+', '[MEM✓]', '[DER]', 'D']
/** What fits the story panel of a presentation. */
const TEXT_MAX = 360

function compare(left: ParameterValue, is: Comparator, right: ParameterValue, within = 0): boolean {
  if (typeof left !== typeof right) return is === '!='
  const apart = typeof left === 'number' && typeof right === 'number' ? Math.abs(left - right) : 0
  if (is === '=') return typeof left === 'number' ? apart <= within : left === right
  if (is === '!=') return typeof left === 'number' ? apart > within : left !== right
  if (is === '<') return left < right
  if (is === '<=') return left <= right
  return is === '>' ? left > right : left >= right
}

function holds(by: PredictionTest, metric: string, metrics: Metrics): boolean {
  const value = metrics[metric]
  if (value === null) return 'value' in by && by.is === '=' && by.value === 'none'
  if (value === undefined) return false
  if ('from' in by) return Number(value) >= by.from && Number(value) <= by.to
  if ('metric' in by) return compare(value, by.is, metrics[by.metric] as ParameterValue)
  return compare(value, by.is, by.value, by.within)
}

/** The choices of a prediction that hold. `switches` replace even those that the question fixes. */
function answers(document: ScenarioDocument, id: string, parameters = {}, seed = 1): string[] {
  const asked = document.predictions.find((each) => each.id === id)
  if (!asked) throw new Error(`There is no prediction ${id}.`)
  const inputs = {
    ...defaultInputs(document),
    seed,
    parameters: { ...asked.overrides, ...parameters },
    interventions: asked.interventions ?? [],
  }
  const { summary } = trial(document, inputs, 'nothing')
  const ofSweep = document.metrics.some(
    ({ name, kind }) => name === asked.metric && kind === 'sweep',
  )
  const metrics = { ...summary.metrics, ...(ofSweep ? derivedMetrics(document, inputs) : {}) }
  return asked.choices
    .filter((choice) => holds(choice.test, asked.metric, metrics))
    .map((choice) => choice.text)
}

/** The runs besides the default one that a reader is led to, each run when it is asked for. */
function* shownRuns({
  predictions,
  figures = [],
}: ScenarioDocument): Generator<Partial<RunInputs>> {
  for (const { overrides = {}, interventions = [] } of predictions)
    yield { parameters: overrides, interventions }
  for (const { when = {} } of figures) yield { parameters: when }
}

/** What of `wanted` none of these runs shows; `shows` takes out what one does. */
function missing(
  document: ScenarioDocument,
  wanted: Set<string>,
  shows: (run: Trial, wanted: Set<string>) => void,
  first: Trial,
): string[] {
  shows(first, wanted)
  for (const inputs of shownRuns(document)) {
    if (wanted.size === 0) break
    shows(trial(document, inputs), wanted)
  }
  return [...wanted]
}

const isGated = ({ tag }: Figure) => GATED.includes(tag.split(/[ ,†]/)[0] as string)

function lines(trace: Trace, before: number): string[] {
  const all: string[] = []
  for (let i = 0; i < trace.length && trace.time(i) < before; i++) {
    const { time, kind, entity, a, b, cause, because, span } = trace.at(i)
    all.push([time, kind, trace.nameOf(entity), a, b, cause, because, span].join(' '))
  }
  return all
}

/** The parameters by which every condition holds. */
function sideOf(
  { switches: parameters }: ScenarioDocument,
  when: StoryStep['when'] = [],
): Record<string, ParameterValue> {
  return Object.fromEntries(
    when.flatMap(({ switch: key, is, value }) => {
      if (is !== '!=') return [[key, value]]
      const its = parameters.find((each) => each.key === key)
      if (its?.kind !== 'choice' || its.default !== value) return []
      const other = its.values.find((each) => each.value !== value)
      return other ? [[key, other.value]] : []
    }),
  )
}

function figuresOf(
  { metrics: named, switches: parameters }: ScenarioDocument,
  metrics: Parameters<typeof filled>[1]['metrics'],
  turned: Record<string, ParameterValue>,
  text: string,
): string {
  return filled(text, { metrics, named, switches: parameters, turned })
}

describe.each(library.map((document) => [document.id, document] as const))('%s', (_, document) => {
  let run: Trial
  let trace: Trace
  let summary: Trial['summary']
  beforeAll(() => {
    run = trial(document)
    trace = run.trace
    summary = run.summary
  })

  test('loads, and names nothing that this build does not know', () => {
    const load = loadDocument(document, { hosts: HOST_LIMITS.library }, known())
    expect(load).toMatchObject({ ok: true })
  })

  test('ends by itself, keeps its promises and uses all its interventions', () => {
    expect(summary.endReason).toBe('timeMs' in document.until ? 'time' : 'quiescent')
    expect(summary.violations).toEqual([])
    expect(summary.didNotApply).toEqual([])
  })

  test('lights the lamp of every check that it names, here or where a question or a figure leads', () => {
    const unlit = missing(
      document,
      new Set(document.checks),
      ({ trace: its }, checks) => {
        for (let i = 0; i < its.length; i++)
          if (its.kind(i) === Kind.exercised) checks.delete(its.nameOf(its.entity(i)))
      },
      run,
    )
    expect(unlit).toEqual([])
  })

  test('gives every metric of a run a value, here or where a question or a figure leads', () => {
    const ofRun = document.metrics.filter(({ kind }) => kind === 'run').map(({ name }) => name)
    const unknown = missing(
      document,
      new Set(ofRun),
      ({ summary: { metrics } }, names) => {
        for (const name of names) if (metrics[name] !== null) names.delete(name)
      },
      run,
    )
    expect(unknown).toEqual([])
  })

  test('has steps that occur, in order of time', () => {
    const times = toldStory(document).map(({ id, at }) => {
      if ('ms' in at) return at.ms * 1e6
      const index = findRecord(trace, at)
      expect([id, index]).not.toContain(NONE)
      return trace.time(index)
    })
    expect(times).toEqual([...times].sort((x, y) => x - y))
    expect(times.length).toBeGreaterThanOrEqual(4)
  })

  test.each(document.story.map((step) => [step.id, step] as const))(
    'tells %s where it holds: it occurs, looks at things that are there, in few words',
    (id, { at, when, look = [], ...step }) => {
      const text = step.try ? `${step.text} ${step.try}` : step.text
      const parameters = sideOf(document, when)
      expect(toldStory(document, parameters).map((each) => each.id)).toContain(id)
      const its = trial(document, { parameters })
      if (!('ms' in at)) expect(findRecord(its.trace, at)).not.toBe(NONE)
      for (const name of look.filter((each) => each !== '*'))
        expect([name, its.trace.find(name)]).not.toContain(NONE)
      const words = figuresOf(document, its.summary.metrics, parameters, text)
      expect(words, words).not.toMatch(/[{}…]/)
      // A sentence without its figure would be left out.
      expect(sentencesOf(words), words).toHaveLength(sentencesOf(text).length)
      expect(words.length, words).toBeLessThanOrEqual(TEXT_MAX)
      expect(words.split('**').length % 2, words).toBe(1)
    },
  )

  test('has a story, with all its questions, on every side of its switches', () => {
    for (const { when } of document.story) {
      const told = toldStory(document, sideOf(document, when))
      expect(told.length).toBeGreaterThanOrEqual(4)
      for (const { id } of document.predictions) expect(told.map(({ ask }) => ask)).toContain(id)
    }
  })

  test('asks each prediction at one beat', () => {
    const asked = toldStory(document).flatMap(({ ask }) => (ask === undefined ? [] : [ask]))
    expect([...asked].sort()).toEqual(document.predictions.map(({ id }) => id).sort())
  })

  test.each(document.predictions.map(({ id }) => id))('has one right answer to %s', (id) => {
    expect(answers(document, id)).toHaveLength(1)
  })

  test.each((document.figures ?? []).map((each) => [each.metric, each.value, each] as const))(
    'reproduces %s = %d, where its source allows a gate',
    (metric, value, figure) => {
      const run = trial(document, { parameters: figure.when ?? {} }, 'nothing').summary
      const measured = Number(run.metrics[metric])
      const nearest = Math.min(Math.max(measured, value), figure.to ?? value)
      const apart = (Math.abs(measured - nearest) / (value || 1)) * 100
      expect(measured).not.toBeNaN()
      if (knownMiss(document, figure)) expect(apart).toBeGreaterThan(figure.tolerancePercent)
      else if (isGated(figure)) expect(apart).toBeLessThanOrEqual(figure.tolerancePercent ?? 0)
    },
  )

  test('is the same run for the same seed', () => {
    const again = trial(document)
    expect(again.summary).toEqual(summary)
    expect(lines(again.trace, Number.POSITIVE_INFINITY)).toEqual(
      lines(trace, Number.POSITIVE_INFINITY),
    )
  })

  test('is untouched before an intervention', () => {
    const time = trace.time(Math.floor(trace.length / 2))
    for (const what of [
      { time, action: 'crash', target: (run.setup.hosts[0] as { name: string }).name },
      { time, action: 'lose', target: '*' },
    ])
      expect(lines(trial(document, { interventions: [what] }).trace, time)).toEqual(
        lines(trace, time),
      )
  })

  test('can be played back: every change undoes the one before', () => {
    const state = new Map<string, number>()
    for (let i = 0; i < trace.length; i++) {
      if (trace.kind(i) < CHANGE) continue
      const key = `${trace.entity(i)} ${trace.kind(i)}`
      if (state.has(key)) expect(trace.a(i)).toBe(state.get(key))
      state.set(key, trace.b(i))
    }
  })
})

test.each(OTHER_ANSWERS)('$id: turning $parameters changes the answer to $prediction', (turned) => {
  const document = library.find(({ id }) => id === turned.id) as ScenarioDocument
  const usual = answers(document, turned.prediction)
  const now = answers(document, turned.prediction, turned.parameters, turned.seed)
  expect(now).toHaveLength(1)
  expect(now[0]).toMatch(turned.answer)
  expect(now).not.toEqual(usual)
})

test.each(library)(
  '$id: every question has parameters that change its answer',
  ({ id, predictions }) => {
    const covered = OTHER_ANSWERS.filter((each) => each.id === id).map((each) => each.prediction)
    expect(predictions.map((each) => each.id).filter((each) => !covered.includes(each))).toEqual([])
  },
)
