import { describe, expect, test } from 'vitest'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { parallelMake } from '../scenarios/parallel-make/document.ts'
import { jobGraph } from './make-graph.ts'

const run = trial(
  { ...parallelMake, metrics: [], checks: [] },
  {
    parameters: { files: 7, ioMsPerCompile: 60 },
    interventions: [{ time: 3_500_000_000, action: 'crash', target: 'P2' }],
  },
)
const { trace } = run
const graph = jobGraph(trace)
const at = (ms: number) => trace.prefix({ time: ms * 1e6, ordinal: -1 })
const named = (name: string) => graph.jobs.find((job) => job.name === name)

describe('the graph', () => {
  test('arranges jobs by dependency depth', () => {
    const columns = ['tables.h', 'lexer.o', 'library.a', 'program'].map(
      (name) => named(name)?.column,
    )
    expect(columns).toEqual([0, 1, 1, 2])
    expect(graph.jobs).toHaveLength(10)
  })
  test('marks the critical path', () => {
    const critical = graph.jobs.filter((job) => job.critical).map(({ name }) => name)
    expect(critical).toEqual(['big.o', 'program'])
    expect(graph.longestMs).toBe(13_000)
    expect(graph.edges.filter((edge) => edge.critical)).toHaveLength(1)
  })
})

test('the figure follows each job from waiting to built, and marks the one that a crash restarted', async () => {
  const figure = await figureOf(run, 'job-states')
  const jobs = (prefix, state) =>
    figure(prefix).nodes.reduce((sum, { note }) => {
      const found = new RegExp(`(?:(\\d+) )?${state}`).exec(note)
      return sum + (found ? Number(found[1] ?? 1) : 0)
    }, 0)
  expect(jobs(1, 'waiting')).toBe(10)
  expect(jobs(at(3500), 'running')).toBe(4)
  expect([jobs(trace.length, 'built'), jobs(trace.length, 'restarted')]).toEqual([10, 1])
  const { record } = figure().nodes.find(({ label }) => label === 'program')
  expect(trace.time(record)).toBeGreaterThan(13e9)
})
