/** Sends a negative acknowledgement: the packet's addressee cannot answer it. */
import type { Kernel } from '../kernel.ts'
import type { Packet } from './packets.ts'
import { transmit } from './transmit.ts'

/** `sequence` is the number by which the packet's sender knows what is refused. */
export function nack(
  kernel: Kernel,
  packet: Packet,
  reason: number,
  sequence = packet.sequence,
): void {
  transmit(kernel, {
    type: 'NACK',
    sequence,
    hops: packet.hops,
    from: packet.to,
    to: packet.from,
    argument: reason,
    boundTo: packet.boot,
    message: null,
    exchange: packet.exchange,
  })
}
