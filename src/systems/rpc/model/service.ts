/** A client and a server that do not know which transport carries their calls. */
import type { Arguments, Program, ProgramDefinition } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Compute,
  contentHash,
  Delay,
  defineProgram,
  Emit,
  Executed,
  fromMs,
  GetPid,
  message,
  NO_PROCESS,
  Receive,
  Reply,
  Result,
  Send,
  SetPid,
} from '../../../simulation/kernel/api.ts'
import { mix } from '../../../simulation/trace/one-way.ts'
import { resultWords } from '../../../simulation/trace/send-results.ts'
import { receiveBytes, replyBytes, sendBytes } from './buffers.ts'
import { Code } from './protocol.ts'

/** So much fits in the header, and needs no buffer. */
const HEADER_VALUE_BYTES = 4
/** Keeps the run going until V's saved reply has expired. */
const LINGER_NS = 1.1e9

function* client(args: Arguments<typeof CLIENT_ARGS>): Program {
  const bytes = args.messageBytes
  const data = Uint8Array.from({ length: bytes > HEADER_VALUE_BYTES ? bytes : 0 }, (_, i) => mix(i))
  const hash = contentHash(data) | 0
  const buffer = yield* Allocate(data.length)
  let server = NO_PROCESS
  for (let n = 1; n <= args.requests; n++) {
    if (n > 1 && args.thinkMs > 0) yield* Delay(args.thinkMs * 1e6)
    yield* Emit('rpcBegun', { call: n, procedure: `call ${n}` })
    server ||= yield* GetPid(args.service, 'both')
    if (server === NO_PROCESS) {
      yield* Emit('rpcEnded', { call: n, outcome: 'not found' })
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
    yield* Emit('rpcEnded', {
      call: n,
      outcome: ok ? 'ok' : reply ? 'transfer failed' : resultWords(result),
    })
  }
  yield* Delay(LINGER_NS)
}

function* server(args: Arguments<typeof SERVER_ARGS>): Program {
  const buffer = yield* Allocate(args.messageBytes)
  const predecessor = args.standby ? yield* Receive() : null
  yield* SetPid(args.service, 'both')
  if (predecessor) yield* Reply(message(Result.ok), predecessor.from)
  for (let served = 1; ; served++) {
    const request = yield* receiveBytes(buffer)
    yield* Compute(fromMs(args.serviceMs))
    yield* Executed(request.from)
    const reply = message(Result.ok, contentHash(request.data))
    if (args.echo && request.data.length > 0)
      yield* replyBytes(buffer, request, reply, request.data)
    else yield* Reply(reply, request.from)
    if (served === args.moveAfter && (yield* Send(args.successor, message(Code.takeOver))).message)
      return
  }
}

const SHARED = {
  service: arg.number('logical id of the service', 1),
  messageBytes: arg.number('size of a request', 4),
}

const CLIENT_ARGS = {
  ...SHARED,
  requests: arg.number('number of calls', 1),
  thinkMs: arg.number('pause between calls', 50),
}

const SERVER_ARGS = {
  ...SHARED,
  serviceMs: arg.number('processor time per call', 0),
  echo: arg.flag('whether the reply returns the data', 'off'),
  standby: arg.flag('waits to take over from another server', 'no'),
  moveAfter: arg.number('calls before it hands over and exits; 0 for never', 0),
  successor: arg.process('the standby server', ''),
}

export const SERVICE_PROGRAMS: readonly ProgramDefinition[] = [
  defineProgram({ name: 'service-client', args: CLIENT_ARGS, create: client }),
  defineProgram({ name: 'service-server', args: SERVER_ARGS, create: server }),
]
