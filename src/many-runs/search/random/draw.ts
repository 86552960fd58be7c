/**
 * Swarm testing: each run enables a random subset of the tolerated fault kinds, each at its own rate. The faults are
 * stored in the run's inputs, so a failing link keeps failing when this file changes.
 */

import { machineOf } from '../../../scenario/document/binding/crash-points.ts'
import type { Tolerance } from '../../../scenario/document/document.ts'
import { RandomStream } from '../../../simulation/engine/random.ts'
import type { ActionName } from '../../../simulation/trace/kinds.ts'
import type { Episode, Intervention } from '../../../simulation/trace/run-inputs.ts'
import type { Baseline } from './baseline.ts'
import { drawPerMessage, type Messages } from './draw-per-message.ts'
import { within } from './sampling.ts'

/** Names used in `tolerates`: `tear` is a crash during a write, `spoil` a write that fails by itself. */
export const FAULTS = [
  'lose',
  'corrupt',
  'delay',
  'duplicate',
  'crash',
  'reboot',
  'halt',
  'tear',
  'spoil',
  'decay',
  'cut',
  'slow',
  'pause',
] as const
export type Fault = (typeof FAULTS)[number]

export interface Swarm {
  readonly faults: readonly Intervention[]
  /** Repairs whatever the faults left broken. */
  readonly healing: readonly Intervention[]
  /** When every fault has been repaired. */
  readonly healedNs: number
}

/** Limited by what fits in a link. */
const FAULTS_MAX = 56
const OF_ONE_KIND_MAX = 12
const MEAN = [1, 1, 2, 3, 6]
const DEFAULT_MS = 100

export function drawSwarm(
  seed: number,
  tolerates: readonly Tolerance[],
  baseline: Baseline,
): Swarm {
  const random = new RandomStream(seed, 'swarm')
  const horizonNs = baseline.endNs * (1 + random.below(3)) + 1
  const draw: Drawing = { random, baseline, horizonNs, restarts: isTolerated(tolerates, 'reboot') }
  const faults: Intervention[] = []
  const drawn = new Set<string>()
  // In one run of four a single kind, in the others each with even chances.
  const alone = random.below(4) === 0 ? random.below(Math.max(1, tolerates.length)) : null
  for (const [i, tolerance] of tolerates.entries()) {
    const fault = FAULTS.find((each) => each === tolerance.fault)
    const isOn = alone === null ? random.below(2) === 1 : alone === i
    const isBarred = tolerance.without?.some((other) => drawn.has(other)) ?? false
    if (!fault || !isOn || isBarred) continue
    drawn.add(fault)
    for (let n = howMany(draw, tolerance); n > 0 && faults.length < FAULTS_MAX; n--)
      faults.push(...INJECTORS[fault](draw, tolerance))
  }
  faults.sort((one, other) => one.time - other.time)
  const healedNs = Math.max(horizonNs, ...faults.map(({ time }) => time))
  return { faults, healing: healingOf(faults, healedNs), healedNs }
}

/** Decides a fault for each message, as Show me does, and keeps those that are within the tolerances. */
export function drawTolerated(
  seed: number,
  tolerates: readonly Tolerance[],
  messages: Messages,
): Episode[] {
  const open = tolerates.filter(({ without }) => !without)
  const allows = (its: Tolerance, { action, target, amount = 0 }: Intervention): boolean =>
    action === its.fault &&
    mayTarget(its.at, target) &&
    amount <= (its.longestMs ?? DEFAULT_MS) * 1000
  const drawn = drawPerMessage(seed, messages, (fault) => open.some((its) => allows(its, fault)))
  return open.flatMap((its) => {
    const { most = OF_ONE_KIND_MAX, highestRatePercent = 100 } = its
    const share = Math.floor((messages.sentNs.size * highestRatePercent) / 100)
    const own = drawn.filter((episode) => episode.every((fault) => allows(its, fault)))
    return own.slice(0, Math.min(most, share))
  })
}

/** Reboots crashed hosts, restores speeds and heals partitions. */
function healingOf(faults: readonly Intervention[], time: number): readonly Intervention[] {
  const slowed = new Set(faults.flatMap((it) => (it.action === 'slow' ? [it.target] : [])))
  const up = new Map<string, boolean>()
  for (const it of faults)
    if (it.action === 'crash' || it.action === 'reboot') up.set(it.target, it.action === 'reboot')
  return [
    ...[...up]
      .filter(([, on]) => !on)
      .map(([target]) => ({ time, action: 'reboot' as const, target })),
    ...[...slowed].map((target) => ({ time, action: 'slow' as const, target, amount: 100 })),
    ...(faults.some(({ action }) => action === 'cut')
      ? [{ time, action: 'heal' as const, target: 'cable' }]
      : []),
  ]
}

interface Drawing {
  readonly random: RandomStream
  readonly baseline: Baseline
  readonly horizonNs: number
  /** Whether crashed hosts reboot. */
  readonly restarts: boolean
}
type Injector = (draw: Drawing, tolerance: Tolerance) => readonly Intervention[]

function isTolerated(tolerates: readonly Tolerance[], fault: Fault): boolean {
  return tolerates.some((each) => each.fault === fault)
}

/** A share of the frames where a rate is stated, else a few. */
function howMany(draw: Drawing, tolerance: Tolerance): number {
  return Math.min(tolerance.most ?? FAULTS_MAX, byRate(draw, tolerance))
}

