/** A client and a server that do not know which transport carries their calls. */
import type { Arguments, Program, ProgramDefinition } from '../../../kernel/api.ts'
import {
  Allocate,
  Compute,
  contentHash,
  Delay,
  Emit,
  Executed,
  GetPid,
  message,
  NO_PROCESS,
  Receive,
  Reply,
  Result,
  Send,
  SetPid,
} from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { mix } from '../../../trace/one-way.ts'
import { resultWords } from '../../../trace/send-results.ts'
import { receiveBytes, replyBytes, sendBytes } from './buffers.ts'
import { Code } from './protocol.ts'

/** So much fits in the header, and needs no buffer. */
const HEADER_VALUE_BYTES = 4
/** Keeps the run going until V's saved reply has expired. */
const LINGER_NS = 1.1e9

function* client(args: Arguments): Program {
  const bytes = args.number('messageBytes')
  const data = Uint8Array.from({ length: bytes > HEADER_VALUE_BYTES ? bytes : 0 }, (_, i) => mix(i))
  const hash = contentHash(data) | 0
  const buffer = yield* Allocate(data.length)
  let server = NO_PROCESS
  for (let n = 1; n <= args.number('requests'); n++) {
    if (n > 1 && args.number('thinkMs') > 0) yield* Delay(args.number('thinkMs') * 1e6)
    yield* Emit(Kind.rpcBegun, null, n, `call ${n}`)
    server ||= yield* GetPid(args.number('service'), 'both')
    if (server === NO_PROCESS) {
      yield* Emit(Kind.rpcEnded, null, n, 'not found')
      continue
    }
    const request = message(Code.callProcedure, n)
    const { result, message: reply } =
      data.length > 0
        ? yield* sendBytes(buffer, server, request, data)
        : yield* Send(server, request)
    const ok = reply?.code === Result.ok
    if (ok && (reply.value !== hash || (contentHash(buffer.bytes) | 0) !== hash))
      throw new Error(`The data of call ${n} changed in transit.`)
    if (!reply) server = NO_PROCESS
    yield* Emit(Kind.rpcEnded, null, n, ok ? 'ok' : reply ? 'transfer failed' : resultWords(result))
  }
  yield* Delay(LINGER_NS)
}

function* server(args: Arguments): Program {
  const buffer = yield* Allocate(args.number('messageBytes'))
  const predecessor = args.word('standby') === 'yes' ? yield* Receive() : null
  yield* SetPid(args.number('service'), 'both')
  if (predecessor) yield* Reply(message(Result.ok), predecessor.from)
  for (let served = 1; ; served++) {
    const request = yield* receiveBytes(buffer)
    yield* Compute(Math.round(args.number('serviceMs') * 1e6))
    yield* Executed(request.from)
    const reply = message(Result.ok, contentHash(request.data))
    if (args.word('echo') === 'on' && request.data.length > 0)
      yield* replyBytes(buffer, request, reply, request.data)
    else yield* Reply(reply, request.from)
    if (
      served === args.number('moveAfter') &&
      (yield* Send(args.process('successor'), message(Code.takeOver))).message
    )
      return
  }
}

const SHARED: ProgramDefinition['args'] = {
  service: { type: 'number', default: 1, says: 'logical id of the service' },
  messageBytes: { type: 'number', default: 4, says: 'size of a request' },
}

export const SERVICE_PROGRAMS: readonly ProgramDefinition[] = [
  {
    name: 'service-client',
    args: {
      ...SHARED,
      requests: { type: 'number', default: 1, says: 'number of calls' },
      thinkMs: { type: 'number', default: 50, says: 'pause between calls' },
    },
    create: client,
  },
  {
    name: 'service-server',
    args: {
      ...SHARED,
      serviceMs: { type: 'number', default: 0, says: 'processor time per call' },
      echo: {
        type: 'word',
        words: ['off', 'on'],
        default: 'off',
        says: 'whether the reply returns the data',
      },
      standby: {
        type: 'word',
        words: ['no', 'yes'],
        default: 'no',
        says: 'waits to take over from another server',
      },
      moveAfter: {
        type: 'number',
        default: 0,
        says: 'calls before it hands over and exits; 0 for never',
      },
      successor: { type: 'process', default: '', says: 'the standby server' },
    },
    create: server,
  },
]
