/** A row that several machines share. Each bar names its machine, and arrows lead to that bar. */
import type { LessonNode } from '../../../analysis/lesson/model.ts'
import { laneTracks } from '../../../analysis/timeline/lane-tracks.ts'
import { programTrack } from '../../../analysis/timeline/session-tracks.ts'
import {
  type Look,
  ownLook,
  type Span,
  spansIn,
  type Track,
  trackOf,
} from '../../../analysis/timeline/track.ts'
import type { EntityId, RecordIndex } from '../../../simulation/trace/record.ts'
import { levelsInOrder, MOST_SPANS, type Stack } from './bars.ts'
import type { Row, View } from './rows.ts'

const withMachineName = (track: Track): Track => ({
  ...track,
  lookOf(span, prefix) {
    const look = track.lookOf(span, prefix)
    const fileName = look.label.match(/\S+\.\w+$/) ?? []
    const words = look.worksFor ? [look.label, `for ${look.worksFor}`] : [look.label, ...fileName]
    const forms = words.map((each) => `${track.name}: ${each}`)
    return { ...look, forms: [...forms, look.worksFor ?? track.name] }
  },
})

/**
 * A bar follows its machine's last one, or takes the level that has been free longest. If none is free, it adds one.
 * So if P1 compiles a.c and then b.c while P2 compiles c.c, both bars of P1 lie on one level, and read as one machine’s
 * work.
 */
export function sharedStack(
  { moment: { model }, range }: View,
  members: readonly LessonNode[],
  levels: number,
): Stack {
  const found = members
    .flatMap((node) => [programTrack(model, node), laneTracks(model)(node).marks])
    .map(withMachineName)
    .flatMap((track) =>
      spansIn(model.trace, track.spans, range, MOST_SPANS).map((span) => ({ span, track })),
    )
    .sort((a, b) => a.span.at - b.span.at)
  const last = Array.from({ length: levels }, (_, level) => ({ level, end: -1, name: '' }))
  const spans = found.map(({ span, track }) => {
    const free = last.filter(({ end }) => end <= span.at).sort((a, b) => a.end - b.end)
    const own = (span.at === span.end ? last : free).find(({ name }) => name === track.name)
    const { level = last.length, end = 0 } = own ?? free[0] ?? {}
    last[level] = { level, end: Math.max(end, span.end), name: track.name }
    return [span, level, track] as const
  })
  return { track: trackOf('', [], ownLook), spans, levels: last.length }
}

/** Where a shared row's bars are too thin for words, the programs that run together for one command become one bar, which names their workstation. */
export function byCommand(stack: Stack, name: string): Stack {
  const bars: [Span, Track][] = []
  const latest = new Map<string, { at: RecordIndex; end: RecordIndex } & Look>()
  const programs = trackOf(name, [], ownLook)
  const places = (stack.spans ?? []).map(([span, , track]) => {
    const { worksFor, opens, tone } = track.lookOf(span, span.at)
    const open = latest.get(`${worksFor} ${opens}`)
    if (!worksFor) return bars.push([span, track]) - 1
    if (open && span.at <= open.end) {
      open.end = Math.max(open.end, span.end)
      return bars.findLastIndex(([bar]) => bar === open)
    }
    const label = `programs for ${worksFor}`
    const look = { label, tone, worksFor, forms: [label, worksFor], ...(opens && { opens }) }
    const bar = { at: span.at, end: span.end, ...look }
    latest.set(`${worksFor} ${opens}`, bar)
    return bars.push([bar, programs]) - 1
  })
  const levels = levelsInOrder(bars.map(([span]) => span))
  const spans = bars.map(([span, track], i) => [span, levels[i] ?? 0, track] as const)
  const joined = (stack.spans ?? []).map(
    ([span, , track], i) => [span, levels[places[i] ?? 0] ?? 0, track] as const,
  )
  return { ...stack, spans, joined, levels: Math.max(0, ...levels) + 1 }
}

export const middleOf = ({ y, bar, stack }: Row, level: number): number =>
  y + (level + 0.5 - (stack?.levels ?? 1) / 2) * (bar + 2)

const isRowOf = (row: Row, node: LessonNode): boolean =>
  row.node === node || !!row.members?.includes(node)

/** The row of a machine. Among several levels, it is that of the process's bar, or in a shared row that of the machine's nearest bar. */
export function rowAt(
  rows: readonly Row[],
  node: LessonNode,
  record: RecordIndex,
  process?: EntityId,
): Row | undefined {
  const row = rows.find((each) => isRowOf(each, node))
  if (!row?.stack?.spans) return row
  const { levels } = row.stack
  const spans = row.stack.joined ?? row.stack.spans
  const ofProcess =
    process !== undefined && levels > 1
      ? spans.filter(([span, , track]) => track.lookOf(span, record).entity === process)
      : []
  const ofMachine = row.members ? spans.filter(([, , track]) => track.name === node.name) : []
  const distance = ({ at, end }: Span): number => Math.max(0, at - record, record - end)
  const [nearest] = (ofProcess.length > 0 ? ofProcess : ofMachine).sort(
    ([a], [b]) => distance(a) - distance(b),
  )
  if (!nearest) return row
  const [span, level, track] = nearest
  const height = row.bar + 2
  const y = middleOf(row, level)
  return { ...row, y, height, stack: { track, spans: [[span, 0, track]], levels: 1 } }
}

/** Where each machine of a shared row has its bars. */
export function levelsOfMembers(row: Row): { machine: string; y: number }[] {
  const { stack, members = [], y } = row
  return members.flatMap(({ name: machine }) => {
    const levels = (stack?.joined ?? stack?.spans ?? [])
      .filter(([, , track]) => track.name === machine)
      .map(([, level]) => ({ machine, y: middleOf(row, level) }))
    return levels.length > 0 ? levels : { machine, y }
  })
}
