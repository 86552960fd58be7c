/** The rows of a shell session. They depend on the height and on the machines that take part, so none moves during a command. */

import type { LessonNode } from '../../../analysis/lesson/model.ts'
import { hasAllUsers, hasOwners } from '../../../analysis/lesson/owners.ts'
import { USERS_DETAIL_NS } from '../../../analysis/timeline/detail.ts'
import { frameAt, hasBuild } from '../../../analysis/timeline/frames.ts'
import { commandBarsOf } from '../../../analysis/timeline/own-session.ts'
import { runTracks } from '../../../analysis/timeline/run-tracks.ts'
import {
  jobTrack,
  kindOf,
  type MachineKind,
  namedGroupTracks,
  programTrack,
} from '../../../analysis/timeline/session-tracks.ts'
import { spansIn, type TimeRange, type Track, trackOf } from '../../../analysis/timeline/track.ts'
import { clamp, sum } from '../../../base/arithmetic.ts'
import { groupBy } from '../../../base/group-by.ts'
import { NS_PER_MS } from '../../../base/time-units.ts'
import { networksOf } from '../../../simulation/trace/networks.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { rangeName } from '../../drawing/picture/alike.ts'
import { type Stack, stackOf } from './bars.ts'
import {
  EVERYTHING,
  fixedHeight,
  inAuthorsOrder,
  nodesOfModel,
  partsOf,
  type Row,
  type Unplaced,
  type View,
} from './rows.ts'
import { byCommand, sharedStack } from './shared-rows.ts'

/** The least height of a level whose bars have labels. */
const LEVEL = 13
const THICKEST_BAR = 24
/** In a longer range, single frames cannot be told apart. */
const FRAMES_NS = 40 * NS_PER_MS

/** The height that a row needs, and the one that it should have. */
type Heights = readonly [least: number, good: number]

const THIN: Heights = [11, 15]
/** Two jobs or transactions often overlap, so their rows should hold two levels. */
const JOBS: Heights = [LEVEL + 1, 2 * LEVEL + 8]
/** A shell has at most this many background jobs. */
const MOST_NAMED_JOBS = 8
const TRANSACTIONS: Heights = [2 * LEVEL + 1, 2 * LEVEL + 8]
const ONE_TRANSACTION: Heights = [LEVEL + 4, TRANSACTIONS[1]]

/** The label of a collision needs this much. */
const NETWORK: Heights = [16, 20]

/** The heights of a machine's own row, and of the row that all of its kind share. */
type HeightsByKind = Readonly<Record<MachineKind, { own: Heights; shared: Heights }>>

const HEIGHTS: HeightsByKind = {
  workstation: { own: [LEVEL + 1, 22], shared: [2 * LEVEL, 3 * LEVEL] },
  pool: { own: [18, 19], shared: [4 * LEVEL, 8 * LEVEL] },
  'file-server': { own: THIN, shared: [LEVEL, 2 * LEVEL] },
  remote: { own: THIN, shared: THIN },
  other: { own: THIN, shared: THIN },
}
/** Outside a build, messages are the subject, so each machine that takes part leaves room for their labels. */
const SPEAKER: Heights = [LEVEL + 1, 48]
const SPEAKERS_BAR = 18
/** In a lower row, the labels of a command's messages need the place of its bar. */
const WITH_COMMANDS = 24
const WITH_SPEAKERS: HeightsByKind = {
  workstation: { ...HEIGHTS.workstation, own: SPEAKER },
  pool: { own: SPEAKER, shared: [2 * LEVEL, 4 * LEVEL] },
  'file-server': { ...HEIGHTS['file-server'], own: SPEAKER },
  remote: { own: SPEAKER, shared: THIN },
  other: { own: SPEAKER, shared: THIN },
}
/** A processor that several workstations share needs only one level. */
const WITH_OWNERS: HeightsByKind = {
  ...HEIGHTS,
  pool: { own: [LEVEL, 20], shared: [4 * LEVEL, 6 * LEVEL] },
}
/** Among other users, the rows of the commands matter most, and none may move as the window does. */
const WITH_OTHER_USERS: HeightsByKind = {
  ...WITH_OWNERS,
  workstation: { own: [LEVEL + 2, 24], shared: [4 * LEVEL, 4 * LEVEL] },
  'file-server': { ...HEIGHTS['file-server'], own: [LEVEL, THIN[1]] },
}
/** Their transactions are then only marks. */
const MARKS: Heights = [LEVEL + 1, 20]
/** While the rows do not fit, the machines of one more kind share a row. */
const SHARING: readonly MachineKind[] = ['other', 'pool', 'remote', 'workstation', 'file-server']
/** Four compilers and a crashed processor each have a level in a shared row. */
const SHARED_LEVELS = 5

