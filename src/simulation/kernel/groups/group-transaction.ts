import type { EventHandle } from '../../engine/simulation.ts'
import { Kind } from '../../trace/kinds.ts'
import type { Kernel } from '../kernel.ts'
import type { Pid } from '../process/pid.ts'
import type { Process } from '../process/process.ts'
import type { LateReply } from '../process/system-calls.ts'
import type { Exchange } from '../v/exchange.ts'

/** The replies to a process's latest group Send. */
export interface GroupTransaction {
  readonly sequence: number
  readonly gid: Pid
  readonly exchange: Exchange
  readonly repliers: Set<Pid>
  readonly replies: LateReply[]
  /** Set while the process is blocked in GetReply. */
  timer: EventHandle
}

/** The next Send discards uncollected replies. */
export function closeTransaction(kernel: Kernel, process: Process): void {
  const { transaction } = process
  if (!transaction) return
  process.transaction = null
  const { exchange, replies } = transaction
  if (replies.length > 0) kernel.sim.emit(Kind.repliesFlushed, exchange.entity, replies.length)
}
