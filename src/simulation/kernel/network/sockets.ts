/** Handlers of the frame system calls. Each listening process has one socket. */
import type { Outcome } from '../../engine/program.ts'
import type { Frame } from '../../hardware/ethernet/frame.ts'
import type { NetDevice } from '../../hardware/network/net-device.ts'
import { Kind } from '../../trace/kinds.ts'
import type { RecordIndex } from '../../trace/record.ts'
import { handle, type SystemCallEntry } from '../extension.ts'
import type { Kernel } from '../kernel.ts'
import type { Process } from '../process/process.ts'
import { blockOn, fail, resume, wake } from '../process/run-process.ts'
import { Exchange } from '../v/exchange.ts'
import { exchangeOf } from '../v/exchange-names.ts'
import {
  type FrameFilter,
  type InterfaceInfo,
  InterfacesCall,
  ListenCall,
  type ReceivedFrame,
  ReceiveFrameCall,
  RelayFrameCall,
  SendFrameCall,
} from './frame-calls.ts'
import { type AnyPacket, protocolOf, type SendFrameResult, sendFrame } from './frames.ts'

export interface Socket {
  filter: FrameFilter
  waiting: boolean
  readonly queue: { readonly received: ReceivedFrame; readonly cause: RecordIndex }[]
}

const QUEUE_MAX = 64

export const FRAME_CALLS: readonly SystemCallEntry[] = [
  handle(InterfacesCall, (kernel) => ({ result: kernel.machine.devices.map(describe) })),
  handle(ListenCall, listen),
  handle(ReceiveFrameCall, receive),
  handle(SendFrameCall, send),
  handle(RelayFrameCall, relay),
]

function describe({ number, address, queued, channel }: NetDevice): InterfaceInfo {
  const { name: network, kind, payloadMaxBytes } = channel
  const { broadcast, bitNs } = channel.preset
  return { number, network, kind, address, broadcast, bitNs, payloadMaxBytes, queued }
}

function deviceOrFail(kernel: Kernel, process: Process, number: number): NetDevice | undefined {
  return (
    kernel.machine.devices[number - 1] ??
    fail(kernel, process, `${kernel.name} has no interface ${number}.`)
  )
}

function listen(kernel: Kernel, process: Process, { filter }: ListenCall['args']): Outcome {
  if (filter.interfaces?.some((number) => !deviceOrFail(kernel, process, number))) return undefined
  const socket = kernel.sockets.get(process)
  if (socket) socket.filter = filter
  else {
    kernel.sockets.set(process, { filter, waiting: false, queue: [] })
    process.onExit.push(() => {
      kernel.sockets.delete(process)
      updateFilters(kernel)
    })
  }
  updateFilters(kernel)
  return { result: undefined }
}

function covers({ interfaces }: FrameFilter, device: NetDevice): boolean {
  return interfaces?.includes(device.number) ?? true
}

function updateFilters({ machine, sockets, config }: Kernel): void {
  for (const device of machine.devices) {
    const wanted = [...sockets.values()].some(
      ({ filter }) => filter.promiscuous && covers(filter, device),
    )
    device.listenToAll(wanted || config.promiscuous)
  }
}

/** Gives the frame to every matching socket; false if there is none. */
export function offerToSockets(kernel: Kernel, frame: Frame, device: NetDevice): boolean {
  const { sim } = kernel
  const { cause } = sim
  const packet = frame.packet as AnyPacket
  const protocol = protocolOf(frame)
  const payload = 'userPayload' in packet ? packet.userPayload : packet
  const received = { interface: device.number, protocol, type: packet.type, payload, frame }
  const addressed = device.channel.kind === 'line' || device.isAddressedBy(frame.to)
  let taken = false
  for (const [process, socket] of kernel.sockets) {
    const { filter, queue } = socket
    if (!covers(filter, device) || !(addressed || filter.promiscuous)) continue
    if (filter.protocols && !filter.protocols.includes(protocol)) continue
    taken = true
    if (socket.waiting) {
      socket.waiting = false
      sim.cancel(process.wakeUp)
      wake(kernel, process, received)
    } else if (queue.length < (filter.queueMax ?? QUEUE_MAX)) queue.push({ received, cause })
    else sim.emit(Kind.frameDropped, frame.entity, kernel.host, sim.string('receive queue full'))
    sim.cause = cause
  }
  return taken
}

function receive(
  kernel: Kernel,
  process: Process,
  { timeoutNs }: ReceiveFrameCall['args'],
): Outcome {
  const { sim } = kernel
  const socket = kernel.sockets.get(process)
  if (!socket) return fail(kernel, process, 'Call Listen before ReceiveFrame.')
  const first = socket.queue.shift()
  if (first) {
    sim.follow(first.cause)
    return { result: first.received }
  }
  if (timeoutNs <= 0) return { result: null }
  socket.waiting = true
  blockOn(kernel, process, 'a frame')
  const timedOut = (): void => {
    socket.waiting = false
    wake(kernel, process, null)
  }
  if (Number.isFinite(timeoutNs))
    process.wakeUp = sim.after(Math.ceil(timeoutNs), timedOut, undefined)
  return undefined
}

function send(kernel: Kernel, process: Process, { on, frame }: SendFrameCall['args']): undefined {
  const device = deviceOrFail(kernel, process, on)
  if (!device) return
  const { type, payload, about, wait, ...rest } = frame
  const exchange = about
    ? exchangeOf(kernel, about)
    : new Exchange(kernel.sim, process.entity, 'packet', ++process.transmitted)
  const handedOver = (result: SendFrameResult): void => {
    if (process.dead) return
    if (wait && result === 'queued') blockOn(kernel, process, `interface ${on}`)
    else resume(kernel, process, result)
  }
  const waiting = wait ? { left: () => wake(kernel, process, 'queued') } : {}
  sendFrame(
    kernel,
    { ...rest, ...waiting, packet: { type, exchange, userPayload: payload }, handedOver },
    device,
  )
}

function relay(
  kernel: Kernel,
  process: Process,
  { on, received, options }: RelayFrameCall['args'],
): undefined {
  const device = deviceOrFail(kernel, process, on)
  if (!device) return
  const { frame, protocol } = received
  const { payload, ...overrides } = options
  const arrivedOn = kernel.machine.devices[received.interface - 1]?.channel
  const to = frame.to === arrivedOn?.preset.broadcast ? device.channel.preset.broadcast : frame.to
  const packet = withPayload(frame.packet as AnyPacket, payload)
  const handedOver = (result: SendFrameResult): void => resume(kernel, process, result)
  sendFrame(
    kernel,
    {
      to,
      from: frame.from,
      ...overrides,
      protocol,
      packet,
      bytes: frame.payloadBytes,
      relays: frame,
      handedOver,
    },
    device,
  )
}

function withPayload(packet: AnyPacket, payload: unknown): AnyPacket {
  if (payload === undefined) return packet
  return {
    ...packet,
    ...('userPayload' in packet ? { userPayload: payload } : (payload as object)),
  }
}
