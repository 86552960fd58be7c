/** What a script knows while it runs, and what its operands, targets and times come to. */
import type { Grant, Message, Pid, Segment, Step } from '../../../simulation/kernel/api.ts'
import { message, NO_PROCESS, Show } from '../../../simulation/kernel/api.ts'
import {
  asNumber as checkedNumber,
  describeValue,
} from '../../../simulation/trace/expression/evaluate.ts'
import {
  ExpressionError,
  formatValue,
  type Value,
} from '../../../simulation/trace/expression/syntax.ts'
import type { MessagePart, Operand, Target } from '../../../simulation/trace/script.ts'
import type { ScriptScope } from './script-expressions.ts'

export type { Value }

type Range = readonly [least: number, most: number]

/** What outlasts a crash. */
export interface Lasting {
  readonly saved: Map<string, Value>
  /** Only names messages in the trace: how many of each name were posted. */
  readonly posted: Map<string, number>
}

export interface ScriptState {
  readonly pidOf: (identity: string) => Pid
  readonly self: Pid
  /** All scripts; number n is at index n - 1. */
  readonly scripts: readonly Pid[]
  readonly lasting: Lasting
  readonly scope: ScriptScope
  readonly variables: Map<string, Value>
  reply: Message | null
  result: string
  received: { readonly from: Pid; readonly message: Message } | null
  readonly segments: Map<string, Segment>
  /** The last message of each sender: what it grants is in it. */
  readonly inHand: Map<Pid, Message>
}

export function* keep(variable: string, value: Value, state: ScriptState): Step {
  state.variables.set(variable, value)
  yield* Show(variable, typeof value === 'object' ? formatValue(value) : value)
}

export function took(received: { from: Pid; message: Message }, state: ScriptState): void {
  state.received = received
  state.inHand.set(received.from, received.message)
  state.scope.incoming = {
    name: received.message.text,
    sender: state.scripts.indexOf(received.from) + 1,
    fields: new Map([['value', received.message.value]]),
  }
}

const MESSAGE_VALUES: Range = [-0x8000_0000, 0x7fff_ffff]

export function composeMessage(
  what: { readonly message?: Operand; readonly value?: Operand },
  code: number,
  state: ScriptState,
  grant: Grant | null = null,
): Message {
  const text = what.message === undefined ? '' : String(evaluate(what.message, state))
  const value = what.value === undefined ? 0 : numberOf(what.value, state, MESSAGE_VALUES)
  return message(code, value, text, grant)
}

/** A script by its number, or a group by its name. */
export function pidFor(value: Value, at: number, state: ScriptState): Pid {
  const isGroupName = typeof value === 'string' && state.scope.constants?.get(value) === value
  const pid = typeof value === 'number' ? state.scripts[value - 1] : undefined
  if (pid !== undefined) return pid
  if (isGroupName) return state.pidOf(value)
  throw new ExpressionError(`expected a process or a group, found ${describeValue(value)}`, at)
}

export function target(to: Target, state: ScriptState): Pid {
  if ('expr' in to) return state.scope.value(to.expr, (value, at) => pidFor(value, at, state))
  if ('process' in to) return state.pidOf(to.process)
  if ('received' in to) return state.received?.from ?? NO_PROCESS
  const value = asNumber(state.variables.get(to.variable) ?? 0)
  // An expression stores a process as its small script number, which no identifier equals.
  const script = state.scope.constants ? state.scripts[value - 1] : undefined
  // A message's value has a sign, an identifier has none.
  return script ?? ((value >>> 0) as Pid)
}

export function nanos(
  time: { readonly ms: Operand } | { readonly micros: Operand },
  state: ScriptState,
): number {
  const amount = 'ms' in time ? numberOf(time.ms, state) * 1e6 : numberOf(time.micros, state) * 1e3
  return Math.max(0, Math.round(amount))
}

export function evaluate(operand: Operand, state: ScriptState): Value {
  if (typeof operand === 'boolean') return operand ? 1 : 0
  if (typeof operand !== 'object') return operand
  if ('expr' in operand) return state.scope.value(operand.expr)
  if ('variable' in operand) return state.variables.get(operand.variable) ?? 0
  return 'reply' in operand
    ? part(state.reply, operand.reply, state)
    : part(state.received?.message ?? null, operand.received, state)
}

function part(of: Message | null, name: MessagePart, state: ScriptState): Value {
  if (name === 'result') return state.result
  if (name === 'from') return state.received?.from ?? 0
  return name === 'value' ? (of?.value ?? 0) : (of?.text ?? '')
}

/** An expression must give a number, and a whole one if there is a `range`. Other operands count as 0 if they do not. */
export function numberOf(operand: Operand, state: ScriptState, range?: Range): number {
  if (typeof operand !== 'object' || !('expr' in operand)) return asNumber(evaluate(operand, state))
  return state.scope.value(operand.expr, (value, at) => {
    const number = checkedNumber(value, at)
    if (!range || (Number.isInteger(number) && number >= range[0] && number <= range[1]))
      return number
    throw new ExpressionError(`expected an integer from ${range.join(' to ')}, found ${number}`, at)
  })
}

export function asNumber(value: Value): number {
  const number = Number(value)
  return Number.isFinite(number) ? number : 0
}
