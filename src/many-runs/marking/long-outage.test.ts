// @slow
import { expect, test } from 'vitest'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { runScenario } from '../../scenario/runner/run.ts'
import { exercise as paxos } from '../../systems/consensus/scenarios/paxos/exercise.ts'
import { exercise as cache } from '../../systems/scale/scenarios/global-names/exercise.ts'
import { exercise as teacher } from '../../systems/transactions/scenarios/two-phase-commit/exercise.ts'
import { answers } from '../../testing/fixtures/answers/commit-recovery.ts'
import { applyEdits } from '../../testing/fixtures/answers/edits.ts'
import { second as cacheAnswers } from '../../testing/fixtures/answers/name-cache.ts'
import { second as paxosAnswers } from '../../testing/fixtures/answers/paxos.ts'
import { Check } from '../search/check.ts'
import { answerDocument } from './exercise.ts'

/** From this run on, every tenth has the longest outage. */
const LONGEST = 1100

const documentOf = (edits) =>
  answerDocument(teacher, teacher.exercise, applyEdits(teacher.protocol, edits))
const checkOf = (document) => new Check(document, defaultInputs(document))

test('an answer that gives up after 1,000 questions fails, in an ordinary run with the shortest outage', () => {
  const document = documentOf([...answers.wrong['only 100 questions'], ['> 100', '> 1000']])
  const check = checkOf(document)
  const { inputs, violation } = check.attempt(check.scan(LONGEST, LONGEST + 200).end - 1, 0)
  const repairNs = inputs.interventions.at(-1).time
  // One participant's clock is 10 % fast.
  expect(repairNs).toBeGreaterThan(45e9)
  expect(repairNs).toBeLessThan(50.2e9)
  expect(violation).toMatchObject({ check: 'termination', time: 5 * repairNs })
})

test.each(Object.keys(answers.right).filter((name) => name.includes('backoff')))(
  'the longest outages are passed by %s, and cost none of its budget',
  (name) => {
    const { hasFailed, tally } = checkOf(documentOf(answers.right[name])).scan(
      LONGEST,
      LONGEST + 100,
    )
    expect(hasFailed).toBe(false)
    expect(tally.mostSteps).toBeLessThan(2000)
  },
)

test('a backoff by the clock that outlasts the simulator’s limits is too slow, not wrong', () => {
  const code = applyEdits(cache.protocol, cacheAnswers.patient['queries with a tenfold backoff'])
  const check = checkOf(answerDocument(cache, cache.exercise, code))
  expect(check.scan(LONGEST + 50, LONGEST + 51).hasFailed).toBe(false)
  expect(check.isTooSlow).toBe(true)
})

test('a partition that outlasts the usual run still heals, so that a slow answer is not wrong', () => {
  const code = applyEdits(paxos.protocol, paxosAnswers.slow['a first ballot after 100 s'])
  const check = checkOf(answerDocument(paxos, paxos.exercise, code))
  expect(check.scan(1070, 1071).hasFailed).toBe(false)
})

test('an error after many retries is no limit of the simulator', () => {
  const stop = [
    '> 100:\n                pass',
    '> 30:\n                self.set_timer("timeout", None)',
  ]
  const { found } = checkOf(documentOf([...answers.wrong['only 100 questions'], stop])).result(
    300,
    0,
  )
  expect(found.error.message).toContain('None')
})

test('a late repair extends only the run of an exercise with long outages', () => {
  const interventions = [
    { time: 0, action: 'isolate', target: 'P1' },
    { time: 2e9, action: 'heal', target: 'cable' },
  ]
  const lengthOf = (document) =>
    runScenario(document, { ...defaultInputs(document), interventions }, { level: 'nothing' })
      .simulatedNs
  const { longOutageMs, ...plain } = teacher.exercise
  expect([teacher, { ...teacher, exercise: plain }].map(lengthOf)).toEqual([10e9, 1e9])
})
