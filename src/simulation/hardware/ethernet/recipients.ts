/**
 * Caches which stations accept each address. Most frames are for one station of many, and testing every filter would
 * dominate the cost of a frame.
 */
import type { NetDevice } from '../network/net-device.ts'

export class Recipients {
  private readonly stations: readonly NetDevice[]
  private readonly byAddress = new Map<number, readonly NetDevice[]>()

  constructor(stations: readonly NetDevice[]) {
    this.stations = stations
  }

  /** The result is in station order, and may include the sender. */
  of(address: number): readonly NetDevice[] {
    let found = this.byAddress.get(address)
    if (!found) {
      found = this.stations.filter((station) => station.accepts(address))
      this.byAddress.set(address, found)
    }
    return found
  }

  /** Call this when a station is attached or a filter changes. */
  changed(): void {
    this.byAddress.clear()
  }
}
