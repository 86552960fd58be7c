/** A replica with a counter and an inaccurate clock. */

import type { Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import {
  Compute,
  Delay,
  Emit,
  Executed,
  GetTime,
  JoinGroup,
  message,
  Note,
  Random,
  Receive,
  Reply,
  Result,
  Show,
} from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { Request } from './protocol.ts'

/** Marks a soft-state message, which needs no reply. */
export const NO_ANSWER = 'no reply'

interface ReplicaOptions {
  readonly group: Pid
  readonly serviceNs: number
  /** Each answer waits a time drawn from 0 to this. */
  readonly spreadNs: number
  /** Whether it filters resent updates. */
  readonly filtersResends: boolean
  /** Maximum clock offset in either direction. */
  readonly clockSpreadNs: number
}

export function* replica(options: ReplicaOptions): Program {
  const { group, serviceNs, spreadNs, filtersResends, clockSpreadNs } = options
  const joined = yield* JoinGroup(group)
  if (joined !== 'joined') return yield* Note(`JoinGroup: ${joined}`)
  let counter = 0
  const applied = new Set<string>()
  let offsetNs = clockSpreadNs > 0 ? (yield* Random(2 * clockSpreadNs)) - clockSpreadNs : 0
  yield* Show('counter', counter)
  if (clockSpreadNs > 0) yield* Show('micros-fast', micros(offsetNs))
  for (;;) {
    const { from, message: request } = yield* Receive()
    yield* Compute(serviceNs)
    if (spreadNs > 0) yield* Delay(yield* Random(spreadNs))
    const client = `${from}:${request.text}`
    const id = `${client}:${request.value}`
    const isUpdate = request.code === Request.add || request.code === Request.write
    if (request.code === Request.setClock) {
      offsetNs = request.value * 1000 - (yield* GetTime())
      yield* Show('micros-fast', micros(offsetNs))
    } else if (isUpdate && !(filtersResends && applied.has(id))) {
      counter = request.code === Request.write ? request.value : counter + 1
      applied.add(id)
      yield* Emit(Kind.updateApplied, null, request.value, client)
    }
    yield* Show('counter', counter)
    yield* Executed(from)
    if (request.text.startsWith(NO_ANSWER)) continue
    const reading = request.code === Request.whatTime
    const value = reading ? micros((yield* GetTime()) + offsetNs) : counter
    yield* Reply(message(Result.ok, value), from)
  }
}

const micros = (nanos: number) => Math.round(nanos / 1000)

/** A local member whose immediate reply completes the Send, which prevents retransmission. */
export function* echo(group: Pid): Program {
  yield* JoinGroup(group)
  for (;;) {
    const { from } = yield* Receive()
    yield* Reply(message(Result.ok), from)
  }
}

export const replicaProgram: ProgramDefinition = {
  name: 'replica',
  args: {
    group: { type: 'process', says: 'the group to join' },
    serviceMicros: { type: 'number', default: 0, says: 'processor time for one request, µs' },
    spreadMs: { type: 'number', default: 0, says: 'longest random wait before an answer, ms' },
    resend: {
      type: 'word',
      default: 'idempotent',
      words: ['idempotent', 'not'],
      says: 'whether a resent update is recognised by its number',
    },
    clockSpreadMs: { type: 'number', default: 0, says: 'maximum clock offset, ms' },
  },
  create: (args) =>
    replica({
      group: args.process('group'),
      serviceNs: Math.round(args.number('serviceMicros') * 1000),
      spreadNs: Math.round(args.number('spreadMs') * 1e6),
      filtersResends: args.word('resend') === 'idempotent',
      clockSpreadNs: Math.round(args.number('clockSpreadMs') * 1e6),
    }),
}

export const echoProgram: ProgramDefinition = {
  name: 'echo',
  args: { group: { type: 'process', says: 'the group to join' } },
  create: (args) => echo(args.process('group')),
}
