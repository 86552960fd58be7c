/** Gives every participant a lane. If room is short, idle lanes shrink, then go, and then similar machines share one. */

import { sideOf } from '../../../../analysis/lesson/cable.ts'
import { chartKindOf } from '../../../../analysis/lesson/chart-kind.ts'
import type { Item, LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { pushTo } from '../../../../analysis/lesson/sorted.ts'
import { clamp, sum } from '../../../../base/arithmetic.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { alikeSets, rangeName } from '../alike.ts'
import type { Moment } from '../moment.ts'

export type Lane = readonly LessonNode[]

export interface Lanes {
  readonly all: readonly Lane[]
  /** Drawn thin, because nothing in view happens on them. */
  readonly thin: ReadonlySet<Lane>
  readonly dropped: readonly LessonNode[]
  /** Between two busy lanes. */
  readonly pitch: number
  /** The rows of a session are closer together, and their labels stay large. */
  readonly isCompact?: boolean
  readonly top: number
  readonly bottom: number
  /** Lane n is band 2n; the gap below it is band 2n + 1. */
  y(band: number): number
  laneOf(node: LessonNode): number
}

/** Where the lanes lie across the direction of time. If that runs downwards, `y` gives their distances from the left edge. */
export type LanePlaces = Pick<Lanes, 'all' | 'y' | 'laneOf'>

export const LANE_PITCH = 36
/** For two lanes, three, and more. */
const WIDEST_PITCHES = [290, 210, 170]
/** Idle lanes take no room that the others need to be this far apart. */
const GOOD_PITCH = 64
const THIN = 20
export const TRACK_PITCH = 27
const COMPACT_PITCHES = { least: 21, most: 84 }
const LANE_END = 22
/** With room for a label beyond the first and the last lane. */
const WIDE_END = 44

export const nodesOf = ({ node, arrivals }: Item): LessonNode[] => [
  node,
  ...arrivals.map(({ to }) => to),
]

export const laneName = (lane: Lane): string => rangeName(lane[0]?.isTrack ? [lane[0]] : lane)

/** Divides machines by the faults that strike them before `until`. On a shared lane, a crashed machine would seem to act. */
function byFaults(model: LessonModel, nodes: Lane, until: number): Lane[] {
  const cuts = model.setup.networks ? [] : model.partitions.filter(({ at }) => at < until)
  const sets = new Map<string, LessonNode[]>()
  for (const node of nodes) {
    const crashes = model.outages.filter(({ host, at }) => host === node.host && at < until)
    const times = crashes.map(({ at }) => model.trace.time(at))
    pushTo(sets, `${times} ${cuts.map((cut) => sideOf([cut], node))}`, node)
  }
  return [...sets.values()].sort((a, b) => b.length - a.length)
}

function foldLanes(
  model: LessonModel,
  most: number,
  isWanted: (node: LessonNode) => boolean,
  until: number,
): Lane[] {
  const divided = (nodes: Lane): Lane[] => byFaults(model, nodes, until)
  let lanes: Lane[] = model.lanes.map((node) => [node])
  const merge = (nodes: readonly LessonNode[]): void => {
    const merged = lanes.filter((lane) => lane.some((node) => nodes.includes(node)))
    lanes = lanes.flatMap((lane) =>
      lane === merged[0] ? [merged.flat()] : merged.includes(lane) ? [] : [lane],
    )
  }
  for (const { fold, members } of model.groups)
    if (fold) for (const set of divided(members)) merge(set.filter((node) => !isWanted(node)))
  const sets = alikeSets(model.lanes)
    .flatMap(divided)
    .sort((a, b) => b.length - a.length)
  const unwanted = (set: readonly LessonNode[]): LessonNode[] =>
    set.filter((node) => !isWanted(node))
  // Each set keeps its first machine as an example for as long as possible.
  const candidates = [
    ...sets.map((set) => unwanted(set).slice(1)),
    ...sets.map(unwanted),
    ...sets,
    ...divided(model.lanes),
    model.lanes,
  ]
  for (const set of candidates)
    for (
      let count = Math.min(set.length, lanes.length - most + 1);
      count <= set.length && lanes.length > most;
      count++
    )
      merge(set.slice(-count))
  return lanes
}

function compactLanes(
  model: LessonModel,
  busy: readonly LessonNode[],
  top: number,
  bottom: number,
  faultsUntil: number,
): Lanes {
  const fold = (isTrack: boolean, most: number): Lane[] => {
    const lanes = busy.filter((node) => (node.isTrack ?? false) === isTrack)
    return foldLanes({ ...model, lanes }, most, () => false, faultsUntil)
  }
  const tracks = fold(true, busy.length)
  const room = bottom - top - 4 - tracks.length * TRACK_PITCH
  const machines = fold(false, Math.max(2, Math.floor(room / COMPACT_PITCHES.least)))
  const pitch = clamp(room / machines.length, COMPACT_PITCHES.least, COMPACT_PITCHES.most)
  const ys = [
    ...tracks.map((_, i) => top + 4 + (i + 0.5) * TRACK_PITCH),
    ...machines.map((_, i) => top + 4 + tracks.length * TRACK_PITCH + (i + 0.5) * pitch),
  ]
  const all = [...tracks, ...machines]
  const dropped = model.lanes.filter((node) => !busy.includes(node) && !node.isTrack)
  return {
    ...lanesAtHeights(all, ys),
    thin: new Set(),
    dropped,
    top,
    bottom,
    pitch,
    isCompact: true,
  }
}

export function lanesAtHeights(
  all: readonly Lane[],
  ys: readonly number[],
): Pick<Lanes, 'all' | 'y' | 'laneOf'> {
  const index = new Map(all.flatMap((lane, i) => lane.map((node) => [node, i] as const)))
  return {
    all,
    y: (band) => ((ys[Math.floor(band / 2)] ?? 0) + (ys[Math.ceil(band / 2)] ?? 0)) / 2,
    laneOf: (node) => index.get(node) ?? 0,
  }
}

/** Without any `items`, every lane counts as busy. */
export function arrangeLanes(
  { model, highlights, highlighted, show, range, isTrimmed }: Moment,
  items: readonly Item[],
  top: number,
  bottom: number,
): Lanes {
  const involved = new Set(
    [...highlighted.values()]
      .flat()
      .flatMap((item) => (item.arrivals.length === 1 ? nodesOf(item) : [item.node])),
  )
  const isNamed = ({ name }: LessonNode): boolean => highlights.ofName(name).length > 0
  const needed = items.filter(
    ({ at, type }) =>
      show.history?.entries.includes(at) ||
      (type !== 'message' && show.rounds?.needed.includes(at)),
  )
  for (const { node } of needed) involved.add(node)
  const isWanted = (node: LessonNode): boolean => involved.has(node) || isNamed(node)
  const used = new Set(items.flatMap(nodesOf))
  const isBusy = (node: LessonNode): boolean =>
    used.size === 0 || show.lanes !== undefined || used.has(node) || isNamed(node)
  if (chartKindOf(model) !== 'lesson')
    return compactLanes(model, model.lanes.filter(isBusy), top, bottom, show.history ? NONE : 0)
  const height = bottom - top
  const pitchOf = (wide: number, thin: number, end = LANE_END): number =>
    (height - 2 * end - thin * THIN) / Math.max(1, wide - 1)
  const most = Math.max(2, Math.floor(pitchOf(2, 0) / LANE_PITCH) + 1)
  const until = range?.prefix ?? NONE
  // In a sandbox the user acts on each machine's lane, so the lanes move closer before any are shared.
  if (show.mode === 'sandbox' && show.keepsLanes && model.lanes.length > most)
    return compactLanes(model, model.lanes, top, bottom, until)
  const every = foldLanes(model, model.lanes.length, isWanted, until)
  const idle = every.filter((lane) => !lane.some(isBusy))
  // Under a stage, the lanes keep their places as its machines do.
  const isRoomy =
    pitchOf(every.length, 0) >=
    (model.stage && show.mode !== 'counterexample' ? LANE_PITCH : GOOD_PITCH * 1.25)
  const least = show.keepsLanes ? LANE_PITCH : GOOD_PITCH
  const keepsIdle =
    isRoomy || (idle.length > 0 && pitchOf(every.length - idle.length + 1, idle.length) >= least)
  const dropped = keepsIdle ? [] : idle.flat()
  const lanes = model.lanes.filter((node) => !dropped.includes(node))
  const all = keepsIdle ? every : foldLanes({ ...model, lanes }, most, isWanted, until)
  // A counterexample gives its height to the lanes that it is about.
  const isSparse =
    show.mode === 'counterexample' && idle.length > 1 && every.length - idle.length > 1
  const thin = new Set(keepsIdle && (!isRoomy || isSparse) ? idle : [])
  const wide = all.length - thin.size
  const end = !isTrimmed && pitchOf(wide, thin.size, WIDE_END) >= GOOD_PITCH ? WIDE_END : LANE_END
  const widest = WIDEST_PITCHES[clamp(wide - 2, 0, 2)] as number
  const pitch = clamp(pitchOf(wide, thin.size, end), LANE_PITCH, widest)
  const heights = all.map((lane) => (thin.has(lane) ? THIN : pitch))
  const gaps = heights.slice(1).map((each, i) => (each + (heights[i] ?? 0)) / 2)
  const wanted = sum(gaps)
  const scale = thin.size > 0 ? Math.min(1, (height - 2 * end) / wanted) : 1
  const sized = gaps.map((gap) => Math.max(THIN * 0.75, gap * scale))
  const ys = [top + (height - sum(sized)) / 2]
  for (const gap of sized) ys.push((ys.at(-1) ?? 0) + gap)
  return {
    ...lanesAtHeights(all, ys),
    thin,
    dropped,
    top,
    bottom,
    pitch: Math.min(pitch, ...sized.filter((_, i) => gaps[i] !== THIN)),
  }
}
