/** The interventions available for an entity at the cursor, with a reason for each that would have no effect. */

import { EntityType } from '../../simulation/trace/entities.ts'
import { Field } from '../../simulation/trace/fields.ts'
import { type ActionName, Kind } from '../../simulation/trace/kinds.ts'
import { type NetworkSetup, networkOf, networkOfFrame } from '../../simulation/trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { acrossNs } from '../wire/signal.ts'
import { joinWithAnd } from '../wording/describe-intervention.ts'
import { capital, drawnNetworkName, entityTitle, frameName } from '../wording/names.ts'
import { diskMenu } from './fault-menu-disks.ts'
import { messageChoices, nodeChoices } from './fault-menu-protocol.ts'

export interface FaultChoice {
  readonly label: string
  /** Why the choice would have no effect, or null if it is available. */
  readonly vain: string | null
  readonly intervention: Intervention
  /** It is entered just before, at the same instant. */
  readonly first?: Intervention | undefined
  /** Present if the user can choose an amount. `intervention` holds the default amount. */
  readonly amount?: ChosenAmount
}

export interface ChosenAmount {
  readonly unit: string
  /** The default amount, in `unit`. */
  readonly usual: number
  /** The factor that converts `unit` to the intervention's own unit. */
  readonly counts: number
  /** The word between the action and the number: `Delay it by`, `Slow it down to`. */
  readonly joined: string
  /** The maximum in `unit`, if it is lower here than a link allows. */
  readonly most?: number
  /** An amount that would change nothing, and why. */
  readonly idle?: { readonly amount: number; readonly vain: string }
}

export interface FaultMenu {
  readonly title: string
  readonly choices: readonly FaultChoice[]
  /** For a frame with several receivers: dropping it at each one, labelled with the receiver's name. */
  readonly atOneReceiver?: readonly FaultChoice[]
}

/** The program that starts and terminates guest programs on behalf of other hosts. */
const MANAGER = 'execution-manager'

export interface Place {
  /** What the picture calls a machine, if that is not always its identifier. */
  readonly nameOf?: (machine: string) => string
  readonly trace: Trace
  readonly setup: RunSetup
  readonly prefix: number
  readonly time: number
}

/** Returns the menu for an entity, or for the nearest enclosing entity that has interventions. */
export function faultMenu(place: Place, name: string): FaultMenu | null {
  const entity = place.trace.find(name)
  return entity === NONE ? null : faultMenuOf(place, entity)
}

/** Finding a name takes long among the many messages of a long run, so a caller that has the entity uses this. */
export function faultMenuOf(place: Place, entity: EntityId): FaultMenu | null {
  const { trace } = place
  const frame = trace.within(entity, EntityType.frame)
  if (frame !== NONE) return ofStation(place, frameMenu(place, frame), trace.parentOf(frame))
  if (trace.typeOf(entity) === EntityType.exchange) return exchangeMenu(place, entity)
  if (trace.typeOf(entity) === EntityType.cable)
    return cableMenu(place, middleMetre(networkOf(place.setup, entity)), entity)
  const host = trace.within(entity, EntityType.host)
  if (host === NONE) return null
  const type = trace.typeOf(entity)
  if (type === EntityType.disk || type === EntityType.block) {
    const { title, choices } = diskMenu(place, entity)
    return { title, choices: [...choices, ...powerChoices(place, host, trace.localName(host))] }
  }
  const process = type === EntityType.process ? processChoices(place, entity) : []
  const menu = hostMenu(place, host, process.length > 0 ? trace.localName(host) : 'it')
  return {
    title: process.length > 0 ? entityTitle(trace, entity) : menu.title,
    choices: [...process, ...ofStation(place, menu, host).choices],
  }
}

