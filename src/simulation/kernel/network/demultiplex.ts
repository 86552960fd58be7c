/** The receive interrupt: copies a frame out of its buffer and passes it to its protocol. */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import type { NetDevice } from '../../hardware/network/net-device.ts'
import { IgnoreReason, Kind } from '../../trace/kinds.ts'
import { costOf } from '../costs/costs.ts'
import type { Kernel } from '../kernel.ts'
import { protocolOf } from './frames.ts'
import { offerToSockets } from './sockets.ts'

interface Arrival {
  readonly kernel: Kernel
  readonly frame: Frame
  readonly device: NetDevice
}

export function frameArrived(kernel: Kernel, frame: Frame, device: NetDevice): void {
  const { fromInterface, protocolIn } = kernel.costs
  const arrival = { kernel, frame, device }
  kernel.cpu.kernel(costOf(fromInterface, frame.payloadBytes), fromInterface.name, copied, arrival)
  kernel.cpu.kernel(costOf(protocolIn), protocolIn.name, demultiplex, arrival)
}

function copied({ device }: Arrival): void {
  device.freeBuffer()
}

function demultiplex({ kernel, frame, device }: Arrival): void {
  const { sim } = kernel
  sim.emit(Kind.packetIn, frame.entity, kernel.host)
  // A load generator's frames have no packet.
  const isPacket = frame.packet !== null
  const taken = isPacket && kernel.sockets.size > 0 && offerToSockets(kernel, frame, device)
  if (taken && !device.isAddressedBy(frame.to)) return
  const endpoint = isPacket && device === kernel.nic && kernel.endpoints.get(protocolOf(frame))
  if (endpoint) endpoint.frameArrived(frame)
  else if (!taken) sim.emit(Kind.ignored, frame.entity, kernel.host, IgnoreReason.notMine)
}
