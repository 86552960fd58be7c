/** The sending end of a transfer, for the lesson's workload and for the user's operations. */
import type { InterfaceInfo, Operations, Pid, Step } from '../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  GetTime,
  Interfaces,
  Listen,
  Note,
  offer,
  Random,
  ReceiveFrame,
  StableMemory,
} from '../../../simulation/kernel/api.ts'
import {
  control,
  type Hop,
  hostNumber,
  LABELS,
  NO_DATA,
  PROTOCOLS,
  sendCall,
  sendPup,
  unpack,
} from './encapsulation.ts'
import { encodePup, type Port, PUP_DATA_MAX, type Pup, PupType } from './pup.ts'

const INTERVAL_NS = 1e9
const SETUP_TIMEOUT_NS = 4e9
export const SEQUENCES = 0x10000

export interface Transfer {
  readonly byHand: boolean
  readonly isCircuit: boolean
  readonly to: Port
  readonly network: number
  readonly gateway: number
  readonly messages: number
  readonly packetBytes: number
}

/** The first of the wanted packets for this circuit, or null at `endNs`. */
function* awaitSignal(
  label: number,
  wanted: readonly string[],
  endNs: number,
): Step<string | null> {
  for (;;) {
    const received = yield* ReceiveFrame(endNs - (yield* GetTime()))
    if (!received) return null
    const { call } = unpack(received, yield* Interfaces())
    if (call?.label === label && wanted.includes(call.type)) return call.type
  }
}

/** How many of each a sender has begun. They name the next ones in the trace. */
type Counts = Record<'messages' | 'packets' | 'circuits', number>
const newCounts = (): Counts => ({ messages: 0, packets: 0, circuits: 0 })

interface Circuit {
  readonly label: number
  sent: number
}

class Sender {
  private readonly self: Pid
  private readonly packetBytes: number
  private readonly counts: Counts
  private readonly hop: Hop
  private readonly header: Pup

  constructor(self: Pid, transfer: Transfer, interfaces: readonly InterfaceInfo[], counts: Counts) {
    const { to, network, gateway, packetBytes } = transfer
    const on = interfaces[0] as InterfaceInfo
    const from = { network, host: hostNumber(on.address), socket: self }
    this.self = self
    this.packetBytes = packetBytes
    this.counts = counts
    this.hop = { on, host: gateway }
    this.header = { type: PupType.DATA, hops: 0, id: 0, to, from, data: NO_DATA }
  }

  *signal(type: 'SETUP' | 'CLEAR', label: number): Step {
    const data = type === 'SETUP' ? encodePup(this.header) : NO_DATA
    const about = { of: this.self, what: 'circuit', number: this.counts.circuits }
    yield* sendCall(this.hop, { ...control(type, label), data }, about)
  }

  *connect(label: number): Step<Circuit | null> {
    this.counts.circuits++
    yield* Emit('circuitCall', { label, state: 'calling' })
    yield* this.signal('SETUP', label)
    const answer = yield* awaitSignal(
      label,
      ['ACCEPT', 'RESET'],
      (yield* GetTime()) + SETUP_TIMEOUT_NS,
    )
    yield* Emit('circuitCall', { label, state: answer === 'ACCEPT' ? 'connected' : 'broken' })
    if (answer === 'ACCEPT') return { label, sent: 0 }
    yield* Because(
      'sends no data',
      `its request for a circuit ${answer ? 'is refused' : 'gets no answer in time'}`,
    )
    yield* this.signal('CLEAR', label)
    return null
  }

  *beginMessage(): Step {
    const packets = Math.ceil(PUP_DATA_MAX / this.packetBytes)
    yield* Emit('pupMessage', { message: ++this.counts.messages, packets })
  }

  /** Without a circuit, the message's packets are datagrams. */
  *sendPackets(circuit: Circuit | null): Step {
    const { self, packetBytes, counts, hop, header } = this
    for (let rest = PUP_DATA_MAX; rest > 0; rest -= packetBytes) {
      const id = ++counts.packets
      const data = new Uint8Array(Math.min(rest, packetBytes)).fill(counts.messages)
      const about = { of: self, what: 'data', number: id }
      yield* Emit('pupSent', { recipient: header.to.socket as Pid, bytes: data.length }, about)
      if (circuit) {
        const sequence = ++circuit.sent % SEQUENCES
        yield* sendCall(hop, { type: 'DATA', label: circuit.label, sequence, data }, about)
      } else yield* sendPup(hop, { ...header, id, data }, about)
    }
  }
}

export function* send(self: Pid, transfer: Transfer): Step {
  if (transfer.byHand) return
  const sender = new Sender(self, transfer, yield* Interfaces(), newCounts())
  const label = yield* Random(LABELS)
  yield* Listen({ protocols: PROTOCOLS })
  const circuit = transfer.isCircuit ? yield* sender.connect(label) : null
  if (transfer.isCircuit && !circuit) return
  for (let number = 1; number <= transfer.messages; number++) {
    const nextNs = (yield* GetTime()) + INTERVAL_NS
    yield* sender.beginMessage()
    yield* sender.sendPackets(circuit)
    if (yield* awaitSignal(label, ['RESET'], nextNs)) {
      yield* Emit('circuitCall', { label, state: 'broken' })
      yield* Because('stops sending', 'RESET has ended its circuit')
      return
    }
  }
  if (!circuit) return
  yield* sender.signal('CLEAR', label)
  yield* Emit('circuitCall', { label, state: 'cleared' })
}

/** Keeps the user's circuit from one message to the next, unless a RESET has come meanwhile. */
function* usableCircuit(
  sender: Sender,
  last: Circuit | null,
  isReset: boolean,
): Step<Circuit | null> {
  if (!last) yield* Because('sets up a circuit', 'every gateway on the path needs a label first')
  else if (isReset) yield* Because('sets up a new circuit', 'RESET has ended the last one')
  else {
    yield* Because('uses its circuit again', 'it has received no RESET')
    return last
  }
  return yield* sender.connect(yield* Random(LABELS))
}

export const senderOperations = (transfer: Transfer): Operations => ({
  offers: [
    offer('datagram', 'Send a datagram'),
    // A workload of datagrams may have a second socket at the receiver, which would reset every circuit.
    ...(transfer.byHand || transfer.isCircuit ? [offer('circuit', 'Send on a circuit')] : []),
  ],
  isDescribed: true,
  start(self) {
    let circuit: Circuit | null = null
    return function* ({ name }) {
      const sender = new Sender(self, transfer, yield* Interfaces(), yield* StableMemory(newCounts))
      yield* Listen({ protocols: PROTOCOLS })
      const isReset =
        name === 'circuit' && !!circuit && !!(yield* awaitSignal(circuit.label, ['RESET'], 0))
      yield* Note(name)
      yield* sender.beginMessage()
      if (name === 'datagram') yield* sender.sendPackets(null)
      else {
        circuit = yield* usableCircuit(sender, circuit, isReset)
        if (circuit) yield* sender.sendPackets(circuit)
      }
      return undefined
    }
  },
})
