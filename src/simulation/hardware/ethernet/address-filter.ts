/** An interface's address filter, which accepts its own address, broadcasts and the groups that it has joined. */
import type { InterfaceProfile } from './interface-profiles.ts'
import type { NetworkPreset } from './network-presets.ts'

/** A 48-bit group address has the lowest bit of its first byte set. Any 8-bit address but broadcast may be a group. */
export function isGroup(address: number, preset: NetworkPreset): boolean {
  if (preset.addressBytes === 1) return address !== preset.broadcast
  return Math.floor(address / 0x10000000000) % 2 === 1
}

/** The LANCE's multicast hash: the top six bits of the address's CRC. */
export function hashOf(address: number): number {
  let crc = 0xffffffff
  for (let byte = 5; byte >= 0; byte--) {
    let divisor = 1
    for (let i = 0; i < byte; i++) divisor *= 256
    crc ^= Math.floor(address / divisor) % 256
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0)
  }
  return (crc >>> 0) >>> 26
}

export class AddressFilter {
  promiscuous = false
  private readonly own: number
  private readonly preset: NetworkPreset
  private readonly profile: InterfaceProfile
  private readonly joined = new Set<number>()
  private hashes = new Set<number>()

  constructor(own: number, preset: NetworkPreset, profile: InterfaceProfile) {
    this.own = own
    this.preset = preset
    this.profile = profile
  }

  /** Returns false if the hardware cannot filter another group address. */
  join(address: number): boolean {
    const { groups, listMax } = this.profile
    // Broadcasts are always accepted, so a group that is reached by broadcast needs no entry.
    if (address === this.preset.broadcast) return true
    if (groups === 'none') return false
    if (groups === 'list' && !this.joined.has(address) && this.joined.size >= listMax) return false
    this.joined.add(address)
    this.hashes.add(hashOf(address))
    return true
  }

  leave(address: number): void {
    this.joined.delete(address)
    this.hashes = new Set([...this.joined].map(hashOf))
  }

  /** The number of group addresses joined. */
  get groups(): number {
    return this.joined.size
  }

  clear(): void {
    this.joined.clear()
    this.hashes.clear()
  }

  accepts(address: number): boolean {
    return this.promiscuous || this.matches(address)
  }

  matches(address: number): boolean {
    if (address === this.own || address === this.preset.broadcast) return true
    if (this.joined.size === 0 || !isGroup(address, this.preset)) return false
    if (this.profile.groups === 'all') return true
    if (this.profile.groups === 'hash') return this.hashes.has(hashOf(address))
    return this.joined.has(address)
  }
}
