// @slow
import { describe, expect, test } from 'vitest'
import type {
  Intervention,
  ParameterValue,
  RunInputs,
} from '../../../../simulation/trace/run-inputs.ts'
import { spreadSeeds } from '../../../../testing/harness/sweep-size.ts'
import { SweptFaults } from '../../../../testing/runs/applied-faults.ts'
import { type Trial, trial } from '../../../../testing/runs/trial.ts'
import { fileServerCache } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  trial(fileServerCache, { parameters, ...rest }, 'summaries')
/** A metric needs neither records nor checks, which take much of a run's time. */
const metric = (name: string, parameters: ParameterValues = {}) =>
  Number(
    trial(fileServerCache, { parameters }, 'nothing', { derived: false }).summary.metrics[name],
  )
const broken = ({ summary }: Trial) => [...new Set(summary.violations.map(({ check }) => check))]

describe('the cache', () => {
  test('shortens reads until it holds the working set', () => {
    const reads = [0, 128, 256, 512, 1024].map((cacheKB) => metric('readMs', { cacheKB }))
    expect(reads[0]).toBeGreaterThan(1.5 * (reads[3] as number))
    expect(reads.slice(0, 4)).toEqual([...reads.slice(0, 4)].sort((x, y) => y - x))
    expect(reads[4]).toBeGreaterThan(0.95 * (reads[3] as number))
  })
  test('the bottleneck moves from the disk to the processor', () => {
    const share = (parameters: ParameterValues) =>
      metric('diskBusyPercent', parameters) / metric('serverCpuPercent', parameters)
    expect(share({ cacheKB: 0 })).toBeGreaterThan(3)
    expect(share({ writes: 'delayed', cacheKB: 512 })).toBeLessThan(1)
  })
  test('ten times the processor is worth little without it', () => {
    const gain = (cacheKB: number) =>
      1 - metric('readMs', { cacheKB, cpuSpeedup: 10 }) / metric('readMs', { cacheKB })
    expect(gain(0)).toBeLessThan(0.15)
    expect(gain(512)).toBeGreaterThan(gain(0) + 0.08)
  })
  test('larger blocks pay up to 8 or 16 KB only', () => {
    const perRead = (blockKB: number) => blockKB / metric('readMs', { blockKB, cacheKB: 0 })
    const speeds = [0.5, 1, 2, 4, 8, 16, 32].map(perRead)
    const gains = speeds.slice(1).map((speed, i) => speed / (speeds[i] as number))
    expect(Math.min(...gains.slice(0, 3))).toBeGreaterThan(1.2)
    expect(gains.at(-1)).toBeLessThan(1.2)
    expect(gains.at(-1)).toBeLessThan(Math.min(...gains.slice(0, 3)))
  })
})

describe('a crash loses', () => {
  test('delayed writes, which violates durability', () => {
    const delayed = run({ writes: 'delayed' })
    expect(delayed.summary.metrics.bytesLost).toBeGreaterThan(4096)
    expect(broken(delayed).sort()).toEqual(['answered-survives', 'last-write-read'])
  })
  test('nothing unless a block is dirty', () => {
    for (const more of [
      { delaySeconds: 3 },
      { delaySeconds: 0 },
      { cacheKB: 0 },
      { power: 'stays' },
    ])
      expect([more, metric('bytesLost', { writes: 'delayed', ...more })]).toEqual([more, 0])
  })
  test('nothing that was written through, whenever it occurs', {
    timeout: 120_000,
  }, () => {
    const faults = new SweptFaults()
    for (const seed of spreadSeeds({ tiers: 8, full: 40 })) {
      const time = 1.2e9 + seed * 97_300_017
      const interventions: Intervention[] = [{ time, action: 'reboot', target: 'F' }]
      const { summary } = run({ power: 'stays' }, { seed, interventions })
      expect([seed, summary.violations, summary.metrics.bytesLost]).toEqual([seed, [], 0])
      faults.add(interventions, summary)
    }
    faults.expectEachKindApplied()
  })
})

test('dirty-within-delay fails without the flush daemon', () => {
  const { processes, ...rest } = fileServerCache
  const alone = { ...rest, processes: processes.filter(({ name }) => name !== 'update') }
  const parameters = { writes: 'delayed', delaySeconds: 3, power: 'stays', cacheKB: 8192 }
  const check = (document: typeof fileServerCache) => broken(trial(document, { parameters }))
  expect(check(fileServerCache)).toEqual([])
  expect(check({ ...alone, checks: ['dirty-within-delay'] })).toEqual(['dirty-within-delay'])
})

test('invariants hold under loss and client crashes', {
  timeout: 120_000,
}, () => {
  let written = 0
  const faults = new SweptFaults()
  for (const seed of spreadSeeds({ tiers: 12, full: 60 })) {
    const interventions: Intervention[] = [
      { time: (1000 + seed * 71) * 1e6, action: 'lose', target: '*' },
      { time: (1000 + seed * 43) * 1e6, action: 'duplicate', target: '*/SEND.*' },
      { time: (1000 + seed * 59) * 1e6, action: 'crash', target: 'C2' },
    ]
    const parameters = {
      writes: seed % 2 ? 'delayed' : 'through',
      delaySeconds: [5, 10, 30][seed % 3] as number,
      cacheKB: [0, 16, 64, 512][seed % 4] as number,
      clients: 2 + (seed % 4),
      blockKB: [0.5, 4, 8][seed % 3] as number,
      power: 'stays',
    }
    const { summary } = run(parameters, { seed, interventions })
    expect([seed, summary.violations, summary.endReason]).toEqual([seed, [], 'quiescent'])
    written += Number(summary.metrics.writeMs)
    faults.add(interventions, summary)
  }
  faults.expectEachKindApplied()
  expect(written).toBeGreaterThan(0)
})

test('a silently torn write is a named limit of durability', () => {
  const { summary } = run(
    { clients: 1 },
    { interventions: [{ time: 8e9, action: 'tear', target: 'F/disk' }] },
  )
  expect(summary).toMatchObject({ violations: [], limits: [{ limit: 'only-copy-lost' }] })
})
