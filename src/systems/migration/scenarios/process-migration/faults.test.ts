// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { bindDocument } from '../../../../scenario/document/binding/bind.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../../testing/runs/two-instances.ts'
import { processMigration } from './document.ts'

const run = (parameters, ...faults) =>
  trial(processMigration, { parameters, interventions: faults.map(parseFault) }, 'summaries', {
    derived: false,
  })

test.each(['5066ms:reboot:Old', '2s:crash:Old'])(
  '%s loses the program, and the check says so',
  (fault) => {
    const { summary } = run({}, fault)
    expect([summary.metrics.runningCopyState, summary.violations]).toEqual(['nowhere', []])
    expect(summary.limits).toContainEqual(
      expect.objectContaining({ check: 'program-kept', limit: 'source-crashed' }),
    )
  },
)

test('two migrations are checked and measured separately', () => {
  const parameters = { addressSpaceKB: 64, method: 'freeze-and-copy' }
  const { summary } = trialDoubled(processMigration, { parameters }, { offsetMs: 50 })
  expect([summary.violations, summary.limits]).toEqual([[], undefined])
  expect(summary.metrics).toMatchObject({ runningCopyState: 'New and XNew', copiedKB: 128 })
  expect(summary.metrics.freezeMs / run(parameters).summary.metrics.freezeMs).toBeCloseTo(2, 0)
})

test('a destination that reboots after issuing its ticket aborts the migration', () => {
  const { summary } = run({ addressSpaceKB: 64 }, '308.217733ms:reboot:New')
  expect([summary.metrics.runningCopyState, summary.violations]).toEqual(['Old', []])
})

test('the source discards its copy if the taker is terminated after it has taken over', () => {
  const { summary } = run({ happens: 'word-lost' }, '5800ms:destroy:New.taker')
  expect([summary.metrics.runningCopyState, summary.violations]).toEqual(['New', []])
})

test('a taker that is terminated before TAKE OVER arrives loses the program, and is named', () => {
  const { summary } = run({ happens: 'call-lost' }, '5800ms:destroy:New.taker')
  expect([summary.metrics.runningCopyState, summary.violations]).toEqual(['given up', []])
  expect(summary.limits.find(({ check }) => check === 'program-kept')).toMatchObject({
    limit: 'process-gone',
    says: expect.stringContaining('New.taker was terminated'),
  })
})

test('a copy of a migrated program’s request that outlives its filter entry is a known limit', () => {
  const { summary } = trial(processMigration, {
    seed: 11,
    parameters: { addressSpaceKB: 64, leans: 'yes' },
    interventions: [parseFault('897ms:delay:*=29140000')],
  })
  expect(summary.violations).toEqual([])
  expect(summary.limits).toContainEqual(
    expect.objectContaining({
      limit: 'duplicate-after-expiry',
      says: expect.stringContaining('Old.worker/send9/SEND.1 was held up'),
    }),
  )
})

test('both checks excuse a paused client’s late copy, and name the host whose entry has expired', () => {
  const faults = ['756ms:isolate:Old', '1056ms:pause:C=900000', '1656ms:heal:cable']
  const { violations, limits } = run({ addressSpaceKB: 128 }, ...faults).summary
  const late = limits.filter(({ limit }) => limit === 'duplicate-after-expiry')
  expect(violations).toEqual([])
  expect(new Set(late.map(({ check }) => check))).toEqual(
    new Set(['executed-at-most-once', 'counted-in-order']),
  )
  for (const { says } of late) expect(says).toContain('Old’s duplicate-filter entry')
})

test('a program that is frozen for its way back has not been lost by the first migration', () => {
  const { summary } = run(
    { byHand: 'on', returns: 'on', addressSpaceKB: 128 },
    '300ms:call:Old:migrate',
    '1157.4ms:isolate:New',
    '7810ms:heal:cable',
    '7820ms:call:New:migrate',
  )
  expect([summary.metrics.runningCopyState, summary.violations]).toEqual(['Old', []])
})

test('a server that stays on Old can execute a request twice if Old restarts, so nothing is promised', () => {
  const parameters = { addressSpaceKB: 128, leans: 'yes' }
  expect(run(parameters, '2157ms:reboot:Old').summary.violations).toMatchObject([
    { says: 'Old.server#2 executed New.worker/send24 2 times.' },
  ])
  const isPromised = (values) => {
    const bind = bindDocument(processMigration, values)
    return bind.ok && bind.bound.promised['executed-at-most-once']
  }
  expect([isPromised(parameters), isPromised({})]).toEqual([false, true])
})

test('that server executes a request once if its reply is lost at any stage of the migration', () => {
  const parameters = { addressSpaceKB: 64, leans: 'yes' }
  for (const ms of [300, 500, 700, 900, 1100]) {
    const { summary } = run(parameters, `${ms}ms:lose:*.worker/*/REPLY.*`)
    expect([summary.didNotApply, summary.violations]).toEqual([[], []])
  }
})