interface Planned {
  readonly heights: Heights
  fill(height: number): Unplaced
}

const levelsIn = (height: number): number => Math.max(1, Math.floor(height / LEVEL))

/** The whole command counts, although the axis may not have grown that far. */
const commandRange = ({ whole, outer }: View): TimeRange => ({
  from: outer.from,
  to: Math.max(outer.to, frameAt(whole, outer.from).to),
})

function heightsIn(view: View): HeightsByKind {
  const { whole } = view
  if (hasAllUsers(whole)) return WITH_OTHER_USERS
  if (!hasBuild(whole, commandRange(view))) return WITH_SPEAKERS
  return hasOwners(whole) ? WITH_OWNERS : HEIGHTS
}

/** The machines that have no arrow, bar or mark during the command. Before the first command, all wait for their part. */
function idleIn(view: View): Set<LessonNode> {
  const { whole, moment } = view
  // A saved figure has no idle machine, unless its text names one.
  if (moment.show.isSaved) return new Set()
  const items = [whole.overview ?? whole.unfolded, moment.model.unfolded].flatMap((each) =>
    spansIn(whole.trace, each, commandRange(view), NONE),
  )
  const active = new Set(
    items.flatMap(({ node, via = [], arrivals, underWayTo = [] }) => [
      node,
      ...via,
      ...underWayTo,
      ...arrivals.map(({ to }) => to),
    ]),
  )
  const nodes = nodesOfModel(whole)
  return new Set(
    nodes.some((node) => active.has(node)) ? nodes.filter((node) => !active.has(node)) : [],
  )
}

function trackRow(
  view: View,
  name: string,
  track: Track,
  heights: Heights,
  levels = Infinity,
): Planned {
  const fill = (): Unplaced => ({ type: 'track', name, stack: stackOf(view, track, levels) })
  return { heights, fill }
}

/** Every job of the command has a level that is high enough for its name. */
function jobRow(view: View): Planned {
  const track = jobTrack(view.whole)
  const others = hasAllUsers(view.whole) && view.whole.setup.otherUsers
  // Each user may start a job at any time.
  const levels = Math.max(
    stackOf({ ...view, range: commandRange(view) }, track).levels,
    others ? others.hosts.length + 1 : 0,
  )
  const needed = Math.min(levels, MOST_NAMED_JOBS) * LEVEL
  return trackRow(view, 'Group', track, levels > 1 ? [needed, Math.max(needed, JOBS[1])] : JOBS)
}

const isUsed = (view: View, { spans }: Track): boolean =>
  spansIn(view.whole.trace, spans, commandRange(view), 1).length > 0

const namedGroupRows = (view: View): Planned[] =>
  namedGroupTracks(view.whole)
    .filter((track) => isUsed(view, track))
    .map((track) => {
      const { levels } = stackOf({ ...view, range: commandRange(view) }, track)
      return trackRow(view, track.name, track, [Math.max(1, levels) * (LEVEL + 1), JOBS[1]])
    })

function transactionRow(view: View, isFixed: boolean): Planned {
  const { whole, range } = view
  const { transactions } = runTracks(whole)
  if (!isFixed && stackOf({ ...view, range: commandRange(view) }, transactions).levels < 2)
    return trackRow(view, 'Transactions', transactions, ONE_TRANSACTION)
  if (!hasAllUsers(whole)) return trackRow(view, 'Transactions', transactions, TRANSACTIONS)
  const levels = range.to - range.from > USERS_DETAIL_NS ? 1 : Infinity
  return trackRow(view, 'Transactions', transactions, MARKS, levels)
}

