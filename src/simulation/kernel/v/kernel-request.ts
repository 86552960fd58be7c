/**
 * Requests to another kernel: GetPid, QueryGroup and remote Destroy. As in a Send, the caller blocks and the request is
 * retransmitted until it is answered or the retries run out.
 */
import { Kind } from '../../trace/kinds.ts'
import { costOf } from '../costs/costs.ts'
import type { Kernel } from '../kernel.ts'
import { NO_PROCESS, type Pid } from '../process/pid.ts'
import type { Awaiting, Process } from '../process/process.ts'
import { block, closeExchange, newAwaiting, type Trapped, unblock } from './awaiting.ts'
import { Exchange } from './exchange.ts'
import { transmitRequest } from './retransmit.ts'

interface KernelRequest {
  readonly kind: Exclude<Awaiting['kind'], 'send'>
  /** The primitive's name in the papers. */
  readonly call: string
  /** The exchange's name and number in the trace. */
  readonly name: 'getpid' | 'query' | 'destroy'
  readonly number: number
  readonly to: Pid
  /** Returns the target's entity, or -1. It is a function because calling it may create the entity. */
  readonly about: () => number
  readonly argument?: number
  /** Called when the last retransmission times out. */
  readonly giveUp: () => void
}

export function sendKernelRequest(kernel: Kernel, process: Process, request: KernelRequest): void {
  const { kind, name, number, to, about, argument = 0, giveUp } = request
  const exchange = new Exchange(kernel.sim, process.entity, name, number)
  exchange.openRecord = kernel.sim.emit(Kind.sendOpen, exchange.entity, about())
  process.exchange = exchange
  const awaiting = newAwaiting(kernel, process, kind, exchange, to, null, argument, giveUp)
  const trapped: Trapped = { kernel, process, awaiting }
  kernel.cpu.kernel(costOf(kernel.costs.send), request.call, blockAndTransmit, trapped)
}

function blockAndTransmit({ kernel, process, awaiting }: Trapped): void {
  if (process.dead) return
  block(kernel, process, awaiting)
  transmitRequest(kernel, process, awaiting)
}

/** Stops the timer and closes the exchange. The caller then wakes the process. */
export function closeKernelRequest(
  kernel: Kernel,
  process: Process,
  awaiting: Awaiting,
  result: 'replied' | 'noSuchProcess' | 'noAnswer',
): void {
  awaiting.timeout?.stop()
  unblock(kernel, process, awaiting)
  closeExchange(kernel, process, { result, message: null, from: NO_PROCESS })
}
