/** Destroy of a remote process is a request to its kernel, which answers DESTROYED or NACK. */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { DestroyReason, IgnoreReason } from '../../trace/kinds.ts'
import type { Kernel } from '../kernel.ts'
import { deferRequest } from '../migration/deferral.ts'
import { closeKernelRequest, sendKernelRequest } from '../v/kernel-request.ts'
import { nack } from '../v/nack.ts'
import { ignore, NackReason, type Packet } from '../v/packets.ts'
import { transmit } from '../v/transmit.ts'
import { ANSWERED_BY_REPLY } from './control.ts'
import { onControl } from './control-remote.ts'
import { destroyProcess } from './destroy.ts'
import type { Process } from './process.ts'
import { wake } from './run-process.ts'
import type { DestroyCall } from './system-calls.ts'

export function destroyRemote(
  kernel: Kernel,
  process: Process,
  call: DestroyCall['args'],
): undefined {
  process.destroys++
  sendKernelRequest(kernel, process, {
    kind: 'destroy',
    call: 'Destroy',
    name: 'destroy',
    number: process.destroys,
    to: call.pid,
    about: () => kernel.observer.get(call.pid) ?? -1,
    giveUp: () => finishDestroy(kernel, process, 'noAnswer'),
  })
}

/** The target's side. There is no duplicate filter, so a retransmission finds no process and gets a NACK. */
export function onDestroy(kernel: Kernel, packet: Packet, frame: Frame): void {
  if (packet.argument === ANSWERED_BY_REPLY) return onControl(kernel, packet, frame)
  const victim = kernel.process(packet.to)
  if (victim?.frozen) return deferRequest(kernel, packet, frame)
  if (!victim || victim.dead) return nack(kernel, packet, NackReason.nothingToDestroy)
  transmit(kernel, {
    type: 'DESTROYED',
    sequence: packet.sequence,
    from: packet.to,
    to: packet.from,
    argument: NackReason.nothingToDestroy,
    boundTo: packet.boot,
    message: null,
    exchange: packet.exchange,
  })
  destroyProcess(kernel, victim, DestroyReason.destroyed)
}

/** The process that the caller is bound to has ended in the reboot, and its successor is spared. */
export function refuseDestroy(kernel: Kernel, packet: Packet): void {
  const isControl = packet.argument === ANSWERED_BY_REPLY
  nack(kernel, packet, isControl ? NackReason.staleBinding : NackReason.nothingToDestroy)
}

/** A NACK after a retransmission counts as success, because an earlier transmission may have destroyed the process. */
export function onDestroyed(kernel: Kernel, packet: Packet, frame: Frame): void {
  const process = kernel.process(packet.to)
  const awaiting = process?.awaiting
  const waits = awaiting?.kind === 'destroy' && awaiting.sequence === packet.sequence
  if (!process || !waits) return ignore(kernel, frame, IgnoreReason.nobodyWaits)
  const gone = packet.type === 'DESTROYED' || awaiting.transmissions > 1
  finishDestroy(kernel, process, gone ? 'replied' : 'noSuchProcess')
}

function finishDestroy(
  kernel: Kernel,
  process: Process,
  result: 'replied' | 'noSuchProcess' | 'noAnswer',
): void {
  const { awaiting } = process
  if (!awaiting) return
  closeKernelRequest(kernel, process, awaiting, result)
  wake(kernel, process, result === 'replied')
}
