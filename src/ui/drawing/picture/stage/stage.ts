/** The stage that an author has declared. Without a declaration, the cards in ../machines are the stage. */

import { signalsAt } from '../../../../analysis/lesson/cable.ts'
import { chartKindOf } from '../../../../analysis/lesson/chart-kind.ts'
import { describeItem } from '../../../../analysis/lesson/events.ts'
import type { LessonModel } from '../../../../analysis/lesson/model.ts'
import { choosesLabels } from '../../../../analysis/sandbox/labelled-rounds.ts'
import { cached } from '../../../../base/cached.ts'
import { LruCache } from '../../../../base/lru-cache.ts'
import { networksOf } from '../../../../simulation/trace/networks.ts'
import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'
import { rangeName } from '../alike.ts'
import { drawInformationSign } from '../footnote.ts'
import { cardView } from '../machines/card-view.ts'
import { networkTitle, patternsOf } from '../machines/topology.ts'
import { drawSignals, nameSignals, reachOfSignals } from '../machines/traffic.ts'
import type { Moment } from '../moment.ts'
import type { Size } from '../scene.ts'
import {
  type Box,
  boxAround,
  centreOf,
  growBox,
  type Listed,
  overlap,
  type Sketch,
} from '../sketch.ts'
import { textWidth } from '../text.ts'
import { drawPieces, withPieces } from './cable-pieces.ts'
import { cablesOf } from './cables.ts'
import { drawContention } from './contention.ts'
import { flightsAt } from './flights.ts'
import { drawGroups } from './groups.ts'
import { namedMachines } from './highlighted-machines.ts'
import { drawKept, groupsVersion, isSessionPlaying, machineVersion } from './kept-parts.ts'
import { TYPE } from './kit.ts'
import {
  LEAST_SCALE,
  LEGIBLE_SCALE,
  layOutStage,
  type PlacedMachine,
  type StageLayout,
} from './layout.ts'
import { addCableTarget, drawLines, drawLink } from './lines.ts'
import { drawMachine } from './machine.ts'
import { drawMessages, signsOf } from './messages.ts'
import { drawHeadings, drawPartitions } from './outlines.ts'
import { drawProcesses } from './processes.ts'
import { drawQuietTraffic } from './quiet-traffic.ts'
import { roundFlightsAt } from './round-flights.ts'
import { routeOf } from './routes.ts'
import { sandboxFlightsAt } from './sandbox-flights.ts'
import { drawSets } from './sets.ts'
import { actorsOf, nameOf, union, withCrowds } from './slots.ts'
import { stateOf } from './state.ts'

const MESSAGES_LISTED = 32
const SIZES_KEPT = 24
const layoutsOf = cached((_: LessonModel) => new LruCache<string, StageLayout>(SIZES_KEPT))

/** In a Sandbox or a session, the machines must stay low enough to be in view with the controls. */
export const mayBeTall = ({
  grows,
  model,
  show,
}: Pick<Moment, 'grows' | 'model' | 'show'>): boolean =>
  !!grows && chartKindOf(model) === 'lesson' && show.mode !== 'sandbox' && !show.seating?.isStandard

/** The layout does not depend on the instant, so it is kept while a run plays. */
export function stageLayout(
  moment: Moment,
  plan: StagePlan,
  { width, height }: Size,
  wanted = 0,
): StageLayout {
  const { whole = moment.model } = moment.model
  const known = layoutsOf(whole)
  const named = namedMachines(moment, plan)
  const mayTurn = moment.grows && chartKindOf(whole) === 'lesson'
  const least =
    mayTurn && moment.isQuestion && plan.layout === 'cable' ? LEGIBLE_SCALE : LEAST_SCALE
  const key = JSON.stringify([width, height, named, wanted, mayTurn, least])
  const layOut = (chosen: StagePlan, size: Size): StageLayout =>
    layOutStage(chosen, actorsOf(whole, chosen, named), size, wanted)
  const scaleOf = (chosen: StagePlan): number => layOut(chosen, { width, height: 2 * width }).scale
  const planThatFits = (): StagePlan => {
    if (!(mayTurn || plan.narrow) || scaleOf(plan) >= least) return plan
    const narrow = plan.narrow && { ...plan, machines: plan.narrow }
    if (narrow && (!mayTurn || scaleOf(narrow) >= least)) return narrow
    const others: StagePlan[] = [
      { ...plan, upright: 'wrapped' },
      { ...plan, upright: 'turned' },
      withCrowds(plan, actorsOf(whole, plan, named)),
    ]
    return (
      others.find((each) => scaleOf(each) >= least) ??
      others.reduce((best: StagePlan, each) => (scaleOf(each) > scaleOf(best) ? each : best), plan)
    )
  }
  const layout = known.get(key) ?? layOut(planThatFits(), { width, height })
  known.set(key, layout)
  return layout
}

