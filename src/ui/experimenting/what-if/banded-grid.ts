/** The lanes of the map's Diagram. No two machines share one, and each machine has room for its band under its last lane. */

import { writeEndOf } from '../../../analysis/lesson/lane-events.ts'
import type { Item, LessonNode } from '../../../analysis/lesson/model.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { Moment } from '../../drawing/picture/moment.ts'
import type { Size } from '../../drawing/picture/scene.ts'
import { endOf } from '../../drawing/picture/sequence/arrows.ts'
import type { Grid } from '../../drawing/picture/sequence/grid.ts'
import {
  type Lanes,
  laneName,
  lanesAtHeights,
  nodesOf,
} from '../../drawing/picture/sequence/lanes.ts'
import { MARGIN } from '../../drawing/picture/sequence/layout.ts'
import type { Box } from '../../drawing/picture/sketch.ts'
import { widest } from '../../drawing/picture/text.ts'

export const BAND_HEIGHT = 24
/** From a lane to its band. It clears the lane's marks and the heads of arriving arrows. */
const BAND_OFFSET = 19
/** A mark of two lines needs this much more, or the band and its dots would cover the second. */
const SECOND_LINE = 9
/** The width of a window's number. */
export const NUMBER_WIDTH = 26
/** The room that a number takes at the start of its band. */
export const NUMBER_ROOM = NUMBER_WIDTH + 4
/** From a band's top to that of a number for which its window is too narrow. Above, the number clears the lane's bars. */
export const NUMBER_OFFSETS = { under: BAND_HEIGHT + 6, above: -(BAND_OFFSET + 14 + BAND_HEIGHT) }
const BAND_ROOM = BAND_HEIGHT + 4
/** Between two lanes, apart from a band. Below the least, the picture grows and scrolls. */
const PITCH = { least: 54, most: 240 }
/** With room for a label above the first lane. */
const TOP = 40
const BOTTOM = BAND_OFFSET + BAND_HEIGHT + 8
/** The line below the lanes, which says that time is not to scale. */
export const REMARK_HEIGHT = 14
/** Half the height of the sign of a failure. */
const SIGN = 10
/** Of more lanes than this, only those with something in view are drawn. */
const FEW_LANES = 8

export interface BandedGrid extends Grid {
  /** Where the lanes begin. Events begin further right, at `left`. */
  readonly laneLeft: number
  /** The place of each machine's band, by its host. */
  readonly bands: ReadonlyMap<number, Box>
  /** How much further than usual a machine's band lies from its lane. */
  readonly dropOf: (host: number) => number
}

function nodesInView({ model }: Moment, items: readonly Item[]): readonly LessonNode[] {
  if (model.lanes.length <= FEW_LANES) return model.lanes
  const used = new Set(items.flatMap(nodesOf))
  return model.lanes.filter((node) => used.has(node))
}

/** The last lane of each machine, by its host. */
const lastLanes = (nodes: readonly LessonNode[]): Map<number, LessonNode> =>
  new Map(nodes.flatMap((node) => (node.isTrack || node.host === NONE ? [] : [[node.host, node]])))

/**
 * `lead` is the room for the window before the first event, which has no events to give it a width. The lanes in `wrapped`
 * have marks of two lines.
 */
export function bandedGrid(
  moment: Moment,
  size: Size,
  items: readonly Item[],
  lead: number,
  wrapped: readonly LessonNode[],
): BandedGrid {
  const { trace, unfolded } = moment.model
  const nodes = nodesInView(moment, items)
  const last = lastLanes(nodes)
  const dropOf = (host: number): number =>
    wrapped.some((node) => last.get(host) === node) ? SECOND_LINE : 0
  const rooms = nodes.map((node) =>
    last.get(node.host) === node ? BAND_ROOM + dropOf(node.host) : 0,
  )
  const below = BOTTOM + dropOf(nodes.at(-1)?.host ?? NONE)
  const gaps = rooms.slice(0, -1)
  const free =
    size.height - TOP - below - REMARK_HEIGHT - gaps.reduce<number>((sum, room) => sum + room, 0)
  const pitch = clamp(free / Math.max(1, gaps.length), PITCH.least, PITCH.most)
  const spare = Math.max(0, free - pitch * gaps.length)
  const ys = [TOP + spare / 2]
  for (const room of gaps) ys.push((ys.at(-1) as number) + pitch + room)
  const all = nodes.map((node) => [node])
  const { y, laneOf } = lanesAtHeights(all, ys)
  const lanes: Lanes = {
    ...{ all, laneOf, pitch, thin: new Set(), dropped: [], top: 0 },
    bottom: (ys.at(-1) as number) + below + spare / 2,
    // The labels in a gap stand below its band.
    y: (band) => y(band) + (band % 2) * ((rooms[band >> 1] ?? 0) / 2),
  }
  const laneLeft = MARGIN + 10 + Math.min(size.width / 4, widest(all.map(laneName), 16))
  const laneWidth = size.width - MARGIN - laneLeft
  const [first] = unfolded.all
  const isAtStart = first !== undefined && items[0] === first && trace.time(first.at) > 0
  const indent = isAtStart ? lead : 0
  const bands = new Map(
    [...last].map(([host, node]): [number, Box] => [
      host,
      {
        x: laneLeft,
        y: y(2 * laneOf(node)) + BAND_OFFSET + dropOf(host),
        width: laneWidth,
        height: BAND_HEIGHT,
      },
    ]),
  )
  const reserved = [...bands.values()]
  return {
    ...lanes,
    laneLeft,
    bands,
    dropOf,
    reserved,
    left: laneLeft + indent,
    width: laneWidth - indent - MARGIN,
    separatesArrivals: true,
    writeEndOf: (record) => writeEndOf(trace, record),
    phases: [],
    sendingTakesTime: !moment.model.setup.protocol,
    timeOf: (record) => trace.time(record),
    endOf: (...arrow) => {
      const end = endOf(moment, lanes, ...arrow)
      // A band would hide the sign at the end of a lost message.
      const band = reserved.find(({ y, height }) => y - SIGN < end && end < y + height + SIGN)
      return band ? band.y + band.height + SIGN : end
    },
  }
}
