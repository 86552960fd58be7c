// @slow
import { describe, expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { bindDocument } from '../../../../scenario/document/binding/bind.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type { ParameterValue } from '../../../../simulation/trace/run-inputs.ts'
import { textsOfSlide } from '../../../../testing/library/stage-texts.ts'
import { machinesInDetails } from '../../../../testing/pictures/details-picture.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { priceOfConsistency } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}) => trial(priceOfConsistency, { parameters })
const metrics = (parameters: ParameterValues = {}) => run(parameters).summary.metrics
const broken = (parameters: ParameterValues) =>
  [...new Set(run(parameters).summary.violations.map(({ check }) => check))].sort()

describe('cost', () => {
  test.each([
    [1, 5],
    [2, 4],
    [3, 3],
    [4, 2],
    [5, 1],
  ])('r = %i, w = %i: 2r and 2r + 2w frames, and nothing old', (r, w) => {
    expect(metrics({ r, w })).toMatchObject({
      framesPerRead: 2 * r,
      framesPerWrite: 2 * (r + w),
      staleReads: 0,
      writesRefused: 0,
    })
  })
  test('one less in either set, and B reads the past', () => {
    for (const [r, w] of [
      [3, 2],
      [2, 3],
    ] as const) {
      expect(broken({ r, w })).toEqual(['linearizable', 'reads-latest'])
      expect(Number(metrics({ r, w }).staleReads)).toBeGreaterThan(2)
    }
  })
  test('with a server down, w = n writes no more and r = 1 reads on', () => {
    const its = metrics({ r: 1, w: 5, happens: 'one-crashes' })
    expect(its).toMatchObject({ staleReads: 0, writesRefused: 3 })
    expect(metrics({ happens: 'two-crash' })).toMatchObject({ staleReads: 0, writesRefused: 0 })
  })
})

describe('a replica that restarts', () => {
  const back = { happens: 'comes-back' }
  test('with its disk: unsafe where it is read alone, harmless where it is compared', () => {
    const alone = { ...back, scheme: 'available-copies', catchUp: 'off' }
    expect(broken(alone).sort()).toEqual([
      'linearizable',
      'reads-latest',
      'serves-only-when-current',
    ])
    expect(metrics({ ...back, catchUp: 'off' }).staleReads).toBe(0)
    expect(broken({ ...back, catchUp: 'off' })).toEqual([])
    expect(broken({ ...alone, catchUp: 'on' })).toEqual([])
  })
  test('with its disk: read alone by a quorum of one, so nothing is promised', () => {
    const isPromised = (parameters: ParameterValues) =>
      bindDocument(priceOfConsistency, parameters).bound.promised['serves-only-when-current']
    const interventions = ['360ms:crash:S1', '2.63s:reboot:S1'].map(parseFault)
    const parameters = { r: 1, writeBack: 'on', fanOut: 'parallel' }
    const { summary } = trial(priceOfConsistency, { seed: 12001, parameters, interventions })
    expect(summary.violations.map(({ check }) => check)).toContain('serves-only-when-current')
    expect([parameters, {}, { scheme: 'available-copies' }].map(isPromised)).toEqual([
      false,
      true,
      true,
    ])
  })
  test('with a new one: unsafe to a quorum, until it has caught up', () => {
    const empty = { happens: 'comes-back-empty' }
    expect(broken({ ...empty, catchUp: 'off' }).sort()).toEqual([
      'linearizable',
      'reads-latest',
      'serves-only-when-current',
    ])
    expect(broken(empty)).toEqual([])
    const { trace } = run(empty)
    expect(records(trace, Kind.copyHeldBack, /^S3/).length).toBeGreaterThan(0)
    expect(records(trace, Kind.copyCaughtUp, /^S3/)).toHaveLength(1)
  })
})

test('of two sides the smaller refuses with quorums, and reads old copies without', () => {
  const { trace, summary } = run({ happens: 'partition' })
  expect(summary.violations).toEqual([])
  expect(records(trace, Kind.copyReadRefused, /^B/).length).toBeGreaterThan(0)
  expect(records(trace, Kind.copyReadRefused, /^A/)).toEqual([])
  expect(Number(summary.metrics.unavailableMs)).toBeGreaterThan(1000)
  expect(broken({ happens: 'partition', scheme: 'available-copies' })).toEqual([
    'linearizable',
    'reads-latest',
  ])
})

test('the detailed machines show the version of each replica', async () => {
  const its = run()
  const [stored] = records(its.trace, Kind.copyWriteCommitted)
  const read = records(its.trace, Kind.copyReadEnded, /^B/).find((i) => i > stored)
  const { said } = await machinesInDetails(its, its.trace.cursorAfter(read))
  const versions = ['S1', 'S2', 'S3', 'S4', 'S5'].map((name) => /v\d/.exec(said(name))?.[0])
  expect(versions).toEqual(['v1', 'v1', 'v1', 'v0', 'v0'])
})

test.each([
  [1, 5, 5, true],
  [5, 1, 5, true],
  [2, 2, 3, true],
  [4, 4, 7, true],
  [2, 3, 5, false],
  [3, 3, 6, false],
])('sweeps require consistency of R = %i, W = %i, N = %i: %s', (r, w, replicas, required) => {
  const { bound } = bindDocument(priceOfConsistency, { r, w, replicas, writeBack: 'on' })
  expect(bound.promised).toMatchObject({ 'reads-latest': required, linearizable: required })
})

test('an available copy whose disk refuses a write serves no reads until it stores a later one', () => {
  const { trace, summary } = trial(priceOfConsistency, {
    parameters: { scheme: 'available-copies' },
    interventions: ['268ms:wreck:S1/disk', '398ms:replace:S1/disk'].map(parseFault),
  })
  expect(summary.metrics.staleReads).toBe(0)
  const last = (kind) => records(trace, kind, /^S1/).at(-1)
  expect(last(Kind.copyServed)).toBeGreaterThan(last(Kind.copyHeldBack))
})

test('the write-back’s page has A’s write-back alone', async () => {
  const texts = await textsOfSlide('price-of-consistency', 'write-back')
  const versions = [...texts.matchAll(/S\d \| (v\d)/g)].map(([, version]) => version)
  expect(versions).toEqual(['v1', 'v1', 'v1', 'v0', 'v0'])
  expect(texts).toContain('WRITE-BACK v1')
  expect(texts.match(/\w reads v\d/g)).toEqual(['A reads v1'])
})

test('the next read’s page outlines both quorums, and has three replies before B’s write-back', async () => {
  const texts = await textsOfSlide('price-of-consistency', 'next-read')
  expect(texts.match(/\w reads v\d/g).toSorted()).toEqual(['A reads v1', 'B reads v1'])
  expect(texts.match(/1\. v\d/g).toSorted()).toEqual(['1. v0', '1. v0', '1. v1'])
  expect(texts).toContain('2. WRITE-BACK v1')
})

test('a replaced disk that loses only an uncommitted version is a known limit', () => {
  const { violations, limits } = trial(priceOfConsistency, {
    parameters: { replicas: 3, r: 2, w: 2, writeBack: 'on', writers: 'each', readPercent: 50 },
    interventions: [
      '793781151ns:interrupt:S2/disk',
      '800068194ns:pause:S1=1500000',
      '1224464227ns:replace:S3/disk',
      '1234464227ns:reboot:S3',
      '1293781151ns:reboot:S2',
    ].map(parseFault),
  }).summary
  expect(violations).toEqual([])
  expect(limits[0]).toMatchObject({
    check: 'serves-only-when-current',
    limit: 'uncommitted-version-lost',
  })
})
