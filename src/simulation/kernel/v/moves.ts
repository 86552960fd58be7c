/** The caller's side of MoveTo and MoveFrom: check the grant, then copy locally or transfer a train of packets. */
import type { Outcome } from '../../engine/program.ts'
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { EntityType } from '../../trace/entities.ts'
import {
  ContentSide,
  IgnoreReason,
  Kind,
  MoveResult,
  type MoveResultName,
} from '../../trace/kinds.ts'
import { NONE } from '../../trace/record.ts'
import { costOf, SEGMENT_BYTES_MAX } from '../costs/costs.ts'
import type { Kernel } from '../kernel.ts'
import { dropStaleHint } from '../migration/rebinding.ts'
import { logicalHostOf } from '../process/pid.ts'
import type { Pending, Process } from '../process/process.ts'
import { fail, resume, switchTo } from '../process/run-process.ts'
import type { MoveCall } from '../process/system-calls.ts'
import { alienOf } from './aliens.ts'
import { Arrival } from './arrival.ts'
import {
  emitContent,
  emitRange,
  granter,
  type Place,
  refusalOf,
  refuse,
  type Wanted,
} from './grants.ts'
import type { Move } from './move.ts'
import { ignore, NackReason, NO_DATA, type Packet } from './packets.ts'
import { Timeout } from './timeout.ts'
import { Train } from './train.ts'
import { transmit } from './transmit.ts'

interface Moving {
  readonly kernel: Kernel
  readonly process: Process
  readonly pending: Pending
  readonly move: Move
  readonly wanted: Wanted
}

export function move(kernel: Kernel, process: Process, call: MoveCall['args']): Outcome {
  const { cpu, costs } = kernel
  const pending = granter(kernel, process, call.other)
  if (pending?.responder)
    return fail(kernel, process, 'This transport does not support MoveTo or MoveFrom.')
  const to = call.way === 'to'
  const wanted: Wanted = {
    right: to ? 'write' : 'read',
    start: to ? call.destination : call.source,
    count: call.count,
  }
  const here = to ? call.source : call.destination
  const { memory } = kernel.environments.get(logicalHostOf(call.guest)) ?? process
  const refusal = refusalOf(kernel, pending, { memory, here }, wanted)
  if (!pending || refusal) {
    refuse(kernel, process, call.other, refusal ?? 'notBlocked')
    const refused = () => {
      if (!process.dead) resume(kernel, process, 'refused')
    }
    cpu.kernel(costOf(costs.move), costs.move.name, refused, undefined)
    return undefined
  }
  const begun = begin(kernel, process, pending, { memory, here }, wanted)
  const moving = { kernel, process, pending, move: begun, wanted }
  cpu.kernel(costOf(costs.move), costs.move.name, trapped, moving)
  return undefined
}

function begin(
  kernel: Kernel,
  process: Process,
  pending: Pending,
  { memory, here }: Place,
  wanted: Wanted,
): Move {
  const { sim } = kernel
  const { exchange } = pending
  const entity = sim.entity(EntityType.move, exchange.entity, 'move', ++exchange.moves)
  const other = kernel.observer.get(pending.from) ?? -1
  const openRecord = sim.emit(Kind.moveOpen, entity, other, wanted.count)
  emitRange(kernel, entity, wanted)
  const transfer: Move = {
    entity,
    openRecord,
    number: ++process.moves,
    exchange,
    request: pending,
    memory,
    here,
    there: wanted.start,
    count: wanted.count,
    train: null,
    arrival: null,
    over: false,
    timeout: null,
    retries: 0,
  }
  process.move = transfer
  return transfer
}

function trapped(moving: Moving): void {
  const { kernel, process, pending, move: transfer, wanted } = moving
  if (process.dead) return
  if (transfer.count === 0) return close(moving, 'done')
  const to = wanted.right === 'write'
  // A running guest may write to the pages during the copy, so only the destination records their content.
  if (to && transfer.memory === process.memory)
    emitContent(kernel, transfer.entity, ContentSide.source, ownBytes(transfer))
  if (pending.sender) return moveLocally(moving, pending.sender)
  process.become('moving')
  moveRemotely(moving)
}

