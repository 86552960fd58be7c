/** Chooses the rows that have something in the range, and divides the height among them. */

import { isProcessStatus } from '../../../analysis/lesson/chips.ts'
import type { LessonModel, LessonNode } from '../../../analysis/lesson/model.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { highlightedGroupTracks, multicastTrack } from '../../../analysis/timeline/group-tracks.ts'
import { laneTracks, messagesOf } from '../../../analysis/timeline/lane-tracks.ts'
import { type MachineTracks, machineTracks } from '../../../analysis/timeline/machine-tracks.ts'
import { isTrack, runTracks } from '../../../analysis/timeline/run-tracks.ts'
import { type Span, spansIn, type TimeRange, type Track } from '../../../analysis/timeline/track.ts'
import { count } from '../../../analysis/wording/numbers.ts'
import { clamp, sum } from '../../../base/arithmetic.ts'
import { identityMatcher } from '../../../simulation/trace/matching.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { Moment } from '../../drawing/picture/moment.ts'
import { nodesOf } from '../../drawing/picture/sequence/lanes.ts'
import { type Stack, stackOf } from './bars.ts'
import { extrasOf } from './lane-extras.ts'
import { transactionRows } from './transaction-rows.ts'

/** Among the unfolded names, this one stands for the machines and events that a step leaves out. */
export const EVERYTHING = '*'
/** With more messages in view, each lane has a histogram of those that it sends. */
export const MOST_MESSAGES = 500

const TRACK_BAR = 22
const PART_BAR = 17
const REST_HEIGHT = PART_BAR + 5
export const LEAST_PITCH = 21
/** Lanes move this close together if that brings them all into view. */
const TIGHT_PITCH = 15
/** Up to this many busy machines all have rows, even if those must scroll. Two runs must be seen together. */
const MOST_BUSY = 16
/** It leaves room between two lanes for the label of an arrow. */
const LABELLED_PITCH = 38
const GOOD_PITCH = 48
const WIDEST_PITCH = 190
/** More transactions than this share a row. */
const MOST_TRANSACTIONS = 6
const MOST_NETWORKS = 3
const MOST_PROCESSES = 5
/** A folded lane shows its disk accesses and timers if there are at most this many lanes. */
const FEW = 8

export interface Row {
  readonly type: 'track' | 'lane' | 'part' | 'rest'
  readonly name: string
  readonly node?: LessonNode
  /** The machines that share the row, which then has no `node`. */
  readonly members?: readonly LessonNode[]
  /** Its members have no arrow, bar or mark. */
  readonly isIdle?: boolean
  /** The transmissions that the row sums up. */
  readonly network?: Track
  readonly stack?: Stack
  /** Present if the row can be unfolded. `id` is what the store holds. */
  readonly fold?: { readonly id: string; readonly isOpen: boolean } | undefined
  /** The height of one level of bars. */
  readonly bar: number
  readonly y: number
  readonly height: number
  /** From the middle to where arrows begin and end. */
  readonly edge: number
}

export type Unplaced = Omit<Row, 'y' | 'height' | 'edge' | 'bar'>

export interface View {
  readonly moment: Moment
  /** The model before it was reduced to the step's subject. */
  readonly whole: LessonModel
  readonly range: TimeRange
  /** The range that decides which rows there are, so that zooming in leaves them in place. */
  readonly outer: TimeRange
  readonly unfolded: readonly string[]
  readonly isCompared: boolean
  readonly isElastic?: boolean | undefined
  /** It shows a user's own commands, and not a lesson's step, a build or other users. */
  readonly isOwn?: boolean
  readonly lanesFirst?: readonly string[] | undefined
  /** The rows that only repeat the arrows. They still appear for a missed member, or for a highlight that needs them. */
  readonly omitted?: readonly ('multicast' | 'network')[] | undefined
}

export function machineOf(
  { trace, setup }: LessonModel,
  node: LessonNode,
): MachineTracks | undefined {
  const host = setup.hosts.find(({ entity }) => entity === node.host)
  return host && machineTracks(trace)(host)
}

function rowsOfTracks(
  view: View,
  type: Row['type'],
  tracks: readonly Track[],
  levels?: number,
): Unplaced[] {
  return tracks
    .map((track) => ({ type, name: track.name, stack: stackOf(view, track, levels) }))
    .filter(({ stack }) => spansIn(view.whole.trace, stack.track.spans, view.outer, 1).length > 0)
}

/** The five processes that do most in the range, in their own order, and then the machine's resources, such as its disk. */
export function partsOf(view: View, node: LessonNode): Unplaced[] {
  const machine = machineOf(view.whole, node)
  const activity = ({ stack }: Unplaced): number => stack?.spans?.length ?? Number.MAX_SAFE_INTEGER
  const processes = rowsOfTracks(view, 'part', machine?.processes() ?? [])
  const busiest = processes.toSorted((a, b) => activity(b) - activity(a)).slice(0, MOST_PROCESSES)
  return [
    ...processes.filter((row) => busiest.includes(row)),
    ...rowsOfTracks(view, 'part', machine?.resources() ?? []),
  ]
}

