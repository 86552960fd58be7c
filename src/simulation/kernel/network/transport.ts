/**
 * A transport carries a remote Send and its Reply. The kernel does the blocking, queueing and recording, so programs,
 * checks and views are the same under every transport.
 */

import type { Frame } from '../../hardware/ethernet/frame.ts'
import { Kind } from '../../trace/kinds.ts'
import type { ParameterValue } from '../../trace/run-inputs.ts'
import type { SystemCallEntry } from '../extension.ts'
import type { Kernel } from '../kernel.ts'
import type { Awaiting, Pending, Process } from '../process/process.ts'
import type { SavedReply } from '../v/aliens.ts'
import { deliver } from '../v/receive.ts'

export type TransportOptions = Readonly<Record<string, ParameterValue>>

export interface Transport {
  /** Its name in documents, and the `protocol` of its frames. */
  readonly dialect: string
  /** Keys that it reads from `kernel.options` and the host's `options`. */
  readonly options?: readonly string[]
  /** Added or replaced on the hosts that use it. */
  readonly systemCalls?: readonly SystemCallEntry[]
  /** Called at every boot, so the endpoint's state is volatile. */
  start(kernel: Kernel, options: TransportOptions): Endpoint
}

export interface Endpoint {
  /** The process is blocked in a Send to another host. The transport ends it with `finishSend`. */
  request(process: Process, awaiting: Awaiting): void
  frameArrived(frame: Frame): void
}

/** The server side of one request. */
export interface Responder {
  /** Return `blocked` to keep the server waiting until the transport calls `wake(kernel, server, true)`. */
  reply(reply: SavedReply, server: Process): 'sent' | 'blocked'
  /** The server ended without replying; `received` says whether it had seen the request. */
  serverEnded(received: boolean): void
}

export type IncomingRequest = Pick<
  Pending,
  'from' | 'boot' | 'message' | 'exchange' | 'sequence' | 'firstPart'
>

/** Queues a request for the server's Receive. Duplicate filtering is up to the transport. */
export function acceptRequest(
  kernel: Kernel,
  server: Process,
  request: IncomingRequest,
  responder: Responder,
): void {
  const queuedRecord = kernel.sim.emit(Kind.queued, request.exchange.entity, server.entity)
  deliver(kernel, server, {
    ...request,
    hops: 0,
    copy: 0,
    responder,
    sender: null,
    queuedRecord,
    taken: false,
    abandoned: false,
  })
}
