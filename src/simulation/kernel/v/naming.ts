/** SetPid and GetPid. Each kernel has a table of logical ids, and broadcasts a query on a miss. */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { IgnoreReason, Kind } from '../../trace/kinds.ts'
import type { Kernel } from '../kernel.ts'
import { logicalHostOf, NO_PROCESS, type Pid } from '../process/pid.ts'
import type { Awaiting, Process } from '../process/process.ts'
import { wake } from '../process/run-process.ts'
import type { GetPidCall, SetPidCall } from '../process/system-calls.ts'
import { closeKernelRequest, sendKernelRequest } from './kernel-request.ts'
import { ignore, type Packet } from './packets.ts'
import { transmit } from './transmit.ts'

export function setPid(
  kernel: Kernel,
  process: Process,
  call: SetPidCall['args'],
): { readonly result: undefined } {
  register(kernel, process, call.logicalId, call.scope)
  return { result: undefined }
}

export function register(
  kernel: Kernel,
  process: Process,
  logicalId: number,
  scope: SetPidCall['args']['scope'],
): void {
  kernel.names.set(logicalId, { pid: process.pid, scope })
  kernel.sim.emit(Kind.registered, process.entity, logicalId)
}

export function getPid(
  kernel: Kernel,
  process: Process,
  call: GetPidCall['args'],
): { readonly result: Pid } | undefined {
  const local = kernel.names.get(call.logicalId)
  if (local && local.scope !== 'remote' && call.scope !== 'remote') return { result: local.pid }
  if (call.scope === 'local') return { result: NO_PROCESS }
  process.queries++
  sendKernelRequest(kernel, process, {
    kind: 'getPid',
    call: 'GetPid',
    name: 'getpid',
    number: process.queries,
    to: NO_PROCESS,
    about: () => -1,
    argument: call.logicalId,
    giveUp: () => queryFailed(kernel, process),
  })
  return undefined
}

/** A kernel answers only for ids in its own table that are visible remotely. Other kernels stay silent. */
export function answerGetPid(kernel: Kernel, packet: Packet, frame: Frame): void {
  const entry = kernel.names.get(packet.argument)
  if (!entry || entry.scope === 'local') return ignore(kernel, frame, IgnoreReason.notMine)
  transmit(kernel, {
    type: 'GETPID_REPLY',
    sequence: packet.sequence,
    from: entry.pid,
    to: packet.from,
    argument: entry.pid,
    boundTo: packet.boot,
    message: null,
    exchange: packet.exchange,
    address: frame.from,
  })
}

export function gotPid(kernel: Kernel, packet: Packet, frame: Frame): void {
  const process = kernel.process(packet.to)
  const awaiting = process?.awaiting
  if (
    !process ||
    !awaiting ||
    awaiting.kind !== 'getPid' ||
    awaiting.sequence !== packet.sequence
  ) {
    return ignore(kernel, frame, IgnoreReason.nobodyWaits)
  }
  // A new lookup rebinds to the incarnation that answered.
  kernel.bindings.set(logicalHostOf(packet.from), packet.boot)
  finishQuery(kernel, process, awaiting, packet.argument as Pid)
}

function queryFailed(kernel: Kernel, process: Process): void {
  if (process.awaiting) finishQuery(kernel, process, process.awaiting, NO_PROCESS)
}

function finishQuery(kernel: Kernel, process: Process, awaiting: Awaiting, pid: Pid): void {
  closeKernelRequest(kernel, process, awaiting, pid === NO_PROCESS ? 'noAnswer' : 'replied')
  wake(kernel, process, pid)
}
