/** Chooses between the bus layout and the graph layout, or stacks both. */

import type { LessonModel } from '../../../../analysis/lesson/model.ts'
import { Intervals } from '../../../../analysis/lesson/sorted.ts'
import { cached } from '../../../../base/cached.ts'
import { LruCache } from '../../../../base/lru-cache.ts'
import { type NetworkSetup, networksOf } from '../../../../simulation/trace/networks.ts'
import type { Moment } from '../moment.ts'
import type { Sketch } from '../sketch.ts'
import { drawNetwork } from './network.ts'
import { networkIn, placementFor, topologyFor } from './other-run.ts'
import { placeOnBus, type Room } from './placement.ts'
import { drawTopology } from './topology.ts'
import { placeTopology, type Topology } from './topology-placement.ts'

export interface Section {
  readonly name: string
  readonly height: number
  readonly scale: number
  /** The moment may be one of another run with the same machines. */
  draw(sketch: Sketch, moment: Moment): void
}

/** A main bus with more machines keeps its own layout; its gateways appear again below it. */
const MACHINES_IN_GRAPH = 6
/** Machines that fill the picture are magnified as far as nothing has to be left out. */
const SCALES = [1.7, 1.45, 1.2, 1]
/** What a session's row of tiles needs. It shrinks a little before it gives up their state. */
const SESSION_WIDTH = 1048
const ROOM_PER_CARD = 160
const SIZES_KEPT = 12
const layoutsOf = cached((_: LessonModel) => new LruCache<string, Section[]>(SIZES_KEPT))

type Space = Omit<Room, 'network'>

function restrict(model: LessonModel, networks: readonly NetworkSetup[]): LessonModel {
  const hosts = new Set(networks.flatMap(({ attachments }) => attachments.map(({ host }) => host)))
  const isHere = ({ host }: { readonly host: number }): boolean => hosts.has(host)
  return {
    ...model,
    setup: { ...model.setup, networks },
    cards: model.cards.filter(isHere),
    groups: model.groups
      .map((group) => ({ ...group, members: group.members.filter(isHere) }))
      .filter(({ members }) => members.length > 0),
    partitions: model.partitions.filter(({ network }) =>
      networks.some(({ entity }) => entity === network),
    ),
    traffic: new Intervals(
      model.traffic.all.filter(
        ({ node, arrivals }) => isHere(node) && arrivals.some(({ to }) => isHere(to)),
      ),
    ),
  }
}

const halvesOf = cached((model: LessonModel): readonly [LessonModel, LessonModel] => {
  const networks = networksOf(model.setup)
  return [restrict(model, networks.slice(0, 1)), restrict(model, networks.slice(1))]
})

function magnified<T extends Pick<Topology, 'cards' | 'height' | 'isWhole'>>(
  { isDetailed, sections }: LessonModel,
  space: Space,
  place: (space: Space) => T,
): { layout: T; scale: number; height: number } {
  const at = (scale: number): T =>
    place({ ...space, width: space.width / scale, height: space.height / scale })
  const forms = (scale: number): string =>
    at(scale)
      .cards.map(({ form }) => form)
      .join()
  const isSqueezed =
    sections.length > 0 && space.width < SESSION_WIDTH && space.width > 0.8 * SESSION_WIDTH
  const scale =
    (space.fills &&
      !isDetailed &&
      SCALES.find((each) => at(each).isWhole && forms(each) === forms(1))) ||
    (isSqueezed ? space.width / SESSION_WIDTH : 1)
  const layout = at(scale)
  return { layout, scale, height: layout.height * scale }
}

function row(
  model: LessonModel,
  space: Space,
  network: NetworkSetup,
  placed = model,
  isDrawn = true,
): Section {
  const kind = !isDrawn ? 'none' : network.kind === 'ring' ? 'ring' : 'bus'
  // A few machines keep their places when a step leaves some of them out.
  const { whole = model } = model
  const hasRoom = !model.setup.networks && whole.cards.length * ROOM_PER_CARD <= space.width
  const { layout, ...size } = magnified(model, space, (each) =>
    placeOnBus(hasRoom ? whole : placed, { ...each, network: kind }),
  )
  return {
    ...size,
    name: 'Machines',
    draw: (sketch, moment) =>
      drawNetwork(
        sketch,
        moment,
        placementFor(moment.model, layout),
        networkIn(moment.model, network),
      ),
  }
}

function graph(name: string, model: LessonModel, space: Space): Section {
  const { layout, ...size } = magnified(model, space, (each) => placeTopology(model, each))
  return {
    ...size,
    name,
    draw: (sketch, moment) => drawTopology(sketch, moment, topologyFor(moment.model, layout)),
  }
}

function sectionsFor(
  model: LessonModel,
  space: Space,
  hasNetwork: boolean,
  placed = model,
): Section[] {
  const [main, ...others] = networksOf(model.setup)
  if (!main || model.cards.length === 0) return []
  if (!hasNetwork || model.setup.protocol || new Set(placed.cards.map(({ host }) => host)).size < 2)
    return [row(model, space, main, placed, false)]
  if (!model.setup.networks) return [row(model, space, main, placed)]
  // A flat ring leaves the height to the figure below.
  const used = [main, ...others].filter(({ attachments }) => attachments.length > 1)
  const [only] = used
  if (only?.kind === 'ring' && used.length === 1 && !space.fills)
    return [row(model, space, only, placed)]
  if (main.kind !== 'bus' || main.attachments.length <= MACHINES_IN_GRAPH)
    return [graph('Machines', model, space)]
  const both = halvesOf(model)
  const below = graph('Other networks', both[1], {
    ...space,
    height: Math.max(120, space.height * 0.4),
  })
  const above = row(both[0], { ...space, height: space.height - below.height }, main)
  const draw: Section['draw'] = (sketch, moment) =>
    above.draw(sketch, { ...moment, model: halvesOf(moment.model)[0] })
  return [{ ...above, draw }, below]
}

/** The layout does not depend on the instant, so it is kept while a run plays. */
export function sectionsOf(
  model: LessonModel,
  space: Space,
  hasNetwork = true,
  placed?: LessonModel,
): Section[] {
  const known = layoutsOf(model)
  const key = JSON.stringify([space, hasNetwork, placed?.cards.map(({ id }) => id)])
  const sections = known.get(key) ?? sectionsFor(model, space, hasNetwork, placed)
  known.set(key, sections)
  return sections
}

export const heightOf = (sections: readonly Section[]): number =>
  sections.reduce((sum, { height }) => sum + height, 0)
