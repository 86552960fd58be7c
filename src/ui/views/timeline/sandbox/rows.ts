/** The rows of a sandbox's Timeline. A row appears with its first event at the latest, and then stays. */

import type { Item, LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { byRecord } from '../../../../analysis/lesson/sorted.ts'
import { isUsed, lanesAt } from '../../../../analysis/sandbox/drawn-model.ts'
import { groupTracks, multicastTrack } from '../../../../analysis/timeline/group-tracks.ts'
import { laneTracks } from '../../../../analysis/timeline/lane-tracks.ts'
import { isTrack, runTracks } from '../../../../analysis/timeline/run-tracks.ts'
import {
  type Look,
  ownLook,
  type Span,
  type Track,
  trackOf,
} from '../../../../analysis/timeline/track.ts'
import { cached } from '../../../../base/cached.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import type { Moment } from '../../../drawing/picture/moment.ts'
import { levelsInOrder, MOST_DECLARED_LEVELS, type Stack, stackOf } from '../bars.ts'
import type { Plot } from '../plot.ts'
import {
  fixedHeight,
  LEAST_PITCH,
  machineOf,
  placeRows,
  type Row,
  type Unplaced,
  type View,
} from '../rows.ts'

const MOST_LEVELS = 3
/** Phases give way to transactions, and a partition shades its machines' rows. */
const OMITTED_TRACKS = ['Phase', 'Partition']
/** The network has a row if that leaves each lane this much height. */
const ROOMY_PITCH = 34
const NETWORK_HEIGHT = 27
/** Only kernels have transactions, groups and tokens. Their first two rows have room from the start, and so move no other. */
const TRACKS_HEIGHT = 54

type InView = Pick<Plot, 'moment' | 'range'>

/** `starts` are the records at which each level is first used. */
const levelsOf = cached(({ spans: { all } }: Track) => {
  const own = levelsInOrder(all, all[0]?.declared ? MOST_DECLARED_LEVELS : MOST_LEVELS)
  const levels = new Map(all.map((span, i) => [span, own[i] ?? 0]))
  const starts: number[] = []
  for (const [{ at }, level] of levels) starts[level] ??= at
  return { levels, starts }
})

function steadyStack(view: InView, track: Track, most = MOST_LEVELS): Stack {
  const { levels, starts } = levelsOf(track)
  const count = Math.min(most, starts.filter((at) => at < view.moment.prefix).length) || 1
  const spans = stackOf(view, track, 1).spans?.map(
    ([span]) => [span, Math.min(count - 1, levels.get(span) ?? 0), track] as const,
  )
  return { track, spans: spans ?? null, levels: count }
}

const hasBegun = ({ spans }: Track, { prefix }: Moment): boolean =>
  (spans.all[0]?.at ?? NONE) < Math.max(1, prefix)

/** A lane has the bars that it has in the Diagram, because the stage shows its machine's status. */
const barsOf = cached((model: LessonModel) => {
  const spans = groupBy(
    model.unfolded.all.filter(({ type }) => type === 'span'),
    ({ node }) => node,
  )
  const plain = (item: Item) => ({ ...item, stages: undefined })
  return cached((node: LessonNode): Track => {
    const isStation = model.setup.hosts.some(
      ({ entity, station }) => entity === node.host && station,
    )
    const machine = isStation ? machineOf(model, node) : undefined
    const bars = spans.get(node)?.map(plain) ?? []
    const signals = machine?.networkInterface()
    if (!signals) return trackOf(node.name, bars, ownLook)
    const outages = new Map<Span, Look>(bars.filter(({ power }) => power).map((bar) => [bar, bar]))
    return trackOf(
      node.name,
      [...signals.spans.all, ...outages.keys()].sort(byRecord),
      (span, prefix) => outages.get(span) ?? signals.lookOf(span, prefix),
    )
  })
})

function rowsOfLane(view: InView, node: LessonNode, unfolded: readonly string[]): Unplaced[] {
  const { moment } = view
  const { model } = moment
  const { name } = node
  const isOpen = unfolded.includes(name)
  const machine = model.cards.includes(node) ? machineOf(model, node) : undefined
  const parts =
    machine && isOpen
      ? [...laneTracks(model)(node).variables, ...machine.processes(), ...machine.resources()]
      : []
  const stack = steadyStack(view, barsOf(model)(node), 2)
  return [
    { type: 'lane', name, node, stack, fold: machine && { id: name, isOpen } },
    ...parts
      .filter((track) => hasBegun(track, moment))
      .map(
        (track): Unplaced => ({ type: 'part', name: track.name, stack: steadyStack(view, track) }),
      ),
  ]
}

/**
 * If the machines do not all fit, each gets its row when it first takes part or is struck. A height of 200 px holds
 * nine rows of 21 px, so of twelve machines only the first has a row from the start.
 */
export function nodesAt({ model, prefix }: Moment, height: number): LessonNode[] {
  const all = lanesAt(model, prefix).filter((lane) => !isTrack(lane))
  if (all.length * LEAST_PITCH <= height) return all
  const isStruck = ({ host }: LessonNode): boolean =>
    model.outages.some((outage) => outage.host === host && outage.at < prefix)
  return all.filter((node, i) => i === 0 || isUsed(model, node, prefix) || isStruck(node))
}

const firstMissOf = cached(({ spans, lookOf }: Track) =>
  spans.all.find((span) => lookOf(span, NONE).tone === 'loss'),
)

function hasMissed(track: Track, { prefix }: Moment): boolean {
  const miss = firstMissOf(track)
  return !!miss && miss.at < prefix && track.lookOf(miss, prefix).tone === 'loss'
}

/**
 * Lays out the rows so that they seldom move while the user works. On kernels, 54 px are kept free for the first two
 * tracks, such as those of T1 and T2. The network has a row if each machine keeps 34 px, so five machines need 197 px
 * for it.
 */
export function sandboxRows(
  view: InView & Pick<View, 'omitted'>,
  nodes: readonly LessonNode[],
  unfolded: readonly string[],
  top: number,
  height: number,
): Row[] {
  const { moment, omitted = [] } = view
  const { overview, networks } = runTracks(moment.model)
  const hasRoom =
    !omitted.includes('network') &&
    moment.model.cards.length * ROOMY_PITCH + NETWORK_HEIGHT <= height
  const rowOf = (track: Track, levels: number): Unplaced => ({
    type: 'track',
    name: track.name,
    stack: steadyStack(view, track, levels),
  })
  const begun = overview
    .filter((track) => !OMITTED_TRACKS.includes(track.name) && hasBegun(track, moment))
    .map((track) => rowOf(track, MOST_DECLARED_LEVELS))
  const isNeeded = omitted.includes('multicast') ? hasMissed : hasBegun
  const hasGroup = groupTracks(moment.model).some((track) => hasBegun(track, moment))
  if (hasGroup && isNeeded(multicastTrack(moment.model), moment))
    begun.push(rowOf(multicastTrack(moment.model), 1))
  const rows = [
    ...begun,
    ...(hasRoom && !moment.model.setup.protocol ? networks : []).map((track) => rowOf(track, 1)),
    ...nodes.flatMap((node) => rowsOfLane(view, node, unfolded)),
  ]
  const free = height - nodes.length * LEAST_PITCH - (hasRoom ? NETWORK_HEIGHT : 0)
  const reserved = moment.model.setup.protocol ? 0 : Math.min(TRACKS_HEIGHT, free)
  const spare = Math.max(
    0,
    begun.reduce((rest, row) => rest - fixedHeight(row), reserved),
  )
  // The spare room lies below the tracks, so that T1 stays where it is when T2 begins.
  return placeRows(rows, top + spare, height - spare).map((row, i) =>
    i < begun.length ? { ...row, y: row.y - spare } : row,
  )
}
