// @slow
// The other world: make keeps some virtual processors going, and a run server names a machine for each.
import { describe, expect, test } from 'vitest'
import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type {
  Intervention,
  ParameterValue,
  RunInputs,
} from '../../../../simulation/trace/run-inputs.ts'
import { type Trial, trial } from '../../../../testing/runs/trial.ts'
import { NoMachine } from '../../records.ts'
import { parallelMake } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const alone: ScenarioDocument = {
  ...parallelMake,
  metrics: parallelMake.metrics.filter(({ kind }) => kind === 'run'),
}
const NAMED = { placement: 'run-server' }
/** Nine jobs, which take some seconds. */
const SMALL = { ...NAMED, files: 6, ioMsPerCompile: 60 }
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}, document = alone) =>
  trial(document, { parameters: { ...NAMED, ...parameters }, ...rest }, 'summaries')
const metrics = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  trial(alone, { parameters: { ...NAMED, ...parameters }, ...rest }, 'nothing').summary.metrics
const seconds = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  Number(metrics(parameters, rest).makespanSeconds)
const broken = ({ summary }: Trial) => [...new Set(summary.violations.map(({ check }) => check))]
const at = (ms: number, action: string, target: string): Intervention => ({
  time: ms * 1e6,
  action,
  target,
})
const records = ({ trace }: Trial, kind: number) =>
  Array.from({ length: trace.length }, (_, i) => i).filter((i) => trace.kind(i) === kind)
const withArgs = (program: string, args: Record<string, ParameterValue>): ScenarioDocument => ({
  ...alone,
  processes: alone.processes.map((each) =>
    each.program === program ? { ...each, args: { ...each.args, ...args } } : each,
  ),
})

describe('the output', () => {
  test('is independent of placement and concurrency', () => {
    const asked = metrics({ ...SMALL, placement: 'asks' }).programState
    for (const virtualProcessors of [1, 3, 12])
      expect(metrics({ ...SMALL, virtualProcessors }).programState).toBe(asked)
  })
})

describe('placement from a load table', () => {
  test('is unbalanced and slow with the naive run server', () => {
    for (const seed of [1, 3]) {
      const asks = seconds({ placement: 'asks' }, { seed })
      const named = metrics({ placements: 'ignored' }, { seed })
      expect(seconds({}, { seed })).toBeLessThan(Number(named.makespanSeconds))
      expect(Number(named.makespanSeconds)).toBeGreaterThan(1.15 * asks)
      expect(Number(named.jobsOnOneMachine)).toBeGreaterThanOrEqual(2)
      expect(Number(named.idleWhileSharedPercent)).toBeGreaterThan(40)
    }
    expect(metrics({ placement: 'asks' })).toMatchObject({
      jobsOnOneMachine: 1,
      idleWhileSharedPercent: 0,
    })
  })
  test('extra virtual processors partly offset naive placement', () => {
    const mean = (parameters: ParameterValues) =>
      [1, 2, 3].reduce(
        (sum, seed) => sum + seconds({ ...parameters, placements: 'ignored' }, { seed }),
        0,
      ) / 3
    const [two, four, eight] = [2, 4, 8].map((virtualProcessors) =>
      mean({ virtualProcessors }),
    ) as [number, number, number]
    expect(four).toBeLessThan(0.9 * two)
    expect(eight).toBeLessThan(0.9 * four)
    expect(eight).toBeGreaterThan(seconds({ placement: 'asks' }))
    // Whoever idled at the last poll gets every job until the next: old news is worse than hardly any.
    expect(mean({ pollSeconds: 30 })).toBeLessThan(0.95 * four)
  })
  test('one virtual processor builds sequentially', () => {
    expect(metrics({ ...SMALL, virtualProcessors: 1 })).toMatchObject({
      jobsOnOneMachine: 1,
      idleWhileSharedPercent: 0,
    })
  })
  test('a full host refuses a job', () => {
    const t = run({ ...SMALL, files: 24, processors: 1, virtualProcessors: 12 })
    expect(broken(t)).toEqual([])
    expect(t.summary.metrics.jobsOnOneMachine).toBe(8)
    expect(records(t, Kind.noMachine).some((i) => t.trace.b(i) === NoMachine.noRoom)).toBe(true)
  })
})

describe('what dies', () => {
  /** The program, as it is without any fault. */
  const right = () => metrics(SMALL).programState
  test.each(['crash', 'reboot'])('%s of a busy host restarts only its jobs', (action) => {
    const t = run(SMALL, { interventions: [at(4500, action, 'P2')] })
    const isOnP2 = (i: number) => t.trace.nameOf(t.trace.entity(i)).startsWith('P2.')
    const until = (kind: number) =>
      records(t, kind).filter((i) => isOnP2(i) && t.trace.time(i) < 4.5e9).length
    const lost = until(Kind.jobOpen) - until(Kind.jobClose)
    expect(broken(t)).toEqual([])
    expect(lost).toBeGreaterThan(0)
    expect(t.summary.metrics).toMatchObject({ targetsRebuilt: lost, programState: right() })
  })
  test('polling removes a crashed host and restores a rebooted one', () => {
    const off = at(4500, 'crash', 'P2')
    const dead = run({ files: 24 }, { interventions: [off] })
    const back = run({ files: 24 }, { interventions: [off, at(12_000, 'reboot', 'P2')] })
    const named = (t: Trial, fromMs: number) =>
      records(t, Kind.jobPlaced).filter(
        (i) => t.trace.time(i) > fromMs * 1e6 && t.trace.nameOf(t.trace.a(i)).startsWith('P2.'),
      ).length
    expect(named(dead, 20_000)).toBe(0)
    expect(named(back, 20_000)).toBeGreaterThan(0)
    expect([broken(dead), broken(back)]).toEqual([[], []])
  })
  test('new jobs wait for a crashed run server', () => {
    const off = at(4500, 'crash', 'R')
    const t = run(SMALL, { interventions: [off, at(40_000, 'reboot', 'R')] })
    expect(broken(t)).toEqual([])
    expect(t.summary.metrics).toMatchObject({ targetsRebuilt: 0, programState: right() })
    const waits = records(t, Kind.noMachine)
    expect(waits.some((i) => t.trace.b(i) === NoMachine.serverSilent)).toBe(true)
    const done = records(t, Kind.jobDone).map((i) => t.trace.time(i) / 1e9)
    expect(done.filter((time) => time > 4.5 && time < 20).length).toBeGreaterThan(0)
    expect(done.filter((time) => time > 20 && time < 40)).toEqual([])
  })
  test('a destroyed virtual processor’s job is reassigned', () => {
    const t = run(SMALL, { interventions: [at(2500, 'destroy', 'M.virtual2')] })
    expect(t.summary.endReason).toBe('quiescent')
    expect(t.summary.metrics.programState).toBe(right())
  })
  test('a short partition restarts no job', () => {
    const interventions = [at(4500, 'cut', 'cable@50'), at(11_000, 'heal', 'cable')]
    const t = run({}, { interventions })
    expect(broken(t)).toEqual([])
    expect(t.summary.metrics).toMatchObject({ targetsRebuilt: 0 })
    const doubt = withArgs('virtual-processor', { inDoubt: 'gives-back' })
    expect(broken(run({}, { interventions }, doubt))).toEqual(['virtual-processors'])
  })
})

test('an early reply breaks the job limit and the build order', () => {
  const t = run({ ...SMALL, answers: 'when-begun' })
  expect(broken(t)).toEqual(expect.arrayContaining(['virtual-processors', 'same-output']))
})