/** The machine's own programs, pipes, disks and timers. The rest is folded below, unless the lesson shows the kernel's states. */
function unfoldedParts(view: View, node: LessonNode): Unplaced[] {
  const all = partsOf(view, node)
  const machine = machineOf(view.whole, node)
  const host = view.whole.setup.hosts.find(({ entity }) => entity === node.host)
  if (!machine || host?.station || node.statuses.some(({ text }) => isProcessStatus(text)))
    return all
  const programs = machine.processes().filter(({ name }) => host?.processes.includes(name))
  const own = [...programs, ...machine.pipes(), ...machine.disks(), machine.timers()]
  const rest = all.filter(({ stack }) => !own.some((track) => track === stack?.track))
  const first = rowsOfTracks(view, 'part', own)
  if (rest.length === 0 || first.length === 0) return all
  const id = `${node.name} kernel`
  const isOpen = view.unfolded.includes(id)
  return [...first, { type: 'part', name: id, fold: { id, isOpen } }, ...(isOpen ? rest : [])]
}

/** The diagram's lanes, and among them, in the order of the cards, the machines that have no lane. */
export function nodesOfModel(
  { lanes, cards }: LessonModel,
  hidden: readonly LessonNode[] = [],
): LessonNode[] {
  const hosts = new Set([...lanes, ...hidden].map(({ host }) => host))
  const places = new Map(cards.map(({ host }, i) => [host, i]))
  const nodes = lanes.filter((lane) => !isTrack(lane))
  for (const [i, card] of cards.entries())
    if (card.host !== NONE && !hosts.has(card.host))
      nodes.splice(nodes.findLastIndex(({ host }) => (places.get(host) ?? i) < i) + 1, 0, card)
  return nodes
}

/** A name without a number stands for all the machines of a repeated host. */
export function inAuthorsOrder(
  { whole, lanesFirst = [] }: View,
  nodes: LessonNode[],
): LessonNode[] {
  const placeOf = ({ host }: LessonNode): number => {
    const name = host === NONE ? '' : whole.trace.nameOf(host)
    const places = [name, name.replace(/\d+$/, '')].map((each) => lanesFirst.indexOf(each))
    return places.find((place) => place >= 0) ?? lanesFirst.length
  }
  return lanesFirst.length > 0 ? nodes.toSorted((a, b) => placeOf(a) - placeOf(b)) : nodes
}

/**
 * Chooses the machines that get a row. All do if each can have 48 px. Otherwise idle machines go first, and highlighted
 * ones last.
 * In 300 px, six machines all have rows. Of twenty, of which four send or receive, those four do.
 */
function chooseNodes(view: View, height: number): LessonNode[] {
  const { moment, outer: range } = view
  const { model, highlighted, highlights } = moment
  const asked = model.hidden && moment.show.lanes?.map(identityMatcher)
  const all = inAuthorsOrder(view, nodesOfModel(model, model.hidden?.lanes)).filter(
    ({ name }) => asked?.some((matches) => matches(name)) ?? true,
  )
  const messages = spansIn(model.trace, messagesOf(model), range, MOST_MESSAGES)
  if (view.unfolded.includes(EVERYTHING) || all.length * GOOD_PITCH <= height) return all
  // The two runs are compared on all their lanes if those fit, also where one leaves them idle.
  if (view.isCompared && all.length * TIGHT_PITCH + REST_HEIGHT <= height) return all
  const marked = new Set([...highlighted.values()].flat().flatMap(nodesOf))
  const talking = new Set(messages.flatMap((item) => [...nodesOf(item), ...(item.via ?? [])]))
  const rankOf = (node: LessonNode): number => {
    if (view.unfolded.includes(node.name) || highlights.ofName(node.name).length > 0) return 4
    // The status at the step's end keeps the rows still while the step plays.
    const status = latest(node.statuses, moment.step?.prefix ?? 0)
    const texts = [status?.text ?? '', status?.alias ?? '']
    if (marked.has(node) || texts.some((text) => highlights.of(text, node.name).length > 0))
      return 3
    const { bars, marks, sent } = laneTracks(model)(node)
    const isBusy =
      [marks.spans, sent].some((spans) => spansIn<Span>(model.trace, spans, range, 1).length > 0) ||
      spansIn(model.trace, bars.spans, range, 2).some(
        (span) => model.trace.time(span.at) > range.from || !bars.lookOf(span, 0).isState,
      )
    return talking.has(node) ? 2 : Number(isBusy)
  }
  const ranked = all.map((node) => ({ node, rank: rankOf(node) })).sort((a, b) => b.rank - a.rank)
  const busy = ranked.filter(({ rank }) => rank > 0).length
  const fitting = Math.max(
    view.isCompared ? 2 : MOST_BUSY,
    Math.floor((height - 1) / LEAST_PITCH) - 1,
  )
  const most = clamp(busy, busy > 2 ? 0 : Math.max(2, Math.floor(height / GOOD_PITCH) - 1), fitting)
  const kept = new Set(ranked.slice(0, most).map(({ node }) => node))
  return all.length - most <= 1 && all.length <= fitting + Number(!model.hidden?.items)
    ? all
    : all.filter((node) => kept.has(node))
}

