/** Injected faults. They are scheduled outside the event queue, so they do not reorder other events. */

import { matcher } from '../../base/name-pattern.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import type { Simulation } from '../../simulation/engine/simulation.ts'
import type { FrameTrap } from '../../simulation/hardware/ethernet/frame.ts'
import { NetworkInterface } from '../../simulation/hardware/ethernet/interface.ts'
import { Station } from '../../simulation/hardware/ethernet/station.ts'
import type { Channel } from '../../simulation/hardware/network/channel.ts'
import type { Kernel } from '../../simulation/kernel/kernel.ts'
import { destroyProcess } from '../../simulation/kernel/process/destroy.ts'
import { typeLine } from '../../simulation/kernel/process/keyboard.ts'
import { actsOn } from '../../simulation/trace/actions.ts'
import { downSentence, isCall, parseCall, type RefusedCall } from '../../simulation/trace/calls.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Action, DestroyReason, Kind } from '../../simulation/trace/kinds.ts'
import { renameInLine } from '../../simulation/trace/machine-names.ts'
import { MAIN_NETWORK } from '../../simulation/trace/networks.ts'
import { typingRefusal } from '../../simulation/trace/other-users.ts'
import type { EntityId, RecordIndex } from '../../simulation/trace/record.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { interventionName, isTyped, machinesIn } from '../../simulation/trace/run-inputs.ts'
import { TYPED_LINES_MAX, TYPING_TIME_MAX } from '../../simulation/trace/terminal.ts'
import { faultLine } from '../../simulation/trace/typed-faults.ts'
import { type Machine, type Machines, powerOf } from './build-machines.ts'
import { diskFault } from './disk-faults.ts'
import { offersIn, servicesOf } from './offers.ts'
import { workstationsOf } from './typist.ts'

/** Interventions that found nothing to act on, by their place in the list; filled in as the run goes. */
export type DidNotApply = Set<number>

export class Interventions {
  readonly all: Intervention[] = []
  readonly missing: DidNotApply = new Set()
  readonly refused: RefusedCall[] = []
  private readonly sim: Simulation
  private readonly run: EntityId
  private readonly room: Machines
  /** The workstations of simulated users. */
  private readonly occupied: readonly string[]
  private linesPlaced = 0
  private linesTyped = 0

  constructor(sim: Simulation, run: EntityId, room: Machines, occupied: readonly string[] = []) {
    this.sim = sim
    this.run = run
    this.room = room
    this.occupied = occupied
  }

  /** Those after `untilNs` keep their place in the list but do not happen. */
  place(list: readonly Intervention[], untilNs: number = Number.POSITIVE_INFINITY): void {
    const { sim, run, room, missing } = this
    for (const intervention of list) {
      const { time, action, amount = 0, cut = Number.POSITIVE_INFINITY } = intervention
      const i = this.all.push(intervention) - 1
      if (time > untilNs) continue
      const act = isTyped(intervention)
        ? this.typing(intervention, i)
        : isCall(intervention)
          ? this.calling(intervention, i)
          : actionOf(sim, room, intervention, i, missing)
      const terminal = intervention.typedOn && this.terminalOn(intervention.typedOn)
      sim.intervene({
        time,
        afterEvents: cut,
        act: () => {
          const entity = sim.entity(EntityType.intervention, run, `${action}@`, i + 1)
          const record = sim.emit(Kind.intervention, entity, Action[action], Math.round(amount))
          if (terminal)
            sim.emit(Kind.faultTyped, terminal.host, 0, sim.string(faultLine(intervention)))
          act(record)
        },
      })
    }
  }

  private calling(what: Intervention, index: number): Act {
    const refuse = (says: string, isInvalid: boolean): void => {
      this.missing.add(index)
      this.refused.push({ call: interventionName(what), says, isInvalid })
    }
    const call = parseCall(offersIn(this.room), what)
    if (typeof call === 'string') {
      refuse(call, true)
      return () => {}
    }
    const machine = machineOf(this.room, what)
    return () => {
      if (!machine.on) return refuse(downSentence(machine.name, call), false)
      for (let i = 0; i < call.text.length; i++) this.sim.fingerprint.mix(call.text.charCodeAt(i))
      servicesOf(machine)
        .find(({ offer }) => offer.name === call.name)
        ?.ask(call)
    }
  }

  private terminalOn(target: string): Kernel {
    if (this.occupied.includes(target)) throw new BadInput(typingRefusal(target))
    const shells = workstationsOf(this.room).filter(({ name }) => !this.occupied.includes(name))
    const kernel = shells.find(({ name }) => name === target)
    if (!kernel)
      throw new BadInput(
        shells.length === 0
          ? 'This scenario has no shell to type into; whole-system has one.'
          : `There is no terminal on “${target}”. Type on ${shells.map(({ name }) => name).join(' or ')}.`,
      )
    return kernel
  }

