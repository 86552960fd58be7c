import { describe, expect, test } from 'vitest'
import { trial } from '../../../testing/trial.ts'
import { parallelMake } from '../scenarios/parallel-make/document.ts'
import { columnCounts, jobCounts } from './job-counts.ts'
import { JOB_STATES, jobGraph, jobNow } from './make-graph.ts'

const { trace } = trial(
  { ...parallelMake, metrics: [], checks: [] },
  {
    parameters: { files: 7, ioMsPerCompile: 60 },
    interventions: [{ time: 3_500_000_000, action: 'crash', target: 'P2' }],
  },
)
const graph = jobGraph(trace)
const at = (ms: number) => trace.prefix({ time: ms * 1e6, ordinal: -1 })
const named = (name: string) => graph.jobs.find((job) => job.name === name)

describe('the graph', () => {
  test('arranges jobs by dependency depth', () => {
    const columns = ['tables.h', 'lexer.o', 'library.a', 'program'].map(
      (name) => named(name)?.column,
    )
    expect(columns).toEqual([0, 1, 1, 2])
    expect([graph.jobs.length, graph.columns]).toEqual([10, 3])
  })
  test('marks the critical path', () => {
    const critical = graph.jobs.filter((job) => job.critical).map(({ name }) => name)
    expect(critical).toEqual(['big.o', 'program'])
    expect(graph.longestMs).toBe(13_000)
    expect(graph.edges.filter((edge) => edge.critical)).toHaveLength(1)
  })
})

describe('a job at a cursor', () => {
  test('goes from waiting to ready, running and built', () => {
    expect(jobCounts(trace, 0)).toEqual([10, 0, 0, 0, 0])
    const [waiting = 0, , work] = jobCounts(trace, at(3500))
    expect([waiting > 0, work]).toEqual([true, 4])
    expect(jobCounts(trace, trace.length)).toEqual([0, 0, 0, 10, 0])
  })
  test('shows its progress', () => {
    const file = graph.jobs[0]?.file ?? 0
    const parts = [2500, 3000, 3500].map((ms) => jobNow(trace, file, at(ms), ms * 1e6).part)
    expect(parts).toEqual([...parts].sort((one, two) => one - two))
    expect(parts[2]).toBeGreaterThan(parts[0] as number)
  })
  test('restarts after a crash', () => {
    const lost = graph.jobs.filter(({ file }) => jobNow(trace, file, trace.length, 0).lost > 0)
    expect(lost).toHaveLength(1)
  })
})

test('counts agree with job states at every cursor', () => {
  const ends = [trace.length, 0, at(2500), at(4200), at(3600), at(9000), at(3500), trace.length]
  for (const prefix of ends) {
    const states = graph.jobs.map(({ file }) => jobNow(trace, file, prefix, 0).state)
    const count = (state: string) => states.filter((each) => each === state).length
    expect(jobCounts(trace, prefix)).toEqual(JOB_STATES.map(count))
  }
  const rows = columnCounts(trace, at(9000)).map((row) => row.reduce((sum, each) => sum + each, 0))
  expect(rows).toEqual([0, 1, 2].map((i) => graph.jobs.filter((job) => job.column === i).length))
})
