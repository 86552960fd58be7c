/** The dependency graph as figures: with CPU times, and with the state of each job. */
import { count, type Graph, type Lesson, NONE, pushTo, type Tone } from '../../../analysis/api.ts'
import { type GraphJob, type JobNow, type JobState, jobGraph, jobNow } from './make-graph.ts'
import { makeIndex } from './make-index.ts'

const NODES_PER_COLUMN = 6

export const baseName = (path: string): string => path.replace(/.*\/(?=.)/, '')

/** A node of several jobs takes the tone of the first of these that it has. */
const STATE_TONES: readonly (readonly [JobState, Tone])[] = [
  ['failed', 'loss'],
  ['running', 'request'],
  ['ready', 'pending'],
  ['waiting', 'muted'],
  ['built', 'reply'],
]

function stateOf(
  jobs: readonly JobNow[],
): Pick<Graph['nodes'][number], 'note' | 'tone' | 'record'> {
  const present = STATE_TONES.flatMap(([state, tone]) => {
    const { length } = jobs.filter((job) => job.state === state)
    return length > 0 ? [{ tone, text: jobs.length > 1 ? `${length} ${state}` : state }] : []
  })
  const restarted = jobs.some(({ lost }) => lost > 0) ? ['restarted'] : []
  const latest = jobs.reduce(
    (last, { record }) => (record === NONE ? last : Math.max(last, record)),
    -1,
  )
  return {
    note: [...present.map(({ text }) => text), ...restarted].join(', '),
    tone: present[0]?.tone ?? 'plain',
    record: latest < 0 ? undefined : latest,
  }
}

const inSeconds = (ms: number): string => `${Number((ms / 1000).toPrecision(3))} s`

/** A path passes through only one job of a node, so their times are not added up. */
function timeOf(jobsMs: readonly number[]): string {
  const longest = jobsMs.reduce((a, b) => Math.max(a, b))
  const time = inSeconds(longest)
  if (jobsMs.length === 1) return time
  return jobsMs.every((ms) => ms === longest) ? `${time} each` : `up to ${time} each`
}

/** Jobs with the same neighbours share a node; a crowded column keeps only its critical job apart. */
export function describeGraph(lesson: Lesson): void {
  const { jobs, edges } = jobGraph(lesson.trace)
  const { files } = makeIndex(lesson.trace)
  const neighbours = new Map<GraphJob, number[]>()
  for (const { from, to } of edges) {
    pushTo(neighbours, from, to.file)
    pushTo(neighbours, to, from.file)
  }
  const fine = (job: GraphJob): string => `${job.column} ${job.critical} ${neighbours.get(job)}`
  const columns: Set<string>[] = []
  for (const job of jobs)
    columns[job.column] = (columns[job.column] ?? new Set<string>()).add(fine(job))
  const idOf = (job: GraphJob): string =>
    (columns[job.column]?.size ?? 0) > NODES_PER_COLUMN
      ? `${job.column} ${job.critical}`
      : fine(job)
  const groups = new Map<string, GraphJob[]>()
  for (const job of jobs) pushTo(groups, idOf(job), job)
  const nodes = [...groups].map(([id, members]) => {
    const { name, critical } = members[0] as GraphJob
    const time = timeOf(members.map(({ file }) => files[file]?.ms ?? 0))
    const label = members.length > 1 ? count(members.length, 'independent job') : baseName(name)
    const totalMs = members.reduce((sum, { file }) => sum + (files[file]?.ms ?? 0), 0)
    return {
      id,
      label,
      note: critical ? `${time}, critical path` : time,
      ...(members.length > 1 && {
        alias: `${inSeconds(totalMs)}${critical ? ', critical path' : ' in total'}`,
      }),
      tone: critical ? 'strong' : 'plain',
    } as const
  })
  // Edges are straight, so the critical path runs through the middle, between the other nodes.
  const first = nodes.findIndex(({ tone }) => tone === 'strong')
  const roots = nodes.filter(({ id }) => id.startsWith('0 '))
  const middle = nodes.findIndex((node) => node === roots[roots.length >> 1])
  nodes.splice(middle, 0, ...nodes.splice(first, 1))
  const links = new Map(
    edges.map(({ from, to, critical }) => [
      `${idOf(from)}>${idOf(to)}`,
      { from: idOf(from), to: idOf(to), tone: critical ? 'strong' : 'muted' } as const,
    ]),
  )
  lesson.figure('dependencies', () => ({
    type: 'graph',
    title: 'Dependency graph, with CPU times',
    layout: 'right',
    nodes,
    edges: [...links.values()],
  }))
  lesson.figure('job-states', ({ prefix }) => ({
    type: 'graph',
    title: 'The state of each job',
    layout: 'right',
    nodes: nodes.map((node) => ({
      ...node,
      ...stateOf((groups.get(node.id) ?? []).map(({ file }) => jobNow(lesson.trace, file, prefix))),
    })),
    edges: [...links.values()],
  }))
}
