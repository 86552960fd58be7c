/** A message's journey as lanes, bars and arrows for the Timeline: the processes, their kernels and the cable. */

import { groupBy } from '../../base/group-by.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { processStatus } from '../lesson/chips.ts'
import type { Arrival } from '../lesson/description.ts'
import type { Tone } from '../lesson/figure.ts'
import type { Item, LessonModel, LessonNode } from '../lesson/model.ts'
import { firstOf, hostOf, recordsAt, transmissionsOf } from '../lesson/packets.ts'
import { machineName } from '../lesson/work.ts'
import { type Look, type Span, untilNext } from '../timeline/track.ts'
import { count } from '../wording/numbers.ts'
import { chartOf } from './chart.ts'
import { levelName } from './level.ts'
import { frameType } from './message-exchange.ts'
import { crashAfter, type Hop } from './message-hops.ts'
import type { Journey } from './message-journey.ts'
import { durationOf, flattenSteps, hasCollided, type Part, type Step } from './message-steps.ts'

/** In the order of the column. The budget's parts have the colours that its lesson gives them. */
export const PARTS: ReadonlyMap<Part, { readonly label: string; readonly tone: Tone }> = new Map([
  ['protocol', { label: 'Protocol', tone: 'request' }],
  ['scheduling', { label: 'Scheduling', tone: 'timer' }],
  ['waiting', { label: 'Waiting', tone: 'pending' }],
  ['contention', { label: 'Waiting for the cable', tone: 'pending' }],
  ['interfaces', { label: 'In the interfaces', tone: 'reply' }],
  ['cable', { label: 'On the cable', tone: 'strong' }],
  ['server', { label: 'In the server', tone: 'plain' }],
  ['other', { label: 'Other', tone: 'muted' }],
])

/** With more receivers, a mark on each kernel's lane counts them. */
const MOST_RECEIVER_LANES = 4

/** The chart has room for this many machines and networks. */
const MOST_PLACES = 10

/** The members of a large group that get no lane. Those on the way to the last receiver stay, then those that lose the frame. */
export function omittedPlaces({ places, path, hops }: Journey): EntityId[] {
  const losers = hops.flatMap(({ arrivals }) =>
    arrivals.flatMap(({ to, lost }) => (lost ? to : [])),
  )
  const carriers = hops.flatMap(({ from, network }) => [from, network.entity])
  const needed = new Set([...carriers, ...path.map(({ place }) => place)])
  return [...new Set([...needed, ...losers, ...places])].slice(Math.max(MOST_PLACES, needed.size))
}

const STATES: Readonly<Record<string, string>> = {
  receiving: 'blocked in Receive',
  'awaiting-reply': 'blocked in Send',
  'get-reply': 'blocked in GetReply',
  ready: 'busy',
  running: 'busy',
  blocked: 'blocked',
  moving: 'moving data',
}

type Bar = Item & Pick<Look, 'forms' | 'isState'>
type State = Span & { readonly text: string }

