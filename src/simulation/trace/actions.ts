/** The table of actions: what each one acts on, what repairs it, and what it is called. */
import { NS_PER_US } from '../../base/time-units.ts'
import type { ActionName } from './outcomes.ts'
import type { Episode, Intervention } from './run-inputs.ts'

export type TargetKind =
  'message' | 'machine' | 'machines' | 'network' | 'link' | 'process' | 'disk' | 'timer'

export interface ActionInfo {
  readonly target: TargetKind
  /** Completes the sentence “You may …”. */
  readonly words: string
  /** The action that ends this fault, if the fault lasts. */
  readonly repair?: ActionName
  /** The text of a button that applies this action as a repair. */
  readonly repairLabel?: (target: string) => string
  readonly amount?: {
    readonly unit: string
    readonly min: number
    readonly max: number
    readonly optional?: boolean
    /** Repeating the action with this amount undoes it. */
    readonly normal?: number
  }
  /** Only a Python protocol has this action. */
  readonly needsProtocol?: true
}

export const DURATION = { unit: 'us', min: 1, max: 1e9 }

const TABLE = {
  lose: { target: 'message', words: 'drop a message' },
  corrupt: { target: 'message', words: 'corrupt a message' },
  delay: { target: 'message', words: 'delay a message', amount: DURATION },
  duplicate: { target: 'message', words: 'duplicate a message' },
  crash: { target: 'machine', words: 'crash a machine', repair: 'reboot' },
  reboot: {
    target: 'machine',
    words: 'restart a machine',
    repairLabel: (name: string) => `Restart ${name}`,
  },
  halt: { target: 'machine', words: 'halt a processor', repair: 'reboot' },
  slow: {
    target: 'machine',
    words: 'slow a processor',
    amount: { unit: 'percent', min: 1, max: 100, normal: 100 },
  },
  pause: { target: 'machine', words: 'pause a processor', amount: { ...DURATION, optional: true } },
  cut: {
    target: 'network',
    words: 'partition the network',
    repair: 'heal',
    amount: { unit: 'metre', min: 0, max: 100_000 },
  },
  isolate: { target: 'machines', words: 'isolate machines', repair: 'heal' },
  heal: {
    target: 'network',
    words: 'heal a partition',
    repairLabel: () => 'Heal the partition',
  },
  disconnect: { target: 'link', words: 'break a link', repair: 'reconnect', needsProtocol: true },
  reconnect: {
    target: 'link',
    words: 'repair a link',
    repairLabel: () => 'Repair the link',
    needsProtocol: true,
  },
  hold: {
    target: 'message',
    words: 'hold a message back',
    amount: { ...DURATION, optional: true },
  },
  stall: {
    target: 'message',
    words: 'pause a machine before it sends',
    amount: DURATION,
    needsProtocol: true,
  },
  'crash-before': {
    target: 'message',
    words: 'crash a machine between its sends',
    repair: 'reboot',
    needsProtocol: true,
  },
  drift: {
    target: 'machine',
    words: 'make a clock drift',
    amount: { unit: 'ppm', min: -900_000, max: 900_000 },
    needsProtocol: true,
  },
  jump: {
    target: 'machine',
    words: 'make a clock jump',
    amount: { unit: 'us', min: -1e9, max: 1e9 },
    needsProtocol: true,
  },
  destroy: { target: 'process', words: 'kill a process' },
  pin: {
    target: 'machine',
    words: 'choose a backoff',
    amount: { unit: 'slots', min: 0, max: 1023 },
  },
  decay: {
    target: 'disk',
    words: 'let a disk block decay',
    amount: { unit: 'block', min: 0, max: 10_000_000 },
  },
  wreck: { target: 'disk', words: 'destroy a disk', repair: 'replace' },
  replace: { target: 'disk', words: 'replace a disk', repairLabel: () => 'Replace the disk' },
  tear: { target: 'disk', words: 'tear a disk write' },
  interrupt: { target: 'disk', words: 'crash a machine during a disk write' },
  type: { target: 'machine', words: 'type a command' },
  fire: { target: 'timer', words: 'fire a timer', needsProtocol: true },
  call: { target: 'machine', words: 'ask for an operation' },
} as const

export const ACTION_TABLE: Readonly<Record<ActionName, ActionInfo>> = TABLE

/** The actions whose rows have these fields, as in `ActionWith<{ target: 'disk' }>`. */
export type ActionWith<Fields> = {
  [Name in ActionName]: (typeof TABLE)[Name] extends Fields ? Name : never
}[ActionName]

export function actsOn<Kind extends TargetKind>(
  action: ActionName,
  ...kinds: Kind[]
): action is ActionWith<{ target: Kind }> {
  return kinds.some((kind) => ACTION_TABLE[action].target === kind)
}

/** Whether the action can end a fault. A reboot can, although it is a fault on a running machine. */
export const isRepair = (action: ActionName): boolean =>
  Object.values(ACTION_TABLE).some(({ repair }) => repair === action)

type Act = Pick<Intervention, 'action' | 'target'>

/** The target, or the machine that a crash between sends crashes: it names a message, but is a fault of the sender. */
export const struckName = ({ action, target }: Act): string =>
  action === 'crash-before' ? target.slice(0, target.indexOf('/')) : target

/** The intervention that ends a fault at the given time, or null if the fault has no repair. */
export function repairOf(fault: Act, time: number): Intervention | null {
  const { action } = fault
  const { repair } = ACTION_TABLE[action]
  if (!repair) return null
  return { time, action: repair, target: actsOn(action, 'machines') ? 'cable' : struckName(fault) }
}

/** Whether `later` ends `fault`. Isolated machines rejoin whichever network is healed. */
export const repairs = (later: Act, fault: Act): boolean =>
  later.action === ACTION_TABLE[fault.action].repair &&
  (later.target === struckName(fault) || actsOn(fault.action, 'machines'))

/** Whether `later` replaces the amount that `fault` has set, such as a processor's speed. */
const resets = (later: Act, { action, target }: Act): boolean =>
  ACTION_TABLE[action].amount?.normal !== undefined &&
  later.action === action &&
  later.target === target

/** Joins each fault with the next intervention in the list that ends it. */
export function episodesOf(faults: readonly Intervention[]): Episode[] {
  const left = [...faults]
  const episodes: Episode[] = []
  for (let fault = left.shift(); fault; fault = left.shift()) {
    const at = left.findIndex((each) => repairs(each, fault) || resets(each, fault))
    episodes.push([fault, ...(at < 0 ? [] : left.splice(at, 1))])
  }
  return episodes
}

/** When a machine can restart that has crashed before sending a message. */
export const earliestRebootNs = ({ sentNs }: { readonly sentNs: number }): number =>
  (Math.floor(sentNs / NS_PER_US) + 2) * NS_PER_US

/** The earliest restart after a crash between sends that strikes at its own time. */
export const rebootAfter = (crash: Intervention): Intervention => ({
  time: earliestRebootNs({ sentNs: crash.time }),
  action: 'reboot',
  target: struckName(crash),
})
