/** What a shared network carries at one instant, and where the other messages wait. */

import { countBelow } from '../../base/search.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import type { NetworkSetup } from '../../simulation/trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { heldNs, lineOf } from '../wire/signal.ts'
import { isOnCable, onNetwork, transmissionsSince } from '../wire/signals.ts'
import { stretchAt, stripsOf } from '../wire/strips.ts'
import type { Arrival } from './description.ts'
import type { Item, LessonModel, LessonNode, Partition } from './model.ts'
import { indexesOf } from './records.ts'

const MESSAGES_SEARCHED = 256

export const partitionsAt = ({ partitions }: LessonModel, prefix: number): Partition[] =>
  partitions.filter(({ at, end }) => at < prefix && end >= prefix)

/** An isolation stops frames at their receivers, and no signals. Among stations, whose signals are drawn, it is therefore no break. */
export const passesSignals = ({ setup }: LessonModel, { isolated }: Partition): boolean =>
  isolated !== undefined && setup.hosts.every(({ station }) => station !== undefined)

/** What a picture writes beside the machines of such an isolation. */
export const ONLY_FRAMES_BLOCKED = 'frames blocked, signals pass'

/** Machines have the same side if no partition separates them. */
export const sideOf = (partitions: readonly Partition[], node: LessonNode): string =>
  partitions
    .map(({ metre, isolated, beyond }) =>
      Number((isolated ?? beyond)?.includes(node.host) ?? node.metre >= metre),
    )
    .join('')

/** Whether a machine is on the smaller side of a partition. Where there are routers, a broken link isolates nobody. */
export function isCutOff(model: LessonModel, host: EntityId, prefix: number): boolean {
  const { hosts, networks } = model.setup
  return partitionsAt(model, prefix).some((partition) => {
    const { isolated, beyond, metre } = partition
    if ((networks && !isolated && !beyond) || passesSignals(model, partition)) return false
    const side =
      isolated ?? beyond ?? hosts.filter((each) => each.metre >= metre).map((each) => each.entity)
    const isSmaller = 2 * side.length <= hosts.length
    return side.includes(host) === isSmaller
  })
}

export const cutOffBy = (model: LessonModel, partition: Partition): RunSetup['hosts'] =>
  model.setup.hosts.filter(({ entity }) =>
    isCutOff({ ...model, partitions: [partition] }, entity, partition.at + 1),
  )

export type Fate = 'lost' | 'refused' | 'cut off'

/** A refused frame reached its receiver, which did not take it. */
export function fateOf(
  model: LessonModel,
  { node }: Item,
  { to, at, lost, isLostAtSender }: Arrival<LessonNode>,
): Fate | undefined {
  if (!lost) return undefined
  if (isLostAtSender) return 'lost'
  if (['ignored', 'overrun', 'refused', 'discarded'].includes(lost)) return 'refused'
  const { trace } = model
  const cuts = model.setup.networks ? [] : partitionsAt(model, at)
  const isCut =
    lost === 'cut off' ||
    (trace.kind(at) === Kind.lost && trace.field(at, 'lost', 'reason') === 'cut') ||
    sideOf(cuts, node) !== sideOf(cuts, to)
  return isCut ? 'cut off' : 'lost'
}

/** The arrivals that a picture marks. A multicast that is lost at its sender is one frame, and so gets one sign. */
export const signedArrivals = ({ arrivals }: Item): Item['arrivals'] =>
  arrivals[0]?.isLostAtSender ? arrivals.slice(0, 1) : arrivals

export const hasFailed = ({ arrivals }: Item, prefix: number): boolean =>
  arrivals.length > 0 && arrivals.every(({ at, lost }) => lost && at < prefix)

function transmissionsOf(trace: Trace, { entity }: Item): RecordIndex[] {
  if (entity === NONE || trace.typeOf(entity) !== EntityType.frame) return []
  return trace
    .childrenOf(entity)
    .flatMap((child) => trace.recordsOf(child).filter((i) => trace.kind(i) === Kind.transmitOpen))
}

/** Whether a message's sender crashed while it was transmitting the frame. */
export function isCutShort(trace: Trace, item: Item): boolean {
  const open = transmissionsOf(trace, item).at(-1)
  const close = open === undefined ? NONE : trace.closeOf(open)
  return close < trace.length && trace.field(close, 'transmitClose', 'outcome') === 'cut off'
}

export interface Waiting {
  readonly item: Item
  readonly node: LessonNode
  readonly state: 'waiting' | 'arrived' | Fate
}

export interface Traffic {
  /** At most one for each side of a partition. */
  readonly onCable: readonly Item[]
  readonly atMachines: readonly Waiting[]
}

/**
 * A transmission is too brief to watch among the other events. Unless `isExact`, a frame therefore has the cable from
 * the end of the previous transmission to the start of the next.
 */
