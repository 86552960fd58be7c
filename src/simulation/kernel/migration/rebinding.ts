/**
 * A logical host's address is a hint, learned from its packets. After a migration the new host broadcasts it once. A
 * kernel that misses this drops its stale hint after a few timeouts, and broadcasts the next retransmission.
 */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { Kind } from '../../trace/kinds.ts'
import type { Kernel } from '../kernel.ts'
import { logicalHostOf, NO_PROCESS, type Pid } from '../process/pid.ts'
import type { Process } from '../process/process.ts'
import { Exchange } from '../v/exchange.ts'
import type { Packet } from '../v/packets.ts'
import { transmit } from '../v/transmit.ts'

/** On the 10 Mb Ethernet, guests' logical hosts start here. On the 3 Mb one, they share their creator's upper byte. */
export const FIRST_OF_GUESTS = 0x1000
/** The number of timeouts after which a hint is dropped (a design choice). */
const TIMEOUTS_MAX = 2

/** Broadcasts a guest's new location. */
export function announce(kernel: Kernel, process: Process, guest: Pid): void {
  const exchange = new Exchange(kernel.sim, process.entity, 'here', logicalHostOf(guest))
  sendHere(kernel, guest, exchange, kernel.network.preset.broadcast)
}

export function sendHere(kernel: Kernel, guest: Pid, exchange: Exchange, address: number): void {
  transmit(kernel, {
    type: 'HERE',
    sequence: 0,
    from: guest,
    to: NO_PROCESS,
    message: null,
    exchange,
    address,
  })
}

/** The address has already been learned, as from any packet. If the guest began here, its number stays reserved. */
export function onHere({ sim, host, emigrants }: Kernel, packet: Packet, _frame: Frame): void {
  const logicalHost = logicalHostOf(packet.from)
  sim.emit(Kind.rebound, host, logicalHost, 0)
  if (emigrants.has(logicalHost)) emigrants.set(logicalHost, sim.now)
}

/** Called before a retransmission. Only a guest's address can become stale. */
export function dropStaleHint(kernel: Kernel, to: Pid, unanswered: number): void {
  const logicalHost = logicalHostOf(to)
  const short = kernel.network.preset.addressBytes === 1
  const mayMove = short ? logicalHost % 256 > 0 : logicalHost >= FIRST_OF_GUESTS
  if (!mayMove || unanswered < TIMEOUTS_MAX || !kernel.addresses.delete(logicalHost)) return
  const { cause } = kernel.sim
  kernel.sim.emit(Kind.rebound, kernel.host, logicalHost, 1)
  kernel.sim.cause = cause
}
