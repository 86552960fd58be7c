import type { Arguments, Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  GetTime,
  hashText,
  Listen,
  NEVER,
  Random,
} from '../../../../simulation/kernel/api.ts'
import type { SECURE_CLIENT_ARGS } from '../arguments.ts'
import type { Words } from '../toy-cipher.ts'
import {
  answer,
  callText,
  keyInUse,
  nextPacket,
  openBody,
  recordKey,
  reject,
  resultText,
  SECURE_FORMAT,
  type SecurePacket,
  sealAs,
  transmit,
  whyAccepted,
} from './packets.ts'

const RETRANSMIT_NS = 100e6
const ATTEMPTS_MAX = 6
const THINK_NS = 10e6
const AMOUNT = 10

const FAILURES = {
  'no key': 'no key has come from the authentication service',
  'no answer': 'no valid result has come after its last retransmission',
  'server restarted':
    'a second challenge shows that the server restarted, perhaps after executing the call',
}
type Outcome = 'ok' | keyof typeof FAILURES

interface Conversation {
  readonly id: number
  readonly key: number | null
  readonly ticket: Words
  /** The one challenge that it has answered. */
  nonce?: number
}

/** Retransmits until `handle` returns something. */
function* exchange<T>(
  args: Arguments<typeof SECURE_CLIENT_ARGS>,
  request: SecurePacket,
  handle: (packet: SecurePacket) => Step<T | null>,
): Step<T | null> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    if (attempt > 0) yield* Because(`resends ${request.type}`, 'no valid answer has come in time')
    yield* transmit(request)
    const deadline = args.timer ? (yield* GetTime()) + RETRANSMIT_NS : NEVER
    for (;;) {
      const packet = yield* nextPacket(request.source, deadline)
      if (!packet) break
      const outcome = packet.conversation === request.conversation ? yield* handle(packet) : null
      if (outcome !== null) return outcome
    }
  }
  return null
}

function* getKey(
  args: Arguments<typeof SECURE_CLIENT_ARGS>,
  self: Pid,
  number: number,
): Step<Conversation | null> {
  const id = yield* Random(0x7fffffff)
  const server = args.server
  const request: SecurePacket = {
    type: 'GET-KEY',
    source: self,
    destination: args.authority,
    conversation: id,
    body: [server],
    about: { of: self, what: 'key', number },
  }
  return yield* exchange(args, request, function* (packet) {
    const [echoed, peer, key = 0, ...ticket] = openBody(packet, hashText(args.secret, 0)) ?? []
    if (echoed !== id || peer !== server) return yield* reject(packet, 'bad checksum')
    yield* recordKey(id, key)
    return { id, key: keyInUse(args, key), ticket }
  })
}

function* call(
  args: Arguments<typeof SECURE_CLIENT_ARGS>,
  self: Pid,
  conversation: Conversation,
  sequence: number,
): Step<Outcome | null> {
  const { id, key, ticket } = conversation
  yield* Emit('secureAuthored', { conversation: id, message: callText([sequence, AMOUNT]) })
  const request: SecurePacket = {
    type: 'CALL',
    source: self,
    destination: args.server,
    conversation: id,
    body: sealAs('CALL', key, [sequence, AMOUNT]),
    ticket: args.challenge ? [] : ticket,
    about: { of: self, what: 'call', number: sequence },
  }
  return yield* exchange<Outcome>(args, request, function* (packet) {
    if (packet.type === 'CHALLENGE') {
      const [nonce = 0] = packet.body
      conversation.nonce ??= nonce
      // A second nonce means that the server rebooted, perhaps after executing this call.
      if (nonce !== conversation.nonce) return 'server restarted'
      yield* answer(packet, 'RESPONSE', sealAs('RESPONSE', key, [nonce, sequence]), ticket)
    }
    if (packet.type !== 'RESULT') return null
    const result = openBody(packet, key)
    if (result?.[0] !== sequence)
      return yield* reject(packet, result ? 'old result' : 'bad checksum')
    yield* Emit('secureAccepted', { conversation: id, message: resultText(result) })
    yield* Because('accepts a result', whyAccepted(key)).concludes()
    return 'ok'
  })
}

function* idle(self: Pid, nanos: number): Step {
  const deadline = (yield* GetTime()) + nanos
  for (
    let packet = yield* nextPacket(self, deadline);
    packet;
    packet = yield* nextPacket(self, deadline)
  )
    if (packet.type === 'CHALLENGE') yield* reject(packet, 'no such call')
}

export function* client(args: Arguments<typeof SECURE_CLIENT_ARGS>, self: Pid): Program {
  yield* Listen({ protocols: [SECURE_FORMAT.name] })
  let conversation: Conversation | null = null
  for (let n = 1; n <= args.calls; n++) {
    yield* Emit('rpcBegun', { call: n, procedure: `call ${n}` })
    conversation ??= yield* getKey(args, self, n)
    const outcome: Outcome = conversation
      ? ((yield* call(args, self, conversation, n)) ?? 'no answer')
      : 'no key'
    if (outcome !== 'ok') conversation = null
    yield* Emit('rpcEnded', { call: n, outcome })
    if (outcome !== 'ok') yield* Because(`abandons call ${n}`, FAILURES[outcome]).concludes()
    yield* idle(self, THINK_NS)
  }
  yield* idle(self, NEVER)
}
