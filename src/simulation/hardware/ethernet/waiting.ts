/** The stations that wait for carrier to end. They are kept in station order, whenever they began to wait. */
import type { NetworkInterface } from './interface.ts'

export class Waiting {
  private readonly stations: NetworkInterface[] = []

  add(station: NetworkInterface): void {
    const { stations } = this
    let i = stations.length
    while (i > 0 && (stations[i - 1] as NetworkInterface).index >= station.index) i--
    if (stations[i] === station) return
    stations.push(station)
    for (let j = stations.length - 1; j > i; j--) stations[j] = stations[j - 1] as NetworkInterface
    stations[i] = station
  }

  delete(station: NetworkInterface): void {
    const { stations } = this
    const at = stations.indexOf(station)
    if (at < 0) return
    for (let i = at + 1; i < stations.length; i++) stations[i - 1] = stations[i] as NetworkInterface
    stations.pop()
  }

  /** Makes each station sense the carrier once. A station may remove itself meanwhile. */
  wake(): void {
    const { stations } = this
    for (let i = 0; i < stations.length;) {
      const station = stations[i] as NetworkInterface
      station.senseCarrier()
      if (stations[i] === station) i++
    }
  }
}
