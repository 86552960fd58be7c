/** A full-duplex point-to-point line. Every frame goes to the other end, whatever its address. */
import type { Simulation } from '../../engine/simulation.ts'
import type { EntityId } from '../../trace/record.ts'
import type { NetworkPreset } from '../ethernet/network-presets.ts'
import type { ChannelOptions } from './channel.ts'
import { CollisionFreeChannel, CollisionFreeDevice } from './collision-free.ts'
import type { DeviceOptions, DeviceOwner, Listener, NetDevice } from './net-device.ts'

export interface LineOptions extends ChannelOptions {
  /** One-way propagation delay. */
  readonly delayNs: number
}

export class Line extends CollisionFreeChannel {
  readonly kind = 'line'
  readonly latencyNs: number

  constructor(
    sim: Simulation,
    parent: EntityId,
    preset: NetworkPreset,
    metres: number,
    options: LineOptions,
  ) {
    super(sim, parent, preset, metres, options)
    this.latencyNs = options.delayNs
  }

  connect(host: DeviceOwner, options: DeviceOptions, listener: Listener): NetDevice {
    return new LineDevice(this, host, options, listener)
  }
  protected delayNs(): number {
    return this.latencyNs
  }
  protected receivers(): readonly NetDevice[] {
    return this.stations
  }
}

class LineDevice extends CollisionFreeDevice {
  protected contend(): void {
    this.transmit()
  }
}
