/** A computer: processors, network interfaces, disks and power. */

import type { Simulation } from '../engine/simulation.ts'
import { Field } from '../trace/fields.ts'
import { Kind } from '../trace/kinds.ts'
import type { EntityId, RecordIndex } from '../trace/record.ts'
import { NONE } from '../trace/record.ts'
import type { Disk } from './disk/disk.ts'
import type { Channel } from './network/channel.ts'
import type { DeviceOptions, DeviceOwner, Listener, NetDevice } from './network/net-device.ts'
import { Scheduler, type SchedulerListener, type SchedulerOptions } from './processor/scheduler.ts'

export interface HostHardware extends SchedulerOptions {
  /** At least one. */
  readonly interfaces: readonly (DeviceOptions & { readonly channel: Channel })[]
}

/** The hardware's callbacks into the kernel. */
export interface OperatingSystem extends SchedulerListener, Listener {
  booted(): void
  processorsStopped(): void
  memoryLost(): void
}

const Stop = { powerLost: 0, processorFailed: 1 } as const

export class Host {
  readonly entity: EntityId
  readonly scheduler: Scheduler
  readonly devices: readonly NetDevice[]
  readonly disks: Disk[] = []
  /** Number of boots so far. */
  incarnation = 0
  /** Powered and not halted. */
  on = false
  powered = false
  private halted = false
  private readonly sim: Simulation
  private readonly system: OperatingSystem
  lastCrash: RecordIndex = NONE

  constructor(
    sim: Simulation,
    owner: DeviceOwner,
    hardware: HostHardware,
    system: OperatingSystem,
  ) {
    this.sim = sim
    this.entity = owner.entity
    this.system = system
    this.scheduler = new Scheduler(sim, owner.entity, hardware, system)
    this.devices = hardware.interfaces.map(({ channel, ...options }, i) =>
      channel.connect(owner, { ...options, number: i + 1 }, system),
    )
  }

  boot(): RecordIndex {
    const { sim, entity } = this
    const first = this.incarnation++ === 0
    this.on = true
    this.powered = true
    sim.change(entity, Field.incarnation, this.incarnation - 1, this.incarnation)
    const record = first ? sim.cause : sim.emit(Kind.reboot, entity, this.incarnation)
    sim.change(entity, Field.power, 0, 1)
    this.setHalted(false)
    if (!first) for (const part of [...this.devices, this.scheduler, ...this.disks]) part.powerOn()
    this.system.booted()
    return record
  }

  /** Power failure; a halted host can still have one. */
  crash(): void {
    if (!this.powered) return
    if (this.on) this.stop(Stop.powerLost)
    this.setHalted(false)
    this.powered = false
    const { cause } = this.sim
    for (const disk of this.disks) {
      this.sim.cause = cause
      disk.powerOff()
    }
  }

  /** Processor failure: memory is lost, but the disks finish their current operation. */
  halt(): void {
    if (!this.on) return
    this.stop(Stop.processorFailed)
    this.setHalted(true)
    for (const disk of this.disks) disk.hostStopped()
  }

  private setHalted(halted: boolean): void {
    this.sim.change(this.entity, Field.failed, Number(this.halted), Number(halted))
    this.halted = halted
  }

  private stop(reason: number): void {
    const { sim } = this
    const record = sim.emit(Kind.crash, this.entity, this.incarnation, reason)
    this.lastCrash = record
    this.on = false
    sim.change(this.entity, Field.power, 1, 0)
    // Processors first, or they would dispatch the next process as each one is destroyed.
    this.scheduler.powerOff()
    sim.cause = record
    this.system.processorsStopped()
    for (const device of this.devices) {
      sim.cause = record
      device.powerOff()
    }
    this.system.memoryLost()
  }
}