function drawCable(sketch: Sketch, moment: Moment, layout: StageLayout, room: Box): void {
  const { machines, pieces } = layout
  const drops = [...machines.values()].filter(({ node, slot }) => node === slot.nodes[0])
  const { model, prefix, time } = moment
  const cable = { cards: [...machines.values()], bus: room }
  // Stations send frames that are not messages.
  const hasSignals = model.setup.hosts.some(({ station }) => station)
  const bus = hasSignals ? reachOfSignals(cable, model.setup.cable.metres) : room
  const cables = cablesOf(layout, bus)
  if (pieces) drawPieces(sketch, pieces)
  else {
    for (const { port, tap } of drops) sketch.line(port, tap, { stroke: 'wire', weight: 2 })
    for (const each of cables) sketch.rect(each, { fill: 'coax', stroke: 'wire' }, bus.height / 2)
  }
  if (hasSignals) {
    const signals = signalsAt(model, prefix, time)
    drawSignals(sketch, moment, cable, signals)
    nameSignals(sketch, moment, cable, signals)
  } else drawContention(sketch, moment, layout, cables)
  const [network] = networksOf(moment.model.setup)
  if (!network || moment.model.setup.protocol) return
  for (const [i, each] of cables.entries())
    sketch.highlight(
      each,
      patternsOf(moment, networksOf(model.setup)[i] ?? network),
      bus.height / 2,
    )
  const title = networkTitle(network)
  sketch.say(`Network: ${title}`)
  const width = textWidth(title, TYPE)
  const lower = drops.filter(({ port }) => port[1] > bus.y).map(({ tap }) => tap[0])
  const x = [bus.x, ...lower.map((tap) => tap + 8)].find((left) =>
    lower.every((tap) => tap < left || tap > left + width),
  )
  const y = bus.y + bus.height + (layout.plan.isLow ? 9 : 15)
  if (!pieces && x !== undefined && x + width <= sketch.width)
    sketch.text([x, y], title, { size: TYPE, ink: 'ink-3' })
}

/** On a stage without a cable or links, this name is all that a step can highlight of the network. */
function drawNetworkName(sketch: Sketch, moment: Moment): void {
  const [network] = networksOf(moment.model.setup)
  if (!network) return
  const title = `Network: ${networkTitle(network)}`
  sketch.say(title)
  const box = boxAround([sketch.width / 2, TYPE], textWidth(title, TYPE), TYPE)
  sketch.text(centreOf(box), title, { size: TYPE, anchor: 'middle', ink: 'ink-3' })
  sketch.highlight(box, patternsOf(moment, network))
}

const placeName = ({ node, slot }: PlacedMachine): string =>
  slot.set.crowd ? rangeName(slot.nodes) : nameOf(slot.set, node)

/** The links between machines stand for the network. Those between the parts of one machine do not. */
function drawLinks(sketch: Sketch, moment: Moment, layout: StageLayout): void {
  const [network] = networksOf(moment.model.setup)
  const matches = network && !layout.bus ? patternsOf(moment, network) : []
  const shapes = [...layout.machines.values(), ...layout.parts]
  const pointers = shapes.flatMap(({ node, slot: { set } }) => {
    const state = set.pointsTo ? stateOf(moment, cardView(moment, node), set.pointsTo) : undefined
    return (state?.values ?? []).map(({ text }) => [nameOf(set, node), text])
  })
  for (const names of [...(layout.plan.links ?? []), ...pointers]) {
    const [from, to] = names.map((name) =>
      shapes.find(({ slot, node }) => nameOf(slot.set, node) === name),
    )
    const isNetwork = from?.node !== to?.node
    if (!from || !to || (isNetwork && moment.show.network === false)) continue
    const route = routeOf({ ...layout, bus: undefined }, from, to)
    drawLink(sketch, route)
    sketch.drawn.push({ type: 'link', from: placeName(from), to: placeName(to), isDirected: true })
    if (isNetwork) sketch.highlight(union(route.map((point) => boxAround(point, 0, 10))), matches)
  }
}