  private typing({ time, target, text = '' }: Intervention, index: number): Act {
    const kernel = this.terminalOn(target)
    if (++this.linesPlaced > TYPED_LINES_MAX)
      throw new BadInput(`A run has at most ${TYPED_LINES_MAX} typed lines.`)
    if (time > TYPING_TIME_MAX)
      throw new BadInput('Lines must be typed within the first 24 simulated hours.')
    const line = renameInLine(text, this.sim.hosts.symbolOf)
    return () => {
      if (kernel.on) typeLine(kernel, { command: ++this.linesTyped, text: line })
      else this.missing.add(index)
    }
  }
}

type Act = (record: RecordIndex) => void

function actionOf(
  sim: Simulation,
  room: Machines,
  what: Intervention,
  index: number,
  missing: DidNotApply,
): Act {
  const unless = (applies: boolean, act: () => void) => {
    if (applies) act()
    else missing.add(index)
  }
  if (!Object.hasOwn(Action, what.action))
    throw new BadInput(
      `There is no intervention “${what.action}”: ${Object.keys(Action).join(', ')}.`,
    )
  if (actsOn(what.action, 'disk'))
    return diskFault(sim, room, what.action, what, (is) =>
      is ? missing.add(index) : missing.delete(index),
    )
  switch (what.action) {
    case 'lose':
    case 'corrupt':
    case 'delay':
    case 'hold':
    case 'duplicate':
      return armTrap(room, what, what.action, index, missing)
    case 'crash': {
      const machine = machineOf(room, what)
      return () => unless(hasPower(machine), () => powerOf(machine).crash())
    }
    case 'halt':
      return haltProcessor(room, what, unless)
    case 'reboot':
      return restart(sim, machineOf(room, what))
    case 'pin': {
      const machine = machineOf(room, what)
      const { nic } = machine
      const slots = Math.round(what.amount ?? 0)
      // Only Ethernet has a backoff.
      if (!(nic instanceof NetworkInterface)) return () => void missing.add(index)
      return (record) => unless(machine.on, () => nic.pin(slots, record))
    }
    case 'slow': {
      const kernel = hostOf(room, what)
      const percent = percentOf(what)
      return () =>
        unless(kernel.on, () => {
          sim.emit(Kind.slow, kernel.host, percent)
          kernel.cpu.setSpeed(percent)
        })
    }
    case 'pause': {
      const kernel = hostOf(room, what)
      return () =>
        unless(kernel.on, () =>
          kernel.cpu.kernel((what.amount ?? 1000) * 1000, 'paused', () => {}, undefined),
        )
    }
    case 'cut':
      return partitionNetwork(networkOf(room, what), what)
    case 'isolate':
      return isolate(sim, room, what)
    case 'heal':
      return heal(sim, room, what, unless)
    case 'destroy':
      return destroyTarget(room, what, unless)
    default:
      throw new BadInput(`Only a Python protocol has the fault “${what.action}”.`)
  }
}

function machineOf(room: Machines, what: Intervention): Machine {
  const machine = room.machineOf.get(what.target)
  if (!machine)
    throw new BadInput(`“${what.action}” names no machine of this scenario: “${what.target}”.`)
  return machine
}

function hostOf(room: Machines, what: Intervention): Kernel {
  const machine = machineOf(room, what)
  if (!(machine instanceof Station)) return machine
  throw new BadInput(`${machine.name} has no processor to ${what.action}: it is a load generator.`)
}

/** A processor that has failed is started again with its disks as they are. */
function restart(sim: Simulation, machine: Machine): Act {
  return (record) => {
    if (machine.on) powerOf(machine).crash()
    sim.cause = record
    powerOf(machine).boot()
  }
}

function haltProcessor(
  room: Machines,
  what: Intervention,
  unless: (applies: boolean, act: () => void) => void,
): Act {
  const kernel = hostOf(room, what)
  return () => unless(kernel.on, () => kernel.machine.halt())
}

function hasPower(machine: Machine): boolean {
  return machine instanceof Station ? machine.on : machine.machine.powered
}

function networkOf({ networks, cable }: Machines, { action, target }: Intervention): Channel {
  const [name = ''] = target.split('@')
  // With a single network, links have always been able to call it anything.
  const network = networks.size === 1 || name === 'ether' ? cable : networks.get(name)
  if (network) return network
  throw new BadInput(
    `There is no network “${name}” to ${action}: ${[...networks.keys()].join(', ')}.`,
  )
}

