/**
 * The program that a teacher writes as data: system calls in order, with loops and branches. The schema has
 * checked the list; what can still go wrong is said in a note, and the process ends.
 */
import type {
  Arguments,
  ControlCall,
  Grant,
  Pid,
  Program,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  arg,
  Compute,
  CreateGroup,
  Delay,
  Destroy,
  defineProgram,
  Emit,
  Executed,
  GetPid,
  GetReply,
  GetTime,
  JoinGroup,
  LeaveGroup,
  NO_PROCESS,
  Note,
  QueryGroup,
  Receive,
  Reply,
  Request,
  Result,
  Resume,
  Send,
  SetPid,
  Suspend,
} from '../../../simulation/kernel/api.ts'
import { asList, isTrue } from '../../../simulation/trace/expression/evaluate.ts'
import type {
  ForOp,
  PostOp,
  ReceiveOp,
  ReplyOp,
  ScriptComparator,
  ScriptCondition,
  ScriptOp,
  SendOp,
  StateOp,
  TakeOp,
} from '../../../simulation/trace/script.ts'
import { ReceiveWithin } from './extension.ts'
import { ScriptError, ScriptScope } from './script-expressions.ts'
import { isMemoryOp, type MemoryOp, memory } from './script-memory.ts'
import { post, take, timedOut, timeoutNs } from './script-messages.ts'
import { isStateOp, stateOperation } from './script-state.ts'
import { isTransactionOp, transaction } from './script-transactions.ts'
import {
  asNumber,
  composeMessage,
  evaluate,
  keep,
  type Lasting,
  nanos,
  numberOf,
  type ScriptState,
  target,
  took,
  type Value,
} from './script-values.ts'

function* script(
  args: Arguments<typeof SCRIPT_ARGS>,
  operations: readonly ScriptOp[],
  self: Pid,
): Program {
  const scripts = args.running('script')
  const variables = new Map<string, Value>()
  const lasting = LASTING.get(args) ?? { saved: new Map(), posted: new Map() }
  LASTING.set(args, lasting)
  const state: ScriptState = {
    pidOf: args.pidOf,
    self,
    scripts,
    lasting,
    scope: new ScriptScope(variables, scripts.length),
    variables,
    reply: null,
    result: 'none',
    received: null,
    segments: new Map(),
    inHand: new Map(),
  }
  for (const [name, value] of lasting.saved) yield* keep(name, value, state)
  try {
    yield* carryOut(operations, state)
  } catch (error) {
    if (error instanceof ScriptError) yield* Emit('scriptFailed', { error: error.message })
    throw error
  }
}

/** A process has the same arguments in every boot of one run. */
const LASTING = new WeakMap<object, Lasting>()

/** Costs nothing, and lets the kernel count the turns of a loop that never blocks. */
const TURN = () => Compute(0)

/** True where the script goes on, false after an `exit`. */
function* carryOut(operations: readonly ScriptOp[], state: ScriptState): Step<boolean> {
  for (const operation of operations) {
    const goesOn = yield* one(operation, state)
    if (!goesOn) return false
    if (state.scope.constants) state.scope.setTime(yield* GetTime())
  }
  return true
}

function* one(op: ScriptOp, state: ScriptState): Step<boolean> {
  if ('exit' in op) return false
  if ('repeat' in op) {
    const times = numberOf(op.repeat.times, state)
    for (let n = 0; n < times; n++) {
      yield* TURN()
      if (!(yield* carryOut(op.repeat.do, state))) return false
    }
    return true
  }
  if ('while' in op) {
    while (holds(op.while, state)) {
      yield* TURN()
      if (!(yield* carryOut(op.do, state))) return false
    }
    return true
  }
  if ('for' in op) {
    for (const item of state.scope.value(op.in, asList)) {
      yield* TURN()
      yield* keep(op.for, item, state)
      if (!(yield* carryOut(op.do, state))) return false
    }
    return true
  }
  if ('take' in op) {
    const name = yield* take(op.take === true ? undefined : op.take.timeoutMs, state)
    return yield* branch(name === null ? op.timeout : op.on?.[name], state)
  }
  if ('receive' in op) return yield* receive(op, state)
  if ('when' in op) return yield* carryOut(holds(op.when, state) ? op.do : (op.else ?? []), state)
  if (isMemoryOp(op)) return yield* memory(op, state)
  if ('send' in op) return yield* send(op, state)
  if ('reply' in op) yield* reply(op, state)
  else if ('post' in op) yield* post(op, state)
  else if (isStateOp(op)) yield* stateOperation(op, state)
  else yield* plain(op, state)
  return true
}

function* send({ send: what, as }: SendOp, state: ScriptState): Step<boolean> {
  let grant: Grant | null = null
  if (what.grant) {
    const segment = state.segments.get(what.grant.segment)
    if (!segment) {
      yield* Note(`There is no segment ${what.grant.segment} yet.`)
      return false
    }
    grant = { rights: what.grant.rights, start: segment.start, length: segment.length }
  }
  const answer = yield* Send(
    target(what.to, state),
    composeMessage(what, Request.other, state, grant),
  )
  state.reply = answer.message
  state.result = answer.result
  if (as) yield* keep(as, answer.message?.value ?? 0, state)
  return true
}

