/** Infers the types of the variables and message fields of a document's scripts, for all values of its parameters. */
import { parseAssignments, parseExpression } from '../../../simulation/trace/expression/parse.ts'
import type { Clause, Expression } from '../../../simulation/trace/expression/syntax.ts'
import type { ScenarioDocument } from '../document.ts'
import { variablesOf } from './script-contents.ts'
import { type Context, type Operation, operationsOf, receives } from './script-operations.ts'
import {
  atomsWithMark,
  constantType,
  itemType,
  listType,
  mayBeNumber,
  NOTHING,
  NUMBER,
  sizeOf,
  typeWith,
  UNKNOWN,
  union,
  type ValueType,
} from './value-type.ts'

/** `locals` are the names of the enclosing comprehensions. */
export type TypeScope = Context & { readonly locals?: ReadonlyMap<string, ValueType> }
/** `script.variable`, `MESSAGE:field` or `MESSAGE:position`, and one thing that is stored there. */
type Definition = readonly [key: string, type: () => ValueType]

const ROUNDS_MAX = 24
const FLAG = typeWith('flag')
const AS_PROCESS = union([typeWith('process'), listType([], typeWith('process'))])

const processType = (scripts: readonly string[]): ValueType => {
  const one = typeWith(...new Set(scripts.map((name) => `@${name}`)))
  return { ...one, rest: one }
}

export class ScriptTypes {
  readonly operations: readonly Operation[]
  readonly scripts: readonly string[]
  /** The scripts that post each message. */
  readonly posters = new Map<string, string[]>()
  readonly stored = new Map<string, ValueType>()
  private readonly document: ScenarioDocument

  constructor(document: ScenarioDocument) {
    this.document = document
    this.operations = operationsOf(document)
    this.scripts = document.processes.flatMap(({ name, program }) =>
      program === 'script' ? name : [],
    )
    for (const { op, script } of this.operations)
      if ('post' in op)
        this.posters.set(op.post.message, [...(this.posters.get(op.post.message) ?? []), script])
    const definitions = this.operations.flatMap((each) => this.definitionsOf(each))
    for (const [key] of definitions) this.stored.set(key, NOTHING)
    for (let round = 0, size = -1; size < this.size(); round++) {
      size = this.size()
      for (const [key, type] of definitions)
        this.stored.set(key, union([this.stored.get(key), round < ROUNDS_MAX ? type() : UNKNOWN]))
    }
  }

  of(node: Expression, scope: TypeScope): ValueType {
    const of = (part: Expression): ValueType => this.of(part, scope)
    switch (node.type) {
      case 'literal':
        return constantType(node.value)
      case 'name':
        return scope.locals?.get(node.name) ?? this.named(node.name, scope)
      case 'member':
        return union(this.member(node, scope))
      case 'index': {
        const offset = node.index.type === 'literal' ? Number(node.index.value) - 1 : undefined
        return itemType(of(node.of), offset)
      }
      case 'not':
        return FLAG
      case 'negate':
        return node.of.type === 'literal' ? NOTHING : NUMBER
      case 'choice':
        return union([of(node.yes), of(node.no)])
      case 'list':
        return listType(node.items.map(of))
      case 'comprehension':
        return listType([], this.of(node.of, node.clauses.reduce(this.within, scope)))
      case 'call': {
        const items = node.items.map(of)
        if (node.name === 'min' || node.name === 'max')
          return items.length > 1 ? union(items) : itemType(union(items))
        if (node.name === 'live') return listType([], union([...items, itemType(union(items))]))
        if (node.name === 'range') return listType([], NUMBER)
        return node.name === 'all' || node.name === 'any' ? FLAG : NUMBER
      }
      case 'binary': {
        if (!'+-*/%'.includes(node.operator)) return FLAG
        const joined = node.operator === '+' ? [node.left, node.right] : [node.left]
        return { ...NUMBER, rest: listType([], itemType(union(joined.map(of)))).rest }
      }
    }
  }

  /** The scope after a comprehension's `for`. */
  readonly within = (scope: TypeScope, { name, source }: Clause): TypeScope => ({
    ...scope,
    locals: new Map(scope.locals).set(name, itemType(this.of(source, scope))),
  })

  /** The types of `msg.name` or `p.name`, one for each message or script that has it. */
  member({ of, name }: Expression & { type: 'member' }, scope: TypeScope): readonly ValueType[] {
    const keys = this.owners(of, scope).map((owner) => owner + name)
    const isRequest = name === 'value' && scope.handler === null && this.has(scope.script, receives)
    return [...keys.flatMap((key) => this.stored.get(key) ?? []), ...(isRequest ? [UNKNOWN] : [])]
  }