/** Sixteen members that are each “idle”, “queried” and “replying” hide their arrows, and only how they end tells them apart. */
function withLastState({ moment: { prefix } }: View, stack: Stack): Stack {
  const spans = stack.spans?.filter(
    ([span, , track]) => span.end >= prefix || !track.lookOf(span, prefix).isState,
  )
  return { ...stack, spans: spans ?? null }
}

function laneRows(view: View, nodes: readonly LessonNode[], isFlat: boolean): Unplaced[] {
  const { model } = view.moment
  const hasEvents = spansIn(model.trace, model.unfolded, view.range, 1).length > 0
  return nodes.flatMap((node): Unplaced[] => {
    const { name, host } = node
    const { bars, variables } = laneTracks(model)(node)

    const isFirst = host !== NONE && nodes.find((each) => each.host === host) === node
    const isOpen = view.unfolded.includes(name) || nodes.length === 1
    // Disk accesses in only one of two runs would suggest that the other has none, so they lie on a flat lane's bars.
    const isWhole =
      isFirst &&
      !isOpen &&
      (!isFlat || view.isCompared) &&
      nodes.every((each) => each === node || each.host !== host)
    const stack = stackOf(
      view,
      bars,
      isFlat ? 1 : undefined,
      isWhole ? extrasOf(view, node, machineOf(model, node), isFlat) : [],
    )
    const isCrossed = view.isElastic && hasEvents && nodes.length > FEW
    const lane = {
      type: 'lane',
      name,
      node,
      stack: isCrossed ? withLastState(view, stack) : stack,
    } as const
    const states = (): Unplaced[] => rowsOfTracks(view, 'part', variables)
    // Without other machines, the parts are all that there is to see.
    if (nodes.length === 1) return [lane, ...states(), ...partsOf(view, node)]

    const fold =
      isFirst && (!model.setup.protocol || variables.length > 0) ? { id: name, isOpen } : undefined
    const changing = hasEvents ? [] : states().filter(({ stack }) => stack?.spans?.length !== 1)
    return [
      { ...lane, fold },
      ...(isOpen && fold ? [...states(), ...unfoldedParts(view, node)] : changing),
    ]
  })
}

function restRow({ whole, moment, unfolded }: View, shown: number): Unplaced[] {
  const isOpen = unfolded.includes(EVERYTHING)
  const more = nodesOfModel(whole).length - shown
  const names = [more > 0 && count(more, 'more row'), moment.model.hidden?.items && 'other events']
  const name = isOpen ? 'Only this step’s rows and events' : names.filter(Boolean).join(' and ')
  return name ? [{ type: 'rest', name, fold: { id: EVERYTHING, isOpen } }] : []
}

export const fixedHeight = ({ type, stack }: Unplaced): number =>
  type === 'lane' ? 0 : (stack?.levels || 1) * ((type === 'track' ? TRACK_BAR : PART_BAR) + 2) + 3

const levelsOf = ({ stack }: Unplaced): number => Math.max(1, stack?.levels ?? 1)

const besidesPitch = (rows: readonly Unplaced[]): number =>
  sum(
    rows.map((row) =>
      row.type === 'lane' ? (levelsOf(row) - 1) * (PART_BAR + 2) : fixedHeight(row),
    ),
  )

/** The height at which the arrows between the lanes have room for their labels. */
export const labelledHeight = (rows: readonly Unplaced[]): number =>
  besidesPitch(rows) + rows.filter(({ type }) => type === 'lane').length * (LABELLED_PITCH + 4)

/** Whether the row has something for a highlight that no arrow or mark answers, such as `Ethernet: collision`. */
function isHighlighted({ moment }: View, { name, stack }: Unplaced): boolean {
  const { highlights, highlighted, prefix } = moment
  return !!stack?.spans?.some(([span]) =>
    highlights
      .of(stack.track.lookOf(span, prefix).label, name)
      .some((each) => !highlighted.has(each)),
  )
}

/**
 * Chooses the rows above the lanes, and drops those that only repeat the arrows if the lanes would be too close: below
 * 38 px each for up to eight machines, and below 21 px for more.
 * So on an axis to scale, five machines keep the Ethernet’s row of 27 px in a height of 217 px, but not in less. The
 * rows may need more than `height`, and then scroll.
 */
