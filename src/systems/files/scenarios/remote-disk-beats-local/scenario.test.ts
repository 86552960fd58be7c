// @slow
import { describe, expect, test } from 'vitest'
import { derivedMetrics } from '../../../../many-runs/search/derive.ts'
import { defaultInputs } from '../../../../scenario/runner/run.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type {
  Intervention,
  ParameterValue,
  RunInputs,
} from '../../../../simulation/trace/run-inputs.ts'
import { spreadSeeds } from '../../../../testing/harness/sweep-size.ts'
import { SweptFaults } from '../../../../testing/runs/applied-faults.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { remoteDiskBeatsLocal } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  trial(remoteDiskBeatsLocal, { parameters, ...rest }, 'summaries')
const metrics = (parameters: ParameterValues = {}) => run(parameters).summary.metrics
const page = (parameters: ParameterValues = {}) => Number(metrics(parameters).pageMs)
const crossover = (parameters: ParameterValues) =>
  derivedMetrics(remoteDiskBeatsLocal, { ...defaultInputs(remoteDiskBeatsLocal), parameters })
    .crossoverClients

describe('the longer of disk and exchange decides', () => {
  test.each([15, 20])(
    'a disk of %i ms: 10 to 15 percent over its time, ±4 points',
    (remoteDiskMs) => {
      const over = (page({ remoteDiskMs }) / remoteDiskMs - 1) * 100
      expect(over).toBeGreaterThan(6)
      expect(over).toBeLessThan(19)
    },
  )
  test('a disk faster than the exchange is hidden behind it', () => {
    const alone = Number(metrics({ cache: 'warm' }).pageMs)
    expect(alone).toBeCloseTo(5.46, 1)
    expect(page({ remoteDiskMs: 5 })).toBeGreaterThan(alone)
    expect(page({ remoteDiskMs: 5 })).toBeLessThan(5 + alone - 3)
  })
  test('without read-ahead they add up', () => {
    expect(page({ readAhead: 'off' })).toBeCloseTo(20 + 5.82, 1)
  })
  test('the faster cable is no faster, for it was hidden already', () => {
    expect(page({ network: 'eth10' })).toBeCloseTo(page(), 3)
    expect(page({ network: 'eth10', readAhead: 'off' })).toBeLessThan(page({ readAhead: 'off' }))
  })
  test('random reads gain nothing from read-ahead', () => {
    const random = { access: 'random', cacheKB: 0 }
    expect(page(random)).toBeGreaterThanOrEqual(page({ ...random, readAhead: 'off' }) - 0.001)
  })
})

describe('the faster disk', () => {
  test('is remote with few clients and local with many', () => {
    expect(crossover({})).toBe(6)
    expect(crossover({ neighbourPagesPerSecond: 20 })).toBeLessThan(6)
    expect(crossover({ localDiskMs: 60 })).toBeGreaterThan(6)
  })
  test('is local if access times are equal', () => {
    expect(crossover({ localDiskMs: 20 })).toBe(1)
  })
  test('under overload, the time while W reads is that on the stage, and far above the whole file’s', () => {
    expect(metrics().concurrentPageMs).toBe(page())
    const overloaded = metrics({ clients: 20 })
    expect(overloaded.concurrentPageMs).toBeCloseTo(297, 0)
    expect(overloaded.pageMs).toBeCloseTo(75.4, 1)
  })
  test('neighbours who come later are felt later', () => {
    const all = { clients: 12 }
    expect(page({ ...all, neighboursAtMs: 1500 })).toBeLessThan(page(all))
    expect(page({ ...all, neighboursAtMs: 1500 })).toBeGreaterThan(page())
  })
})

test('a partition stops only the diskless reader', () => {
  const cut = { time: 1e9, action: 'cut', target: 'cable', amount: 120 }
  const { trace, summary } = trial(remoteDiskBeatsLocal, { interventions: [cut] })
  expect(records(trace, Kind.readDone, /W.local/)).toHaveLength(60)
  expect(records(trace, Kind.readDone, /D.remote/).length).toBeLessThan(60)
  expect(summary).toMatchObject({ endReason: 'quiescent', violations: [] })
})

test('the same bytes whatever is fetched ahead or kept, and under loss and crashes', {
  timeout: 120_000,
}, () => {
  const actions = ['crash', 'reboot', 'reboot'] as const
  let hits = 0
  const faults = new SweptFaults()
  for (const seed of spreadSeeds({ tiers: 12, full: 60 })) {
    const at = (seed * 37) % 2000
    const interventions: Intervention[] = [
      { time: (700 + at) * 1e6, action: 'lose', target: '*' },
      { time: (700 + ((seed * 53) % 2000)) * 1e6, action: 'duplicate', target: '*/SEND.*' },
      {
        time: (700 + ((seed * 71) % 2000)) * 1e6,
        action: actions[seed % 3] as string,
        target: seed % 2 ? 'F' : 'D',
      },
    ]
    const parameters = {
      clients: 1 + (seed % 5),
      readAhead: seed % 2 ? 'on' : 'off',
      access: seed % 3 ? 'sequential' : 'random',
      cacheKB: [0, 4, 512][seed % 3] as number,
      cache: seed % 4 ? 'cold' : 'warm',
      remoteDiskMs: 5 + (seed % 26),
    }
    const { summary } = run(parameters, { seed, interventions })
    expect([seed, summary.violations, summary.endReason]).toEqual([seed, [], 'quiescent'])
    hits += Number(summary.metrics.readAheadHits)
    faults.add(interventions, summary)
  }
  faults.expectEachKindApplied()
  expect(hits).toBeGreaterThan(100)
})
