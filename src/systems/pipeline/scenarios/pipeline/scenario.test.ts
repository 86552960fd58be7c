// @slow
import { describe, expect, test } from 'vitest'
import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type { ParameterValue, RunInputs } from '../../../../simulation/trace/run-inputs.ts'
import { type Trial, trial } from '../../../../testing/runs/trial.ts'
import { pipeline } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
/** Without the companion on one processor that each run would bring along. */
const alone: ScenarioDocument = {
  ...pipeline,
  metrics: pipeline.metrics.filter(({ kind }) => kind === 'run'),
}
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}, document = alone) =>
  trial(document, { parameters, ...rest }, 'summaries')
const metrics = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}) =>
  trial(alone, { parameters, ...rest }, 'nothing').summary.metrics
const broken = ({ summary }: Trial) => [...new Set(summary.violations.map(({ check }) => check))]
const few = { records: 20 }

const withArgs = (matches: RegExp, args: Record<string, ParameterValue>): ScenarioDocument => ({
  ...alone,
  processes: alone.processes.map((each) =>
    matches.test(each.program) ? { ...each, args: { ...each.args, ...args } } : each,
  ),
})

test('the output is independent of the configuration', () => {
  const sums = [
    { processors: 1 },
    { processors: 2 },
    { processors: 4 },
    { bufferRecords: 0 },
    { recordsPerMessage: 7 },
    { variationPercent: 100 },
  ].map((parameters) => metrics({ ...few, ...parameters }).outputState)
  expect(new Set([...sums, metrics(few, { seed: 2 }).outputState]).size).toBe(1)
})

describe('the pace', () => {
  test('is set by the bottleneck and its messages', () => {
    const { makespanMs, stageBusyPercent } = metrics()
    expect(makespanMs).toBeGreaterThan(3030)
    expect(makespanMs).toBeLessThan(1.15 * 3030)
    expect(stageBusyPercent).toBeGreaterThan(85)
    expect(Number(metrics({ formatMs: 15 }).makespanMs)).toBeLessThan(0.65 * Number(makespanMs))
  })
  test('gains from buffering only if times vary', () => {
    const perSecond = (parameters: ParameterValues) =>
      Number(metrics({ formatMs: 10, ...parameters }).throughputPerSecond)
    const varies = { variationPercent: 100 }
    expect(perSecond({ ...varies, bufferRecords: 16 })).toBeGreaterThan(
      1.1 * perSecond({ ...varies, bufferRecords: 0 }),
    )
    expect(perSecond({ bufferRecords: 16 })).toBeLessThan(1.02 * perSecond({ bufferRecords: 1 }))
  })
  test('gains from batching tiny records', () => {
    const tiny = { readMs: 1, formatMs: 1, checkMs: 1, printMs: 1, recordBytes: 16 }
    const alone = Number(metrics(tiny).throughputPerSecond)
    const together = { ...tiny, recordsPerMessage: 16, bufferRecords: 32 }
    expect(Number(metrics(together).throughputPerSecond)).toBeGreaterThan(2 * alone)
  })
})

describe('when a stage is gone', () => {
  test('a restart loses only the records in memory', () => {
    const t = run({ happens: 'check-restarts' })
    expect(Number(t.summary.metrics.recordsLost)).toBeGreaterThan(0)
    expect(Number(t.summary.metrics.recordsLost)).toBeLessThan(8)
    expect(broken(t)).toEqual([])
    expect(t.summary.limits[0]).toMatchObject({ check: 'stream-whole', limit: 'stage-restarted' })
  })
  test('a broken pipe propagates upstream', () => {
    const { trace, summary } = run({ happens: 'print-goes' })
    const stopped: string[] = []
    for (let i = 0; i < trace.length; i++)
      if (trace.kind(i) === Kind.pipeBroken) stopped.push(trace.nameOf(trace.entity(i)))
    expect(stopped).toEqual(['C.check', 'B.format', 'A.read'])
    expect([summary.endReason, summary.violations]).toEqual(['quiescent', []])
  })
})

describe('six packets of a stage are lost in a row', () => {
  const told = ({ trace }: Trial, kind: number) => {
    const names: string[] = []
    for (let i = 0; i < trace.length; i++)
      if (trace.kind(i) === kind) names.push(trace.nameOf(trace.entity(i)))
    return names
  }
  const unheard = { happens: 'format-unheard' }
  test('the error reaches both neighbours', () => {
    const t = run(unheard)
    expect(told(t, Kind.pipeBroken)).toEqual(['B.format', 'A.read'])
    expect(told(t, Kind.streamCut)).toEqual(['C.check', 'D.print'])
    expect(told(t, Kind.streamEnded)).toEqual([])
    expect([t.summary.endReason, t.summary.violations]).toEqual(['quiescent', []])
  })
  test('treating the error as end-of-stream is a violation', () => {
    const document = withArgs(/^pipe$/, { cut: 'taken-for-the-end' })
    expect(broken(run(unheard, {}, document))).toEqual(['stream-whole'])
  })
  test('end-of-stream is retried', () => {
    const lost = [1, 2, 3, 4, 5, 6].map((copy) => ({
      time: 0,
      action: 'lose',
      target: `B.format/send202/${copy === 1 ? 'SEND.1' : `ENQUIRE.${copy - 1}`}`,
    }))
    const t = run({}, { interventions: lost })
    expect(told(t, Kind.streamEnded)).toEqual(['A.read', 'B.format', 'C.check', 'D.print'])
    expect([t.summary.didNotApply, t.summary.violations]).toEqual([[], []])
  })
})

describe('each check catches its mutant', () => {
  test.each<[string, RegExp, Record<string, ParameterValue>, ParameterValues]>([
    ['stream-whole', /^pipe$/, { next: 'newest' }, {}],
    ['buffer-bounds', /^pipe$/, { bound: 'ignored' }, {}],
    ['slowest-sets-pace', /^stream-s/, { works: 'each-message' }, { recordsPerMessage: 4 }],
  ])('%s', (check, program, args, parameters) => {
    const document = withArgs(program, args)
    expect(broken(run({ ...few, ...parameters }, {}, document))).toEqual([check])
    expect(broken(run({ ...few, ...parameters }))).toEqual([])
  })
})
