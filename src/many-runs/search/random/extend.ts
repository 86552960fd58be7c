/** Extends a schedule of faults at an event of its own run, and so also in the middle of a recovery. */
import { NS_PER_US } from '../../../base/time-units.ts'
import { machineOf } from '../../../scenario/document/binding/crash-points.ts'
import type { RandomStream } from '../../../simulation/engine/random.ts'
import { ACTION_TABLE, repairOf } from '../../../simulation/trace/actions.ts'
import type { ActionName } from '../../../simulation/trace/kinds.ts'
import type { Episode, Intervention } from '../../../simulation/trace/run-inputs.ts'
import { type Draw, type FaultKind, later } from './draw-wide.ts'
import type { Lead } from './frontier.ts'
import type { RunEvent } from './run-events.ts'
import { pick } from './sampling.ts'

export type FaultKinds = Readonly<Partial<Record<ActionName, FaultKind>>>

export interface Mix {
  readonly kinds: FaultKinds
  /** Most faults are then pauses and isolations. */
  readonly favoursSilences: boolean
}

/** Upper bounds of outages and delays: from below a retransmission timeout to beyond any retry limit. */
const DURATIONS_NS = [1e6, 1e7, 1e8, 1e9, 1e10, 1e10, 1e10, 1e10, 1e10, 1e10, 6e10, 6e11]
/** These silence a machine and leave its state intact, so that it later acts on what is no longer true. */
const SILENCES: readonly ActionName[] = ['pause', 'isolate']

/** How often each choice is made. These were fitted to the faults of ordered multicast and the token ring. */
const PERCENT = {
  atMilestone: 20,
  atOwnEvent: 85,
  endsOutage: 75,
  addsNothingThen: 33,
  silences: 75,
  onSameMachine: 70,
}

/** Leaves out the faults after the chosen event. Then it ends an outage there, or begins a fault, or both. */
export function extend(draw: Draw, mix: Mix, lead: Lead): readonly Episode[] {
  const { random } = draw
  const { time, host } = chooseEvent(random, lead) ?? { time: 0, host: '' }
  let episodes = lead.episodes.filter(([fault]) => fault && fault.time <= time)
  const outage = pick(
    random,
    episodes.filter((each) => lastsAt(each, time)),
  )
  if (outage?.[0] && random.chance(PERCENT.endsOutage)) {
    episodes = episodes.with(episodes.indexOf(outage), endedAt(outage[0], time))
    if (random.chance(PERCENT.addsNothingThen)) return episodes
  }
  return [...episodes, ...drawEpisode(draw, mix, time, host)]
}

/**
 * The milestone itself, or an event since the latest fault. Each type is equally likely then, however often it occurs,
 * and its first occurrence is the likeliest.
 */
function chooseEvent(random: RandomStream, { episodes, events, at }: Lead): RunEvent | undefined {
  const sinceNs = episodes.at(-1)?.[0]?.time ?? -1
  const since = events.filter(({ time }) => time > sinceNs)
  if (since.length === 0 || random.chance(PERCENT.atMilestone)) return events[at]
  const own = since.filter(({ isOwn }) => isOwn)
  const choices = own.length > 0 && random.chance(PERCENT.atOwnEvent) ? own : since
  const type = pick(random, [...new Set(choices.map((each) => each.type))])
  const occurrences = choices.filter((each) => each.type === type)
  return episodes.length > 0 && random.below(2) === 0 ? occurrences[0] : pick(random, occurrences)
}

function lastsAt([fault, repair]: Episode, time: number): boolean {
  if (!fault || fault.time >= time) return false
  if (fault.action === 'pause') return time < fault.time + (fault.amount ?? 0) * NS_PER_US
  return repair ? time < repair.time : endedAt(fault, time).length > 1
}

/** A delay or pause gets its duration, and an outage its repair. Any other fault stays as it is. */
function endedAt(fault: Intervention, time: number): Episode {
  const { amount } = ACTION_TABLE[fault.action]
  if (amount?.unit === 'us' && amount.min > 0) {
    const us = Math.floor((time - fault.time) / NS_PER_US)
    return [{ ...fault, amount: Math.min(amount.max, Math.max(amount.min, us)) }]
  }
  const repair = amount?.normal ? { ...fault, time, amount: amount.normal } : repairOf(fault, time)
  return repair ? [fault, repair] : [fault]
}

/** Mostly strikes the event's own machine, before it has told the others. One outage in four is never repaired. */
function drawEpisode(draw: Draw, mix: Mix, time: number, host: string): Episode[] {
  const { random, targets } = draw
  const possible = (Object.entries(mix.kinds) as [ActionName, FaultKind][])
    .filter(([, { on }]) => on(targets).length > 0)
    .flatMap(([action, kind]) => Array.from({ length: kind.weight }, () => ({ action, ...kind })))
  const silences = possible.filter(({ action }) => SILENCES.includes(action))
  const isSilence = mix.favoursSilences && random.chance(PERCENT.silences)
  const kind = (isSilence && pick(random, silences)) || pick(random, possible)
  if (!kind) return []
  const all = kind.on(targets)
  const local = all.filter((each) => machineOf(each) === host)
  const target =
    (random.chance(PERCENT.onSameMachine) && pick(random, local)) || pick(random, all) || ''
  const amount = kind.amount && { amount: kind.amount(draw, target) }
  const fault = { time, action: kind.action, target, ...amount }
  const episode = endedAt(fault, later(draw, time, DURATIONS_NS))
  return [random.below(4) === 0 ? episode.slice(0, 1) : episode]
}
