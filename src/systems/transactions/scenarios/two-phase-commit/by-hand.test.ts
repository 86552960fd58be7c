// @slow
import { expect, test } from 'vitest'
import { invariantsAt } from '../../../../analysis/invariants.ts'
import { Highlights } from '../../../../analysis/lesson/highlights.ts'
import { recordSentence } from '../../../../analysis/wording/describe-record.ts'
import type { ExplainedRun } from '../../../../explanation/explanation.ts'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { RandomStream } from '../../../../simulation/engine/random.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { readExperiment } from '../../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../../testing/experiments/experiments.ts'
import { figureOf } from '../../../../testing/pictures/lesson-run.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { coordinatorInDoubt } from '../coordinator-in-doubt/document.ts'
import { twoPhaseCommit } from './document.ts'

const parameters = { byHand: 'on', fanOut: 'parallel' }
const checked = {
  ...twoPhaseCommit,
  checks: [...twoPhaseCommit.checks, 'transactions-serializable'],
}
/** One call or fault every 20 ms, unless it has a time. */
const schedule = (steps: string) =>
  steps
    .split(', ')
    .map((step, i) =>
      /^\d/.test(step) ? step : `${20 + 20 * i}ms:${step.includes(':') ? '' : 'call:C:'}${step}`,
    )
const tell = (steps: string) => readExperiment(twoPhaseCommit, schedule(steps), { parameters })
const run = (steps: string) =>
  trial(checked, { parameters, interventions: schedule(steps).map(parseFault) })

const CROSSED = 'read T a, read T b, read U b, read U a, write T b, write U a'

test('transactions deadlock if each writes what the other has read', async () => {
  const { title, causes } = await tell(CROSSED)
  expect(title).toBe('T and U deadlock, until P1 aborts T')
  expect(causes).toMatch(/P2 makes T wait, because U’s shared lock on b keeps writers out/)
  expect(causes).toMatch(/P1 makes U wait, because T’s shared lock on a keeps writers out/)
  expect(causes).toMatch(/P1 aborts T alone, because PREPARE has not come in time/)
  const { operations } = await tell(`${CROSSED}, commit T, commit U`)
  expect(operations).toContain('C commit T: failed, aborted')
  expect(operations).toContain('C commit U: done, committed')
})

test('one waiting upgrade is no deadlock, but two are', async () => {
  const upgrades = run('read T a, read U a, write T a, write U a')
  const figure = await figureOf(upgrades, 'lock-table')
  const titles = records(upgrades.trace, Kind.lockWaitsFor).map((at) => figure(at + 1).title)
  expect(titles).toEqual(['Locks', 'Deadlock of T and U'])
  expect(figure().title).toBe('No lock is held')
})

test.each([
  ['write T a 5, read T a', 'read T a: done, 5'],
  ['write T a 5, read T a, read U a, commit T', 'read U a: done, 5'],
  ['write T a 5, read U a, abort T', 'read U a: done, 0'],
  ['write T a, reboot:P1, read T a, write T b', 'write T b: failed, T has aborted'],
  ['commit T', 'commit T: failed, T is not open'],
  ['write T a, commit T, crash:C', 'commit T: waiting, a decision, while C is down'],
])('%s gives %s', async (steps, operation) => {
  expect((await tell(steps)).operations).toContain(`C ${operation}`)
})

test('an open transaction times out beside one that is in doubt', async () => {
  const interventions = schedule('write T a, write U b, commit T, crash:C').map(parseFault)
  const blocked = trial(checked, { parameters: { ...parameters, participants: 1 }, interventions })
  expect(blocked.summary.violations).toEqual([])
  expect((await figureOf(blocked, 'lock-table'))()).toMatchObject({ rows: [{ label: 'a on P1' }] })
})

test('a late copy of a first write does not commit without the second', async () => {
  const { title, causes } = await tell(
    '0ms:delay:C.client-user-T/send2/SEND.1=1500000, write T a 1, write T a 2, 1200ms:reboot:P1, 1800ms:call:C:commit T',
  )
  expect(title).toBe('T aborts')
  expect(causes).toMatch(/P1 votes NO for T, because it has lost some/)
})

test('random schedules are serializable', () => {
  for (let seed = 1; seed <= 40; seed++) {
    const random = new RandomStream(seed, 'schedule')
    const steps = Array.from({ length: 16 }, (_, i) => {
      const [name, item] = ['TU'[random.below(2)], 'ab'[random.below(2)]]
      if (random.below(16) === 0) return `reboot:${['C', 'P1', 'P2'][random.below(3)]}`
      return [`read ${name} ${item}`, `write ${name} ${item} ${i + 1}`, `commit ${name}`][
        random.below(5) % 3
      ]
    }).join(', ')
    expect(run(`${steps}, commit T, commit U`).summary.violations, steps).toEqual([])
  }
})

