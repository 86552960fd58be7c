/** A client and a server that know only the local protocol: locate, Send, MoveTo and Reply. */
import {
  type About,
  Allocate,
  Compute,
  Delay,
  Emit,
  GetPid,
  type Message,
  MoveTo,
  message,
  NO_PROCESS,
  type Pid,
  type Program,
  type ProgramDefinition,
  Receive,
  Reply,
  Request,
  Result,
  type Segment,
  Send,
  SetPid,
  type Step,
} from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { streamByte, streamHash } from '../../circuits/records.ts'

export interface Call {
  readonly service: number
  readonly client: Pid
  readonly number: number
  /** Bytes of reply data. */
  readonly wanted: number
}
export interface Outcome {
  readonly code: number
  readonly data: Uint8Array
}

export const failure = (code: number): Outcome => ({ code, data: new Uint8Array(0) })
export const aboutCall = ({ client, number }: Call): About => ({ of: client, what: 'call', number })

export function callIn({ text, value, grant }: Message): Call {
  const [service = 0, client = 0] = text.split(' ').map(Number)
  return { service, client: client as Pid, number: value, wanted: grant?.length ?? 0 }
}

/** One thread's end of local calls, with the buffer that they share. */
export class LocalEnd {
  private segment: Segment | undefined

  private *buffer(bytes: number): Step<Segment> {
    if (!this.segment || this.segment.length < bytes) this.segment = yield* Allocate(bytes)
    return this.segment
  }

  /** Locating binds the call to the server's current boot, so a retransmission cannot reach a later one. */
  *call({ service, client, number, wanted }: Call): Step<Outcome> {
    const server = yield* GetPid(service, 'remote')
    if (server === NO_PROCESS) return failure(Result.unheardOf)
    const buffer = yield* this.buffer(wanted)
    const grant =
      wanted > 0 ? { rights: 'write' as const, start: buffer.start, length: wanted } : null
    const answer = yield* Send(server, message(Request.read, number, `${service} ${client}`, grant))
    const code = answer.message?.code ?? Result.failed
    return code === Result.ok ? { code, data: buffer.bytes.slice(0, wanted) } : failure(code)
  }

  *reply(to: Pid, { grant }: Message, { code, data }: Outcome): Step {
    let result = code
    if (grant && data.length > 0) {
      const buffer = yield* this.buffer(data.length)
      buffer.bytes.set(data)
      if ((yield* MoveTo(to, grant.start, buffer.start, data.length)) !== 'done')
        result = Result.failed
    }
    yield* Reply(message(result), to)
  }
}

const SERVICES_MAX = 64

export function* register(first: number, count: number): Step {
  for (let i = 0; i < Math.min(count, SERVICES_MAX); i++) yield* SetPid(first + i, 'both')
}

const OUTCOMES: Readonly<Record<number, string>> = {
  [Result.ok]: 'ok',
  [Result.refused]: 'refused',
  [Result.unheardOf]: 'not found',
}

function* client(
  self: Pid,
  service: number,
  wanted: number,
  calls: number,
  pauseNs: number,
): Program {
  const end = new LocalEnd()
  for (let number = 1; number <= calls; number++) {
    if (number > 1) yield* Delay(pauseNs)
    const call = { service, client: self, number, wanted }
    yield* Emit(Kind.siteCallBegan, aboutCall(call), service, wanted)
    const { code, data } = yield* end.call(call)
    yield* Emit(Kind.siteCallEnded, aboutCall(call), streamHash(data), OUTCOMES[code] ?? 'failed')
  }
}

function* server(self: Pid, first: number, count: number, workNs: number): Program {
  const end = new LocalEnd()
  yield* register(first, count)
  for (;;) {
    const { from, message: request } = yield* Receive()
    const call = callIn(request)
    yield* Emit(Kind.siteCallExecuted, aboutCall(call), { process: self }, call.service)
    if (workNs > 0) yield* Compute(workNs)
    yield* end.reply(from, request, {
      code: Result.ok,
      data: new Uint8Array(call.wanted).map((_, i) => streamByte(i)),
    })
  }
}

export const siteClient: ProgramDefinition = {
  name: 'site-client',
  args: {
    service: { type: 'number', default: 1, says: 'the service to locate and call' },
    fileKB: { type: 'number', default: 0, says: 'data to read with each call' },
    calls: { type: 'number', default: 1, says: 'how many calls it makes' },
    pauseMs: { type: 'number', default: 500, says: 'the time between calls' },
  },
  create: (args, self) =>
    client(
      self,
      args.number('service'),
      Math.round(args.number('fileKB') * 1024),
      args.number('calls'),
      Math.round(args.number('pauseMs') * 1e6),
    ),
}

export const siteServer: ProgramDefinition = {
  name: 'site-server',
  args: {
    first: { type: 'number', default: 1, says: 'its first service' },
    services: {
      type: 'number',
      default: 1,
      says: 'how many consecutive services it offers, up to 64',
    },
    workMs: { type: 'number', default: 0, says: 'processor time per request' },
  },
  create: (args, self) =>
    server(
      self,
      args.number('first'),
      args.number('services'),
      Math.round(args.number('workMs') * 1e6),
    ),
}
