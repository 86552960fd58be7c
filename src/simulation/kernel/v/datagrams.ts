/**
 * Datagrams are one-way packets for protocols that do their own sequencing, acknowledgement and retransmission. The
 * kernel fragments and reassembles long ones, and drops a datagram if any fragment is lost.
 */
import type { Outcome } from '../../engine/program.ts'
import { NO_EVENT } from '../../engine/simulation.ts'
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { type DatagramType, IgnoreReason, Kind } from '../../trace/kinds.ts'
import type { RecordIndex } from '../../trace/record.ts'
import { costOf, SEGMENT_BYTES_MAX } from '../costs/costs.ts'
import { membersOf } from '../groups/groups.ts'
import type { Kernel } from '../kernel.ts'
import { isGroup, type Pid } from '../process/pid.ts'
import type { Process } from '../process/process.ts'
import { resume, switchTo, wake } from '../process/run-process.ts'
import type { LogCall, ReceiveDatagramCall, Taken, TransmitCall } from './datagram-calls.ts'
import { type About, exchangeOf } from './exchange-names.ts'
import type { Packet } from './packets.ts'
import { transmit } from './transmit.ts'

export interface Datagram {
  readonly type: DatagramType
  /** The protocol’s header fields, 4 bytes each on the wire. */
  readonly words: readonly number[]
  readonly text: string
  /** The size of further payload whose content is not modelled. */
  readonly filler: number
  readonly about: About
}
export interface Delivered {
  readonly from: Pid
  readonly content: Datagram
}
/** A datagram that waits for its process, with the record of its arrival. */
export interface Queued {
  readonly delivered: Delivered
  readonly arrival: RecordIndex
}
/** The fragments received of a sender's latest datagram. */
export interface Reassembly {
  readonly sequence: number
  readonly fragments: Set<number>
}

export function datagramBytes({ words, text, filler }: Datagram): number {
  return 4 * words.length + text.length + filler
}

// Out ------------------------------------------------------------------------------------------------
interface Sending {
  readonly kernel: Kernel
  readonly process: Process
  readonly call: TransmitCall['args']
}

export function transmitDatagram(
  kernel: Kernel,
  process: Process,
  call: TransmitCall['args'],
): undefined {
  const { send } = kernel.costs
  kernel.cpu.kernel(costOf(send), 'Transmit', trapped, { kernel, process, call })
}

function trapped({ kernel, process, call }: Sending): void {
  if (process.dead) return
  const { to, datagram } = call
  const { type, about } = datagram
  const sequence = ++process.transmitted
  const frames = Math.max(1, Math.ceil(datagramBytes(datagram) / SEGMENT_BYTES_MAX))
  const exchange = exchangeOf(kernel, about)
  const local = isGroup(to) ? membersOf(kernel, to) : [kernel.process(to)]
  for (const member of local)
    if (member && member !== process && (isGroup(to) || kernel.isLocal(to)))
      arrived(kernel, member, { from: process.pid, content: datagram })
  const whole = datagramBytes(datagram)
  for (let i = 0; i < frames && (isGroup(to) || !kernel.isLocal(to)); i++) {
    const bytes = Math.min(SEGMENT_BYTES_MAX, whole - i * SEGMENT_BYTES_MAX)
    const argument = i * 0x10000 + frames
    const part = { datagram, bytes }
    const from = process.pid
    transmit(kernel, { type, sequence, from, to, argument, message: null, part, exchange })
  }
  resume(kernel, process, undefined)
}

// In -------------------------------------------------------------------------------------------------
export function onDatagram(kernel: Kernel, packet: Packet, frame: Frame): void {
  const { to, from, part } = packet
  const process = kernel.process(to)
  const receivers = isGroup(to) ? membersOf(kernel, to) : process ? [process] : []
  const why = isGroup(to) ? IgnoreReason.noMember : IgnoreReason.noSuchProcess
  if (receivers.length === 0)
    return void kernel.sim.emit(Kind.ignored, frame.entity, kernel.host, why)
  if (!part || !isWhole(kernel, packet)) return
  const { cause } = kernel.sim
  for (const receiver of receivers) {
    kernel.sim.cause = cause
    arrived(kernel, receiver, { from, content: part.datagram })
  }
}

function isWhole(kernel: Kernel, { from, sequence, argument }: Packet): boolean {
  const frames = argument % 0x10000
  if (frames === 1) return true
  const known = kernel.reassemblies.get(from)
  const now = known?.sequence === sequence ? known : { sequence, fragments: new Set<number>() }
  kernel.reassemblies.set(from, now)
  const before = now.fragments.size
  now.fragments.add(argument)
  return now.fragments.size === frames && before < frames
}

/** The capacity of a process's datagram queue (a design choice). */
const WAITING_MAX = 64

function arrived(kernel: Kernel, process: Process, delivered: Delivered): void {
  if (process.dead) return
  if (!process.takesDatagram) {
    const { network, droppedDatagrams: dropped } = kernel
    if (network.isLossless || process.datagrams.length < WAITING_MAX)
      process.datagrams.push({ delivered, arrival: kernel.sim.cause })
    else dropped.set(process.entity, (dropped.get(process.entity) ?? 0) + 1)
    return
  }
  kernel.sim.cancel(process.wakeUp)
  process.wakeUp = NO_EVENT
  process.takesDatagram = false
  process.become('ready')
  hand(kernel, process, delivered)
}

export function receiveDatagram(
  kernel: Kernel,
  process: Process,
  { timeoutNs }: ReceiveDatagramCall['args'],
): Outcome {
  const first = process.datagrams.shift()
  if (!first && timeoutNs <= 0) return { result: { datagram: null, time: kernel.sim.now } }
  const began = process.become('receiving')
  if (first) {
    // What the process does next answers this datagram, and not the one that it has just handled.
    kernel.sim.follow(first.arrival)
    process.become('ready')
    hand(kernel, process, first.delivered)
    return undefined
  }
  process.takesDatagram = true
  if (timeoutNs < Number.POSITIVE_INFINITY)
    process.wakeUp = kernel.sim.after(Math.ceil(timeoutNs), timedOut, { kernel, process, began })
  return undefined
}

interface Waiting {
  readonly kernel: Kernel
  readonly process: Process
  /** The record of the state change that began the wait. */
  readonly began: RecordIndex
}

/** The start of the wait is recorded as the reason for what follows a timeout. */
function timedOut({ kernel, process, began }: Waiting): void {
  if (process.dead || !process.takesDatagram) return
  process.takesDatagram = false
  kernel.sim.follow(process.become('ready', began))
  const nothing: Taken = { datagram: null, time: kernel.sim.now }
  wake(kernel, process, nothing)
}

/** Charges a copy and a context switch, as Receive does. */
function hand(kernel: Kernel, process: Process, delivered: Delivered): void {
  const { copyMessage } = kernel.costs
  kernel.cpu.kernel(costOf(copyMessage), copyMessage.name, () => {}, undefined)
  switchTo(kernel, process, () => {
    process.become('running')
    const taken: Taken = { datagram: delivered, time: kernel.sim.now }
    resume(kernel, process, taken)
  })
}

// Trace output ---------------------------------------------------------------------------------------
export function log(kernel: Kernel, process: Process, { place, text }: LogCall['args']): Outcome {
  kernel.sim.emit(Kind.logged, process.entity, place, kernel.sim.string(text))
  return { result: undefined }
}
