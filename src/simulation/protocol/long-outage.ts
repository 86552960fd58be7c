/**
 * An answer that gives up after many retries passes every run of the usual length. So an exercise may add a few runs with
 * one far longer outage. Such a run's length follows from its faults, and its link is therefore an ordinary one.
 */

import { groupBy } from '../../base/group-by.ts'
import { NS_PER_MS, NS_PER_US } from '../../base/time-units.ts'
import { isRepair, repairOf } from '../trace/actions.ts'
import type { ActionName } from '../trace/kinds.ts'
import type { Episode, Intervention } from '../trace/run-inputs.ts'
import type { NodeId, Protocol } from './model.ts'
import { type Delivery, deliveryId } from './network.ts'
import { Plan } from './plan.ts'
import type { Powers } from './powers.ts'

/** The run is so many times as long as its outage, which leaves time for a backoff without an upper bound. */
const RUN_PER_OUTAGE = 5
/** Outages up to this length are tried whatever they cost. A longer one ends when the run has had enough events. */
export const SURE_OUTAGE_NS = 64_000 * NS_PER_MS
export const LONG_RUN_EVENTS = 10_000
/** Every tenth run from run 100 on has a long outage, and the runs halfway between those have a long workload. */
const SCHEDULE = { first: 100, every: 10 }
/** The cheapest come first. The many later runs are for the mistakes that need further faults. */
const OUTAGES = [
  { runs: 50, ms: 2000 },
  { runs: 50, ms: 8000 },
  { runs: 60, ms: Number.POSITIVE_INFINITY },
  { runs: 300, ms: 2000 },
  { runs: 60, ms: 8000 },
]
/** The runs with the second value of the workload, and with each later one. */
const WORKLOAD_RUNS = { second: 60, later: 16 }
/** The longest delay or pause that a link can hold. */
const WAIT_MAX_US = 1e9
const GRAIN_NS = 100 * NS_PER_MS

const WAITS: readonly ActionName[] = ['delay', 'hold', 'pause']

/** For a wait it is the duration, because a fault on a message does not know when that is sent. */
const endOf = ({ action, time, amount = 0 }: Intervention): number =>
  isRepair(action) ? time : WAITS.includes(action) ? amount * NS_PER_US : 0

/** When the outage ends that outlasts the usual run, or 0 if there is none. */
export function outageEndNs(protocol: Protocol, faults: readonly Intervention[]): number {
  const endNs = faults.reduce((latest, each) => Math.max(latest, endOf(each)), 0)
  return endNs > protocol.runNs ? Math.min(endNs, protocol.longOutageNs) : 0
}

export const runLengthNs = (protocol: Protocol, faults: readonly Intervention[]): number =>
  Math.max(protocol.runNs, RUN_PER_OUTAGE * outageEndNs(protocol, faults))

export const outageText = (ms: number): string =>
  ms % 3_600_000 === 0 ? `${ms / 3_600_000} h` : `${ms / 1000} s`

/** When the outage of Check's run with this number ends at the latest, or 0 if it has none. */
export function scheduledOutageNs({ runNs, longOutageNs }: Protocol, index: number): number {
  let turn = (index - SCHEDULE.first) / SCHEDULE.every
  if (turn < 0 || !Number.isInteger(turn) || longOutageNs <= runNs) return 0
  for (const { runs, ms } of OUTAGES) {
    if (turn < runs) return Math.min(longOutageNs, inGrains(Math.max(ms * NS_PER_MS, 2 * runNs)))
    turn -= runs
  }
  return 0
}

export const inGrains = (ns: number): number => Math.ceil(ns / GRAIN_NS) * GRAIN_NS

/** The place of that run's workload among the parameter's values, if there are so many. */
export function scheduledWorkload(index: number): number {
  const turn = (index - SCHEDULE.first) / SCHEDULE.every - 0.5
  if (turn < 0 || !Number.isInteger(turn)) return 0
  const { second, later } = WORKLOAD_RUNS
  return turn < second ? 1 : 2 + Math.floor((turn - second) / later)
}

const waitUntil = (endNs: number, { dueNs }: Delivery): number =>
  Math.min(WAIT_MAX_US, Math.max(1, Math.floor((endNs - dueNs) / NS_PER_US) - 1))