test('participants in doubt follow one that never got PREPARE', async () => {
  const { operations, causes, decisions } = await readExperiment(
    coordinatorInDoubt,
    ['0ms:lose:C.coordinator-call3/send1/SEND.1'],
    {
      parameters: { crashPoint: 'first-vote', fanOut: 'parallel', participant: 'cooperative' },
    },
  )
  expect(operations).toEqual([
    'C transaction: failed, aborted',
    'A read: done, reads 0',
    'B read: done, reads 0',
  ])
  expect(decisions()).toMatch(/P3 aborts alone, because .* it has not voted yet/)
  expect(causes).toMatch(/P[12] aborts, because another participant tells it/)
})

test('a lost vote is followed by the resend that recovers it', async () => {
  const vote = '61ms:lose:C.coordinator/send2/REPLY.1'
  const steps = schedule(`begin T, write T a 1, write T b 1, commit T, ${vote}`)
  const { causes } = await readExperiment(twoPhaseCommit, steps, { parameters: { byHand: 'on' } })
  expect(causes).toMatch(/YES from P2 to C is lost.*C resends PREPARE.*C commits T/s)
})

/** The lesson's own transaction commits everywhere, and the user's T aborts at C and P1. */
const BESIDE_LESSON = {
  parameters: { fanOut: 'parallel' },
  interventions: schedule(
    '58.2ms:call:C:begin T, 115ms:call:C:write T a 1, 857ms:call:C:commit T',
  ).map(parseFault),
}

/** All sentences of a run's records, reasons and operations, and the labels of its picture. */
function textsOf({ model, interventions }: ExplainedRun): string[] {
  const { trace, setup, items, phases, cards } = model
  const { decisions, operations } = model.work()
  return [
    ...Array.from({ length: trace.length }, (_, i) =>
      recordSentence({ trace, setup, interventions }, i),
    ),
    ...decisions.map(({ act, reason }) => `${act} ${reason}`),
    ...operations.map(({ sentence }) => sentence ?? ''),
    ...items.all.map(({ label }) => label),
    JSON.stringify([phases, cards.map(({ rows, statuses }) => [rows, statuses])]),
  ]
}

test('the lesson’s transaction is still T1 after the user has begun T', async () => {
  const texts = textsOf(await explainedRun(twoPhaseCommit, BESIDE_LESSON))
  expect(texts).toEqual(expect.arrayContaining(['T1 commits', 'T aborts']))
  expect(texts.filter((text) => /\bT([2-9]|\d\d)/.test(text))).toEqual([])
})

test('the events and the checks call the user’s transaction T', async () => {
  const interventions = schedule('write T a, commit T, crash:C').map(parseFault)
  const blocked = await explainedRun(twoPhaseCommit, { parameters, interventions })
  const { model } = blocked
  const checks = invariantsAt(model, model.trace.length).map(({ sentence }) => sentence ?? '')
  expect(checks.join()).toMatch(/\bT\b/)
  expect([...checks, ...textsOf(blocked)].filter((text) => /\bT\d/.test(text))).toEqual([])
})

test('beside the user’s transaction, each state names its own', async () => {
  const statesIn = ({ model }: ExplainedRun) =>
    model.cards.map(({ statuses }) => statuses.at(-1)?.text)
  const both = await explainedRun(twoPhaseCommit, BESIDE_LESSON)
  expect(statesIn(both)).toEqual(['T aborted', 'T aborted', 'T1 committed', 'T1 committed'])
  const highlights = new Highlights(['committed', 'aborted'], both.model)
  expect(highlights.of('T1 committed')).toEqual(['committed'])
  expect(highlights.of('T aborted')).toEqual([])
  expect(statesIn(await explainedRun(twoPhaseCommit, {}))).toEqual(Array(4).fill('committed'))
})

test('a begin that ends after the user has asked for a write is not told as that write', async () => {
  const { causes } = await readExperiment(
    twoPhaseCommit,
    schedule('58.2ms:call:C:begin T, 115ms:call:C:write T a 1'),
    { parameters: BESIDE_LESSON.parameters },
  )
  expect(causes).toMatch(/“write T a 1”.*C begins T without a lock.*C writes a for T/s)
})