function moveRemotely(moving: Moving): void {
  const { kernel, process, move: transfer, wanted } = moving
  if (wanted.right === 'write') sendTrain(moving)
  else {
    transfer.timeout = new Timeout(kernel, transfer.exchange, () => onTimeout(moving))
    requestData(kernel, process, transfer)
  }
}

function ownBytes(transfer: Move): Uint8Array {
  return transfer.memory.view(transfer.here, transfer.count) as Uint8Array
}

// Local moves -------------------------------------------------------------------------------------
function moveLocally(moving: Moving, sender: Process): void {
  const { kernel, move: transfer } = moving
  if (sender.frozen && !sender.dead) return deferUntilThawed(moving, sender)
  const { copyBytes } = kernel.costs
  kernel.cpu.kernel(
    costOf(copyBytes, transfer.count),
    copyBytes.name,
    () => copied(moving, sender),
    undefined,
  )
}

/** A frozen process's memory is not accessed, so the move waits until it resumes, here or on another host. */
function deferUntilThawed(moving: Moving, sender: Process): void {
  const { kernel, process, pending, move: transfer } = moving
  kernel.sim.emit(Kind.movePutOff, transfer.entity, kernel.host)
  if (process.state !== 'moving') process.become('moving')
  sender.environment?.deferred.push(() => {
    if (process.dead || transfer.over) return
    if (pending.sender) moveLocally(moving, pending.sender)
    else moveRemotely(moving)
  })
}

function copied(moving: Moving, sender: Process): void {
  const { kernel, process, pending, move: transfer, wanted } = moving
  if (process.dead) return
  if (sender.frozen) return deferUntilThawed(moving, sender)
  const waits = sender.awaiting?.exchange === pending.exchange
  const unchecked = kernel.options.grantCheck === 'off' && !sender.dead
  const theirs = waits || unchecked ? sender.memory.view(transfer.there, transfer.count) : null
  if (!theirs) return close(moving, waits ? 'refused' : 'noSuchProcess')
  const own = ownBytes(transfer)
  const { entity } = pending.exchange
  if (wanted.right === 'write') {
    theirs.set(own)
    sender.memory.touch(transfer.there, transfer.count)
    kernel.sim.emit(Kind.segmentWritten, entity, transfer.there, transfer.count)
    emitContent(kernel, transfer.entity, ContentSide.destination, theirs)
  } else {
    kernel.sim.emit(Kind.segmentRead, entity, transfer.there, transfer.count)
    emitContent(kernel, transfer.entity, ContentSide.source, theirs)
    own.set(theirs)
    process.memory.touch(transfer.here, transfer.count)
    emitContent(kernel, transfer.entity, ContentSide.destination, own)
  }
  close(moving, 'done')
}

// Remote moves ------------------------------------------------------------------------------------
function sendTrain(moving: Moving): void {
  const { kernel, process, move: transfer } = moving
  const { request } = transfer
  transfer.train = new Train({
    kernel,
    exchange: transfer.exchange,
    entity: transfer.entity,
    move: transfer.number,
    isFetch: false,
    sequence: request.sequence,
    hops: request.hops,
    from: process.pid,
    to: request.from,
    boundTo: request.boot,
    total: transfer.count,
    address: transfer.there,
    bytes: (offset, count) => transfer.memory.view(transfer.here + offset, count) as Uint8Array,
    acknowledged: true,
    after: kernel.costs.afterMove,
    done: (arrived) => finishMove(kernel, process, arrived ? 'done' : 'noAnswer'),
  })
  transfer.train.start()
}

