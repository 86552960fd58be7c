// @slow
/** At each change of state, every attempt has exactly one bar, whose drawn label agrees with the trace. */

import { describe, expect, test } from 'vitest'
import type { DeclaredBar } from '../../analysis/lesson/declared-bar.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { namedInputs } from '../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { onlyInFull, spreadSeeds } from '../harness/sweep-size.ts'
import { cachedTrial } from '../library/cached-runs.ts'
import { drawCalls } from '../library/random-calls.ts'
import { AFTERMATH_NS, runsAndFaults } from '../library/runs-and-faults.ts'
import { trial } from '../runs/trial.ts'
import { barProblems } from './bar-problems.ts'
import { distributedAttempts } from './distributed-attempts.ts'
import type { Attempt } from './expected.ts'
import { intentionsAttempts, journalAttempts, optimisticAttempts } from './server-attempts.ts'

const FULL_SWEEP_MS = 3_600_000

const LESSONS: [id: string, attemptsOf: (model: LessonModel) => Attempt[], reached: string[]][] = [
  ['two-phase-commit', distributedAttempts, ['blocked', 'in doubt', 'aborted']],
  ['coordinator-in-doubt', distributedAttempts, ['blocked', 'outcomes differ']],
  ['commit-bill', distributedAttempts, ['precommitted', 'blocked']],
  ['sweep-after-crash', distributedAttempts, ['blocked', 'aborted']],
  ['nested-transactions', distributedAttempts, ['provisional', 'undone']],
  ['intentions-list', intentionsAttempts, ['redoing', 'aborted', 'done']],
  ['half-done-work', journalAttempts, ['redoing', 'done']],
  ['optimistic-pages', optimisticAttempts, ['validating', 'aborted', 'committed']],
]

/** Compares wherever the expected state or the bar changes. Runs are alike up to their faults, so it skips what it has `seen`. */
function problemsOf(model: LessonModel, attempts: Attempt[], seen = new Set<string>()): string[] {
  const bars = model.bars()
  const strangers = bars.filter(({ name }) => !attempts.some((each) => each.name === name))
  const problems = attempts.flatMap((attempt) => {
    const states = attempt.changes.map((at) => Object.values(attempt.stateAt(at)).join())
    const changes = attempt.changes.filter((_, i) => states[i] !== states[i - 1])
    const { stretches = [], commitPoint } = bars.find(({ name }) => name === attempt.name) ?? {}
    return [...changes, ...stretches.map(({ at }) => at)].flatMap((at) => {
      const past = stretches.filter((each) => each.at <= at).map((each) => [each.at, each.words[0]])
      const picture = [
        attempt.name,
        bars.length,
        model.trace.time(at),
        past,
        commitPoint <= at,
        Object.values(attempt.stateAt(at)),
      ].join()
      if (seen.has(picture)) return []
      seen.add(picture)
      return barProblems(model, attempt, at)
    })
  })
  return [...problems, ...strangers.map(({ name }) => `${name} is no attempt`)]
}

/** A run that gathers statistics repeats one round hundreds of times, so its faults would only repeat those of a short run. */
const isLong = ({ overrides }: ScenarioDocument['runs'][number]): boolean =>
  Number(overrides?.rounds) > 10

describe.each(LESSONS)('the bars of %s', (id, attemptsOf, reached) => {
  const document = libraryDocument(id)

  test('agree with its runs and their faults', { timeout: FULL_SWEEP_MS }, async () => {
    const runs = document.runs.filter((run) => !isLong(run))
    const seen = new Set<string>()
    const failures: string[] = []
    for await (const { name, model } of runsAndFaults(
      { ...document, runs },
      { tiers: 1 },
      attemptsOf === distributedAttempts ? AFTERMATH_NS : undefined,
    )) {
      const [problem] = problemsOf(model, attemptsOf(model), seen)
      if (problem) failures.push(`${name}: ${problem}`)
    }
    expect(failures).toEqual([])
    for (const word of reached) expect([...seen].join()).toContain(word)
  })

  for (const run of onlyInFull(document.runs.filter(isLong)))
    test(`agree with the long run ${run.id}`, { timeout: FULL_SWEEP_MS }, async () => {
      const model = await loadLessonModel(cachedTrial(document, namedInputs(document, run.id)))
      expect(problemsOf(model, attemptsOf(model))).toEqual([])
    })

  if (document.byHand)
    test('agree with random calls in its Sandbox', { timeout: FULL_SWEEP_MS }, async () => {
      const { values, readyMs = 0 } = document.byHand
      const parameters = { ...values, byHand: 'on' }
      const { offers } = trial(document, { parameters }, 'nothing').setup
      const seen = new Set<string>()
      for (const seed of spreadSeeds({ tiers: 4, full: 20 })) {
        const interventions = drawCalls(offers, seed).map((call) => ({
          ...call,
          time: call.time + readyMs * NS_PER_MS,
        }))
        const model = await loadLessonModel(trial(document, { parameters, interventions }))
        expect(problemsOf(model, attemptsOf(model), seen), `seed ${seed}`).toEqual([])
      }
      expect(seen.size).toBeGreaterThan(0)
    })
})

