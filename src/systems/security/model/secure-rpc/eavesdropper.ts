/** Eve has no keys. She hears every frame on the simulated cable, and can send any frame. */

import type { Arguments, Pid, Program } from '../../../../simulation/kernel/api.ts'
import { Because, Emit, GetTime, Listen, NEVER } from '../../../../simulation/kernel/api.ts'
import { hexOf } from '../../../rpc/records.ts'
import type { EAVESDROPPER_ARGS } from '../arguments.ts'
import { bytesOf, type Words } from '../toy-cipher.ts'
import {
  answer,
  callText,
  nextPacket,
  openBody,
  SECURE_FORMAT,
  type SecurePacket,
  sealAs,
  transmit,
} from './packets.ts'

/** She replays once the client has been silent for this long. */
const QUIET_NS = 500e6

export function* eavesdropper(args: Arguments<typeof EAVESDROPPER_ARGS>, self: Pid): Program {
  yield* Listen({ protocols: [SECURE_FORMAT.name], promiscuous: true })
  const attack = args.attack
  const about = { of: self, what: 'attack', number: 1 }
  let first: SecurePacket | null = null
  let ticket: Words | undefined
  for (;;) {
    const packet: SecurePacket | null = yield* nextPacket(
      args.server,
      first ? (yield* GetTime()) + QUIET_NS : NEVER,
    )
    if (!packet) break
    if (packet.type === 'RESPONSE' && packet.conversation === first?.conversation)
      ticket = packet.ticket
    if (packet.type !== 'CALL') continue
    const clear = openBody(packet, null)
    yield* Emit('overheard', {
      message: clear ? callText(clear) : hexOf(bytesOf(packet.body.slice(-1))),
    })
    if (clear && !first)
      yield* Because('reads the call', 'every machine on the cable can read an unencrypted packet')
    if (!first && attack === 'impersonate') {
      yield* Emit('attackTried', { attempt: 1, attack })
      yield* Because('answers in the server’s name', 'the cable does not check who sends a packet')
      yield* answer({ ...packet, about }, 'RESULT', sealAs('RESULT', null, [clear?.[0] ?? 1, 0]))
    }
    first ??= packet
  }
  if (!first || (attack !== 'replay' && attack !== 'tamper')) return
  // One bit of the sequence number, and one of the amount.
  const body = first.body.map((word, i) =>
    attack === 'tamper' && i >= 2 ? (word ^ 0x100) >>> 0 : word,
  )
  yield* Emit('attackTried', { attempt: 1, attack })
  const act = attack === 'tamper' ? 'alters a call' : 'replays a call'
  yield* Because(act, 'any machine on the cable can record packets and send its own')
  const call = { ...first, body, about }
  yield* transmit(call)
  const challenge = yield* nextPacket(first.source)
  if (challenge?.type !== 'CHALLENGE') return
  // She has overheard the ticket, but cannot encrypt the nonce.
  const [nonce = 0] = challenge.body
  const [sequence = 1] = openBody(call, null) ?? []
  yield* answer(challenge, 'RESPONSE', sealAs('RESPONSE', null, [nonce, sequence]), ticket)
}
