/**
 * A process identifier is unique across the network. Its upper 16 bits are a logical host and its lower 16 bits a local
 * identifier. On the 3 Mb Ethernet, the top 8 bits are the station's address.
 */
export type Pid = number & { readonly brand: 'Pid' }
export const NO_PROCESS = 0 as Pid

export function pidOf(logicalHost: number, local: number): Pid {
  return (logicalHost * 0x10000 + local) as Pid
}
export function logicalHostOf(pid: Pid): number {
  return Math.floor(pid / 0x10000)
}

/**
 * A group identifier can be used wherever a process identifier can. The top bit of the local part marks a group, and
 * the next bit marks one whose members are all on the named logical host. That V had a group bit and local groups is
 * recalled; the bit layout is ours.
 */
const GROUP_BIT = 0x8000
const LOCAL_BIT = 0x4000
/** The range of group numbers. The first `STATIC_GROUPS` are well known and never drawn at random. */
export const GROUP_NUMBERS = 0x4000
export const STATIC_GROUPS = 256

export function groupOf(host: number, number: number, local = false): Pid {
  return pidOf(host, GROUP_BIT + (local ? LOCAL_BIT : 0) + (number % GROUP_NUMBERS))
}
export function isGroup(pid: Pid): boolean {
  return pid % 0x10000 >= GROUP_BIT
}
export function isLocalGroup(pid: Pid): boolean {
  return pid % 0x10000 >= GROUP_BIT + LOCAL_BIT
}
