/**
 * Handles the incoming packets of a MoveTo or MoveFrom. Data is copied straight to its destination, without buffering.
 */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { ContentSide, IgnoreReason, Kind } from '../../trace/kinds.ts'
import { costOf, SEGMENT_BYTES_MAX, type Stage } from '../costs/costs.ts'
import type { Kernel } from '../kernel.ts'
import { logicalHostOf } from '../process/pid.ts'
import type { Awaiting, Process } from '../process/process.ts'
import { Arrival } from './arrival.ts'
import { emitContent, outsideGrant } from './grants.ts'
import type { Move } from './move.ts'
import { finishMove, requestData } from './moves.ts'
import { nack } from './nack.ts'
import { isFromOldIncarnation } from './orphans.ts'
import { type Carried, ignore, NackReason, NO_DATA, type Packet } from './packets.ts'
import { extendTimeout } from './retransmit.ts'
import { Train } from './train.ts'
import { transmit } from './transmit.ts'

export function onData(kernel: Kernel, packet: Packet, frame: Frame): void {
  const { carried } = packet
  if (!carried || isStale(kernel, packet, frame)) return
  const process = kernel.process(packet.to)
  if (!process || process.dead) return reject(kernel, packet, frame)
  const { move } = process
  if (carried.isFetch && move?.arrival?.is(packet.from, packet.boot, carried.move)) {
    if (!move.over) return dataForMove(kernel, process, move, packet, frame)
    return reject(kernel, packet, frame)
  }
  if (carried.isFetch) return refuseData(kernel, packet, frame)
  if (process.frozen) return deferMove(kernel, packet, carried, frame)
  dataForSegment(kernel, process, packet, frame)
  chargeOffPath(kernel, kernel.costs.afterMoved, carried.data.length)
}

/** Discards data that belongs to no open Send or move of its addressee. */
export function refuseData(kernel: Kernel, packet: Packet, frame: Frame): void {
  reject(kernel, packet, frame)
  const bytes = packet.carried?.data.length ?? 0
  if (kernel.process(packet.to)) chargeOffPath(kernel, kernel.costs.afterMoved, bytes)
}

/** The NACK names the move, because the Send's sequence number means nothing among the caller's own Sends. */
export function refuseMove(kernel: Kernel, packet: Packet): void {
  const { type, to, carried } = packet
  const noSend = kernel.process(to) ? NackReason.notWaiting : NackReason.senderGone
  const reason = type === 'DATA' && carried?.isFetch ? NackReason.moveOver : noSend
  nack(kernel, packet, reason, carried?.move)
}

/** Move numbers restart after a reboot, so packets from an earlier incarnation must be ignored. */
function isStale(kernel: Kernel, { from, boot }: Packet, frame: Frame): boolean {
  const isOld = isFromOldIncarnation(kernel, logicalHostOf(from), boot)
  if (isOld) ignore(kernel, frame, IgnoreReason.staleIncarnation)
  return isOld
}

/** Ignores a late packet of a move that a newer one has superseded. */
function ignoreOld(kernel: Kernel, frame: Frame): void {
  ignore(kernel, frame, IgnoreReason.oldSequence)
}

/** A frozen process's memory is not accessed. The mover gets MOVE_PENDING and retries, possibly at the new host. */
function deferMove(kernel: Kernel, packet: Packet, carried: Carried, frame: Frame): void {
  kernel.sim.emit(Kind.putOffFrozen, frame.entity, kernel.host)
  const wantsAck = carried.wantsAck || packet.type === 'MOVE_FROM'
  if (!wantsAck || kernel.options.liveness !== 'reply-pending') return
  transmit(kernel, {
    type: 'MOVE_PENDING',
    sequence: packet.sequence,
    from: packet.to,
    to: packet.from,
    boundTo: packet.boot,
    message: null,
    carried: { ...carried, wantsAck: false, bitmap: null, data: NO_DATA },
    exchange: packet.exchange,
  })
}

export function onMovePending(kernel: Kernel, packet: Packet, frame: Frame): void {
  if (isStale(kernel, packet, frame)) return
  const move = kernel.process(packet.to)?.move
  const its = move?.number === packet.carried?.move && move?.request.from === packet.from
  if (!move || move.over || !its) return ignore(kernel, frame, IgnoreReason.nobodyWaits)
  move.retries = 0
  if (move.train) move.train.keepWaiting()
  else move.timeout?.start()
}