export function rowsOf(view: View, top: number, height: number): Row[] {
  const { model } = view.moment
  const { overview, networks, transactions } = runTracks(view.whole)
  const declared = rowsOfTracks(
    view,
    'track',
    [...overview, ...highlightedGroupTracks(view.whole, view.moment.highlights)].flatMap((track) =>
      track === transactions
        ? transactionRows(view.moment, track, view.outer, MOST_TRANSACTIONS)
        : track,
    ),
  )
  const multicasts = rowsOfTracks(view, 'track', [multicastTrack(model)], 2)
  const hasArrows = spansIn(model.trace, messagesOf(model), view.outer, 1).length > 0
  // Among few lanes, a slanting arrow ends in a cross at the member that it misses. Two runs would lose lanes to the row.
  const isSlanted = view.isElastic && hasArrows
  const isMissShown = isSlanted && model.lanes.length <= FEW
  const misses = multicasts.flatMap(({ stack, ...row }): Unplaced[] => {
    const spans = stack?.spans?.filter(
      ([span, , track]) => track.lookOf(span, view.moment.prefix).tone === 'loss',
    )
    return stack && spans?.length && !isMissShown
      ? [{ ...row, stack: view.omitted?.includes('multicast') ? { ...stack, spans } : stack }]
      : []
  })
  const needed = [...declared, ...(view.isCompared ? [] : misses)]
  // A row of frames shows how busy the cable is, which an elastic axis cannot.
  const omitted = isSlanted ? ['multicast', 'network'] : view.omitted
  const isWanted = (kind: 'multicast' | 'network', row: Unplaced): boolean =>
    !omitted?.includes(kind) || isHighlighted(view, row)
  const tracks = [
    ...declared,
    ...(multicasts.some((row) => isWanted('multicast', row)) ? multicasts : misses),
    ...rowsOfTracks(view, 'track', networks, 1)
      .slice(0, MOST_NETWORKS)
      .filter((row) => isWanted('network', row)),
  ]
  const nodes = chooseNodes(
    view,
    height - sum((view.isCompared ? needed : tracks).map(fixedHeight)),
  )
  const rest = restRow(view, nodes.length)
  const lanes = laneRows(view, nodes, nodes.length > FEW)
  const fits = (rows: readonly Unplaced[], pitch = LEAST_PITCH): boolean =>
    besidesPitch([...rows, ...rest].filter(({ type }) => type !== 'part')) + nodes.length * pitch <=
    height
  // Before a machine has to scroll, the tracks that only repeat the arrows give way, and then the lanes' further levels.
  const shown =
    fits([...tracks, ...lanes], nodes.length > FEW ? LEAST_PITCH : LABELLED_PITCH) ||
    !(hasArrows || view.isCompared)
      ? tracks
      : needed
  const all = [
    ...shown,
    ...(fits([...shown, ...lanes]) ? lanes : laneRows(view, nodes, true)),
    ...rest,
  ]
  return placeRows(all, top, height, TIGHT_PITCH)
}

/**
 * The lanes share the height that the other rows leave, up to 190 px each. Below a track of 27 px, four lanes in 427 px
 * have 100 px each. If they would have less than `leastPitch`, they take 21 px each, and scroll.
 */
export function placeRows(
  all: readonly Unplaced[],
  top: number,
  height: number,
  leastPitch = LEAST_PITCH,
): Row[] {
  const lanes = all.filter(({ type }) => type === 'lane').length
  const share = (height - besidesPitch(all)) / lanes
  const pitch = share >= leastPitch ? Math.min(share, WIDEST_PITCH) : LEAST_PITCH
  let y = top
  return all.map((row, i): Row => {
    const { type, stack } = row
    const laneBar =
      levelsOf(row) > 1 ? PART_BAR : clamp(pitch - 22, Math.min(PART_BAR, pitch - 3), 26)
    const bar = { track: TRACK_BAR, lane: laneBar, part: PART_BAR, rest: PART_BAR }[type]
    const own = type === 'lane' ? pitch + (levelsOf(row) - 1) * (PART_BAR + 2) : fixedHeight(row)
    const half = (levelsOf(row) * (bar + 2)) / 2
    // Parts follow their machine closely, and its spare room comes after them.
    const spare = (each: number): number =>
      all[each + 1]?.type === 'part' ? Math.max(0, pitch / 2 - 24) : 0
    const middle = y + own / 2
    y += own - (type === 'lane' ? spare(i) : 0)
    if (type === 'part' && all[i + 1]?.type !== 'part') y += Math.max(0, pitch / 2 - 24)
    return { ...row, bar, y: middle, height: own, edge: stack?.levels ? half : 0 }
  })
}
