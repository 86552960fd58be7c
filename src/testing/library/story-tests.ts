/** A scenario's default run, story and questions. */
import { expect, test } from 'vitest'
import { fillKnownSentences } from '../../analysis/story/placeholders.ts'
import { sentencesOf } from '../../base/sentences.ts'
import type {
  Comparator,
  PredictionTest,
  ScenarioDocument,
  StoryStep,
} from '../../scenario/document/document.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { valuesOf } from '../../scenario/document/parameters.ts'
import { rulesOfRun } from '../../scenario/document/rules/rule-wording.ts'
import { activeSteps, breaksAssumption } from '../../scenario/document/story/active-steps.ts'
import { isComposed, runOfStep } from '../../scenario/document/story/pictures.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import { CHANGE } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { findRecord } from '../../simulation/trace/matching.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { ParameterValue, RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { type Trial, trial } from '../runs/trial.ts'
import { SETTINGS } from './all-settings.ts'
import { cachedDerivedMetrics, cachedSummary, cachedTrial } from './cached-runs.ts'
import { askedInputsOf, inputsOf } from './slides.ts'

type Metrics = Readonly<Record<string, ParameterValue | null>>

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
export function answers(
  document: ScenarioDocument,
  id: string,
  parameters = {},
  seed?: number,
): string[] {
  const asked = document.predictions.find((each) => each.id === id)
  if (!asked) throw new Error(`There is no prediction ${id}.`)
  const own = askedInputsOf(document, asked)
  const inputs = {
    ...defaultInputs(document),
    seed: seed ?? own.seed ?? 1,
    parameters: { ...own.parameters, ...parameters },
    interventions: own.interventions ?? [],
  }
  const read = [asked.metric, ...asked.choices.map(({ test: by }) => 'metric' in by && by.metric)]
  const isPair = document.metrics.some(({ name, pair }) => pair && read.includes(name))
  const summary = cachedSummary(document, inputs, { checks: false, derived: isPair })
  const ofSweep = document.metrics.some(
    ({ name, kind }) => name === asked.metric && kind === 'sweep',
  )
  const metrics = { ...summary.metrics, ...(ofSweep ? cachedDerivedMetrics(document, inputs) : {}) }
  return asked.choices
    .filter((choice) => holds(choice.test, asked.metric, metrics))
    .map((choice) => choice.text)
}

/** The runs besides the default one that a reader is led to, each run when it is asked for. */
function* shownRuns(document: ScenarioDocument): Generator<Partial<RunInputs>> {
  const { predictions, runs = [], figures = [] } = document
  for (const question of predictions) yield askedInputsOf(document, question)
  for (const { id } of runs) yield inputsOf(document, id)
  for (const { when = {} } of figures) yield { parameters: when }
}

/** What of `wanted` none of these runs shows; `shows` takes out what one does. */
function missing(
  document: ScenarioDocument,
  wanted: Set<string>,
  shows: (run: Trial, wanted: Set<string>) => void,
): string[] {
  shows(cachedTrial(document), wanted)
  for (const inputs of shownRuns(document)) {
    if (wanted.size === 0) break
    shows(cachedTrial(document, inputs), wanted)
  }
  return [...wanted]
}

/** The first record before this time in which two traces differ, or null. */
function firstDifference(one: Trace, other: Trace, before = Number.POSITIVE_INFINITY) {
  const recordOf = (trace: Trace, i: number) => {
    if (i >= trace.length || trace.time(i) >= before) return []
    const { time, kind, entity, a, b, cause, because, span } = trace.at(i)
    return [time, kind, trace.nameOf(entity), a, b, cause, because, span]
  }
  for (let i = 0; ; i++) {
    const [left, right] = [recordOf(one, i), recordOf(other, i)]
    if (left.length !== right.length || left.some((value, k) => !Object.is(value, right[k])))
      return [i, left, right]
    if (left.length === 0) return null
  }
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
  document: ScenarioDocument,
  metrics: Parameters<typeof fillKnownSentences>[1]['metrics'],
  turned: Record<string, ParameterValue>,
  text: string,
): string {
  const metricsOf = (id) => cachedTrial(document, inputsOf(document, id)).summary.metrics
  return fillKnownSentences(text, {
    metrics,
    metricsOf,
    named: document.metrics,
    switches: document.switches,
    turned,
    rules: rulesOfRun(document, valuesOf(document, turned ?? {})),
  })
}

export function testStory(document) {
  test('loads, and names nothing that this build does not know', () => {
    const load = loadDocument(document, { hosts: HOST_LIMITS.library }, knownNames())
    expect(load).toMatchObject({ ok: true })
  })

  test('ends by itself, keeps its promises and uses all its interventions', () => {
    const { summary } = cachedTrial(document)
    const usual = 'timeMs' in document.until ? 'time' : 'quiescent'
    // A protocol may be left with no timer before its time is up.
    expect(document.protocol ? ['time', 'quiescent'] : [usual]).toContain(summary.endReason)
    expect(summary.violations).toEqual([])
    expect(summary.didNotApply).toEqual([])
  })

  test('lights the lamp of every check that it names, here or where a question or a figure leads', () => {
    const unlit = missing(document, new Set(document.checks), ({ trace: its }, checks) => {
      for (let i = 0; i < its.length; i++)
        if (its.kind(i) === Kind.exercised) checks.delete(its.nameOf(its.entity(i)))
      for (const [id, { exercisedBy }] of its.notes?.checks ?? [])
        if (exercisedBy !== undefined) checks.delete(id)
    })
    expect(unlit).toEqual([])
  })

  test('gives every metric of a run a value, here or where a question or a figure leads', () => {
    const ofRun = document.metrics.filter(({ kind }) => kind === 'run').map(({ name }) => name)
    const unknown = missing(document, new Set(ofRun), ({ summary: { metrics } }, names) => {
      for (const name of names) if (metrics[name] !== null) names.delete(name)
    })
    expect(unknown).toEqual([])
  })

  test('has steps that occur, in order of time unless it is composed', () => {
    const times = activeSteps(document).map((step) => {
      const { id, at } = step
      const { trace } = cachedTrial(document, inputsOf(document, runOfStep(document, step)))
      if ('ms' in at) return at.ms * 1e6
      const index = findRecord(trace, at)
      expect([id, index]).not.toContain(NONE)
      return trace.time(index)
    })
    if (!isComposed(document)) expect(times).toEqual([...times].sort((x, y) => x - y))
    expect(times.length).toBeGreaterThanOrEqual(4)
  })

  test.each(document.story.map((step) => [step.id, step] as const))(
    'tells %s where it holds: it occurs, looks at things that are there, in few words',
    (id, { at, when, look = [], ...step }) => {
      const text = step.try ? `${step.text} ${step.try}` : step.text
      const parameters = sideOf(document, when)
      expect(activeSteps(document, parameters).map((each) => each.id)).toContain(id)
      const run = runOfStep(document, step)
      const inputs = run ? inputsOf(document, run) : { parameters }
      expect(breaksAssumption(document, { id, at, ...step }, inputs.parameters ?? {})).toBe(false)
      const its = cachedTrial(document, inputs)
      if (!('ms' in at)) expect(findRecord(its.trace, at)).not.toBe(NONE)
      for (const name of look.filter((each) => each !== '*'))
        expect([name, its.trace.find(name)]).not.toContain(NONE)
      const words = figuresOf(document, its.summary.metrics, inputs.parameters, text)
      expect(words, words).not.toMatch(/[{}…]/)
      // A sentence without its figure would be left out.
      expect(sentencesOf(words), words).toHaveLength(sentencesOf(text).length)
      expect(words.length, words).toBeLessThanOrEqual(TEXT_MAX)
      expect(words.split('**').length % 2, words).toBe(1)
    },
  )

  test('has a story, with all its questions, on every side of its switches', () => {
    for (const { when } of document.story) {
      const told = activeSteps(document, sideOf(document, when))
      expect(told.length).toBeGreaterThanOrEqual(4)
      for (const { id } of document.predictions) expect(told.map(({ ask }) => ask)).toContain(id)
    }
  })

  test('asks each prediction at one beat', () => {
    const asked = activeSteps(document).flatMap(({ ask }) => (ask === undefined ? [] : [ask]))
    expect([...asked].sort()).toEqual(document.predictions.map(({ id }) => id).sort())
  })

  test.each(document.predictions.map(({ id }) => id))('has one right answer to %s', (id) => {
    expect(answers(document, id)).toHaveLength(1)
  })

  const otherAnswers = SETTINGS.get(document.id)?.otherAnswers ?? []
  test.each(otherAnswers)('changing $parameters changes the answer to $prediction', (changed) => {
    const now = answers(document, changed.prediction, changed.parameters, changed.seed)
    expect(now).toHaveLength(1)
    expect(now[0]).toMatch(changed.answer)
    expect(now).not.toEqual(answers(document, changed.prediction))
  })

  test('has parameters that change the answer to every question', () => {
    const covered = otherAnswers.map(({ prediction }) => prediction)
    expect(
      document.predictions.map(({ id }) => id).filter((id) => !covered.includes(id)),
      `Add { prediction, parameters, answer } for each to otherAnswers in ${document.id}/test-settings.ts`,
    ).toEqual([])
  })

  test('is the same run for the same seed', () => {
    const { trace, summary } = cachedTrial(document)
    const again = trial(document)
    expect(again.summary).toEqual(summary)
    expect(firstDifference(again.trace, trace)).toBeNull()
  })

  test('can be played back: every change undoes the one before', () => {
    const { trace } = cachedTrial(document)
    const state = new Map<string, number>()
    const breaks: number[] = []
    for (let i = 0; i < trace.length; i++) {
      if (trace.kind(i) < CHANGE) continue
      const key = `${trace.entity(i)} ${trace.kind(i)}`
      if (state.has(key) && !Object.is(trace.a(i), state.get(key))) breaks.push(i)
      state.set(key, trace.b(i))
    }
    expect(breaks).toEqual([])
  })
}

export function testUntouchedPast(document) {
  test('is untouched before an intervention', () => {
    const { trace, setup } = cachedTrial(document)
    const time = trace.time(Math.floor(trace.length / 2))
    for (const what of [
      { time, action: 'crash', target: (setup.hosts[0] as { name: string }).name },
      { time, action: 'lose', target: '*' },
    ]) {
      const changed = trial(document, { interventions: [what] }, 'everything', {
        untilNs: time + 1,
      })
      expect(firstDifference(changed.trace, trace, time)).toBeNull()
    }
  })
}
