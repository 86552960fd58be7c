/** Blocks and unblocks a process that awaits a reply, and records its exchange. Every transport shares this. */
import { Field } from '../../trace/fields.ts'
import { ContentSide, Kind, SendResult, type SendResultName } from '../../trace/kinds.ts'
import { NONE } from '../../trace/record.ts'
import { costOf } from '../costs/costs.ts'
import type { Kernel } from '../kernel.ts'
import type { Message } from '../message.ts'
import { logicalHostOf, NO_PROCESS, type Pid } from '../process/pid.ts'
import type { Awaiting, KeptAnswer, Process } from '../process/process.ts'
import { resume, switchTo } from '../process/run-process.ts'
import type { Answer, SendCall } from '../process/system-calls.ts'
import { Exchange } from './exchange.ts'
import { emitContent, emitGrant, firstPart, placeSegment } from './grants.ts'
import type { Carried, Packet } from './packets.ts'
import { messageBytes } from './transmit.ts'

/** A request whose trap has been charged, just before its process blocks. */
export interface Trapped {
  readonly kernel: Kernel
  readonly process: Process
  readonly awaiting: Awaiting
}

/** Opens a Send's span in the trace and creates its state. */
export function openSend(
  kernel: Kernel,
  process: Process,
  { to, message }: SendCall['args'],
): Awaiting {
  const { sim } = kernel
  const exchange = new Exchange(sim, process.entity, 'send', process.sequence)
  const target = kernel.observer.get(to) ?? -1
  const bytes = messageBytes(kernel, message)
  exchange.openRecord = sim.emit(Kind.sendOpen, exchange.entity, target, bytes)
  process.exchange = exchange
  if (message.grant) emitGrant(kernel, exchange.entity, message.grant)
  const giveUp = () => finishSend(kernel, process, 'noAnswer', null)
  return newAwaiting(kernel, process, 'send', exchange, to, message, 0, giveUp)
}

export function newAwaiting(
  kernel: Kernel,
  process: Process,
  kind: Awaiting['kind'],
  exchange: Exchange,
  to: Awaiting['to'],
  message: Message | null,
  argument: number,
  giveUp: () => void,
): Awaiting {
  return {
    kind,
    sequence: SEQUENCES[kind](process),
    to,
    message,
    hops: 0,
    argument,
    exchange,
    giveUp,
    serverBoot: kernel.incarnations.get(logicalHostOf(to)) ?? 0,
    boundTo: 0,
    mover: null,
    doubt: null,
    transmissions: 0,
    beganNs: kernel.sim.now,
    heardNs: kernel.sim.now,
    intervalNs: kernel.options.enquireNs,
    train: null,
    retries: 0,
    timeout: null,
  }
}

const SEQUENCES: Readonly<Record<Awaiting['kind'], (process: Process) => number>> = {
  send: ({ sequence }) => sequence,
  getPid: ({ queries }) => queries,
  destroy: ({ destroys }) => destroys,
  group: ({ queries }) => queries,
}

export function block(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  process.awaiting = awaiting
  process.arrivals = null
  process.become('awaiting-reply')
  kernel.sim.change(process.entity, Field.awaits, -1, awaiting.exchange.entity)
}

export function traceSendBlocked(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  awaiting.exchange.see('send-blocked')
  const first = firstPart(kernel, process, awaiting.message?.grant ?? null)
  if (first) emitContent(kernel, awaiting.exchange.entity, ContentSide.sent, first)
}

export function unblock(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  process.awaiting = null
  awaiting.train?.stop()
  if (awaiting.exchange.process === process.entity) awaiting.exchange.see('none')
  kernel.sim.change(process.entity, Field.awaits, awaiting.exchange.entity, -1)
}

/** Ends a Send with a reply or a failure, and makes the client ready. */
export function finishSend(
  kernel: Kernel,
  process: Process,
  result: SendResultName,
  message: Message | null,
  from: Pid = NO_PROCESS,
): void {
  const awaiting = process.awaiting
  if (awaiting?.kind !== 'send') return
  awaiting.timeout?.stop()
  if (process.frozen) {
    process.kept = { result, message, from, segment: null }
    return
  }
  unblock(kernel, process, awaiting)
  process.become('ready')
  const answer: Answer = Object.freeze({ result, message, from })
  const done = { kernel, process, awaiting, answer }
  const { copyMessage } = kernel.costs
  const cost = message && kernel.options.localTransfer === 'memory' ? costOf(copyMessage) : 0
  if (cost === 0) return returnFromSend(done)
  kernel.cpu.kernel(cost, copyMessage.name, returnFromSend, done)
}

/** Ends a Send after writing the reply's segment into the client's memory. */
export function finishWithSegment(
  kernel: Kernel,
  process: Process,
  reply: Packet,
  segment: Carried,
): void {
  const { awaiting } = process
  const place = () => {
    if (process.awaiting !== awaiting) return
    placeSegment(kernel, process, reply.exchange.entity, segment)
    finishSend(kernel, process, 'replied', reply.message, reply.from)
  }
  kernel.cpu.kernel(costOf(kernel.costs.segment), kernel.costs.segment.name, place, undefined)
}

/** Stores the reply to a frozen process, so that it migrates with the process. */
export function keepAnswer(process: Process, answer: Omit<KeptAnswer, 'result'>): void {
  process.awaiting?.timeout?.stop()
  process.kept = { result: 'replied', ...answer }
}

interface Done {
  readonly kernel: Kernel
  readonly process: Process
  readonly awaiting: Awaiting
  readonly answer: Answer
}

/** The switch back to the client is part of its Send, so the span closes only when the program has the answer. */
function returnFromSend({ kernel, process, awaiting, answer }: Done): void {
  if (process.dead) return
  switchTo(kernel, process, () => {
    closeExchange(kernel, process, answer)
    process.become('running')
    const asBoolean = awaiting.control?.returns === 'boolean'
    resume(kernel, process, asBoolean ? answer.result === 'replied' : answer)
  })
}

/** Closes the span of the process's open exchange, if any. */
export function closeExchange(kernel: Kernel, process: Process, answer: Answer): void {
  const { exchange } = process
  if (!exchange) return
  process.exchange = null
  // The process has migrated, and its new copy will close the span.
  if (exchange.process !== process.entity) return
  const bytes = answer.message ? messageBytes(kernel, answer.message) : 0
  kernel.sim.emit(
    Kind.sendClose,
    exchange.entity,
    SendResult[answer.result],
    bytes,
    NONE,
    exchange.openRecord,
  )
}