function chargeOffPath(kernel: Kernel, stage: Stage, bytes: number): void {
  const nanos = costOf(stage, bytes)
  if (nanos > 0) kernel.cpu.kernel(nanos, stage.name, () => {}, undefined)
}

function reject(kernel: Kernel, packet: Packet, frame: Frame): void {
  ignore(kernel, frame, IgnoreReason[kernel.process(packet.to) ? 'nobodyWaits' : 'noSuchProcess'])
  if (packet.carried?.wantsAck) refuseMove(kernel, packet)
}

/**
 * The Send that granted the packet's segment, if the process is still blocked in it. A Forward passes the grant on, so
 * a former receiver's delayed packet finds none once this kernel has heard of a later receiver.
 */
function waitingFor(process: Process, packet: Packet): Awaiting | null {
  const { awaiting } = process
  if (awaiting?.kind !== 'send' || awaiting.sequence !== packet.sequence) return null
  if (packet.hops < awaiting.hops || isFormerMover(packet, awaiting)) return null
  awaiting.mover = packet
  return awaiting
}

/** A host that has rebooted has forgotten its local Forwards, so its first receiver has the request again. */
function isFormerMover({ from, boot, hops }: Packet, { mover }: Awaiting): boolean {
  if (!mover || hops >= mover.hops) return false
  return logicalHostOf(from) !== logicalHostOf(mover.from) || boot <= mover.boot
}

// MoveTo, at the host of the blocked sender -------------------------------------------------------
function dataForSegment(kernel: Kernel, process: Process, packet: Packet, frame: Frame): void {
  const carried = packet.carried as Carried
  const awaiting = waitingFor(process, packet)
  const checked = kernel.options.grantCheck === 'on'
  const wanted = { right: 'write', start: carried.address, count: carried.total } as const
  const allowed = awaiting && !outsideGrant(awaiting.message?.grant ?? null, wanted)
  const place = process.memory.view(carried.address + carried.offset, carried.data.length)
  if (!place || (checked && !allowed)) return reject(kernel, packet, frame)
  if (process.arrivals?.get(packet.from)?.isAfter(packet.from, packet.boot, carried.move))
    return ignoreOld(kernel, frame)
  const arrival = arrivalOf(kernel, process, packet, carried)
  const took = arrival.take(carried.offset / SEGMENT_BYTES_MAX)
  if (took === 'new') {
    const { sim } = kernel
    place.set(carried.data)
    process.memory.touch(carried.address + carried.offset, carried.data.length)
    sim.emit(Kind.placed, frame.entity, carried.offset, carried.data.length)
    const at = carried.address + carried.offset
    sim.emit(Kind.segmentWritten, packet.exchange.entity, at, carried.data.length)
    if (arrival.complete) arrived(kernel, process, carried)
  } else notTaken(kernel, frame, took)
  if (awaiting) extendTimeout(kernel, awaiting)
  if (carried.wantsAck) acknowledge(kernel, packet, arrival)
}

function arrivalOf(kernel: Kernel, process: Process, packet: Packet, carried: Carried): Arrival {
  process.arrivals ??= new Map()
  const known = process.arrivals.get(packet.from)
  if (known?.is(packet.from, packet.boot, carried.move)) return known
  const { onError } = kernel.options
  const arrival = new Arrival(packet.from, packet.boot, carried.move, carried.total, onError)
  process.arrivals.set(packet.from, arrival)
  return arrival
}

function arrived(kernel: Kernel, process: Process, { entity, address, total }: Carried): void {
  const all = process.memory.view(address, total)
  if (all) emitContent(kernel, entity, ContentSide.destination, all)
}

function notTaken(kernel: Kernel, frame: Frame, took: 'duplicate' | 'out-of-order'): void {
  if (took === 'duplicate') kernel.sim.emit(Kind.duplicate, frame.entity, kernel.host)
  else ignore(kernel, frame, IgnoreReason.outOfOrder)
}

/** Reports the first missing packet. Under full retransmission, any gap makes that packet 0. */
function acknowledge(kernel: Kernel, packet: Packet, arrival: Arrival): void {
  const { bulk, onError } = kernel.options
  const carried = packet.carried as Carried
  if (bulk === 'blast' && onError === 'whole' && !arrival.complete) arrival.forget()
  transmit(kernel, {
    type: 'MOVE_ACK',
    sequence: packet.sequence,
    from: packet.to,
    to: packet.from,
    boundTo: packet.boot,
    message: null,
    carried: {
      move: carried.move,
      isFetch: carried.isFetch,
      offset: arrival.next,
      total: carried.total,
      address: carried.address,
      wantsAck: false,
      bitmap: arrival.bitmap(),
      data: NO_DATA,
      entity: carried.entity,
    },
    exchange: packet.exchange,
  })
}

