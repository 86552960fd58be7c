/** The two ends of a transfer. Neither service retransmits. */

import type { Arguments, Pid, Program, ReceivedFrame } from '../../../simulation/kernel/api.ts'
import {
  arg,
  BadInput,
  Because,
  defineProgram,
  Emit,
  Interfaces,
  Listen,
  ReceiveFrame,
} from '../../../simulation/kernel/api.ts'
import { SENDS_RESET } from './circuit-table.ts'
import { control, PROTOCOLS, sendCall, unpack } from './encapsulation.ts'
import { ADDRESS_MAX, PUP_DATA_MAX } from './pup.ts'
import { SEQUENCES, send, senderOperations, type Transfer } from './sender.ts'

function* receive(self: Pid, ignores: 'nothing' | 'socket' | 'gaps'): Program {
  const interfaces = yield* Interfaces()
  /** The next sequence number of each circuit; null once it has ended. */
  const circuits = new Map<string, number | null>()
  yield* Listen({ protocols: PROTOCOLS })
  for (;;) {
    const { from, pup, call, about } = unpack((yield* ReceiveFrame()) as ReceivedFrame, interfaces)
    if (pup && pup.to.socket !== self && ignores !== 'socket') continue
    if (!call) {
      if (pup) yield* Emit('pupDelivered', { recipient: self, bytes: pup.data.length }, about)
      continue
    }
    const key = `${from.host} ${call.label}`
    const expected = circuits.get(key)
    if (call.type === 'SETUP' && expected === undefined) {
      circuits.set(key, 1)
      yield* sendCall(from, control('ACCEPT', call.label), about)
    } else if (call.type === 'CLEAR') circuits.set(key, null)
    if (call.type !== 'DATA' || call.sequence < (expected ?? 0)) continue
    if (call.sequence === expected || ignores === 'gaps') {
      circuits.set(key, (call.sequence + 1) % SEQUENCES)
      yield* Emit('pupDelivered', { recipient: self, bytes: call.data.length }, about)
    } else {
      circuits.set(key, null)
      yield* Emit(
        'pupDiscarded',
        { node: self, reason: expected ? 'out of order' : 'no circuit' },
        about,
      )
      yield* Because(
        'discards the packet',
        expected
          ? 'an earlier packet of the circuit is missing'
          : 'it has no circuit with that label',
      )
      yield* Because(...SENDS_RESET)
      yield* sendCall(from, control('RESET', call.label), about)
    }
  }
}

const SENDER_ARGS = {
  service: arg.oneOf(['datagram', 'circuit'], 'the network service', 'datagram'),
  receiver: arg.process('the destination; its process id is its socket'),
  toNetwork: arg.whole(1, ADDRESS_MAX, 'the destination network'),
  toHost: arg.whole(1, ADDRESS_MAX, 'the destination host: its position in the document, from 1'),
  network: arg.whole(1, ADDRESS_MAX, 'its own network'),
  gateway: arg.whole(1, ADDRESS_MAX, 'the host number of its default gateway'),
  messages: arg.number('messages of 532 bytes, one per second', 1),
  packetBytes: arg.number('data bytes per packet', PUP_DATA_MAX),
  byHand: arg.BY_HAND,
}

function transferOf(args: Arguments<typeof SENDER_ARGS>): Transfer {
  const packetBytes = Math.floor(args.packetBytes)
  if (packetBytes < 1) throw new BadInput('“packetBytes” must be at least 1.', 'pup-sender')
  const to = { network: args.toNetwork, host: args.toHost, socket: args.receiver }
  return { ...args, isCircuit: args.service === 'circuit', to, packetBytes }
}

export const pupSender = defineProgram({
  name: 'pup-sender',
  args: SENDER_ARGS,
  create: (args, self) => send(self, transferOf(args)),
  operations: (args) => senderOperations(transferOf(args)),
})

export const pupReceiver = defineProgram({
  name: 'pup-receiver',
  args: {
    ignores: arg.oneOf(
      ['nothing', 'socket', 'gaps'],
      'a check to omit, for mutation tests',
      'nothing',
    ),
  },
  create: (args, self) => receive(self, args.ignores),
})