test('an attempt whose link the block server recovers has committed', async () => {
  const document = libraryDocument('optimistic-pages')
  const inputs = {
    ...namedInputs(document, 'apart'),
    interventions: [parseFault('374ms:reboot:B')],
  }
  const model = await loadLessonModel(trial(document, inputs))
  expect(
    model
      .bars()[0]
      .stretches.slice(-2)
      .map(({ words }) => words[0]),
  ).toEqual(['outcome unknown: B crashed', 'committed as v1: B has recovered its link'])
  expect(model.bars()[1].stretches.at(-1).words[0]).toBe('committed as v2')
  expect(problemsOf(model, optimisticAttempts(model))).toEqual([])
})

test.each([
  [
    'coordinator-in-doubt',
    'rules',
    '200ms:crash:C',
    'committed at C, which is down; P1, P2, P3 in doubt',
  ],
  ['two-phase-commit', 'commit', '52ms:crash:C', 'interrupted by C’s crash'],
])('in %s, run %s with %s, the bar claims only “%s”', async (id, run, fault, words) => {
  const [document, crash] = [libraryDocument(id), parseFault(fault)]
  const model = await loadLessonModel(
    trial(document, { ...namedInputs(document, run), interventions: [crash] }, 'everything', {
      untilNs: AFTERMATH_NS,
    }),
  )
  const stretch = model.bars()[0].stretches.findLast(({ at }) => model.trace.time(at) <= crash.time)
  expect(stretch.words[0]).toBe(words)
  expect(problemsOf(model, distributedAttempts(model))).toEqual([])
})

test.each([
  ['nested-transactions', {}, ['780ms:crash:W'], 'undone at A'],
  ['nested-transactions', {}, ['300ms:crash:A', '400ms:reboot:A'], 'lost in A’s crash'],
  ['nested-transactions', { childCommit: 'at-once', end: 'abort' }, [], 'committed at once'],
  ['two-phase-commit', {}, ['90ms:crash:C'], 'blocked: C is down; P1, P2 in doubt; aborted at P3'],
  [
    'two-phase-commit',
    { byHand: 'on' },
    ['60ms:call:C:run 1', '61ms:call:D:run 2 backwards'],
    'waiting for a lock at P2',
  ],
])('in %s with %j and %j, a bar says “%s”', async (id, values, entries, words) => {
  const document = libraryDocument(id)
  const parameters = { ...('byHand' in values && document.byHand.values), ...values }
  const inputs = { parameters, interventions: entries.map(parseFault) }
  const model = await loadLessonModel(
    trial(document, inputs, 'everything', { untilNs: AFTERMATH_NS }),
  )
  expect(model.bars().flatMap(({ stretches }) => stretches.map((each) => each.words[0]))).toContain(
    words,
  )
  expect(problemsOf(model, distributedAttempts(model))).toEqual([])
})

const MUTANTS: [fault: string, mutate: (bar: DeclaredBar) => DeclaredBar[], problem: string][] = [
  [
    'a wrong state',
    (bar) => [{ ...bar, stretches: bar.stretches.toSpliced(1, 1) }],
    'says “active” instead of /^voting$/',
  ],
  [
    'an early ending',
    (bar) => [
      {
        ...bar,
        stretches: bar.stretches.toSpliced(-2, 2, {
          ...bar.stretches.at(-1),
          at: bar.stretches.at(-2).at,
        }),
      },
    ],
    'says “T1 · committed” instead of',
  ],
  ['a doubled bar', (bar) => [bar, { ...bar }], 'has several bars'],
  ['a missing bar', () => [], 'has no bar'],
  ['a missing tick', (bar) => [{ ...bar, commitPoint: undefined }], 'has 0 ticks'],
]

test.each(MUTANTS)('the comparison finds %s', async (_, mutate, problem) => {
  const model = await loadLessonModel(cachedTrial(libraryDocument('two-phase-commit'), {}))
  const mutant = { ...model, bars: () => model.bars().flatMap(mutate) }
  expect(problemsOf(mutant, distributedAttempts(model)).join('\n')).toContain(problem)
})
