/** A gateway's virtual circuits. Each hop has its own label, chosen by the end nearer the caller. */
import {
  type About,
  Because,
  Emit,
  type Pid,
  Random,
  type Step,
} from '../../../simulation/kernel/api.ts'
import {
  type CallPacket,
  control,
  type Hop,
  type Incoming,
  LABELS,
  sendCall,
} from './encapsulation.ts'
import { encodePup, type Pup } from './pup.ts'

interface Leg extends Hop {
  readonly label: number
}
interface Entry {
  readonly caller: Leg
  readonly callee: Leg
  readonly about: About
}

export const SENDS_RESET = [
  'sends RESET towards the caller',
  'it cannot accept the circuit’s data, and only the caller can set up another',
] as const

export class CircuitTable {
  private entries: readonly Entry[] = []
  private readonly self: Pid

  constructor(self: Pid) {
    this.self = self
  }

  get isEmpty(): boolean {
    return this.entries.length === 0
  }

  private find(side: 'caller' | 'callee', { on, host }: Hop, label: number): Entry | undefined {
    return this.entries.find(
      ({ [side]: leg }) => leg.on === on && leg.host === host && leg.label === label,
    )
  }

  *setUp({ from, about }: Incoming, call: CallPacket, pup: Pup, next: Hop | null): Step {
    if (!next) {
      yield* Because(
        'refuses the circuit',
        'it has no route to the destination within the hop limit',
      )
      return yield* sendCall(from, control('RESET', call.label), about)
    }
    if (this.find('caller', from, call.label)) return
    // Random, so that a rebooted gateway is unlikely to reuse a label that its neighbour still holds.
    let label = yield* Random(LABELS)
    while (this.find('callee', next, label)) label = (label + 1) % LABELS
    yield* this.store([
      ...this.entries,
      { caller: { ...from, label: call.label }, callee: { ...next, label }, about },
    ])
    yield* sendCall(next, { ...call, label, data: encodePup(pup) }, about)
  }

  *forward({ from, about }: Incoming, call: CallPacket): Step {
    const { type, label } = call
    const isOutbound = type === 'DATA' || type === 'CLEAR'
    const entry = this.find(isOutbound ? 'caller' : 'callee', from, label)
    if (!entry) {
      if (type !== 'DATA') return
      yield* Emit('pupDiscarded', { node: this.self, reason: 'no circuit' }, about)
      yield* Because('discards the packet', 'it has no circuit with that label', 'no circuit')
      yield* Because(...SENDS_RESET)
      return yield* sendCall(from, control('RESET', label), about)
    }
    if (type === 'DATA') yield* Emit('pupForwarded', { gateway: this.self, hops: 0 }, about)
    else if (type !== 'ACCEPT') yield* this.store(this.entries.filter((each) => each !== entry))
    const next = isOutbound ? entry.callee : entry.caller
    yield* sendCall(next, { ...call, label: next.label }, about)
  }

  *lineFailed(number: number): Step {
    for (const entry of this.entries) {
      const { caller, callee, about } = entry
      if (callee.on.number === number) {
        yield* Because('sends RESET towards the caller', 'the circuit leaves by the silent line')
        yield* sendCall(caller, control('RESET', caller.label), about)
      } else if (caller.on.number === number) {
        yield* Because('sends CLEAR towards the receiver', 'the circuit arrives by the silent line')
        yield* sendCall(callee, control('CLEAR', callee.label), about)
      } else continue
      yield* this.store(this.entries.filter((each) => each !== entry))
    }
  }

  private *store(entries: readonly Entry[]): Step {
    this.entries = entries
    yield* Emit('circuitEntries', { circuits: entries.length })
  }
}
