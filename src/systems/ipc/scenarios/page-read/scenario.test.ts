import { describe, expect, test } from 'vitest'
import { Kind, MoveRefusal } from '../../../../simulation/trace/kinds.ts'
import type { ParameterValue, RunInputs } from '../../../../simulation/trace/run-inputs.ts'
import { spreadSeeds } from '../../../../testing/harness/sweep-size.ts'
import { SweptFaults } from '../../../../testing/runs/applied-faults.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { pageRead } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  trial(pageRead, { parameters, ...rest })
const metrics = (parameters: ParameterValues = {}) => run(parameters).summary.metrics
const broken = (parameters: ParameterValues, seed = 1) =>
  run(parameters, { seed }).summary.violations.map(({ check }) => check)

describe('frames for a page', () => {
  test.each([
    [{}, 2],
    [{ segments: 'off' }, 4],
    [{ direction: 'write' }, 2],
    [{ segments: 'off', direction: 'write' }, 4],
    [{ pageBytes: 1024 }, 2],
    [{ pageBytes: 4096 }, 6],
    [{ pageBytes: 4096, direction: 'write' }, 6],
    [{ pageBytes: 4096, segments: 'off' }, 7],
  ])('%j: %i', (parameters, frames) => {
    expect(metrics(parameters).framesPerPage).toBe(frames)
  })
})

describe('illegal access', () => {
  test.each([
    ['after-reply', MoveRefusal.notBlocked],
    ['outside', MoveRefusal.outsideSegment],
  ])('%s is refused, with the reason', (trespass, reason) => {
    const { trace, summary } = run({ trespass })
    expect(records(trace, Kind.moveRefused).map((i) => trace.a(i))).toEqual([reason])
    expect(summary.violations).toEqual([])
    expect(summary.metrics.movesRefused).toBe(1)
  })
  test('is done with the check off, and segment-bounds says so, whatever the seed', () => {
    for (const trespass of ['after-reply', 'outside'])
      for (const seed of [1, 2, 3])
        expect(broken({ grantCheck: 'off', trespass }, seed)).toContain('segment-bounds')
  })
  test('a correct server needs no access check', () => {
    expect(metrics({ trespass: 'none' }).movesRefused).toBe(0)
    expect(broken({ trespass: 'none', grantCheck: 'off' })).toEqual([])
  })
})

test('headers like IP’s cost a fifth of an exchange, 0.51 ms', () => {
  const raw = Number(metrics().pageReadMs)
  const ip = Number(metrics({ headers: 'ip-like' }).pageReadMs)
  expect((ip - raw) / 2.543).toBeCloseTo(0.2, 2)
})

test('the packet with the page is lost: it comes again from the alien, the same bytes', () => {
  const lose = { time: 0, action: 'lose', target: 'W.client/send1/REPLY.1' }
  const { summary, trace } = run({}, { interventions: [lose] })
  expect(summary.violations).toEqual([])
  expect(records(trace, Kind.packetOut, /REPLY/)).toHaveLength(5)
})

test('invariants hold at every parameter’s extremes, with loss', {
  timeout: 60_000,
}, () => {
  const faults = new SweptFaults()
  for (const segments of ['on', 'off'])
    for (const direction of ['read', 'write'])
      for (const pageBytes of [128, 4096])
        for (const seed of spreadSeeds({ tiers: 2, full: 10 })) {
          const interventions = [{ time: seed * 700_000, action: 'lose', target: '*' }]
          const parameters = { segments, direction, pageBytes, clock: seed % 2 ? '8' : '10' }
          const { summary } = trial(pageRead, { parameters, seed, interventions }, 'summaries')
          expect([parameters, seed, summary.violations, summary.endReason]).toEqual([
            parameters,
            seed,
            [],
            'quiescent',
          ])
          faults.add(interventions, summary)
        }
  faults.expectEachKindApplied()
})