function frameMenu(place: Place, frame: EntityId): FaultMenu {
  const { trace, time, setup } = place
  const target = trace.nameOf(frame)
  const vain = frameIsOver(place, frame)
    ? 'it has already been transmitted; step back first'
    : isLostAnyway(trace, frame)
      ? 'it is already lost in this run'
      : null
  const choice = (label: string, action: ActionName, amount?: number): FaultChoice => ({
    label,
    vain,
    intervention: { time, action, target, ...(amount === undefined ? {} : { amount }) },
  })
  return {
    title: frameName(trace, frame),
    choices: [
      choice('Drop it', 'lose'),
      ...(setup.protocol ? [] : [choice('Corrupt it', 'corrupt')]),
      { ...choice('Delay it', 'delay', 5000), amount: millis('by', 5) },
      choice('Duplicate it', 'duplicate'),
      ...(setup.protocol
        ? messageChoices(place, frame, vain)
        : [
            {
              ...choice('Hold it back, with its retransmissions', 'hold', 250_000),
              amount: millis('for', 250),
            },
          ]),
    ],
    atOneReceiver: vain ? [] : dropsAtOneReceiver(trace, frame, time),
  }
}

function dropsAtOneReceiver(trace: Trace, frame: EntityId, time: number): FaultChoice[] {
  const fates = new Map<EntityId, string | null>()
  for (const index of trace.recordsOf(frame)) {
    const record = trace.read(index)
    if (record.type === 'accepted')
      fates.set(record.receiver, record.time <= time ? 'it has already arrived there' : null)
    else if (record.type === 'lost' || record.type === 'overrun')
      fates.set(record.receiver, 'it is already lost there')
  }
  if (fates.size < 2) return []
  return [...fates]
    .sort(([one], [other]) => one - other)
    .map(([host, vain]) => {
      const label = trace.localName(host)
      const target = `${trace.nameOf(frame)}@${label}`
      return { label, vain, intervention: { time, action: 'lose', target } }
    })
}

/** The sides that `isolate` faults have split off, and that are not yet reconnected. */
function isolatedAt({ trace, prefix, setup }: Place): string[] {
  let sides: string[] = []
  for (const index of trace.recordsOf(setup.cable.entity, 0, prefix)) {
    if (trace.kind(index) === Kind.isolated) sides.push(trace.field(index, 'isolated', 'machines'))
    if (trace.kind(index) === Kind.isolationEnded) sides = []
  }
  return sides
}

export const shownName = ({ nameOf }: Place, machine: string): string =>
  nameOf?.(machine) ?? machine

/** Separates these machines from all the others. */
export function isolateChoice(place: Place, names: readonly string[]): FaultChoice {
  const target = names.join()
  const isWhole = names.length === 0 || names.length === place.setup.hosts.length
  return {
    label: `Isolate ${joinWithAnd(names.map((name) => shownName(place, name)))}`,
    vain: isWhole
      ? 'each side needs a machine'
      : isolatedAt(place).includes(target)
        ? 'this partition exists already'
        : null,
    intervention: { time: place.time, action: 'isolate', target },
  }
}

const millis = (joined: string, usual: number): ChosenAmount => ({
  unit: 'ms',
  usual,
  counts: 1000,
  joined,
})

/** Whether the scenario or an earlier intervention already keeps every interface from receiving the frame. */
function isLostAnyway(trace: Trace, frame: EntityId): boolean {
  const its = trace.recordsOf(frame)
  const taken = its.some((i) => trace.kind(i) === Kind.accepted)
  const struck = (i: RecordIndex): boolean => {
    const record = trace.read(i)
    if (record.type === 'lost') return record.reason === 'intervention' || record.reason === 'cut'
    return record.type === 'damaged' && record.reason === 'corrupted'
  }
  return !taken && its.some(struck)
}

/** A frame can be intercepted until its last transmission has reached all its receivers or passed the far end. */
export function frameIsOver({ trace, setup, time, prefix }: Place, frame: EntityId): boolean {
  const network = networkOfFrame(trace, setup, frame)
  const across = network.latencyNs ?? acrossNs(network)
  const attempts = trace.childrenOf(frame).filter((id) => trace.typeOf(id) === EntityType.attempt)
  const last = attempts[attempts.length - 1]
  if (last === undefined)
    return trace.recordsOf(frame, 0, prefix).some((i) => trace.kind(i) === Kind.frameDone)
  const its = trace.recordsOf(last)
  if (its.some((i) => trace.kind(i) === Kind.tally && trace.time(i) <= time)) return true
  const close = its.find((i) => trace.kind(i) === Kind.transmitClose)
  return close !== undefined && trace.time(close) + across <= time
}

