/** A replica with a counter and an inaccurate clock. */

import type { Arguments, Operations, Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Compute,
  Delay,
  defineProgram,
  Emit,
  Executed,
  fromMs,
  GetTime,
  JoinGroup,
  LeaveGroup,
  message,
  Note,
  Random,
  Receive,
  Reply,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'

/** Marks a soft-state message, which needs no reply. */
export const NO_ANSWER = 'no reply'

const JOIN = 'join the group'
const LEAVE = 'leave the group'

type ReplicaOptions = Arguments<typeof REPLICA_ARGS>

export function* replica(options: ReplicaOptions): Program {
  const { group, serviceMicros, resend } = options
  const [spreadNs, clockSpreadNs] = [fromMs(options.spreadMs), fromMs(options.clockSpreadMs)]
  const joined = yield* JoinGroup(group)
  if (joined !== 'joined') return yield* Note(`JoinGroup: ${joined}`)
  let counter = 0
  const applied = new Set<string>()
  let offsetNs = clockSpreadNs > 0 ? (yield* Random(2 * clockSpreadNs)) - clockSpreadNs : 0
  yield* Show('counter', counter)
  if (clockSpreadNs > 0) yield* Show('micros-fast', micros(offsetNs))
  for (;;) {
    const { from, message: request } = yield* Receive()
    if (request.text === JOIN || request.text === LEAVE) {
      const hasChanged =
        request.text === JOIN ? (yield* JoinGroup(group)) === 'joined' : yield* LeaveGroup(group)
      if (hasChanged)
        yield* Because(
          'tells no other machine of the change',
          'only a member’s own kernel records the membership',
        )
      yield* Reply(message(Result.ok, Number(hasChanged)), from)
      continue
    }
    yield* Compute(Math.round(serviceMicros * 1000))
    if (spreadNs > 0) yield* Delay(yield* Random(spreadNs))
    const client = `${from}:${request.text}`
    const id = `${client}:${request.value}`
    const isUpdate = request.code === Request.add || request.code === Request.write
    if (request.code === Request.setClock) {
      offsetNs = request.value * 1000 - (yield* GetTime())
      yield* Show('micros-fast', micros(offsetNs))
    } else if (isUpdate && !(resend === 'idempotent' && applied.has(id))) {
      counter = request.code === Request.write ? request.value : counter + 1

      yield* Emit('updateApplied', { update: request.value, client })
      if (applied.has(id))
        yield* Because(
          'applies the update again',
          'it does not check whether an update’s number is new',
        )
      applied.add(id)
    }
    yield* Show('counter', counter)
    yield* Executed(from)
    if (request.text.startsWith(NO_ANSWER)) continue
    const reading = request.code === Request.whatTime
    const value = reading ? micros((yield* GetTime()) + offsetNs) : counter
    yield* Reply(message(Result.ok, value), from)
  }
}

const replicaOperations = (member: Pid): Operations => ({
  offers: [
    { name: 'leave', label: 'Leave the group', args: [] },
    { name: 'join', label: 'Join the group', args: [] },
  ],
  start: () =>
    function* ({ name }) {
      const joins = name === 'join'
      const { message: answer } = yield* Send(
        member,
        message(Request.other, 0, joins ? JOIN : LEAVE),
      )
      if (!answer)
        return {
          state: 'failed',
          result: 'no replica',
          sentence: 'The replica’s process no longer runs',
        }
      if (answer.value === 0) {
        const result = joins ? 'already a member' : 'not a member'
        return { state: 'failed', result, sentence: `The replica is ${result}` }
      }
      return joins
        ? {
            state: 'done',
            result: 'joined',
            sentence: 'The replica joins, and gets only later updates',
          }
        : { state: 'done', result: 'left', sentence: 'The replica leaves the group' }
    },
})

const micros = (nanos: number) => Math.round(nanos / 1000)

/** A local member whose immediate reply completes the Send, which prevents retransmission. */
export function* echo(group: Pid): Program {
  yield* JoinGroup(group)
  for (;;) {
    const { from } = yield* Receive()
    yield* Reply(message(Result.ok), from)
  }
}

const REPLICA_ARGS = {
  group: arg.process('the group to join'),
  serviceMicros: arg.number('processor time for one request, µs', 0),
  spreadMs: arg.number('longest random wait before an answer, ms', 0),
  resend: arg.oneOf(
    ['idempotent', 'not'],
    'whether a resent update is recognised by its number',
    'idempotent',
  ),
  clockSpreadMs: arg.number('maximum clock offset, ms', 0),
}

export const replicaProgram = defineProgram({
  name: 'replica',
  args: REPLICA_ARGS,
  create: (args) => replica({ ...args }),
  operations: (_, self) => replicaOperations(self),
})

export const echoProgram = defineProgram({
  name: 'echo',
  args: { group: arg.process('the group to join') },
  create: (args) => echo(args.group),
})
