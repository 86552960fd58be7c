/** Lays out the dependency graph and finds each job's state at a cursor. */
import { NONE, type RecordIndex, type Trace } from '../../../analysis/api.ts'
import { type MadeFile, makeIndex } from './make-index.ts'

export interface GraphJob {
  readonly file: number
  readonly name: string
  /** Dependency depth, from 0. */
  readonly column: number
  readonly critical: boolean
}
export interface GraphEdge {
  readonly from: GraphJob
  readonly to: GraphJob
  readonly critical: boolean
}
export interface JobGraph {
  readonly jobs: readonly GraphJob[]
  readonly edges: readonly GraphEdge[]
  /** Length of the critical path. */
  readonly longestMs: number
}

export type JobState = 'waiting' | 'ready' | 'running' | 'built' | 'failed'
export interface JobNow {
  readonly state: JobState
  /** Builds that were lost with their processor. */
  readonly lost: number
  /** The record that put it there; NONE while it waits. */
  readonly record: RecordIndex
}

/** More edges would be unreadable. */
const EDGES_MAX = 1500

const drawn = new WeakMap<Trace, { readonly files: number; readonly graph: JobGraph }>()

const UNTOLD: JobGraph = { jobs: [], edges: [], longestMs: 0 }

/** The same for every cursor, once the master has told all of it; until then there is none. */
export function jobGraph(trace: Trace): JobGraph {
  const { files, begun } = makeIndex(trace)
  if (begun === NONE) return UNTOLD
  const known = drawn.get(trace)
  if (known && known.files === files.length) return known.graph
  const graph = layout(files)
  drawn.set(trace, { files: files.length, graph })
  return graph
}

function layout(files: readonly MadeFile[]): JobGraph {
  const before = jobsBefore(files)
  const column = new Map<number, number>()
  const way = new Map<number, number>()
  const places: { file: number; column: number }[] = []
  let last = NONE
  // Files are numbered in topological order.
  for (const { number, ms } of files) {
    if (ms === null) continue
    const its = before.get(number) ?? []
    const at = its.reduce((far, each) => Math.max(far, (column.get(each) ?? 0) + 1), 0)
    column.set(number, at)
    way.set(number, ms + Math.max(0, ...its.map((each) => way.get(each) ?? 0)))
    places.push({ file: number, column: at })
    if (last === NONE || (way.get(number) ?? 0) > (way.get(last) ?? 0)) last = number
  }
  const critical = criticalPath(last, before, way)
  const jobs = places.map(
    (place): GraphJob => ({
      ...place,
      name: files[place.file]?.name ?? '',
      critical: critical.has(place.file),
    }),
  )
  const byFile = new Map(jobs.map((job) => [job.file, job]))
  const edges: GraphEdge[] = []
  for (const to of jobs)
    for (const each of before.get(to.file) ?? []) {
      const from = byFile.get(each)
      const both = from?.critical === true && to.critical
      if (from && (edges.length < EDGES_MAX || both)) edges.push({ from, to, critical: both })
    }
  return { jobs, edges, longestMs: way.get(last) ?? 0 }
}

/** Each job's prerequisite jobs, looking through phony targets. */
function jobsBefore(files: readonly MadeFile[]): ReadonlyMap<number, readonly number[]> {
  const found = new Map<number, readonly number[]>()
  for (const { number, needs } of files) {
    const its = new Set<number>()
    for (const each of needs) {
      const made = files[each]
      if (made?.ms === null) for (const other of found.get(each) ?? []) its.add(other)
      else if (made) its.add(each)
    }
    found.set(number, [...its])
  }
  return found
}

function criticalPath(
  last: number,
  before: ReadonlyMap<number, readonly number[]>,
  way: ReadonlyMap<number, number>,
): ReadonlySet<number> {
  const found = new Set<number>()
  for (let file = last; file !== NONE;) {
    found.add(file)
    let next = NONE
    for (const each of before.get(file) ?? [])
      if (next === NONE || (way.get(each) ?? 0) > (way.get(next) ?? 0)) next = each
    file = next
  }
  return found
}

export function jobNow(trace: Trace, file: number, prefix: number): JobNow {
  const steps = makeIndex(trace).taken(file, prefix)
  const { ready, given, opened, done, failed, lost: taken, losses: lost } = steps
  if (done >= 0) return { state: 'built', lost, record: done }
  if (failed >= 0) return { state: 'failed', lost, record: failed }
  if (given > taken) return { state: 'running', lost, record: opened > taken ? opened : given }
  const record = Math.max(ready, taken)
  return record < 0 ? { state: 'waiting', lost, record: NONE } : { state: 'ready', lost, record }
}