function byRate({ random, baseline }: Drawing, { highestRatePercent }: Tolerance): number {
  const mean = MEAN[random.below(MEAN.length)] as number
  if (highestRatePercent === undefined) return Math.min(OF_ONE_KIND_MAX, 1 + random.below(2 * mean))
  const percent = (highestRatePercent * (1 + random.below(100))) / 100
  let count = 0
  for (let i = 0; i < baseline.frames; i++) if (random.chance(percent)) count++
  return Math.min(OF_ONE_KIND_MAX * 2, Math.max(1, count))
}

/** Favours busy periods by picking the gap after a random event. */
function moment({ random, baseline, horizonNs }: Drawing): number {
  const { instants } = baseline
  if (instants.length < 2 || random.below(4) === 0) return within(random, 0, horizonNs)
  const i = random.below(instants.length - 1)
  const from = instants[i] as number
  return within(random, from, instants[i + 1] as number)
}

/** In ns, roughly log-uniform. */
function duration({ random }: Drawing, { longestMs = DEFAULT_MS }: Tolerance): number {
  const longest = longestMs * 1e6
  return Math.max(1000, within(random, 0, longest / (1 << random.below(8))))
}

/** A host that the fault may target. */
function hostIn({ random, baseline }: Drawing, { at }: Tolerance): string {
  const open = baseline.hosts.filter(({ name }) => mayTarget(at, name))
  return open[random.below(Math.max(1, open.length))]?.name ?? ''
}

/** A position that isolates only hosts listed in `at`. */
function partitionMetre({ random, baseline }: Drawing, { at }: Tolerance): number {
  const whole = Math.floor(baseline.metres) + 1
  if (!at) return random.below(whole)
  const isLeft = (side: Baseline['hosts']): boolean => side.every(({ name }) => mayTarget(at, name))
  const open = Array.from({ length: whole }, (_, metre) => metre).filter(
    (partition) =>
      isLeft(baseline.hosts.filter(({ metre }) => metre <= partition)) ||
      isLeft(baseline.hosts.filter(({ metre }) => metre > partition)),
  )
  return open[random.below(Math.max(1, open.length))] ?? 0
}

function diskIn(
  { random, baseline }: Drawing,
  { at }: Tolerance,
): Baseline['disks'][number] | undefined {
  const open = baseline.disks.filter(({ name }) => mayTarget(at, machineOf(name)))
  return open[random.below(Math.max(1, open.length))]
}

/** `M` of `at` means M, and M1 … Mn where it is a repeated host. */
function mayTarget(at: Tolerance['at'], name: string): boolean {
  return at?.some((each) => name === each || name.replace(/\d+$/, '') === each) ?? true
}

const onFrame =
  (action: ActionName): Injector =>
  (draw) => [{ time: moment(draw), action, target: '*' }]

/** A crash, followed by a reboot if the scenario tolerates one. */
function crashAndReboot(
  draw: Drawing,
  tolerance: Tolerance,
  time: number,
  target: string,
): Intervention[] {
  const fault: Intervention = { time, action: 'crash', target }
  if (!draw.restarts) return [fault]
  return [fault, { time: time + duration(draw, tolerance), action: 'reboot', target }]
}

const INJECTORS: Readonly<Record<Fault, Injector>> = {
  lose: onFrame('lose'),
  corrupt: onFrame('corrupt'),
  duplicate: onFrame('duplicate'),
  delay: (draw, tolerance) => {
    const amount = Math.ceil(duration(draw, tolerance) / 1000)
    return [{ time: moment(draw), action: 'delay', target: '*', amount }]
  },
  crash: (draw, its) => crashAndReboot(draw, its, moment(draw), hostIn(draw, its)),
  reboot: (draw, its) => [{ time: moment(draw), action: 'reboot', target: hostIn(draw, its) }],
  halt: (draw, tolerance) => {
    const target = hostIn(draw, tolerance)
    const time = moment(draw)
    const back = { time: time + duration(draw, tolerance), action: 'reboot' as const, target }
    return [{ time, action: 'halt', target }, back]
  },
  tear: (draw, tolerance) => {
    const { random, baseline } = draw
    const open = baseline.writes.filter(({ host }) => mayTarget(tolerance.at, host))
    const write = open[random.below(Math.max(1, open.length))]
    if (!write) return []
    return crashAndReboot(draw, tolerance, within(random, write.fromNs, write.toNs), write.host)
  },
  spoil: (draw, its) => {
    const disk = diskIn(draw, its)
    return disk ? [{ time: moment(draw), action: 'tear' as const, target: disk.name }] : []
  },
  decay: (draw, its) => {
    const disk = diskIn(draw, its)
    const block = disk?.blocks[draw.random.below(disk.blocks.length)]
    if (!disk || block === undefined) return []
    return [{ time: moment(draw), action: 'decay', target: disk.name, amount: block }]
  },
  cut: (draw, tolerance) => {
    const time = moment(draw)
    const amount = partitionMetre(draw, tolerance)
    const heal = {
      time: time + duration(draw, tolerance),
      action: 'heal' as const,
      target: 'cable',
    }
    return [{ time, action: 'cut', target: 'cable', amount }, heal]
  },
  slow: (draw, its) => {
    const amount = 1 + draw.random.below(99)
    return [{ time: moment(draw), action: 'slow', target: hostIn(draw, its), amount }]
  },
  pause: (draw, tolerance) => {
    const amount = Math.ceil(duration(draw, tolerance) / 1000)
    return [{ time: moment(draw), action: 'pause', target: hostIn(draw, tolerance), amount }]
  },
}