/** The operations that follow a wait, which must see the time at its end. */
function* branch(operations: readonly ScriptOp[] | undefined, state: ScriptState): Step<boolean> {
  state.scope.setTime(yield* GetTime())
  return yield* carryOut(operations ?? [], state)
}

function* receive(op: ReceiveOp, state: ScriptState): Step<boolean> {
  const { as, timeoutMs } = op.receive === true ? {} : op.receive
  const limit = timeoutNs(timeoutMs, state)
  const received = Number.isFinite(limit) ? yield* ReceiveWithin(limit) : yield* Receive()
  if (!received) {
    state.received = null
    yield* timedOut(state)
    return yield* branch(op.timeout, state)
  }
  took(received, state)
  if (as) yield* keep(as, received.message.value, state)
  return true
}

function* reply(op: ReplyOp, state: ScriptState): Step {
  const to = op.reply.to ? target(op.reply.to, state) : (state.received?.from ?? NO_PROCESS)
  const replied = yield* Reply(composeMessage(op.reply, Result.ok, state), to)
  if (!replied) yield* Note('Reply refused: nobody waits for it.')
}

type Plain = Exclude<
  ScriptOp,
  | ReceiveOp
  | ReplyOp
  | PostOp
  | TakeOp
  | ForOp
  | StateOp
  | MemoryOp
  | SendOp
  | { exit: unknown }
  | { repeat: unknown }
  | { while: unknown }
  | { when: unknown }
>

function* plain(op: Plain, state: ScriptState): Step {
  if ('compute' in op) yield* Compute(nanos(op.compute, state))
  else if ('sleep' in op) yield* Delay(nanos(op.sleep, state))
  else if ('set' in op)
    yield* keep(
      op.set.variable,
      evaluate('value' in op.set ? op.set.value : op.set.from, state),
      state,
    )
  else if ('add' in op) {
    const sum = asNumber(state.variables.get(op.add.variable) ?? 0) + numberOf(op.add.by, state)
    yield* keep(op.add.variable, sum, state)
  } else if ('setPid' in op) yield* SetPid(op.setPid.logicalId, op.setPid.scope)
  else if ('getPid' in op)
    state.variables.set(op.getPid.as, yield* GetPid(op.getPid.logicalId, op.getPid.scope))
  else if ('destroy' in op) yield* Destroy(target(op.destroy, state))
  else if ('suspend' in op) yield* stopOrGo(Suspend(target(op.suspend, state)), op.as, state)
  else if ('resume' in op) yield* stopOrGo(Resume(target(op.resume, state)), op.as, state)
  else if (isTransactionOp(op)) yield* transaction(op, state)
  else if (isGroupOp(op)) yield* group(op, state)
  else if ('log' in op) yield* Note(state.scope.text(op.log))
  else if ('note' in op) yield* Note(op.note)
  else if (state.received) yield* Executed(state.received.from)
}

function* stopOrGo(call: ControlCall, as: string | undefined, state: ScriptState): Step {
  const answer = yield* call
  state.reply = answer.message
  state.result = answer.result
  if (as) yield* keep(as, answer.result, state)
}

type GroupOp = Extract<
  ScriptOp,
  | { createGroup: unknown }
  | { joinGroup: unknown }
  | { leaveGroup: unknown }
  | { queryGroup: unknown }
  | { getReply: unknown }
>
function isGroupOp(op: Plain): op is GroupOp {
  return (
    'createGroup' in op ||
    'joinGroup' in op ||
    'leaveGroup' in op ||
    'queryGroup' in op ||
    'getReply' in op
  )
}

function* group(op: GroupOp, state: ScriptState): Step {
  if ('createGroup' in op) {
    const { as, ...options } = op.createGroup
    yield* keep(as, yield* CreateGroup(options), state)
  } else if ('joinGroup' in op) {
    const joined = yield* JoinGroup(target(op.joinGroup.group, state))
    if (op.joinGroup.as) yield* keep(op.joinGroup.as, joined, state)
  } else if ('leaveGroup' in op) yield* LeaveGroup(target(op.leaveGroup, state))
  else if ('queryGroup' in op) {
    const { exists } = yield* QueryGroup(target(op.queryGroup.group, state))
    yield* keep(op.queryGroup.as, exists ? 1 : 0, state)
  } else {
    const next = yield* GetReply(nanos(op.getReply, state))
    state.reply = next?.message ?? null
    state.result = next ? 'replied' : 'none'
  }
}

function holds(condition: ScriptCondition, state: ScriptState): boolean {
  if (typeof condition === 'string') return isTrue(state.scope.value(condition))
  const left =
    'variable' in condition
      ? evaluate({ variable: condition.variable }, state)
      : evaluate(
          'reply' in condition ? { reply: condition.reply } : { received: condition.received },
          state,
        )
  return compare(left, condition.is, evaluate(condition.value, state))
}

function compare(left: Value, is: ScriptComparator, right: Value): boolean {
  switch (is) {
    case '=':
      return left === right
    case '!=':
      return left !== right
    case '<':
      return left < right
    case '<=':
      return left <= right
    case '>':
      return left > right
    case '>=':
      return left >= right
  }
}

const SCRIPT_ARGS = { do: arg.list('system calls, in order') }

export const scriptProgram = defineProgram({
  name: 'script',
  args: SCRIPT_ARGS,
  create: (args, self) => script(args, args.do as readonly ScriptOp[], self),
})