  /** How the keys of its members begin. */
  owners(of: Expression, scope: TypeScope): readonly string[] {
    if (scope.script === null) return this.scriptsIn(this.of(of, scope)).map((name) => `${name}.`)
    return (scope.handler ? [scope.handler] : [...this.posters.keys()]).map((name) => `${name}:`)
  }

  /** The scripts that a value, or an item of it, may stand for. */
  scriptsIn(value: ValueType): readonly string[] {
    const type = union([value, itemType(value)])
    const named = atomsWithMark(type, '@')
    return named.length === 0 || mayBeNumber(type) ? this.scripts : named
  }

  /** The scripts that the name of a process or machine, or of one of its copies, stands for. */
  scriptsNamed(name: string): readonly string[] {
    const bare = (word: string): string => word.replace(/\d+$/, '')
    const fits = (word: string): boolean =>
      word === name || word === bare(name) || name === bare(word)
    return this.document.processes.flatMap(({ name: own, host, program }) =>
      program === 'script' && (own === name || typeof host !== 'string' || fits(host)) ? own : [],
    )
  }

  has(script: string | null, test: (operation: Operation) => boolean): boolean {
    return this.operations.some((each) => each.script === script && test(each))
  }

  private size(): number {
    return [...this.stored.values()].reduce((sum, type) => sum + sizeOf(type), 0)
  }

  private named(name: string, { script, handler }: Context): ValueType {
    const { switches, groups = [] } = this.document
    if (name === 'now') return NUMBER
    if (name === 'processes') return processType(this.scripts)
    if (script !== null) {
      if (name === 'self') return processType([script])
      if (name === 'peers') return processType(this.scripts)
      if (name === 'sender') return processType(this.posters.get(handler ?? '') ?? this.scripts)
      if (name === 'message') return this.messageNames(script)
      const variable = this.stored.get(`${script}.${name}`)
      if (variable) return variable
    }
    const parameter = switches.find(({ key }) => key === name)
    if (parameter?.kind === 'number') return NUMBER
    if (parameter)
      return union(
        parameter.values.map(({ value }) =>
          /^\d{1,15}$/.test(value) ? NUMBER : constantType(value),
        ),
      )
    if (groups.some((group) => group.name === name)) return constantType(name)
    return processType(this.scriptsNamed(name))
  }

  private messageNames(script: string): ValueType {
    const posted = [...this.posters.keys()].map(constantType)
    if (!this.has(script, receives)) return union(posted)
    const sent = this.operations.flatMap(({ op }) =>
      'send' in op ? op.send.message : 'forward' in op ? op.forward.message : [],
    )
    const hasPrograms = this.scripts.length < this.document.processes.length
    return union([...posted, ...sent.map(constantType), hasPrograms ? UNKNOWN : null])
  }

  private definitionsOf(operation: Operation): readonly Definition[] {
    const { op, script } = operation
    const typed = (node: Expression) => (): ValueType => this.of(node, operation)
    const variable = (name: string, type: Definition[1]): Definition => [`${script}.${name}`, type]
    if ('let' in op)
      return parseAssignments(op.let).map(({ name, index, value }) =>
        variable(name, index ? () => storedAt(index, typed(value)()) : typed(value)),
      )
    if ('post' in op) {
      const { message, with: fields } = op.post
      return (fields === undefined ? [] : parseAssignments(fields, true)).flatMap(
        ({ name, value }, i) =>
          [name, i].map((key): Definition => [`${message}:${key}`, typed(value)]),
      )
    }
    if ('for' in op) {
      const list = typed(parseExpression(op.in))
      return [variable(op.for, () => itemType(list()))]
    }
    if ('set' in op) {
      const node = operandExpression('value' in op.set ? op.set.value : op.set.from)
      return [variable(op.set.variable, node ? typed(node) : () => UNKNOWN)]
    }
    if ('show' in op)
      return (op.show.processes ?? []).map((name) => variable(name, () => AS_PROCESS))
    const own = { ...op, repeat: null, do: null, else: null, on: null, timeout: null }
    return variablesOf(own, 'filled').map((name) => variable(name, () => UNKNOWN))
  }
}

function storedAt(index: Expression, item: ValueType): ValueType {
  const position = index.type === 'literal' ? Number(index.value) : 0
  if (!Number.isInteger(position) || position < 1 || position > 8) return listType([], item)
  return listType([...Array.from({ length: position - 1 }, () => NOTHING), item])
}

/** An operand written as data, as an expression; null if there is none for it. */
export function operandExpression(operand: unknown): Expression | null {
  const at = 0
  if (typeof operand === 'string') return { type: 'literal', at, value: operand }
  if (typeof operand !== 'object') return { type: 'literal', at, value: Number(operand) }
  const { expr, variable, received, map, switch: key } = operand as Record<string, string>
  if (expr !== undefined) return parseExpression(expr)
  const name = variable ?? (received === 'message' ? received : map ? undefined : key)
  return name === undefined ? null : { type: 'name', at, name }
}
