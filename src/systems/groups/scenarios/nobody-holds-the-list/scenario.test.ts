import { expect, test } from 'vitest'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type { Intervention, ParameterValue } from '../../../../simulation/trace/run-inputs.ts'
import { spreadSeeds } from '../../../../testing/harness/sweep-size.ts'
import { textsOfSlide } from '../../../../testing/library/stage-texts.ts'
import { SweptFaults } from '../../../../testing/runs/applied-faults.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { nobodyHoldsTheList } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, interventions: readonly Intervention[] = []) =>
  trial(nobodyHoldsTheList, { parameters, interventions }).summary

test('a crash sends no message and makes the founder’s list stale', () => {
  expect(run().metrics).toMatchObject({ membershipFrames: 0, staleListEntries: 2 })
  expect(run({ list: 'no' }).metrics.staleListEntries).toBe(0)
})
test('another user is kept out of a restricted group alone', () => {
  expect(run().metrics.deniedJoins).toBe(1)
  expect(run({ group: 'open' }).metrics.deniedJoins).toBe(0)
})
test('a local group takes nobody from another machine', () => {
  expect(run({ place: 'local' }).metrics.deniedJoins).toBe(4)
})
test('a kernel whose probes go unanswered admits a process to a group in its own table', () => {
  // A crashes after it has answered the first worker's probe, and before the second's.
  const interventions = [{ time: 705_500_000, action: 'crash', target: 'A' }]
  const result = trial(nobodyHoldsTheList, { interventions })
  expect(records(result.trace, Kind.joinRefused)).toEqual([])
  expect(records(result.trace, Kind.joined)).toHaveLength(4)
})
test('identifiers collide only across a partition', () => {
  const partition = [
    { time: 950_000_000, action: 'cut', target: 'cable', amount: 300 },
    { time: 1_300_000_000, action: 'heal', target: 'cable' },
  ]
  expect(run({ numbers: 1 }).metrics.groupsPerId).toBe(1)
  expect(run({ numbers: 1 }, partition).metrics.groupsPerId).toBe(2)
  expect(run({}, partition).metrics.groupsPerId).toBe(1)
})
test.each([
  ['union-is-truth', 'ended', 'kept'],
  ['same-user', 'users', 'unchecked'],
])('%s fails with %s %s', (check, key, value) => {
  expect(run().violations).toEqual([])
  expect(run({ [key]: value }).violations.map(({ check: id }) => id)).toContain(check)
})
test('loss, crashes, reboots and cuts violate no invariant', { timeout: 60_000 }, () => {
  const faults = new SweptFaults()
  for (const seed of spreadSeeds({ tiers: 9, full: 60 })) {
    const at = (ms: number, action: string, target: string, amount?: number): Intervention => ({
      time: 7e8 + seed * ms * 1e6,
      action,
      target,
      ...(amount === undefined ? {} : { amount }),
    })
    const interventions = [
      at(3, seed % 2 ? 'crash' : 'reboot', 'C'),
      at(5, 'destroy', 'B.worker'),
      at(1, 'duplicate', '*/SEND.*'),
      at(2, 'delay', '*/GROUP-HERE.*', 150_000),
      at(4, 'cut', 'cable', 200),
      at(9, 'heal', 'cable'),
    ]
    const network = { ...nobodyHoldsTheList.network, lossPercent: 5 }
    const { summary } = trial(
      { ...nobodyHoldsTheList, network },
      { seed, parameters: { joinRate: seed % 11, numbers: seed }, interventions },
      'summaries',
    )
    expect([seed, summary.violations]).toEqual([seed, []])
    faults.add(interventions, summary)
  }
  faults.expectEachKindApplied()
})

test('the answer shows B’s empty table, without the probes of earlier joins', async () => {
  const texts = await textsOfSlide('nobody-holds-the-list', 'answer to crash')
  expect(texts).toContain('B | kernel’s table | C | kernel’s table | helper')
  expect(texts).not.toContain('PROBE')
})

test('with a list, the crash is silent, but a join is drawn with its JOINED', async () => {
  expect(await textsOfSlide('nobody-holds-the-list', 'crash')).toContain('JOINED')
})