/** The outages that can begin with this message. */
function outagesAt(
  delivery: Delivery,
  powers: Powers,
  isExposed: boolean,
  endNs: number,
): Episode[][] {
  const { message, receiver, dueNs } = delivery
  const { sender, sentNs } = message
  const time = sentNs + NS_PER_US
  const amount = waitUntil(endNs, delivery)
  const onMessage = { time: 0, target: deliveryId(delivery) }
  const lasting = (action: ActionName, target: string): Episode =>
    [{ time, action, target }, repairOf({ action, target }, endNs)].filter((each) => each !== null)
  const oneWay = (link: string): Episode => lasting('disconnect', link)
  const outages: Episode[][] = []
  if (isExposed && powers.lose)
    outages.push(
      ...[sender, receiver].map(({ name }) => [lasting('isolate', name)]),
      [oneWay(`${sender.name}@${receiver.name}`)],
      // The receiver goes on hearing of what it has missed, and its requests are lost.
      [[{ ...onMessage, action: 'lose' }], oneWay(`${receiver.name}@${sender.name}`)],
    )
  if (isExposed && endNs <= powers.delayNs)
    outages.push([[{ ...onMessage, action: 'delay', amount }]])
  for (const { name } of powers.victims.outage.filter(
    (node) => node === sender || node === receiver,
  ))
    outages.push([lasting('crash', name)])
  if (powers.victims.pause.includes(receiver))
    outages.push([[{ time: dueNs + NS_PER_US, action: 'pause', target: receiver.name, amount }]])
  return outages
}

/**
 * `deliveries` are those of the same run without the outage. Each kind of message is equally likely to begin it. The
 * choices do not depend on `endNs`.
 */
export function longOutage(
  { claims }: Protocol,
  powers: Powers,
  deliveries: readonly Delivery[],
  seed: number,
  endNs: number,
): Episode[] {
  // An adversary with the same seed must not make the same draws.
  const plan = new Plan(powers, -seed)
  const isExposed = ({ message: { sender }, receiver }: Delivery): boolean =>
    sender !== receiver && [sender, receiver].every(({ kind }) => !claims.reliable.includes(kind))
  const starts = deliveries.filter((each) => outagesAt(each, powers, isExposed(each), endNs)[0])
  const kinds = groupBy(starts, ({ message }) => message.name)
  if (kinds.size === 0) return []
  const first = plan.pick(plan.pick([...kinds.values()]))
  const hasLate = endNs <= powers.delayNs && claims.reordering && plan.happens(1 / 2)
  const chosen = plan.pick(outagesAt(first, powers, isExposed(first), endNs))
  // One message of each kind arrives when its receiver may have forgotten it. That needs work, which an outage may stop.
  const outage = hasLate && plan.happens(1 / 3) ? [] : chosen
  if (hasLate)
    for (const late of [...kinds.values()].map((its) => plan.pick(its)))
      if (isExposed(late) && (late !== first || outage !== chosen))
        outage.push([
          { time: 0, action: 'delay', target: deliveryId(late), amount: waitUntil(endNs, late) },
        ])
  const { sentNs } = first.message
  const spanNs = Math.min(endNs - sentNs, plan.pick([powers.endNs, endNs]))
  const time = sentNs + Math.ceil((plan.fraction() * spanNs) / NS_PER_US) * NS_PER_US
  const { reboot, crash } = powers.victims
  const spared = ({ name }: NodeId): boolean => outage.flat().every(({ target }) => target !== name)
  // A machine may retry differently after a reboot, and may be needed only after another has crashed.
  const others = [
    ...reboot
      .filter((node) => spared(node) || outage[0]?.[0]?.action !== 'crash')
      .map(({ name }) => ({ time, action: 'reboot' as const, target: name })),
    ...crash
      .filter((node) => spared(node) && powers.crashes.get(node.kind))
      .map(({ name }) => ({ time, action: 'crash' as const, target: name })),
  ]
  return others.length > 0 && plan.happens(1 / 3) ? [...outage, [plan.pick(others)]] : outage
}

/** Bisects for the earliest end of the outage with which the run still fails. */
export function shortestOutage(
  protocol: Protocol,
  episodes: readonly Episode[],
  fails: (some: readonly Episode[]) => boolean,
): readonly Episode[] {
  const endingAt = (grains: number): Episode[] =>
    episodes
      // A repair must not come before its fault.
      .filter(([fault, repair]) => !repair || (fault?.time ?? 0) < grains * GRAIN_NS)
      .map((episode) =>
        episode.map((fault) => {
          const time = grains * GRAIN_NS
          if (endOf(fault) <= time) return fault
          return WAITS.includes(fault.action)
            ? { ...fault, amount: time / NS_PER_US }
            : { ...fault, time }
        }),
      )
  let best = episodes
  let passes = Math.floor(protocol.runNs / GRAIN_NS)
  let most = Math.ceil(outageEndNs(protocol, episodes.flat()) / GRAIN_NS)
  while (most - passes > 1 + most / 500) {
    const middle = Math.floor(Math.sqrt((passes + 1) * most))
    if (fails(endingAt(middle))) [best, most] = [endingAt(middle), middle]
    else passes = middle
  }
  return best
}