/** A mark in a free corner opens all the state of the machines, in words. */
function drawStateMark(sketch: Sketch, { slots }: StageLayout, list: readonly Listed[]): void {
  const corners = [sketch.height - 16, 4].flatMap((y) =>
    [sketch.width - 30, 6].map((x) => ({ x, y, width: 24, height: 12 })),
  )
  const box =
    corners.find((corner) => !slots.some((slot) => overlap(growBox(corner, 6), slot.extent))) ??
    (corners[0] as Box)
  drawInformationSign(sketch, centreOf(box))
  const label = 'The state of the machines'
  sketch.targets.push({
    type: 'more',
    entity: '/machines',
    label,
    description: 'Show the state of the machines as text',
    box,
    list,
  })
}

/** The messages under way from or to a machine that is not drawn. */
function messagesOffStage({ model, prefix }: Moment, { machines }: StageLayout): Listed[] {
  return model.traffic
    .overlapping(prefix - 1, prefix, MESSAGES_LISTED)
    .filter(
      ({ node, arrivals }) => !machines.has(node) || arrivals.some(({ to }) => !machines.has(to)),
    )
    .map((item) => ({ text: describeItem(item, prefix), entity: model.trace.nameOf(item.entity) }))
}

export function drawStage(sketch: Sketch, moment: Moment, layout: StageLayout): void {
  const hasNetwork = moment.show.network !== false
  const kept = <T>(key: object, version: unknown[] | undefined, draw: () => T): T =>
    drawKept(sketch, moment, key, version, draw)
  const menus = kept(layout.slots, isSessionPlaying(moment) ? [] : undefined, () =>
    drawHeadings(sketch, moment, layout),
  )
  const headings = sketch.shapes.length
  kept(layout, isSessionPlaying(moment) ? groupsVersion(moment) : undefined, () =>
    drawGroups(sketch, moment, layout),
  )
  drawSets(sketch, moment, layout)
  // The names of groups avoid the headings, and their outlines must not hide them.
  sketch.shapes.push(...sketch.shapes.splice(0, headings))
  const wired = hasNetwork ? withPieces(moment, layout) : layout
  if (layout.bus && hasNetwork) drawCable(sketch, moment, wired, layout.bus)
  const { bus } = layout
  const showsRounds = bus && hasNetwork && moment.playback && choosesLabels(moment.model)
  if (showsRounds) sketch.layer('quiet traffic', () => drawQuietTraffic(sketch, moment, wired, bus))
  if (hasNetwork) drawLines(sketch, moment, layout)
  if (hasNetwork && layout.plan.namesNetwork) drawNetworkName(sketch, moment)
  drawLinks(sketch, moment, layout)
  for (const { body } of layout.slots.filter(({ set }) => set.crowd))
    sketch.rect(growBox(body, 2), { stroke: 'line-strong' }, 10)
  const background = sketch.shapes.length
  const states = [...layout.machines.values()].map((machine) =>
    kept(machine, machineVersion(moment, machine.node), () =>
      drawMachine(sketch, moment, machine, layout.parts),
    ),
  )
  drawProcesses(sketch, moment, layout)
  if (hasNetwork) addCableTarget(sketch, moment, wired)
  sketch.targets.push(...menus)
  const flightsNow = showsRounds
    ? roundFlightsAt
    : moment.show.mode === 'sandbox'
      ? sandboxFlightsAt
      : flightsAt
  const flights = hasNetwork ? flightsNow(moment, wired) : []
  drawPartitions(sketch, moment, wired, signsOf(flights, wired))
  if (hasNetwork) drawMessages(sketch, moment, wired, flights, background)
  drawStateMark(sketch, layout, [...states, ...messagesOffStage(moment, layout)])
}
