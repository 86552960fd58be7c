/** The timeline's data for each machine and process. */
import type { EntityId } from '../../trace/record.ts'
import { Points } from './points.ts'
import { Spans } from './spans.ts'

export interface ProcessTrack {
  readonly entity: EntityId
  readonly name: string
  readonly host: HostTrack
  /** The processor bursts that run this process. */
  readonly runs: Spans
  readonly sends: Spans
  readonly serves: Spans
  readonly timers: Spans
  /** The operations that its program reports. */
  readonly operations: Spans
}

/** The accesses of one disk. */
export interface DiskTrack {
  readonly entity: EntityId
  /** For example, `disk` or `disk 2`. */
  readonly name: string
  readonly spans: Spans
}

export interface HostTrack {
  readonly entity: EntityId
  readonly ordinal: number
  readonly name: string
  readonly role: string
  readonly metre: number
  /** A station only generates load. It has no kernel, so it has a wire row but no processor row. */
  readonly station: boolean
  readonly processes: ProcessTrack[]
  readonly cpu: Spans
  readonly transmits: Spans
  readonly receives: Spans
  /** The deferrals, backoffs and jams. */
  readonly waits: Spans
  readonly dead: Spans
  readonly disks: readonly DiskTrack[]
  /** The transactions in which the machine takes part. */
  readonly branches: Spans
  readonly points: Points
}

export function newHost(
  entity: EntityId,
  ordinal: number,
  about: {
    name: string
    role: string
    metre: number
    station: boolean
    disks: readonly DiskTrack[]
  },
): HostTrack {
  return {
    entity,
    ordinal,
    ...about,
    processes: [],
    cpu: new Spans(),
    transmits: new Spans(),
    receives: new Spans(),
    waits: new Spans(),
    dead: new Spans(),
    branches: new Spans(),
    points: new Points(),
  }
}

export function newProcess(entity: EntityId, name: string, host: HostTrack): ProcessTrack {
  return {
    entity,
    name,
    host,
    runs: new Spans(),
    sends: new Spans(),
    serves: new Spans(),
    timers: new Spans(),
    operations: new Spans(),
  }
}

export function rowsOf(host: HostTrack): Spans[] {
  const own = [host.cpu, host.transmits, host.receives, host.waits, host.branches]
  const disks = host.disks.map(({ spans }) => spans)
  return own.concat(
    disks,
    host.processes.flatMap((p) => [p.sends, p.serves, p.runs, p.timers, p.operations]),
  )
}

/** Returns whether nothing happens on the machine in [from, to], so that its lane can be hidden. */
export function isQuiet(host: HostTrack, from: number, to: number): boolean {
  if (host.dead.any(from, to)) return false
  const first = host.points.from(from)
  if (first < host.points.count && (host.points.time[first] as number) <= to) return false
  return !rowsOf(host).some((spans) => spans.any(from, to))
}

export function belongsTo(spans: Spans, process: ProcessTrack): boolean {
  const { sends, serves, timers, operations } = process
  return [sends, serves, timers, operations].includes(spans)
}