/** Sends MOVE_FROM, to start the transfer or to request the missing packets. */
export function requestData(kernel: Kernel, process: Process, transfer: Move): void {
  const { request } = transfer
  const first = !transfer.arrival
  transfer.arrival ??= new Arrival(
    request.from,
    request.boot,
    transfer.number,
    transfer.count,
    kernel.options.onError,
  )
  const { arrival } = transfer
  transmit(kernel, {
    type: 'MOVE_FROM',
    sequence: request.sequence,
    hops: request.hops,
    from: process.pid,
    to: request.from,
    boundTo: request.boot,
    message: null,
    carried: {
      move: transfer.number,
      isFetch: true,
      offset: arrival.next,
      total: transfer.count,
      address: transfer.there,
      wantsAck: false,
      bitmap: arrival.bitmap(),
      data: NO_DATA,
      entity: transfer.entity,
    },
    exchange: transfer.exchange,
    ...(first ? { afterData: { stage: kernel.costs.afterMove, bytes: firstBytes(transfer) } } : {}),
    handedOver: () => {
      if (!transfer.over) transfer.timeout?.start()
    },
  })
}

/** The off-path work for the first packet is done in advance, while that packet is in transit. */
function firstBytes({ count }: Move): number {
  return Math.min(count, SEGMENT_BYTES_MAX)
}

function onTimeout({ kernel, process, move: transfer }: Moving): void {
  if (transfer.over) return
  if (transfer.retries >= kernel.options.retriesMax) return finishMove(kernel, process, 'noAnswer')
  transfer.retries++
  dropStaleHint(kernel, transfer.request.from, transfer.retries)
  requestData(kernel, process, transfer)
}

// Completion --------------------------------------------------------------------------------------
/** Ends a move. A caller that never blocked continues without a context switch. */
function close({ kernel, process, move: transfer }: Moving, result: MoveResultName): void {
  if (process.move !== transfer) return
  if (process.state === 'moving') return finishMove(kernel, process, result)
  endMove(kernel, process, result)
  resume(kernel, process, result)
}

/** Ends a move and wakes its blocked caller. The span closes when the program has the result. */
export function finishMove(kernel: Kernel, process: Process, result: MoveResultName): void {
  const transfer = process.move
  if (!transfer || transfer.over || process.dead) return
  stopMove(transfer)
  process.become('ready')
  switchTo(kernel, process, () => {
    process.become('running')
    endMove(kernel, process, result)
    resume(kernel, process, result)
  })
}

function stopMove(transfer: Move): void {
  transfer.over = true
  transfer.timeout?.stop()
  transfer.train?.stop()
}

/** Fails the move that a NACK names by its number. */
export function onMoveRefused(kernel: Kernel, packet: Packet, frame: Frame): void {
  const { to, from, sequence, argument: reason } = packet
  const process = kernel.process(to)
  const transfer = process?.move
  const isOpen = transfer?.number === sequence && transfer.request.from === from && !transfer.over
  // The kernel that serves a MoveFrom need not stop: its transfer ends with its retries or with the Send.
  if (!process || !isOpen || reason === NackReason.moveOver)
    return ignore(kernel, frame, IgnoreReason.nobodyWaits)
  finishMove(kernel, process, reason === NackReason.notWaiting ? 'notBlocked' : 'noSuchProcess')
}

/** Closes the span of the process's open move, if any. */
export function endMove(kernel: Kernel, process: Process, result: MoveResultName): void {
  const { move: transfer } = process
  if (!transfer) return
  process.move = null
  stopMove(transfer)
  // A move extends the sender's timer, so its silence meanwhile does not mean that it has stopped waiting.
  const alien = alienOf(kernel, transfer.request)
  if (alien) alien.heardNs = kernel.sim.now
  const moved = result === 'done' ? transfer.count : 0
  kernel.sim.emit(
    Kind.moveClose,
    transfer.entity,
    MoveResult[result],
    moved,
    NONE,
    transfer.openRecord,
  )
}
