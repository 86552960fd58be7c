/** MoveFrom and MoveTo without packets of their own: the request has brought the data, and the reply will carry it. */
import { costOf } from '../../../../simulation/kernel/costs/costs.ts'
import { handle, type SystemCallEntry } from '../../../../simulation/kernel/extension.ts'
import type { Kernel } from '../../../../simulation/kernel/kernel.ts'
import type { Responder } from '../../../../simulation/kernel/network/transport.ts'
import { resume } from '../../../../simulation/kernel/process/run-process.ts'
import { MoveCall } from '../../../../simulation/kernel/process/system-calls.ts'
import { outsideGrant, refusalOf, refuse } from '../../../../simulation/kernel/v/grants.ts'
import { move } from '../../../../simulation/kernel/v/moves.ts'

export interface Write {
  readonly address: number
  readonly data: Uint8Array
}

const writeTable = (): WeakMap<Responder, Write[]> => new WeakMap()

export function pendingWrites(kernel: Kernel, responder: Responder): Write[] {
  const table = kernel.volatile(writeTable)
  const writes = table.get(responder) ?? []
  table.set(responder, writes)
  return writes
}

export const MOVE_CALL: SystemCallEntry = handle(MoveCall, (kernel, process, call) => {
  const pending = process.received.get(call.other)
  if (!pending?.responder || call.guest !== 0) return move(kernel, process, call)
  const { count, source, destination } = call
  const writes = call.way === 'to'
  const wanted = {
    right: writes ? 'write' : 'read',
    start: writes ? destination : source,
    count,
  } as const
  const here = writes ? source : destination
  const { grant } = pending.message
  const refusal =
    refusalOf(kernel, pending, { memory: process.memory, here }, wanted) ??
    outsideGrant(grant, wanted)
  if (refusal) {
    refuse(kernel, process, call.other, refusal)
    return { result: 'refused' }
  }
  const own = process.memory.view(here, count) as Uint8Array
  const offset = source - (grant?.start ?? 0)
  if (writes)
    pendingWrites(kernel, pending.responder).push({ address: destination, data: own.slice() })
  else own.set(pending.firstPart?.subarray(offset, offset + count) ?? [])
  const { copyBytes } = kernel.costs
  const copied = (): void => {
    if (!process.dead) resume(kernel, process, 'done')
  }
  kernel.cpu.kernel(costOf(copyBytes, count), copyBytes.name, copied, undefined)
  return undefined
})