function networkRows(view: View): Planned[] {
  const { networks, partitions } = runTracks(view.whole)
  const showsFrames = view.range.to - view.range.from < FRAMES_NS
  // An isolation divides every network, and is marked on the first.
  const cutsOf = (i: number): Track => {
    const { entity } = networksOf(view.whole.setup)[i] ?? {}
    const own = view.whole.partitions.filter((cut) =>
      cut.isolated ? i === 0 : cut.network === entity,
    )
    const spans = partitions.spans.all.filter(({ at }) => own.some((cut) => cut.at === at))
    return trackOf(partitions.name, spans, partitions.lookOf)
  }
  // A scenario needs a network's row only to name its partitions.
  if (view.moment.show.plan)
    return isUsed(view, partitions) ? [trackRow(view, 'Network', partitions, NETWORK)] : []
  return networks.map((network, i) => ({
    heights: NETWORK,
    fill: () => ({
      type: 'track',
      name: i === 0 ? 'Ethernet' : `Ethernet ${i + 1}`,
      ...(showsFrames
        ? { stack: stackOf(view, network, 1) }
        : { network, stack: stackOf(view, cutsOf(i), 1) }),
    }),
  }))
}

function ownRow(view: View, heights: HeightsByKind, node: LessonNode, count: number): Planned {
  const kind = kindOf(view.whole, node)
  const { name } = node
  const fold = { id: name, isOpen: view.unfolded.includes(name) }
  const fill = (height: number): Unplaced => {
    // One filled bar would hide another.
    const levels = kind === 'pool' ? Infinity : levelsIn(height)
    const hasBars = view.isOwn && !view.moment.show.plan && height >= WITH_COMMANDS
    const commands = hasBars && commandBarsOf(view.whole)(node)
    const extras = commands
      ? spansIn(view.whole.trace, commands.spans, view.range, NONE).map(
          (bar) => [bar, commands] as const,
        )
      : []
    const stack = stackOf(view, programTrack(view.moment.model, node), levels, extras)
    return { type: 'lane', name, node, fold, stack }
  }
  const { own, shared } = heights[kind]
  // A small pool runs several programs on each processor, so it has the room of a shared row.
  const heightOf = (which: 0 | 1): number => Math.max(own[which], shared[which] / count)
  return { heights: kind === 'pool' ? [heightOf(0), heightOf(1)] : own, fill }
}

function sharedRow(
  view: View,
  kind: MachineKind,
  members: readonly LessonNode[],
  heights: Heights,
): Planned {
  const name = kind === 'other' ? members.map((each) => each.name).join(', ') : rangeName(members)
  const stackIn = (height: number): Stack => {
    const stack = sharedStack(view, members, Math.min(SHARED_LEVELS, levelsIn(height)))
    const isTooThin = kind === 'pool' && stack.levels > levelsIn(height)
    return isTooThin && hasOwners(view.whole) ? byCommand(stack, name) : stack
  }
  const fill = (height: number): Unplaced => ({
    type: 'lane',
    name: kind === 'other' && members.length > 2 ? 'Others' : name,
    members,
    fold: { id: EVERYTHING, isOpen: false },
    stack: stackIn(height),
  })
  return { heights, fill }
}

function idleRow(view: View, members: readonly LessonNode[]): Planned {
  const { heights, fill } = sharedRow(view, 'other', members, THIN)
  return { heights, fill: (height) => ({ ...fill(height), isIdle: true }) }
}

function rowsOfKinds(
  view: View,
  heights: HeightsByKind,
  sharing: readonly MachineKind[],
  nodes: readonly LessonNode[],
): Planned[] {
  const { whole, unfolded } = view
  return [...groupBy(nodes, (node) => kindOf(whole, node))].flatMap(([kind, members]) => {
    const { own, shared } = heights[kind]
    const isOpen = unfolded.some((id) => id === EVERYTHING || members.some((it) => it.name === id))
    return sharing.includes(kind) && !isOpen && shared[0] <= (members.length - 1) * own[0]
      ? sharedRow(view, kind, members, shared)
      : members.map((node) => ownRow(view, heights, node, members.length))
  })
}

/**
 * As on the stage, the pool follows the first workstation and the file servers the others, so two conversations do not cross.
 * Idle machines share a thin row. Only a workstation keeps its own, because the user acts there.
 */
