/** A client and a server that know only the local protocol: locate, Send, MoveTo and Reply. */
import type { About, Message, Pid, Program, Segment, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Because,
  Compute,
  Delay,
  defineProgram,
  Emit,
  fromMs,
  GetPid,
  MoveTo,
  message,
  NO_PROCESS,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  SetPid,
} from '../../../simulation/kernel/api.ts'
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
    if (server === NO_PROCESS) {
      yield* Because(
        'finds no server',
        `no answer to its LOCATE for service ${service} has come in time`,
      )
      return failure(Result.unheardOf)
    }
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
    yield* Emit('siteCallBegan', { service, bytes: wanted }, aboutCall(call))
    const { code, data } = yield* end.call(call)
    yield* Emit(
      'siteCallEnded',
      { digest: streamHash(data), outcome: OUTCOMES[code] ?? 'failed' },
      aboutCall(call),
    )
  }
}

function* server(self: Pid, first: number, count: number, workNs: number): Program {
  const end = new LocalEnd()
  yield* register(first, count)
  for (;;) {
    const { from, message: request } = yield* Receive()
    const call = callIn(request)
    yield* Emit('siteCallExecuted', { server: self, service: call.service }, aboutCall(call))
    if (workNs > 0) yield* Compute(workNs)
    yield* end.reply(from, request, {
      code: Result.ok,
      data: new Uint8Array(call.wanted).map((_, i) => streamByte(i)),
    })
  }
}

export const siteClient = defineProgram({
  name: 'site-client',
  args: {
    service: arg.number('the service to locate and call', 1),
    fileKB: arg.number('data to read with each call', 0),
    calls: arg.number('how many calls it makes', 1),
    pauseMs: arg.number('the time between calls', 500),
  },
  create: (args, self) =>
    client(self, args.service, Math.round(args.fileKB * 1024), args.calls, fromMs(args.pauseMs)),
})

export const siteServer = defineProgram({
  name: 'site-server',
  args: {
    first: arg.number('its first service', 1),
    services: arg.number('how many consecutive services it offers, up to 64', 1),
    workMs: arg.number('processor time per request', 0),
  },
  create: (args, self) => server(self, args.first, args.services, fromMs(args.workMs)),
})