/** A process makes parallel calls from numbered threads, which go by its own name here. */
const withoutCallNumber = (name: string): string => name.replace(/(#\d+)?-call\d+$/, '')

export const shortName = (trace: Trace, process: EntityId): string =>
  withoutCallNumber(trace.localName(process).replace(/#\d+$/, ''))

/** A process that the message has made ready is still inside its call, so that state is not shown. */
function statesOf(trace: Trace, process: EntityId, span: Span): State[] {
  const changes: { at: RecordIndex; state: string }[] = []
  for (let at = span.end; at > span.at;) {
    at = trace.lastChange(process, Field.state, at)
    if (at === NONE) break
    changes.push({ at: Math.max(at, span.at), state: trace.field(at, 'change:state', 'after') })
  }
  const woken = changes.find(({ state }) => state === 'ready')
  const lasting = changes
    .reverse()
    .filter((change, i) => change !== woken || i === 0)
    .map(({ at, state }) => ({
      at,
      text: state === 'dead' ? '' : (STATES[state] ?? processStatus(state)[0]),
    }))
    .filter(({ text }, i, all) => text !== all[i - 1]?.text)
  return untilNext(lasting).map((state) => ({ ...state, end: Math.min(state.end, span.end) }))
}

/** Several frames leave no room for the protocol's stages, which are then joined. */
function stepsAt(trace: Trace, journey: Journey, place: EntityId): Step[] {
  const steps = flattenSteps(
    trace,
    journey.steps.filter((step) => step.place === place),
    journey,
  )
  if (journey.hops.length <= 1) return steps
  const joined: Step[] = []
  for (const step of steps) {
    const last = joined.at(-1)
    if (
      step.part === 'protocol' &&
      last?.part === 'protocol' &&
      trace.time(last.end) === trace.time(step.at)
    )
      joined.splice(-1, 1, { ...last, end: step.end, label: 'protocol', shorter: [] })
    else joined.push(step)
  }
  return joined
}

/** The lanes from the top down, by the process, machine or network that each stands for. */
function lanesOf(
  model: LessonModel,
  { message, places, hops }: Journey,
  receivers: readonly EntityId[],
): Map<EntityId, LessonNode> {
  const { trace, setup } = model
  const nameOf = (entity: EntityId, host: EntityId): string => {
    const network = hops.find((hop) => hop.network.entity === entity)?.network
    if (!network) return `${machineName(model, host)} ${entity === host ? 'kernel' : 'process'}`
    const kind = { bus: 'Ethernet', ring: 'Ring', line: 'Line' }[network.kind]
    return entity === setup.cable.entity ? kind : `${kind} (${network.name})`
  }
  const entities = [
    ...(trace.typeOf(message.sender) === EntityType.process ? [message.sender] : []),
    ...places.flatMap((place, i) => {
      const own = receivers.filter((process) => hostOf(trace, process) === place)
      // The sender's kernel stays next to the cable.
      return i === 0 && places.length > 1 ? [...own, place] : [place, ...own]
    }),
  ]
  return new Map(
    entities.map((entity) => {
      const host = hostOf(trace, entity)
      const metre = setup.hosts.find((each) => each.entity === host)?.metre ?? 0
      const name = nameOf(entity, host)
      return [
        entity,
        { id: trace.nameOf(entity), name, host, metre, roles: [], statuses: [], rows: [] },
      ]
    }),
  )
}

type ArrowLook = Pick<Item, 'label' | 'tone'>

class Chart {
  readonly items: Bar[] = []
  private readonly model: LessonModel
  private readonly journey: Journey
  private readonly lanes: ReadonlyMap<EntityId, LessonNode>
  private readonly look: ArrowLook

  constructor(model: LessonModel, journey: Journey, lanes: Chart['lanes'], look: ArrowLook) {
    this.model = model
    this.journey = journey
    this.lanes = lanes
    this.look = look
  }

  add(where: EntityId, item: Span & Partial<Bar>): void {
    const node = this.lanes.get(where)
    if (node && item.at <= this.journey.end)
      this.items.push({ type: 'span', node, ...this.look, entity: where, arrivals: [], ...item })
  }

  addArrow(from: EntityId, { to: where, at, lost }: Arrival<EntityId>, own: Partial<Bar>): void {
    const { trace } = this.model
    const to = this.lanes.get(where)
    if (!to || from === where) return
    // The head touches the bar that begins at this instant, although its record may be a later one.
    const bar = this.items.find(
      (each) => each.node === to && trace.time(each.at) === trace.time(at),
    )
    const end = lost ? at : Math.max(at, bar?.at ?? at)
    const arrivals = [{ to, at: end, lost }]
    this.add(from, { type: 'message', isUnlabelled: true, at, end, arrivals, ...own })
  }

  addStates(process: EntityId, states: readonly State[]): void {
    const { model, journey } = this
    const { trace } = model
    for (const { at, end: until, text } of states) {
      const end = Math.min(until, journey.end, crashAfter(model, hostOf(trace, process), at))
      const label = `${shortName(trace, process)}: ${text}`
      if (text && durationOf(trace, { at, end }) > 0)
        this.add(process, { at, end, label, forms: [label, text], tone: 'muted', isState: true })
    }
  }

  addStep({ at, end, place, part, label, shorter = [], isProminent, isCollision }: Step): void {
    const { trace } = this.model
    const { hops, isToGroup } = this.journey
    const frame = part === 'cable' ? trace.within(trace.entity(at), EntityType.frame) : NONE
    const hop = hops.find((each) => each.frame === frame)
    const hasRoom = hops.length === 1 && !isToGroup
    this.add(place, {
      at,
      end,
      label,
      tone: isCollision ? 'loss' : (PARTS.get(part)?.tone ?? 'muted'),
      forms: [label, ...shorter],
      // A state that is too narrow for its label has none beside it.
      isState: part !== 'cable' && !(hasRoom && isProminent),
      entity: hop?.frame ?? place,
      ...(hop?.network.kind === 'bus' && { opens: levelName('frame', trace.nameOf(frame)) }),
    })
  }

  addHop({ frame, from, network, arrivals, isOwn }: Hop): void {
    const { trace } = this.model
    const look: ArrowLook = isOwn ? this.look : { label: frameType(trace, frame), tone: 'plain' }
    const own = { ...look, entity: frame }
    const transmissions = transmissionsOf(trace, frame)
    for (const at of transmissions) this.addArrow(from, { to: network.entity, at }, own)
    if (transmissions.every((at) => hasCollided(trace, at))) return
    for (const { to, at, lost } of arrivals) {
      const reached = lost ? at : Math.min(at, ...recordsAt(trace, frame, 'accepted', to))
      this.addArrow(network.entity, { to, at: reached, lost }, own)
    }
  }
}

export function messageChart(model: LessonModel, journey: Journey, look: ArrowLook): LessonModel {
  const { trace } = model
  const { message, called, hops, places, isToGroup } = journey
  const { sender, addressee, deliveries, exchange, frames, call } = message
  const reached = [...new Set(deliveries.map(({ process }) => process))]
  const receivers = reached.length > 0 || isToGroup || addressee === NONE ? reached : [addressee]
  const omitted = omittedPlaces(journey)
  const shown = { ...journey, places: places.filter((place) => !omitted.includes(place)) }
  const lanes = lanesOf(model, shown, receivers.length > MOST_RECEIVER_LANES ? [] : receivers)
  const chart = new Chart(model, journey, lanes, look)
  for (const place of places) for (const step of stepsAt(trace, journey, place)) chart.addStep(step)
  if (trace.typeOf(sender) === EntityType.process) {
    const returned =
      call === 'Send' ? firstOf(trace, exchange, Kind.sendClose) : Math.max(called, message.at)
    chart.addStates(sender, [
      ...statesOf(trace, sender, { at: journey.at, end: Math.min(called, journey.end) }),
      { at: called, end: returned, text: call === 'Send' ? 'blocked in Send' : `in ${call}` },
      ...statesOf(trace, sender, { at: returned, end: journey.end }),
    ])
    const entity = frames[0] ?? exchange
    chart.addArrow(sender, { to: hostOf(trace, sender), at: journey.at }, { entity })
  }
  for (const hop of hops) chart.addHop(hop)
  for (const process of receivers) chart.addStates(process, statesOf(trace, process, journey))
  for (const { process: to, taken: at } of deliveries)
    chart.addArrow(hostOf(trace, to), { to, at }, { entity: frames.at(-1) ?? exchange })
  const marked = deliveries.filter(({ process, taken }) => !lanes.has(process) && taken !== NONE)
  for (const [host, own] of groupBy(marked, ({ process }) => hostOf(trace, process))) {
    const at = Math.max(...own.map(({ taken }) => taken))
    const label = count(new Set(own.map(({ process }) => process)).size, 'member')
    chart.add(host, { type: 'mark', at, end: at, label, forms: [label] })
  }
  for (const { host, at, end } of model.outages)
    if (end > journey.at)
      chart.add(host, { at, end, label: 'crashed', tone: 'loss', power: 'crash' })
  return chartOf(model, [...lanes.values()], chart.items)
}