export function trafficAt(
  model: LessonModel,
  prefix: number,
  time: number,
  isExact: boolean,
): Traffic {
  const { trace } = model
  const from = trace.firstAt(time)
  const transmissions = indexesOf(trace, 'transmitOpen')
  const begun = countBelow(transmissions, prefix)
  // The sides of an isolation still share the cable.
  const cuts = partitionsAt(model, prefix).filter(({ isolated }) => !isolated)
  const messages = model.traffic.overlapping(from, prefix, MESSAGES_SEARCHED).map((item) => {
    const own = transmissionsOf(trace, item)
    const current = own.findLast((open) => open < prefix)
    const isSending = current !== undefined && trace.closeOf(current) >= prefix
    const isSent = !isSending && current === own.at(-1) && (own.length > 0 || item.end < prefix)
    const isOver = hasFailed(item, prefix)
    const claims = [
      isSending,
      isSent && current === transmissions[begun - 1] && item.end >= prefix,
      current === undefined && (own.length === 0 || own[0] === transmissions[begun]) && !isSent,
      isSent && current === transmissions[begun - 1],
    ]
    const rank = isOver ? -1 : claims.slice(0, isExact ? 1 : undefined).indexOf(true)
    return { item, isSent: isSent || isOver, rank }
  })
  const owners = new Map<string, Item>()
  for (const { item } of messages.filter(({ rank }) => rank >= 0).sort((a, b) => a.rank - b.rank))
    if (!owners.has(sideOf(cuts, item.node))) owners.set(sideOf(cuts, item.node), item)
  const onCable = [...owners.values()]
  const atMachines = messages.flatMap(({ item, isSent }): Waiting[] => {
    const isCarried = onCable.includes(item)
    if (!isSent && !isCarried) return [{ item, node: item.node, state: 'waiting' }]
    return signedArrivals(item).flatMap((arrival): Waiting[] => {
      const fate = fateOf(model, item, arrival)
      if (arrival.at < from || (fate ? arrival.at >= prefix : isCarried)) return []
      const node = arrival.isLostAtSender ? item.node : arrival.to
      return [{ item, node, state: fate ?? 'arrived' }]
    })
  })
  return { onCable, atMachines }
}

/** A transmission, as the stretches of an Ethernet that it covers. */
export interface CableSignal {
  readonly open: RecordIndex
  readonly host: EntityId
  readonly frame: EntityId
  readonly stretches: readonly {
    readonly from: number
    readonly to: number
    readonly jam: boolean
  }[]
}

/** A run with several networks has signals only on the `network` that is asked for. */
export function signalsAt(
  model: LessonModel,
  prefix: number,
  time: number,
  network?: NetworkSetup,
): CableSignal[] {
  if (model.setup.networks && !network) return []
  const run = network ? { ...model, setup: onNetwork(model.setup, network) } : model
  const { trace, setup } = run
  const { cable } = setup
  const timeOf = (record: RecordIndex | undefined): number =>
    record !== undefined && record < prefix ? trace.time(record) : Number.POSITIVE_INFINITY
  const line = lineOf(
    cable,
    model.partitions
      .filter((cut) => !cut.isolated && (!setup.networks || cut.network === cable.entity))
      .map(({ metre, at, end }) => ({ metre, from: timeOf(at), to: timeOf(end) })),
  )
  const closes = indexesOf(trace, 'transmitClose')
  return transmissionsSince(run, time, prefix).flatMap((open) => {
    if (!isOnCable(run, open)) return []
    const attempt = trace.entity(open)
    const host = trace.field(open, 'transmitOpen', 'sender')
    const source = setup.hosts.find(({ entity }) => entity === host)?.metre ?? 0
    const from = trace.time(open)
    const signal = {
      source,
      from,
      to: Math.min(timeOf(trace.closeOf(open)), time + 1),
      jamFrom: timeOf(trace.recordsOf(attempt).find((i) => trace.kind(i) === Kind.jamOpen)),
      repeaterNs: heldNs(cable, Math.abs(from - timeOf(closes[countBelow(closes, open) - 1]))),
    }
    const stretches = stripsOf(signal, line).flatMap((strip) => {
      const [near, far] = stretchAt(strip, cable.nsPerMetre, time) ?? []
      if (near === undefined || far === undefined) return []
      return [{ from: Math.min(near, far), to: Math.max(near, far), jam: strip.jam }]
    })
    // A transmission that begins now covers only its tap.
    if (stretches.length === 0 && trace.closeOf(open) >= prefix)
      stretches.push({ from: source, to: source, jam: signal.jamFrom <= time })
    const frame = trace.within(attempt, EntityType.frame)
    return stretches.length > 0 ? [{ open, host, frame, stretches }] : []
  })
}