/** Returns the menu of the exchange's next frame that is on the cable or still to be sent. */
function exchangeMenu(place: Place, exchange: EntityId): FaultMenu | null {
  const { trace } = place
  const frames = trace.childrenOf(exchange).filter((id) => trace.typeOf(id) === EntityType.frame)
  const next = frames.find((frame) => !frameIsOver(place, frame)) ?? frames[frames.length - 1]
  return next === undefined ? hostOf(place, exchange) : frameMenu(place, next)
}

function hostOf(place: Place, entity: EntityId): FaultMenu | null {
  const host = place.trace.within(entity, EntityType.host)
  return host === NONE ? null : hostMenu(place, host)
}

/** Adds the backoff choice to a menu if the host is a station. */
function ofStation(place: Place, menu: FaultMenu, host: EntityId): FaultMenu {
  const isStation = place.setup.hosts.some((each) => each.entity === host && each.station)
  return isStation ? { ...menu, choices: [...menu.choices, pinChoice(place, host)] } : menu
}

/** Lets the user choose the slots of a station's next backoff, within the window of the random draw. */
function pinChoice(place: Place, host: EntityId): FaultChoice {
  const { trace, time } = place
  const target = trace.localName(host)
  const next = nextBackoff(place, host)
  const most = next === NONE ? 0 : trace.field(next, 'backoffOpen', 'window') - 1
  return {
    label: `Set ${target}’s next backoff`,
    vain:
      next === NONE
        ? `${target} does not back off after this moment; go back to before a collision`
        : null,
    intervention: { time, action: 'pin', target, amount: 0 },
    amount: { unit: `slots (0–${most})`, usual: 0, counts: 1, joined: 'to', most },
  }
}

/** Finds the station's next backoff whose slots have not been chosen, which is the first that a choice can affect. */
function nextBackoff({ trace, prefix }: Place, host: EntityId): RecordIndex {
  let first = NONE
  for (const frame of trace.childrenOf(host)) {
    if (trace.typeOf(frame) !== EntityType.frame) continue
    for (const record of trace.recordsOf(frame, prefix)) {
      const free = trace.kind(record) === Kind.backoffOpen && trace.because(record) === NONE
      if (free && (first === NONE || record < first)) first = record
    }
    // Frames are sent in the order of their creation.
    if (first !== NONE) return first
  }
  return first
}

/**
 * Returns the choices for a machine's power, and for its processor if it has disks that keep running. `it` is how the
 * labels refer to the machine, because in the menu of a process or disk the word “it” would mean that entity.
 */
function powerChoices(
  { trace, prefix, time, setup }: Place,
  host: EntityId,
  it: string,
): FaultChoice[] {
  const its = it === 'it' ? 'its' : `${it}’s`
  const target = trace.localName(host)
  const on = trace.value(host, Field.power, prefix) !== 0
  const failed = trace.value(host, Field.failed, prefix) === 1
  const choice = (label: string, vain: string | null, action: ActionName): FaultChoice => ({
    label,
    vain,
    intervention: { time, action, target },
  })
  const hasDisk = setup.hosts.some((each) => each.entity === host && each.disks)
  const stops = on ? null : `${target} is not running`
  return [
    choice(`Crash ${it}`, on || failed ? null : `${target} is down`, 'crash'),
    ...(hasDisk ? [choice(`Halt ${its} processor`, stops, 'halt')] : []),
    // A running machine first loses power, and with it the contents of its memory.
    choice(`Restart ${it}`, null, 'reboot'),
  ]
}

