// @slow
// What every job needs is gone for good: the make fails, says so, and comes to its end, as one on a single machine would.
import { describe, expect, test } from 'vitest'
import { stepCursors } from '../../../../analysis/story/story-steps.ts'
import { recordSentence } from '../../../../analysis/wording/describe-record.ts'
import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type { RecordingLevel } from '../../../../simulation/trace/record.ts'
import type { Intervention, ParameterValue } from '../../../../simulation/trace/run-inputs.ts'
import { records, type Trial, trial } from '../../../../testing/runs/trial.ts'
import { jobGraph, jobNow } from '../../analysis/make-graph.ts'
import { parallelMake } from './document.ts'

const alone: ScenarioDocument = {
  ...parallelMake,
  metrics: parallelMake.metrics.filter(({ kind }) => kind === 'run'),
}
const SMALL = { files: 6, ioMsPerCompile: 60 }
const run = (
  interventions: readonly Intervention[],
  parameters: Record<string, ParameterValue> = {},
  level: RecordingLevel = 'summaries',
) => trial(alone, { parameters: { ...SMALL, ...parameters }, interventions }, level)
const at = (ms: number, action: string, target: string): Intervention => ({
  time: ms * 1e6,
  action,
  target,
})
const told = ({ trace }: Trial, kind: number) => records(trace, kind).map((i) => trace.at(i))
/** It ended by itself, and not much later than a minute after the fault. */
const endsBy = ({ summary }: Trial, ms: number) => {
  expect([summary.endReason, summary.violations]).toEqual(['quiescent', []])
  expect(summary.simulatedNs).toBeLessThan(ms * 1e6)
}

describe.each(['asks', 'run-server'])('permanent file server crash: %s', (placement) => {
  const t = run([at(3500, 'crash', 'F')], { placement }, 'everything')
  const { trace } = t
  const failed = told(t, Kind.jobFailed)
  const [end, ...others] = told(t, Kind.makeFailed)
  test('workers give up and the run ends', () => endsBy(t, 120_000))
  test('no job is assigned after a failure', () => {
    const first = failed[0]?.time ?? 0
    expect(first).toBeGreaterThan(3.5e9 + 60e9)
    expect(told(t, Kind.jobGiven).filter(({ time }) => time > first)).toEqual([])
    expect(t.summary.metrics.targetsRebuilt).toBe(0)
  })
  test('make reports the failure once, after the last running job', () => {
    const done = told(t, Kind.jobDone).length
    expect(others).toEqual([])
    expect(end).toMatchObject({ a: done, b: 9 - done })
    expect(end?.time).toBeGreaterThanOrEqual(failed.at(-1)?.time ?? Number.POSITIVE_INFINITY)
    expect(told(t, Kind.makeEnded)).toEqual([])
    expect(t.summary.metrics).toMatchObject({ makespanSeconds: null, programState: null })
  })
  test('the story omits the steps about a finished build', () => {
    const cursors = stepCursors(trace, parallelMake.story)
    const told = parallelMake.story.filter((_, i) => cursors[i]).map(({ id }) => id)
    expect(told).not.toEqual(expect.arrayContaining(['end']))
    expect(told).not.toEqual(expect.arrayContaining(['biggest-last']))
  })
  test('the graph and descriptions show the failure', () => {
    const states = jobGraph(trace).jobs.map(({ file }) => jobNow(trace, file, trace.length).state)
    expect(states.filter((state) => state === 'failed')).toHaveLength(failed.length)
    expect(states).not.toContain('running')
    const said = records(trace, Kind.makeFailed).map((i) => recordSentence(t, i))
    expect(said.join()).toContain('the make has failed')
  })
})

describe('a file server that comes back within a minute', () => {
  test.each(['asks', 'run-server'])('is waited for: %s', (placement) => {
    const right = run([], { placement }).summary.metrics.programState
    const t = run([at(6000, 'crash', 'F'), at(50_000, 'reboot', 'F')], { placement })
    endsBy(t, 150_000)
    expect(t.summary.metrics).toMatchObject({ programState: right, targetsRebuilt: 0 })
    expect(told(t, Kind.jobFailed)).toEqual([])
  })
})

test('make fails after retries if the server process is destroyed', () => {
  const t = run([at(6000, 'destroy', 'F.files')])
  endsBy(t, 60_000)
  expect(told(t, Kind.makeFailed)).toHaveLength(1)
})

test('a crashed worker does not delay the failure report', () => {
  const t = run([at(3500, 'crash', 'F'), at(12_000, 'crash', 'P2')])
  endsBy(t, 120_000)
  expect(told(t, Kind.jobLost)).toHaveLength(1)
  expect(told(t, Kind.makeFailed)).toHaveLength(1)
})

describe('incremental rebuild', () => {
  const ended = told(run([]), Kind.makeEnded)[0]?.time ?? 0
  test.each([
    ['before the edit, so nothing is edited', 1500, 0],
    ['in the second make, which fails', 4500, 1],
  ])('the file server crashes %s', (_, ms, fails) => {
    const t = run([at(Math.round(ended / 1e6) + ms, 'crash', 'F')], { touched: 'most' })
    endsBy(t, 200_000)
    expect(told(t, Kind.makeEnded)).toHaveLength(1)
    expect(told(t, Kind.makeFailed)).toHaveLength(fails)
    expect(told(t, Kind.remakeEnded)).toEqual([])
  })
})

test('a job fails if the run server stays down', () => {
  const t = run([at(4500, 'crash', 'R')], { placement: 'run-server' })
  endsBy(t, 120_000)
  expect(told(t, Kind.makeFailed)).toHaveLength(1)
})
