/** Lays out the visible rows: one per machine, or the processes, processor and wire of an expanded machine. */
import type { Layer } from '../../trace/record.ts'
import type { TimelineIndex } from './index.ts'
import { inLaneOrder } from './lane-order.ts'
import { type DiskTrack, type HostTrack, isQuiet, type ProcessTrack } from './tracks.ts'

export type RowKind =
  | 'lane'
  | 'branch'
  | 'process'
  | 'processor'
  | 'disk'
  | 'wire'
  | 'quiet'
  | 'divide'

export interface Row {
  readonly kind: RowKind
  /** Which of two compared runs the row belongs to: 0 or 1. */
  readonly comparedRun: number
  readonly host: HostTrack | null
  readonly process: ProcessTrack | null
  /** Set only on a disk's row. */
  readonly disk?: DiskTrack
  /** The first row of a machine carries the machine's name. */
  readonly first: boolean
  readonly y: number
  readonly height: number
  /** The text beside the machine's name. */
  readonly label: string
}

export interface RowSizes {
  readonly lane: number
  readonly process: number
  readonly sub: number
  readonly divide: number
}

export interface LayoutAsk {
  readonly layer: Layer
  readonly from: number
  readonly to: number
  readonly isOpen: (host: HostTrack) => boolean
  /** Machines already on screen stay there, so that lanes do not appear and disappear during playback. */
  readonly keep: ReadonlySet<string>
  /** The machines whose lanes come first, as named in the document. */
  readonly first: readonly string[]
  /** Shows one lane per machine, and none can be expanded. */
  readonly narrow: boolean
  readonly sizes: RowSizes
}

export interface Layout {
  readonly rows: readonly Row[]
  readonly height: number
  /** The visible machines, keyed by compared run and name, to pass back as `keep`. */
  readonly shown: ReadonlySet<string>
}

export function keepKey(comparedRun: number, host: HostTrack): string {
  return `${comparedRun} ${host.name}`
}

/** An idle process has no row, unless its machine would otherwise have no process row. */
function processRows(host: HostTrack): ProcessTrack[] {
  const busy = host.processes.filter((p) => p.sends.count + p.serves.count + p.runs.count > 0)
  return busy.length > 0 ? busy : host.processes.slice(0, 1)
}

type RowWish = Omit<Row, 'y' | 'height' | 'comparedRun'> & { height: number }

function rowsOfHost(host: HostTrack, ask: LayoutAsk, alone: boolean): RowWish[] {
  const { sizes } = ask
  if (ask.narrow || !ask.isOpen(host))
    return [
      { kind: 'lane', host, process: null, first: true, label: host.role, height: sizes.lane },
    ]
  const listed = processRows(host)
  const rows: RowWish[] = listed.map((process, i) => ({
    kind: 'process',
    host,
    process,
    first: i === 0,
    label: process.name,
    height: sizes.process,
  }))
  const sub = { host, process: null, height: sizes.sub }
  if (host.branches.count > 0)
    rows.push({ kind: 'branch', first: rows.length === 0, label: 'transaction', ...sub })
  const disks: RowWish[] = host.disks
    .filter(({ spans }) => spans.count > 0)
    .map((disk) => ({ kind: 'disk', first: false, label: disk.name, disk, ...sub }))
  if (ask.layer === 'transaction' && rows.length > 0) return [...rows, ...disks]
  if (!host.station)
    rows.push({ kind: 'processor', first: rows.length === 0, label: 'processor', ...sub })
  rows.push(...disks)
  // A lone machine shares its cable with no other, so it needs no wire row.
  if (alone && rows.length > 0) return rows
  const first = rows.length === 0
  // As the only row, it carries the machine's name, which needs the full height to be clicked.
  const height = first ? sizes.lane : sizes.sub
  rows.push({ kind: 'wire', first, label: 'wire', ...sub, height })
  return rows
}

/** Returns text such as "2 idle machines: P, G". More than eight are only counted. */
export function quietWords(names: readonly string[]): string {
  const listed = names.length > 8 ? '' : `: ${names.join(', ')}`
  return `${names.length} idle machine${names.length === 1 ? '' : 's'}${listed}`
}

export function layout(indexes: readonly TimelineIndex[], ask: LayoutAsk): Layout {
  const rows: Row[] = []
  const shown = new Set<string>()
  let y = 0
  const put = (comparedRun: number, wish: RowWish): void => {
    rows.push({ ...wish, comparedRun, y })
    y += wish.height
  }
  indexes.forEach((index, comparedRun) => {
    if (comparedRun > 0)
      put(comparedRun, {
        kind: 'divide',
        host: null,
        process: null,
        first: false,
        label: '',
        height: ask.sizes.divide,
      })
    const quiet: string[] = []
    for (const host of inLaneOrder(index.hosts, ask.first)) {
      const key = keepKey(comparedRun, host)
      if (!ask.keep.has(key) && isQuiet(host, ask.from, ask.to)) {
        quiet.push(host.name)
        continue
      }
      shown.add(key)
      for (const wish of rowsOfHost(host, ask, index.hosts.length === 1)) put(comparedRun, wish)
    }
    if (quiet.length > 0)
      put(comparedRun, {
        kind: 'quiet',
        host: null,
        process: null,
        first: false,
        label: quietWords(quiet),
        height: ask.sizes.sub,
      })
  })
  return { rows, height: y, shown }
}