function partitionNetwork(network: Channel, what: Intervention): Act {
  const metre = what.amount ?? Number(what.target.split('@')[1])
  const name = network.name === MAIN_NETWORK ? 'the cable' : network.name
  if (!(metre >= 0 && metre <= network.metres))
    throw new BadInput(`A cut must be on ${name}, from 0 to ${network.metres} m.`)
  return () => void network.partition(metre)
}

function isolate(sim: Simulation, room: Machines, what: Intervention): Act {
  const names = machinesIn(what.target).map((target) => machineOf(room, { ...what, target }).name)
  const machines = new Set(names)
  if (machines.size === room.machineOf.size)
    throw new BadInput('“isolate” names every machine, so none is left on the other side.')
  return () => {
    const record = sim.emit(Kind.isolated, room.cable.entity, sim.string([...machines].join()))
    const isolation = { machines, record, until: Number.POSITIVE_INFINITY }
    for (const network of room.networks.values()) network.isolations.push(isolation)
  }
}

/** Repairs the cuts of the named network, and ends every isolation. */
function heal(
  sim: Simulation,
  room: Machines,
  what: Intervention,
  unless: (applies: boolean, act: () => void) => void,
): Act {
  const { networks, machineOf: machines, cable } = room
  const namesMachine = networks.size > 1 && !networks.has(what.target) && machines.has(what.target)
  const network = namesMachine ? null : networkOf(room, what)
  return () => {
    const open = cable.isolations.filter(({ until }) => until > sim.now)
    unless(network?.heal() === true || open.length > 0, () => {
      for (const isolation of open) {
        isolation.until = sim.now
        sim.emit(Kind.isolationEnded, cable.entity, 0, 0, isolation.record)
      }
    })
  }
}

function percentOf(what: Intervention): number {
  const percent = Math.round(what.amount ?? 10)
  if (percent < 1 || percent > 1000)
    throw new BadInput('A machine can be slowed down to 1 % or sped up to 1,000 %.')
  return percent
}

function armTrap(
  room: Machines,
  what: Intervention,
  action: FrameTrap['action'],
  index: number,
  missing: DidNotApply,
): Act {
  const at = what.target.lastIndexOf('@')
  const place = at > 0 ? what.target.slice(at + 1) : null
  const network = place === null || room.machineOf.has(place) ? undefined : room.networks.get(place)
  const host = network ? null : place
  const matches = matcher(at > 0 ? what.target.slice(0, at) : what.target)
  if (host !== null && !room.machineOf.has(host))
    throw new BadInput(`There is no machine “${host}” to ${action} a frame at.`)
  return (record) => {
    missing.add(index)
    const trap: FrameTrap = {
      action,
      matches,
      host,
      delayNs: Math.round((what.amount ?? (action === 'hold' ? Infinity : 1000)) * 1000),
      record,
      frame: null,
      taken: () => void missing.delete(index),
    }
    for (const channel of network ? [network] : room.networks.values()) channel.arm(trap)
  }
}

function destroyTarget(
  room: Machines,
  what: Intervention,
  unless: (applies: boolean, act: () => void) => void,
): Act {
  const dot = what.target.indexOf('.')
  const kernel = room.kernelOf.get(what.target.slice(0, Math.max(0, dot)))
  const name = what.target.slice(dot + 1).split('#')[0] as string
  if (kernel && !isBootProcess(kernel, name) && isMade(room, name, 'wards'))
    throw new BadInput(
      `${what.target} is a guest: only its host’s program manager can destroy it, when its user interrupts it.`,
    )
  if (!kernel || !(isBootProcess(kernel, name) || isMade(room, name, 'guests'))) {
    throw new BadInput(`“destroy” names no process of this scenario: “${what.target}”.`)
  }
  return () => {
    const process = [...kernel.processes.values()].find((candidate) => candidate.spec.name === name)
    unless(
      process !== undefined && !process.dead,
      () => process && destroyProcess(kernel, process, DestroyReason.destroyed),
    )
  }
}

function isBootProcess({ bootProcesses }: Kernel, name: string): boolean {
  // Threads are named after their process: `server-worker2`.
  return bootProcesses.some(
    (spec) => spec.name === name || (name.startsWith(`${spec.name}-`) && /\d$/.test(name)),
  )
}

/** Of a program that another one makes as it runs, on whichever machine: whether it is there is seen when it is to end. */
function isMade({ kernels, programs }: Machines, name: string, as: 'guests' | 'wards'): boolean {
  return kernels.some(({ bootProcesses }) =>
    bootProcesses.some(({ program }) => programs.get(program)?.[as]?.includes(name)),
  )
}
