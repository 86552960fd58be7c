/** The owner shares a read-only capability with a friend and with Mallory, who wants more. */

import type {
  Answer,
  Arguments,
  Pid,
  Program,
  Segment,
  Step,
} from '../../../../simulation/kernel/api.ts'
import {
  Allocate,
  Because,
  Delay,
  Emit,
  Listen,
  machineOf,
  message,
  ReceiveFrame,
  Reply,
  Result,
  StableMemory,
} from '../../../../simulation/kernel/api.ts'
import { resultWords } from '../../../../simulation/trace/send-results.ts'
import { receiveBytes, sendBytes } from '../../../rpc/model/buffers.ts'
import { AMOEBA_DIALECT, type RpcPacket } from '../../../rpc/model/transport/dialect.ts'
import { ListenOnPort, PortHandle } from '../../../rpc/model/transport/ports.ts'
import type {
  CAPABILITY_FRIEND_ARGS,
  CAPABILITY_INTRUDER_ARGS,
  CAPABILITY_OWNER_ARGS,
  USER,
} from '../arguments.ts'
import { Code } from '../protocol.ts'
import {
  type Capability,
  decode,
  encode,
  pairKey,
  Rights,
  textOf,
  WIRE_BYTES,
} from './capability.ts'

const PAUSE_NS = 10e6

/** A user keeps one capability, which survives a crash of the workstation. */
export const newCapabilityStore = (): { capability: Capability | null } => ({ capability: null })

export class User {
  /** The value in the latest reply. */
  value = 0
  readonly buffer: Segment
  private readonly args: Arguments<typeof USER>
  private readonly self: Pid
  private calls = 0

  constructor(args: Arguments<typeof USER>, self: Pid, buffer: Segment) {
    this.args = args
    this.self = self
    this.buffer = buffer
  }

  keyFor(other: Pid = this.args.server): number | null {
    return this.args.transfer === 'encrypted' ? pairKey(this.self, other) : null
  }

  *call(to: Pid, code: number, value: number, data: Uint8Array): Step<string> {
    yield* Emit('rpcBegun', { call: ++this.calls, procedure: `request ${this.calls}` })
    const send = (): Step<Answer> =>
      sendBytes(this.buffer, to, message(code, value), data, WIRE_BYTES)
    let answer = yield* send()
    if (this.args.byHand && answer.result === 'staleBinding') {
      yield* Because(
        'calls again',
        'the receiver has restarted, and this request is safe to repeat',
      )
      answer = yield* send()
    }
    const outcome = !answer.message
      ? resultWords(answer.result)
      : answer.message.code === Result.ok
        ? 'ok'
        : 'refused'
    yield* Emit('rpcEnded', { call: this.calls, outcome })
    this.value = answer.message?.value ?? 0
    return outcome
  }

  *use(capability: Capability, code: number, value = 0): Step<string> {
    return yield* this.call(
      yield* PortHandle(capability.port),
      code,
      value,
      encode(capability, this.keyFor()),
    )
  }

  /** The capability that has just arrived in the buffer. */
  *take(from?: Pid): Step<Capability | null> {
    const capability = decode(this.buffer.bytes, this.keyFor(from))
    if (capability) yield* Emit('capabilityHeld', { capability: textOf(capability) })
    return capability
  }

  *keep(from?: Pid): Step<Capability | null> {
    const memory = yield* StableMemory(newCapabilityStore)
    const capability = yield* this.take(from)
    if (capability) memory.capability = capability
    return capability
  }

  *create(port: number): Step<Capability | null> {
    const outcome = yield* this.call(
      yield* PortHandle(port),
      Code.createObject,
      42,
      new Uint8Array(0),
    )
    return outcome === 'ok' ? yield* this.keep() : null
  }

  *give(capability: Capability, to: Pid): Step<string> {
    return yield* this.call(to, Code.giveCapability, 0, encode(capability, this.keyFor(to)))
  }

  *receive(): Step<Capability | null> {
    const { from } = yield* receiveBytes(this.buffer)
    const capability = yield* this.keep(from)
    yield* Reply(message(Result.ok), from)
    return capability
  }
}

export function* owner(args: Arguments<typeof CAPABILITY_OWNER_ARGS>, self: Pid): Program {
  const user = new User(args, self, yield* Allocate(WIRE_BYTES))
  const own = yield* user.create(args.putPort)
  if (!own) return
  yield* Delay(PAUSE_NS)
  const readOnly =
    (yield* user.use(own, Code.restrictCapability, Rights.read)) === 'ok' && (yield* user.take())
  if (!readOnly) return
  for (const reader of args.byHand ? [args.intruder] : [args.intruder, args.friend]) {
    yield* Delay(PAUSE_NS)
    yield* user.give(readOnly, reader)
  }
}

export function* friend(args: Arguments<typeof CAPABILITY_FRIEND_ARGS>, self: Pid): Program {
  const user = new User(args, self, yield* Allocate(WIRE_BYTES))
  while (args.byHand) yield* user.receive()
  const capability = yield* user.receive()
  for (let n = 0; capability && n < args.reads; n++) {
    yield* Delay(PAUSE_NS)
    yield* user.use(capability, Code.read)
  }
}

function* impersonate(user: User, { port }: Capability): Step {
  yield* Emit('attackTried', { attempt: 1, attack: 'listen on P' })
  yield* ListenOnPort(port, true)
  for (;;) {
    const { from } = yield* receiveBytes(user.buffer)
    yield* Emit('requestStolen', { client: from })
    yield* Because(
      `receives ${machineOf(from)}’s request`,
      'nothing stops it from listening on the server’s public port',
    )
    yield* Reply(message(Result.ok, 0), from)
  }
}

/** The owner's RESTRICT request contains the owner capability. */
function* copy(user: User, { port }: Capability): Step {
  for (let frame = yield* ReceiveFrame(0); frame; frame = yield* ReceiveFrame(0)) {
    const { id, fragment } = frame.payload as RpcPacket
    if (id.port !== port || fragment?.message.code !== Code.restrictCapability) continue
    yield* Emit('attackTried', { attempt: 1, attack: 'use a copy' })
    yield* user.call(yield* PortHandle(port), Code.write, 0, fragment.data)
    return
  }
}

export function* intruder(args: Arguments<typeof CAPABILITY_INTRUDER_ARGS>, self: Pid): Program {
  const user = new User(args, self, yield* Allocate(WIRE_BYTES))
  while (args.byHand) yield* user.receive()
  const attack = args.attack
  if (attack === 'copy')
    yield* Listen({ protocols: [AMOEBA_DIALECT.format.name], promiscuous: true })
  const given = yield* user.receive()
  if (!given || attack === 'none') return
  if (attack === 'impersonate') return yield* impersonate(user, given)
  yield* Delay(5 * PAUSE_NS)
  if (attack === 'copy') return yield* copy(user, given)
  const guesses = attack === 'guess'
  for (let n = 0; n < (guesses ? args.guessesMax : 1); n++) {
    yield* Emit('attackTried', { attempt: n + 1, attack: guesses ? 'guess' : 'set write bit' })
    const forged = {
      ...given,
      rights: given.rights | Rights.write,
      check: guesses ? n : given.check,
    }
    if ((yield* user.use(forged, Code.write)) !== 'refused') return
  }
}