// MoveFrom, at the host of the caller -------------------------------------------------------------
function dataForMove(
  kernel: Kernel,
  process: Process,
  move: Move,
  packet: Packet,
  frame: Frame,
): void {
  const carried = packet.carried as Carried
  const arrival = move.arrival as Arrival
  const took = arrival.take(carried.offset / SEGMENT_BYTES_MAX)
  if (took === 'new') {
    move.retries = 0
    const here = move.here + carried.offset
    process.memory.view(here, carried.data.length)?.set(carried.data)
    process.memory.touch(here, carried.data.length)
    kernel.sim.emit(Kind.placed, frame.entity, carried.offset, carried.data.length)
  } else notTaken(kernel, frame, took)
  if (carried.wantsAck) acknowledge(kernel, packet, arrival)
  if (arrival.complete) {
    const all = process.memory.view(move.here, move.count)
    if (all) emitContent(kernel, move.entity, ContentSide.destination, all)
    return finishMove(kernel, process, 'done')
  }
  move.timeout?.start()
  const left = carried.total - carried.offset - carried.data.length
  chargeOffPath(kernel, kernel.costs.afterMove, Math.min(left, SEGMENT_BYTES_MAX))
  if (carried.wantsAck || left > 0) return
  if (kernel.options.onError === 'whole') arrival.forget()
  requestData(kernel, process, move)
}

export function onMoveAck(kernel: Kernel, packet: Packet, frame: Frame): void {
  const { carried } = packet
  if (isStale(kernel, packet, frame)) return
  const process = kernel.process(packet.to)
  const move = process?.move?.over ? null : process?.move
  const train = carried?.isFetch ? process?.awaiting?.train : move?.train
  if (!carried || train?.load.move !== carried.move || train.load.to !== packet.from)
    return ignore(kernel, frame, IgnoreReason.nobodyWaits)
  train.onAck(carried.offset, carried.bitmap)
}

/** Serves a remote MoveFrom: the kernel sends the granted segment while its owner stays blocked. */
export function onMoveFrom(kernel: Kernel, packet: Packet, frame: Frame): void {
  const { carried } = packet
  if (!carried || isStale(kernel, packet, frame)) return
  const process = kernel.process(packet.to)
  if (!process || process.dead) return refuseMove(kernel, packet)
  if (process.frozen) return deferMove(kernel, packet, carried, frame)
  const awaiting = waitingFor(process, packet)
  const wanted = { right: 'read', start: carried.address, count: carried.total } as const
  const checked = kernel.options.grantCheck === 'on'
  const refused = checked && outsideGrant(awaiting?.message?.grant ?? null, wanted) !== null
  const bytes = process.memory.view(carried.address, carried.total)
  if (!awaiting || refused || !bytes) return refuseMove(kernel, packet)
  const { train } = awaiting
  const sameCaller = train?.load.to === packet.from && train.load.boundTo === packet.boot
  if (sameCaller && carried.move < train.load.move) return ignoreOld(kernel, frame)
  extendTimeout(kernel, awaiting)
  const sameMove = sameCaller && train.load.move === carried.move
  if (sameMove && train.running)
    return void kernel.sim.emit(Kind.duplicate, frame.entity, kernel.host)
  train?.stop()
  if (!sameMove) {
    const { entity } = packet.exchange
    kernel.sim.emit(Kind.segmentRead, entity, carried.address, carried.total)
    emitContent(kernel, carried.entity, ContentSide.source, bytes)
  }
  awaiting.train = trainBack(kernel, process, packet, carried)
  if (sameMove) awaiting.train.resume(carried.offset, carried.bitmap)
  else awaiting.train.start()
}

function trainBack(kernel: Kernel, process: Process, packet: Packet, carried: Carried): Train {
  return new Train({
    kernel,
    exchange: packet.exchange,
    entity: carried.entity,
    move: carried.move,
    isFetch: true,
    sequence: packet.sequence,
    hops: packet.hops,
    from: process.pid,
    to: packet.from,
    boundTo: packet.boot,
    total: carried.total,
    address: carried.address,
    bytes: (offset, count) =>
      process.memory.view(carried.address + offset, count) ?? new Uint8Array(count),
    acknowledged: false,
    after: kernel.costs.afterMoved,
    done: () => {},
  })
}
