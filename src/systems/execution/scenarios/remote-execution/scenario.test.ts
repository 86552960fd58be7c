// @slow
import { describe, expect, test } from 'vitest'
import { faultMenu } from '../../../../analysis/faults/fault-menu.ts'
import { resolveLook } from '../../../../analysis/lesson/look.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type { ParameterValue, RunInputs } from '../../../../simulation/trace/run-inputs.ts'
import { records, type Trial, trial } from '../../../../testing/runs/trial.ts'
import { remoteExecution } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}, lossPercent = 0) =>
  trial(
    { ...remoteExecution, network: { ...remoteExecution.network, lossPercent } },
    { parameters, ...rest },
  )
const broken = ({ summary }: Trial) => [...new Set(summary.violations.map(({ check }) => check))]
/** What has been shown, and where. */
const screens = ({ trace }: Trial) =>
  records(trace, Kind.lineShown).map(
    (i) => `${trace.nameOf(trace.entity(i))}: ${trace.string(trace.b(i))}`,
  )
const AT_HOME = ['12 × 3 = 36', '7 × 3 = 21', '31 × 3 = 93', '25 × 3 = 75']

describe('location transparency', () => {
  test.each(['here', 'named', 'any'])('%s: the same lines on the same screen', (place) => {
    const there = run({ place })
    expect(screens(there)).toEqual(AT_HOME.map((line) => `U.screen: ${line}`))
    expect(there.summary.metrics.outcomeState).toBe('done, 4 lines')
    expect(broken(there)).toEqual([])
  })
  test('only the host differs', () => {
    const made = (place: string) => {
      const { trace } = run({ place })
      return trace.nameOf(trace.entity(records(trace, Kind.environmentMade)[0] as number))
    }
    expect(made('here')).toBe('U.report')
    expect(made('named')).toBe('G2.report')
  })
})

describe('an incomplete environment', () => {
  test.each([
    ['names', 'done, as a stranger, 4 lines', 'U.screen: 12 × 8 = 96'],
    ['terminal', 'done, as a stranger, 4 lines', 'G2.own-screen: 12 × 3 = 36'],
    ['files', 'done, as a stranger, 4 lines', 'U.screen: 1 × 3 = 3'],
    ['user', 'not allowed, as a stranger, 0 lines', undefined],
  ])('%s: %s', (leftBehind, outcome, line) => {
    const without = run({ leftBehind, place: 'named' })
    expect(without.summary.metrics.outcomeState).toBe(outcome)
    expect(screens(without)[0]).toBe(line)
    expect(broken(without)).toEqual(['user-context'])
  })
  test.each(['names', 'terminal', 'files', 'user'])(
    '%s: harmless on the user’s own host',
    (leftBehind) => {
      const at = run({ leftBehind, place: 'here' })
      expect(broken(at)).toEqual([])
      expect(screens(at)).toHaveLength(4)
    },
  )
})

test('a step can highlight the name server that answered wrongly', () => {
  const step = { at: { kind: 'nameResolved', entity: 'G*.own-names' }, look: ['*'] }
  const seeds = [1, 2, 3, 4, 5, 6].map((seed) => {
    const { trace } = run({ leftBehind: 'names' }, { seed })
    const [made] = records(trace, Kind.environmentMade)
    const host = trace.nameOf(trace.parentOf(trace.entity(made as number)))
    expect(resolveLook(trace, step.at, step.look)).toEqual([`${host}.own-names`])
    return host
  })
  expect(new Set(seeds).size).toBeGreaterThan(1)
})

describe('faults and interrupts', () => {
  test('the shell times out when the host crashes', () => {
    const died = run({ happens: 'guest-dies', place: 'named' })
    expect(died.summary.metrics.outcomeState).toBe('no answer, 2 lines')
    expect(broken(died)).toEqual([])
  })
  test('an interrupt kills the remote program and frees its memory', () => {
    const stopped = run({ happens: 'interrupt' })
    expect(stopped.summary.metrics.outcomeState).toBe('interrupted, 2 lines')
    expect(records(stopped.trace, Kind.environmentCleared)).toHaveLength(1)
    expect(broken(stopped)).toEqual([])
  })
  test('priority decides between owner and guest', () => {
    const [behind, equal] = ['behind', 'equal'].map((guests) =>
      run({ happens: 'owner-returns', guests }),
    ) as [Trial, Trial]
    expect(broken(behind)).toEqual([])
    expect(broken(equal)).toEqual(['owner-first'])
  })
  test('an orphan exits and is cleaned up', () => {
    const at = { time: 474e6, action: 'crash', target: 'U' }
    const { trace, summary } = run({}, { interventions: [at] })
    const [exit] = records(trace, Kind.programExited) as [number]
    expect([trace.a(exit), summary.violations]).toEqual([3, []])
    expect(records(trace, Kind.environmentCleared)).toHaveLength(1)
  })
  test('memory leaks without cleanup', () => {
    expect(broken(run({ afterwards: 'left' }))).toEqual(['nothing-left'])
  })
})

describe('destroying a guest directly', () => {
  test('is refused in the menu', () => {
    const { trace, setup } = run()
    const begun = records(trace, Kind.programBegun)[0] as number
    const place = { trace, setup, prefix: begun, time: trace.time(begun) }
    const ends = (name: string) =>
      faultMenu(place, name)?.choices.find(({ intervention }) => intervention.action === 'destroy')
    expect(ends('G2.report')?.vain).toMatch(/^only G2’s manager can terminate it/)
    expect(ends('U.shell')?.vain).toBeNull()
  })
  test('is refused in a link', () => {
    const at = { time: 474e6, action: 'destroy', target: 'G2.report' }
    expect(() => run({}, { interventions: [at] })).toThrow(/^G2.report is a guest: /)
    const other = { ...at, target: 'G2.reports' }
    expect(() => run({}, { interventions: [other] })).toThrow('names no process')
  })
})

test('under loss and crashes, the environment is right or the user gets an error', () => {
  const seen = new Set<string>()
  for (let seed = 1; seed <= 20; seed++) {
    const interventions = [
      { time: (274 + seed * 13) * 1e6, action: 'crash', target: seed % 3 ? 'G2' : 'F' },
    ]
    const result = run({ programKB: 40 }, { seed, interventions }, seed % 9)
    expect([seed, broken(result)]).toEqual([seed, []])
    seen.add(String(result.summary.metrics.outcomeState).replace(/, \d.*/, ''))
  }
  expect([...seen]).toEqual(expect.arrayContaining(['done', 'no answer']))
})