function rowsOfSpeakers(
  view: View,
  sharing: readonly MachineKind[],
  nodes: readonly LessonNode[],
): Planned[] {
  const idle = idleIn(view)
  const isOf = (kind: MachineKind) => (node: LessonNode) => kindOf(view.whole, node) === kind
  const isOpen = ({ name }: LessonNode): boolean =>
    view.unfolded.some((id) => id === EVERYTHING || id === name)
  const workstations = nodes.filter(isOf('workstation'))
  const rest = nodes.filter((node) => !workstations.includes(node))
  const others = rest.filter((node) => idle.has(node) && !isOpen(node))
  const shown = rest.filter((node) => !others.includes(node))
  const rowsFor = (some: readonly LessonNode[]): Planned[] =>
    rowsOfKinds(view, WITH_SPEAKERS, sharing, some)
  const [first, ...later] = workstations.map((node) => ({
    ...ownRow(view, WITH_SPEAKERS, node, 1),
    ...(idle.has(node) && { heights: THIN }),
  }))
  const [pool, servers] = [shown.filter(isOf('pool')), shown.filter((node) => !isOf('pool')(node))]
  // Where no processor takes part in a scenario, the servers stand between their clients.
  const [inner, outer] =
    view.moment.show.plan && pool.length === 0 ? [servers, []] : [pool, servers]
  return [
    ...(first ? [first] : []),
    ...rowsFor(inner),
    ...later,
    ...rowsFor(outer),
    ...(others.length > 0 ? [idleRow(view, others)] : []),
  ]
}

/** A build keeps its tracks while they are empty, because they soon fill. */
function plan(view: View, heights: HeightsByKind, sharing: readonly MachineKind[]): Planned[] {
  const { whole } = view
  const nodes = inAuthorsOrder(view, nodesOfModel(whole))
  const isFixed = heights !== WITH_SPEAKERS
  return [
    ...namedGroupRows(view),
    ...(isFixed || isUsed(view, jobTrack(whole)) ? [jobRow(view)] : []),
    ...(isFixed
      ? rowsOfKinds(view, heights, sharing, nodes)
      : rowsOfSpeakers(view, sharing, nodes)),
    ...(isFixed || isUsed(view, runTracks(whole).transactions)
      ? [transactionRow(view, isFixed)]
      : []),
    ...networkRows(view),
  ]
}

const total = (rows: readonly Planned[], which: 0 | 1): number =>
  sum(rows.map(({ heights }) => heights[which]))

const FOLD_AGAIN: Unplaced = {
  type: 'rest',
  name: 'Fewer rows',
  fold: { id: EVERYTHING, isOpen: true },
}

/**
 * The rows fill the height exactly. Only those that the user unfolds make the Timeline scroll.
 * Machines share rows, one kind after another, until the least heights fit. Each row then gets the same part of what it
 * lacks to its good height. If the rows need 200 px and should have 300, then in 250 px a row of 14 to 22 px has 18.
 */
export function sessionRows(view: View, top: number, height: number): Row[] {
  const folded = { ...view, unfolded: [] }
  const heights = heightsIn(view)
  const choices = SHARING.map((_, i) => SHARING.slice(0, i + 1))
  const sharing =
    choices.find(
      // Idle processors must not take the second level of the tracks.
      (kinds) =>
        total(plan(folded, heights, kinds), 0) +
          (kinds.includes('pool') || heights !== HEIGHTS ? 0 : 2 * LEVEL) <=
        height,
    ) ?? SHARING
  const usual = plan(folded, heights, sharing)
  const [least, good] = [total(usual, 0), total(usual, 1)]
  const share = clamp((height - least) / (good - least), 0, 1)
  const stretch = height / clamp(height, least, good)
  let y = top
  const place = (row: Unplaced, own = fixedHeight(row)): Row => {
    const levels = row.stack?.levels ?? 0
    const isSpeaker = heights === WITH_SPEAKERS && row.type === 'lane'
    const bar = clamp(own / Math.max(1, levels) - 2, 1, isSpeaker ? SPEAKERS_BAR : THICKEST_BAR)
    y += own
    return { ...row, bar, y: y - own / 2, height: own, edge: (levels * (bar + 2)) / 2 }
  }
  const rows = plan(view, heights, sharing).flatMap(({ heights: [low, high], fill }) => {
    const own = (low + share * (high - low)) * stretch
    const row = place(fill(own), own)
    const parts = row.node && row.fold?.isOpen ? partsOf(view, row.node) : []
    return [row, ...parts.map((part) => place(part))]
  })
  return view.unfolded.includes(EVERYTHING) ? [...rows, place(FOLD_AGAIN)] : rows
}
