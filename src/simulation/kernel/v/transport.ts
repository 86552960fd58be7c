import { V_PROTOCOL } from '../network/frames.ts'
import type { Transport } from '../network/transport.ts'
import { onPacket } from './on-packet.ts'
import { transmitRequest } from './retransmit.ts'

/** V's interkernel protocol. Its state lives in the kernel, because groups, naming and migration use it on every host. */
export const V_TRANSPORT: Transport = {
  dialect: V_PROTOCOL,
  start: (kernel) => ({
    request: (process, awaiting) => transmitRequest(kernel, process, awaiting),
    frameArrived: (frame) => onPacket(kernel, frame),
  }),
}
