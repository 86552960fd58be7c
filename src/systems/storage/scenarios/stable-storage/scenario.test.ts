// @slow
import { describe, expect, test } from 'vitest'
import { enumerate, tryCrashPoints } from '../../../../many-runs/search/crash-points.ts'
import { defaultInputs } from '../../../../scenario/runner/run.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type { Intervention, ParameterValue } from '../../../../simulation/trace/run-inputs.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { CleanupRule } from '../../records.ts'
import { stableStorage } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, interventions: readonly Intervention[] = []) =>
  trial(stableStorage, { parameters, interventions })
const metrics = (...asked: Parameters<typeof run>) => run(...asked).summary.metrics
const rules = (...asked: Parameters<typeof run>) => {
  const { trace } = run(...asked)
  return records(trace, Kind.cleanupRule).map((i) => trace.b(i))
}
const at = (ms: number, action: string, target: string, amount?: number): Intervention => ({
  time: ms * 1e6,
  action,
  target,
  ...(amount === undefined ? {} : { amount }),
})

test('a stable write is four operations, twice a careful one, and 100 ms at 25 ms each', () => {
  expect(metrics({ cutAfter: 0 })).toMatchObject({ diskOps: 4, recoveredState: 'new' })
  expect(Number(metrics().stablePutMs)).toBeLessThan(102)
  expect(metrics({ readBack: 'off' }).diskOps).toBe(2)
  expect(Number(metrics({ diskMs: 50 }).stablePutMs)).toBeGreaterThan(200)
})

describe('the three rules of Cleanup', () => {
  test('the good copy overwrites a bad one', () => {
    expect(rules({ cutAfter: 1 }).at(-1)).toBe(CleanupRule.secondToFirst)
    expect(metrics({ cutAfter: 1 }).recoveredState).toBe('old')
    expect(rules({ cutAfter: 3 }).at(-1)).toBe(CleanupRule.firstToSecond)
    expect(metrics({ cutAfter: 3 }).recoveredState).toBe('new')
  })
  test('the first of two different good copies wins', () => {
    expect(rules({ cutAfter: 2.5 }).at(-1)).toBe(CleanupRule.firstToSecond)
    expect(metrics({ cutAfter: 2.5 }).recoveredState).toBe('new')
  })
  test('both are good and equal: nothing', () => {
    expect(rules({ cutAfter: 0.5 }).at(-1)).toBe(CleanupRule.nothing)
  })
})

describe('every crash point', () => {
  const states = (parameters: ParameterValues) => {
    const found = enumerate(stableStorage, { ...defaultInputs(stableStorage), parameters }, false)
    const outcomes = tryCrashPoints(stableStorage, found)
    expect(outcomes.length).toBeGreaterThan(60)
    return {
      states: [...new Set(outcomes.map(({ state }) => state))],
      broken: outcomes.filter(({ broken }) => broken.length > 0).length,
    }
  }
  test('leaves the old or the new value', () => {
    expect(states({})).toEqual({ states: ['old', 'new'], broken: 0 })
  })
  test('can lose the page if the copies are written concurrently', () => {
    const { states: all, broken } = states({ copies: 'concurrent' })
    expect(all).toContain('lost')
    expect(broken).toBeGreaterThan(0)
  })
  test('during Cleanup also leaves the old or the new value', () => {
    const once = [at(325, 'crash', 'S'), at(375, 'reboot', 'S')]
    const inputs = { ...defaultInputs(stableStorage), interventions: once }
    const found = enumerate(stableStorage, inputs, true)
    const second = tryCrashPoints(stableStorage, found)
    expect(found.rows.flatMap(({ instants }) => instants).some(({ time }) => time > 380e6)).toBe(
      true,
    )
    expect(second.flatMap(({ broken }) => broken)).toEqual([])
  })
})

describe('faults that two disks mask', () => {
  test.each([
    ['a block decays', [at(250, 'decay', 'S/disk1', 1), at(260, 'reboot', 'S')]],
    ['a whole disk is lost', [at(250, 'wreck', 'S/disk1')]],
    [
      'and replaced',
      [at(250, 'wreck', 'S/disk1'), at(260, 'replace', 'S/disk1'), at(270, 'reboot', 'S')],
    ],
    ['a write goes wrong', [at(80, 'tear', 'S/disk1')]],
    [
      'the processor fails in the middle of a block',
      [at(324.8, 'halt', 'S'), at(400, 'reboot', 'S')],
    ],
  ])('%s', (_, acts) => {
    const { summary } = run({ cutAfter: 0 }, acts)
    expect(summary.didNotApply).toEqual([])
    expect(summary.violations).toEqual([])
    expect(summary.metrics.recoveredState).not.toBe('lost')
  })
  test('a new disk is filled from the other one', () => {
    const acts = [at(250, 'replace', 'S/disk1'), at(260, 'reboot', 'S')]
    expect(rules({ cutAfter: 0 }, acts).at(-1)).toBe(CleanupRule.secondToFirst)
  })
})

test('decay of one copy at a time is repaired', () => {
  let decays = 0
  for (let seed = 1; seed <= 6; seed++) {
    const { trace, summary } = trial(stableStorage, {
      parameters: { cutAfter: 0, decayPerDay: 0.5 },
      seed,
    })
    decays += records(trace, Kind.blockDecayed).length
    expect(summary.violations).toEqual([])
  }
  expect(decays).toBeGreaterThan(30)
})

test('concurrent writes lose the balance only if the crash finds the blocks half written', () => {
  const states = [0.5, 1].map(
    (cutAfter) => metrics({ copies: 'concurrent', cutAfter }).recoveredState,
  )
  expect(states).toEqual(['old', 'lost'])
  expect(stableStorage.predictions[0].question).toContain('half written')
})

test('a copy that tears sixteen writes is given up, and the other is then the only good one', () => {
  const parameters = { cutAfter: 0 }
  const lastMs = ({ trace }, kind) => trace.time(records(trace, kind).at(-1)) / 1e6
  const tears = []
  let ms = lastMs(run(parameters), Kind.stablePutOpen)
  while (tears.length < 16) {
    tears.push(at(Math.floor(ms), 'tear', 'S/disk1'))
    ms = lastMs(run(parameters, tears), Kind.blockTorn) + 1
  }
  expect(run(parameters, tears).summary).toMatchObject({
    metrics: { recoveredState: 'new' },
    violations: [],
  })
  const { violations, limits } = run(parameters, [
    ...tears,
    at(Math.floor(ms), 'interrupt', 'S/disk2'),
    at(Math.floor(ms) + 200, 'reboot', 'S'),
  ]).summary
  expect([violations, limits[0].limit]).toEqual([[], 'both-copies-lost'])
})