function hostMenu(place: Place, host: EntityId, it = 'it'): FaultMenu {
  const { trace, prefix, time, setup } = place
  const name = trace.localName(host)
  const on = trace.value(host, Field.power, prefix) !== 0
  const speed = trace.value(host, Field.speed, prefix) ?? 100
  const off = on ? null : `${name} is down`
  const choice = (
    label: string,
    vain: string | null,
    action: ActionName,
    amount?: number,
  ): FaultChoice => ({
    label,
    vain,
    intervention: { time, action, target: name, ...(amount === undefined ? {} : { amount }) },
  })
  const bare = setup.hosts.some((each) => each.entity === host && each.station !== undefined)
  const idle = bare ? `${name} is a load generator and has no processor` : off
  const percent: ChosenAmount = {
    unit: '%',
    usual: 10,
    counts: 1,
    joined: 'to',
    idle: { amount: speed, vain: `${name} already runs at ${speed} %` },
  }
  return {
    title: shownName(place, name),
    choices: [
      ...powerChoices(place, host, it),
      // A protocol's handlers take no time.
      ...(setup.protocol
        ? []
        : [{ ...choice(`Slow ${it} down`, idle, 'slow', 10), amount: percent }]),
      { ...choice(`Pause ${it}`, idle, 'pause', 10_000), amount: millis('for', 10) },
      ...(setup.hosts.length > 1 ? [isolateChoice(place, [name])] : []),
      ...(setup.protocol ? nodeChoices(place, name, off) : []),
    ],
  }
}

function processChoices({ trace, prefix, time }: Place, process: EntityId): FaultChoice[] {
  const kinds = trace.recordsOf(process, 0, prefix).map((i) => trace.kind(i))
  const dead = kinds.includes(Kind.processDestroyed)
  const begun = kinds.includes(Kind.processCreated)
  return [
    {
      label: 'Kill this process',
      vain: dead ? 'it has ended' : begun ? wardOf(trace, process, prefix) : 'it has not started',
      intervention: { time, action: 'destroy', target: trace.nameOf(process) },
    },
  ]
}

/** Only the execution manager may terminate its guest. Otherwise the user would wait for ever to be notified. */
function wardOf(trace: Trace, process: EntityId, prefix: number): string | null {
  const made = trace
    .recordsOf(process, 0, prefix)
    .find((i) => trace.kind(i) === Kind.environmentMade)
  const maker = made === undefined ? NONE : trace.field(made, 'environmentMade', 'creator')
  const born = trace.recordsOf(maker, 0, prefix).find((i) => trace.kind(i) === Kind.processCreated)
  if (born === undefined || trace.field(born, 'processCreated', 'program') !== MANAGER) return null
  return `only ${entityTitle(trace, maker)} can terminate it, when its user interrupts it; a parameter triggers that`
}

/** Where a cut is offered. One exactly at a machine would make three parts. */
export function middleMetre({ metres, attachments }: NetworkSetup): number {
  const middle = Math.round(metres / 2)
  const taps = attachments.map(({ metre }) => metre)
  if (!taps.includes(middle)) return middle
  const next = Math.min(metres, ...taps.filter((metre) => metre > middle))
  return Math.ceil((middle + next) / 2)
}

export function cableMenu(
  place: Place,
  metre: number,
  network: EntityId = place.setup.cable.entity,
): FaultMenu {
  const { trace, prefix, time, setup } = place
  const records = trace.recordsOf(network, 0, prefix)
  const last = records.findLast((i) => {
    const kind = trace.kind(i)
    return kind === Kind.cableCut || kind === Kind.cableHealed
  })
  const isPartitioned = last !== undefined && trace.kind(last) === Kind.cableCut
  const amount = Math.round(metre)
  const target = trace.nameOf(network)
  return {
    title: capital(drawnNetworkName(trace, setup, network)),
    choices: [
      {
        label: networkOf(setup, network).kind === 'bus' ? `Cut it at ${amount} m` : 'Cut it',
        vain: isPartitioned ? 'it is cut' : null,
        intervention: { time, action: 'cut', target, amount },
      },
      {
        label: 'Heal the partition',
        vain: isPartitioned || isolatedAt(place).length > 0 ? null : 'it is not cut',
        intervention: { time, action: 'heal', target },
      },
    ],
  }
}
