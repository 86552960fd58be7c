/** Evaluates the expressions of a running script. */
import { evaluate, type Scope, withItem } from '../../../simulation/trace/expression/evaluate.ts'
import { parseAssignments, parseExpression } from '../../../simulation/trace/expression/parse.ts'
import {
  type Assignment,
  type Expression,
  ExpressionError,
  formatValue,
  type Value,
} from '../../../simulation/trace/expression/syntax.ts'
import { withValues } from '../../../simulation/trace/placeholder.ts'

/** A mistake of the script's author. It ends the process. */
export class ScriptError extends Error {}

/** The last message that was taken or received; all empty after a timeout. */
export interface Incoming {
  readonly name: string
  readonly sender: number
  readonly fields: ReadonlyMap<string, Value>
}
export const NO_MESSAGE: Incoming = { name: '', sender: 0, fields: new Map() }

export class ScriptScope implements Scope {
  steps = 0
  constants: ReadonlyMap<string, Value> | null = null
  incoming = NO_MESSAGE
  private nowNs = 0
  private readonly variables: ReadonlyMap<string, Value>
  private readonly scripts: number
  private readonly expressions = new Map<string, Expression>()
  private readonly assignmentLists = new Map<string, readonly Assignment[]>()

  constructor(variables: ReadonlyMap<string, Value>, scripts: number) {
    this.variables = variables
    this.scripts = scripts
  }

  /** The limit on steps applies to each instant. */
  setTime(nowNs: number): void {
    if (nowNs > this.nowNs) this.steps = 0
    this.nowNs = nowNs
  }

  name(name: string): Value {
    if (name === 'now') return this.nowNs / 1e6
    if (name === 'sender') return this.incoming.sender
    if (name === 'message') return this.incoming.name
    if (name !== 'peers') return this.constants?.get(name) ?? this.variables.get(name) ?? 0
    const all = Array.from({ length: this.scripts }, (_, i) => i + 1)
    return all.filter((each) => each !== this.constants?.get('self'))
  }

  member(_: Value, name: string, at: number): Value {
    const value = this.incoming.fields.get(name)
    if (value !== undefined) return value
    const what = this.incoming.name === '' ? 'there is no message with a' : 'the message has no'
    throw new ExpressionError(`${what} field "${name}"`, at)
  }

  isLive(): boolean {
    throw new ScriptError('A script cannot see which processes are live.')
  }

  /** `convert` checks the type of the result. */
  value<T = Value>(source: string, convert = (value: Value, _at: number) => value as T): T {
    const expression = this.expressions.get(source) ?? parseExpression(source)
    this.expressions.set(source, expression)
    return explained(source, () => convert(evaluate(expression, this), 0))
  }

  /** Each is evaluated when it is asked for, so it sees what the caller stored before. */
  *assignments(
    source: string,
    allowBare = false,
  ): Generator<readonly [name: string, value: Value]> {
    const all = this.assignmentLists.get(source) ?? parseAssignments(source, allowBare)
    this.assignmentLists.set(source, all)
    for (const { name, index, value, at } of all)
      yield explained(source, () => {
        const result = evaluate(value, this)
        return [name, index ? withItem(this.name(name), evaluate(index, this), result, at) : result]
      })
  }

  text(line: string): string {
    return withValues(line, (source) => formatValue(this.value(source)))
  }
}

function explained<T>(source: string, work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (error instanceof ExpressionError) throw new ScriptError(`In “${source}”: ${error.message}.`)
    throw error
  }
}
