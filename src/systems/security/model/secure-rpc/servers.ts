/** The authentication service, and the server that executes payments. */

import type { Arguments, Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Compute,
  Emit,
  hashText,
  IfLost,
  Listen,
  Random,
} from '../../../../simulation/kernel/api.ts'
import type { KEY_AUTHORITY_ARGS, SECURE_SERVER_ARGS } from '../arguments.ts'
import { seal, unseal, type Words } from '../toy-cipher.ts'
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
  whyAccepted,
} from './packets.ts'

const SERVICE_NS = 2e6

export function* authority(args: Arguments<typeof KEY_AUTHORITY_ARGS>, self: Pid): Program {
  yield* Listen({ protocols: [SECURE_FORMAT.name] })
  const [client, server] = [args.client, args.server]
  const clientKey = args.sealKeys ? hashText(args.clientSecret, 0) : null
  for (let packet = yield* nextPacket(self); packet; packet = yield* nextPacket(self)) {
    const { type, source, conversation, body } = packet
    if (type !== 'GET-KEY' || source !== client || body[0] !== server) continue
    const key = yield* Random(0xffffffff)
    yield* recordKey(conversation, key)
    const ticket = seal(hashText(args.serverSecret, 0), [key, client, conversation])
    yield* answer(packet, 'KEY', sealAs('KEY', clientKey, [conversation, server, key, ...ticket]))
  }
}

interface Conversation {
  readonly key: number | null
  last: number
  result: Words | null
}

class Server {
  private readonly args: Arguments<typeof SECURE_SERVER_ARGS>
  private readonly conversations = new Map<number, Conversation>()
  private readonly challenges = new Map<
    number,
    { readonly nonce: number; readonly call: SecurePacket }
  >()

  constructor(args: Arguments<typeof SECURE_SERVER_ARGS>) {
    this.args = args
  }

  *onCall(call: SecurePacket): Step<unknown> {
    const known = this.conversations.get(call.conversation)
    if (known) return yield* this.execute(call, known)
    if (!this.args.challenge) {
      const key = this.keyIn(call)
      return key === undefined ? yield* reject(call, 'bad ticket') : yield* this.admit(call, key, 0)
    }
    const nonce = this.challenges.get(call.conversation)?.nonce ?? (yield* Random(0xffffffff))
    this.challenges.set(call.conversation, { nonce, call })
    return yield* answer(call, 'CHALLENGE', [nonce])
  }

  *onResponse(response: SecurePacket): Step<unknown> {
    const challenge = this.challenges.get(response.conversation)
    if (!challenge) return null
    const key = this.keyIn(response)
    if (key === undefined) return yield* reject(response, 'bad ticket')
    const [nonce, sequence = 0] = openBody(response, keyInUse(this.args, key)) ?? []
    if (nonce !== challenge.nonce) return yield* reject(response, 'wrong nonce')
    this.challenges.delete(response.conversation)
    return yield* this.admit(challenge.call, key, sequence - 1)
  }

  private whyFresh({ key, last }: Conversation): string {
    if (!this.args.sequenceCheck)
      return 'without a check of sequence numbers, a replay looks like a new call'
    return last === 0 && !this.args.challenge && key !== null
      ? 'without a challenge, it cannot tell a conversation’s first call from a replay'
      : whyAccepted(key)
  }

  loss(): Parameters<typeof Because> | false {
    return (
      this.conversations.size > 0 && [
        'forgets the conversation',
        'it kept the key and the last sequence number only in memory',
      ]
    )
  }

  private keyIn({ ticket = [], source, conversation }: SecurePacket): number | undefined {
    const [key, client, id] = unseal(hashText(this.args.secret, 0), ticket) ?? []
    return client === source && id === conversation ? key : undefined
  }

  private *admit(call: SecurePacket, key: number, last: number): Step {
    const conversation = { key: keyInUse(this.args, key), last, result: null }
    this.conversations.set(call.conversation, conversation)
    yield* recordKey(call.conversation, key)
    yield* this.execute(call, conversation)
  }

  private *execute(call: SecurePacket, conversation: Conversation): Step<unknown> {
    const words = openBody(call, conversation.key)
    if (!words) return yield* reject(call, 'bad checksum')
    const [sequence = 0] = words
    if (sequence <= conversation.last && this.args.sequenceCheck) {
      const isLatest = sequence === conversation.last && conversation.result
      yield* reject(
        call,
        'old number',
        isLatest
          ? [
              'resends its stored result',
              `the sequence number shows that it has executed call ${sequence} already`,
            ]
          : undefined,
      )
    } else {
      yield* Compute(SERVICE_NS)
      yield* Emit('secureAccepted', { conversation: call.conversation, message: callText(words) })
      yield* Because(`executes call ${sequence}`, this.whyFresh(conversation))
      yield* Emit('secureAuthored', { conversation: call.conversation, message: resultText(words) })
      conversation.last = sequence
      conversation.result = sealAs('RESULT', conversation.key, words)
    }
    return sequence === conversation.last && conversation.result
      ? yield* answer(call, 'RESULT', conversation.result)
      : null
  }
}

export function* server(args: Arguments<typeof SECURE_SERVER_ARGS>, self: Pid): Program {
  yield* Listen({ protocols: [SECURE_FORMAT.name] })
  const state = new Server(args)
  yield* IfLost(() => state.loss())
  for (let packet = yield* nextPacket(self); packet; packet = yield* nextPacket(self)) {
    if (packet.type === 'CALL') yield* state.onCall(packet)
    else if (packet.type === 'RESPONSE') yield* state.onResponse(packet)
  }
}
