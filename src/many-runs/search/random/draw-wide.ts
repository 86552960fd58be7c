/** The faults that the page offers, on any target, whatever the scenario tolerates. Show me draws one or two of them. */
import { RandomStream } from '../../../simulation/engine/random.ts'
import { ACTION_TABLE, type ActionWith } from '../../../simulation/trace/actions.ts'
import type { ActionName } from '../../../simulation/trace/kinds.ts'
import { networksOf } from '../../../simulation/trace/networks.ts'
import type { Episode } from '../../../simulation/trace/run-inputs.ts'
import { pick, within } from './sampling.ts'
import type { Targets } from './targets.ts'

export interface Draw {
  readonly random: RandomStream
  readonly targets: Targets
}

export interface FaultKind {
  readonly weight: number
  readonly on: (targets: Targets) => readonly string[]
  readonly amount?: (draw: Draw, target: string) => number
}

const hostsWhere =
  (test: (host: Targets['setup']['hosts'][number]) => unknown): FaultKind['on'] =>
  ({ setup }) =>
    setup.hosts.filter(test).map(({ name }) => name)
const hosts = hostsWhere(() => true)
const processors = hostsWhere(({ station }) => !station)
const disks: FaultKind['on'] = (targets) => targets.disks.map(({ name }) => name)
/** The next frame: usually on the whole cable, sometimes at one receiver. */
const frames: FaultKind['on'] = (targets) =>
  targets.transmissions.length > 0 ? hosts(targets).flatMap((name) => ['*', '*', `*@${name}`]) : []
const micros = ({ random }: Draw): number =>
  within(random, 1, pick(random, [1e3, 1e4, 1e5, 1e6, 1e7]) ?? 1)

/** Keyed by action, so that a new action does not compile until the searches cover it. */
export const KINDS: Readonly<
  Record<
    Exclude<ActionName, 'heal' | 'type' | 'call' | ActionWith<{ needsProtocol: true }>>,
    FaultKind
  >
> = {
  lose: { weight: 2, on: frames },
  corrupt: { weight: 1, on: frames },
  duplicate: { weight: 1, on: frames },
  delay: { weight: 1, on: frames, amount: micros },
  hold: { weight: 1, on: frames, amount: micros },
  crash: { weight: 5, on: hosts },
  halt: { weight: 1, on: hostsWhere((host) => host.disks) },
  reboot: { weight: 2, on: hosts },
  pause: { weight: 2, on: processors, amount: micros },
  slow: {
    weight: 1,
    on: processors,
    amount: ({ random }) => pick(random, [1, 10, 10, 50]) ?? 10,
  },
  cut: {
    weight: 2,
    on: ({ setup }) => networksOf(setup).map(({ name }) => name),
    amount: betweenHosts,
  },
  isolate: {
    weight: 2,
    on: (targets) => (targets.setup.hosts.length > 1 ? hosts(targets) : []),
  },
  destroy: { weight: 2, on: ({ processes }) => processes },
  pin: {
    weight: 2,
    on: hostsWhere(({ station }) => station),
    amount: ({ random }) => random.below(2),
  },
  tear: { weight: 1, on: disks },
  interrupt: { weight: 1, on: disks },
  wreck: { weight: 1, on: disks },
  replace: { weight: 1, on: disks },
  decay: {
    weight: 1,
    on: disks,
    amount: ({ random, targets }, disk) =>
      pick(random, targets.disks.find(({ name }) => name === disk)?.blocks ?? []) ?? 0,
  },
}

/** Upper bounds of outages: from below a retransmission timeout to beyond any retry limit. */
const OUTAGES_NS = [1e7, 1e8, 1e9, 1e9, 1e10, 1e10, 6e10, 6e11]

export function drawEpisodes(seed: number, targets: Targets): readonly Episode[] {
  const random = new RandomStream(seed, 'wide')
  const draw = { random, targets }
  const first = drawEpisode(draw)
  if (random.below(3) === 0) return [first]
  if (random.below(2) === 0) return [first, drawEpisode(draw)]
  // The baseline contains no recovery, so aim at the time just after the first fault or its repair.
  const after = pick(random, first)?.time ?? 0
  return [first, drawEpisode(draw, later(draw, after, [1e6, 1e7, 1e8, 1e9]))]
}

function drawEpisode(draw: Draw, at?: number): Episode {
  const { random, targets } = draw
  const choices = (Object.entries(KINDS) as [ActionName, FaultKind][])
    .filter(([, { on }]) => on(targets).length > 0)
    .flatMap(([action, kind]) => Array.from({ length: kind.weight }, () => ({ action, ...kind })))
  const kind = pick(random, choices)
  if (!kind) return []
  const { action, on, amount } = kind
  const target = pick(random, on(targets)) ?? ''
  const time = at ?? (on === frames ? (pick(random, targets.transmissions) ?? 0) : busyTime(draw))
  const fault = { time, action, target, ...(amount ? { amount: amount(draw, target) } : {}) }
  const { repair, amount: range } = ACTION_TABLE[action]
  const ending = repair ? { action: repair } : range?.normal && { action, amount: range.normal }
  if (!ending || random.below(4) === 0) return [fault]
  return [fault, { time: later(draw, time, OUTAGES_NS), target, ...ending }]
}

/** Mostly between two consecutive events, so that short busy phases are not missed. */
function busyTime({ random, targets: { instants } }: Draw): number {
  if (instants.length < 2 || random.below(5) === 0) return within(random, 0, instants.at(-1) ?? 0)
  const i = random.below(instants.length - 1)
  return within(random, instants[i] ?? 0, instants[i + 1] ?? 0)
}

export function later({ random, targets }: Draw, time: number, bounds: readonly number[]): number {
  const latest = time + (pick(random, bounds) ?? 0)
  return within(random, time + 1, Math.min(latest, targets.setup.until ?? latest))
}

function betweenHosts({ random, targets: { setup } }: Draw, target: string): number {
  const network = networksOf(setup).find(({ name }) => name === target)
  const taps = (network?.attachments ?? []).map(({ metre }) => metre).sort((a, b) => a - b)
  const i = random.below(Math.max(1, taps.length - 1))
  return Math.floor(((taps[i] ?? 0) + (taps[i + 1] ?? 0)) / 2)
}
