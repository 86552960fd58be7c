/**
 * Wraps a protocol's compiled code so that it notes what it reads. This is dynamic slicing by statement: an effect
 * depends on the reads of its own statement, of the local variables in it, and of the conditions that let it happen.
 */
import { truthy } from '../../python/comparison.ts'
import { state } from '../../python/limits.ts'
import type { Probe } from '../../python/probe.ts'
import type { Assign, Evaluate, Scope } from '../../python/scope.ts'
import { sliceRange } from '../../python/subscripts.ts'
import type * as Syntax from '../../python/syntax.ts'
import { DictView, type Frame, Instance, List, type Value } from '../../python/values.ts'
import type { Read, Reads } from './reads.ts'
import { SendGuards } from './send-guards.ts'
import { READS_MAX, Shadow, textOf, type Written } from './shadow.ts'
import {
  assignedNames,
  canJump,
  changedCollections,
  decidingLoops,
  methodOf,
  receiversIn,
  testBefore,
} from './statements.ts'
import { codeIn } from './verdict.ts'

/** The latest evaluation of one expression. A statement has only its `order`. */
class Result {
  value: Value = null
  /** Counts the evaluations of all expressions. */
  order = 0
  /** Present if the value is a variable of a node, or a part of one. */
  shadow: Shadow | undefined = undefined
  read: Read | null = null
  /** The statement only changes this collection. */
  isUnread = false
  /** As the source of a loop: the turns so far, and where the reads of the first and the latest begin. */
  turns = 0
  firstTurn = 0
  latestTurn = 0
  /** Its text, once a guard has quoted it. */
  code: string | undefined = undefined
}

/** Finds the shadow of an expression's value, and narrows the reads of its parts. */
type Resolve = (reads: Reads, value: Value) => Shadow | undefined

const NOTHING: readonly Written[] = []
const BY_KEY: readonly string[] = ['get', 'pop', 'setdefault', 'index']

function narrow({ read }: Result, writes = NOTHING): void {
  if (read) read.writes = writes
}

/** Narrows the read of a collection to one key, and gives that element. A missing one depends on its removal. */
function lookUp(collection: Result, key: Value, isField = false): Shadow | undefined {
  if (!collection.shadow?.elements) return undefined
  // An object's own methods note what they read.
  if (collection.value instanceof Instance && !isField) return void narrow(collection)
  const found = collection.shadow.lookUp(key)
  narrow(collection, found && !(found instanceof Shadow) ? [found] : NOTHING)
  return found instanceof Shadow ? found : undefined
}

/** Two collections are unequal because of the elements that the other one lacks. */
function narrowToDifference(one: Result, other: Result): void {
  const [own, its] = [one.shadow?.elements, other.shadow?.elements]
  if (!one.shadow || !own || !its) return
  const isList = one.value instanceof List
  const name = ({ key, value }: Shadow, i: number): string =>
    `${isList ? i : textOf(key)} ${textOf(value)}`
  const shared = new Set(its.map(name))
  const extra = own.filter((element, i) => !shared.has(name(element, i)))
  const lacksSome = own.length - extra.length < its.length
  const removals = lacksSome ? one.shadow.removals : NOTHING
  if (extra.length > 0 || lacksSome)
    narrow(one, [...extra.flatMap(({ writes }) => writes), ...removals])
}

export class ReadProbe implements Probe {
  private watching: Reads | null = null
  private evaluations = 0
  /** A test that prevents both is noted for its send, which comes last. */
  private readonly guards = [new SendGuards('set_timer'), new SendGuards('send')] as const
  private readonly results = new Map<Syntax.Node, Result>()
  private readonly locals = new Map<Scope, Map<string, object>>()

  /** Null while nothing is being watched. */
  get reads(): Reads | null {
    return state.isAside ? null : this.watching
  }
  set reads(reads: Reads | null) {
    this.watching = reads
  }

  resultOf(node: Syntax.Node): Result {
    const known = this.results.get(node)
    if (known) return known
    const result = new Result()
    this.results.set(node, result)
    return result
  }

  private codeOf(node: Syntax.Node, scope: Scope): string {
    const result = this.resultOf(node)
    result.code ??= codeIn(scope.module?.text ?? '', node)
    return result.code
  }

  private localOf(name: string, from: Scope): object {
    let scope = from
    while (scope.parent && !scope.names.has(name)) scope = scope.parent
    const names = this.locals.get(scope) ?? new Map<string, object>()
    const local = names.get(name) ?? {}
    this.locals.set(scope, names.set(name, local))
    return local
  }

  expression(node: Syntax.Expression, scope: Scope, evaluate: Evaluate): Evaluate {
    const result = this.resultOf(node)
    const resolve = this.resolver(node, scope)
    return (frame) => {
      const value = evaluate(frame)
      const { reads } = this
      if (!reads) return value
      const shadow = resolve?.(reads, value)
      result.value = value
      result.order = ++this.evaluations
      result.shadow = shadow
      result.read = shadow && !result.isUnread ? reads.add(shadow.writes) : null
      result.turns = 0
      return value
    }
  }

  private resolver(node: Syntax.Expression, scope: Scope): Resolve | null {
    if (node.kind === 'subscript') return this.subscript(node)
    if (node.kind === 'call') return this.call(node)
    if (node.kind === 'compare') return this.comparison(node)
    if (node.kind === 'attribute') {
      const owner = this.resultOf(node.object)
      return ({ watched }) => {
        if (!(owner.value instanceof Instance)) return undefined
        return owner.value.identity
          ? watched.variable(owner.value, node.name)
          : lookUp(owner, node.name, true)
      }
    }
    if (node.kind !== 'name') return null
    const local = this.localOf(node.name, scope)
    return (reads, value) => {
      const writes = reads.locals.get(local)
      if (writes) reads.add(writes)
      return reads.watched.shadows.of(value)
    }
  }

  private subscript({ object, index }: Syntax.Subscript): Resolve {
    const collection = this.resultOf(object)
    if (index.kind !== 'slice') {
      const key = this.resultOf(index)
      return () => {
        if (!(collection.value instanceof List)) return lookUp(collection, key.value)
        narrow(collection)
        return collection.shadow?.elements?.at(Number(key.value))
      }
    }
    const bounds = [index.lower, index.upper, index.step].map((each) => each && this.resultOf(each))
    return ({ watched }, value) => {
      const { shadow } = collection
      const elements = shadow?.elements
      if (!elements || !(value instanceof List)) return undefined
      const [lower = null, upper = null, stride = null] = bounds.map((each) => each?.value)
      const { start, step, length } = sliceRange([lower, upper, stride], elements.length)
      const picked: Shadow[] = []
      for (let i = 0; i < length; i++) picked.push(elements[start + i * step] as Shadow)
      const slice = watched.shadows.adopt(value, picked)
      if (upper === null || Number(upper) > elements.length) slice.removals = shadow.removals
      narrow(collection)
      return slice
    }
  }

  private call(node: Syntax.Call): Resolve {
    const { callee, args } = node
    const argument = args[0] && this.resultOf(args[0])
    if (callee.kind === 'name' && callee.name === 'history' && argument)
      return ({ watched }, value) =>
        value instanceof List
          ? watched.shadows.adopt(value, watched.history(String(argument.value)))
          : undefined
    const method = methodOf(node)
    if (method) {
      const owner = this.resultOf(method.object)
      return ({ watched }, value) => {
        const isByKey = method.name === 'index' || !(owner.value instanceof List)
        if (argument && isByKey && BY_KEY.includes(method.name))
          return lookUp(owner, argument.value)
        if (owner.value instanceof Instance) narrow(owner)
        if (!(value instanceof DictView)) return watched.shadows.of(value)
        narrow(owner)
        return owner.shadow
      }
    }
    const { loops, isDecided } = decidingLoops(node)
    const sources = loops.map(({ source }) => this.resultOf(source)).reverse()
    return ({ stack, watched }, value) => {
      if (isDecided(value))
        for (const source of sources) {
          if (source.turns === 0) continue
          stack.splice(source.firstTurn, source.latestTurn - source.firstTurn)
          narrow(source)
        }
      return watched.shadows.of(value)
    }
  }

  private comparison({ operands, operators }: Syntax.Compare): Resolve | null {
    const [left, right] = operands.map((operand) => this.resultOf(operand)) as [Result, Result]
    const operator = operators.join()
    if (operator === 'in' || operator === 'not in')
      return () => {
        if (right.value instanceof DictView && right.value.part !== 'keys') return undefined
        const element = lookUp(right, left.value)
        // What was put under a key since has kept it there.
        if (element?.write) narrow(right, [element.write, ...element.writes])
        return undefined
      }
    if (operator !== '==' && operator !== '!=') return null
    return () => {
      narrowToDifference(left, right)
      narrowToDifference(right, left)
      return undefined
    }
  }

  loop(node: Syntax.For | Syntax.Clause, assign: Assign): Assign {
    const source = this.resultOf(node.source)
    return (frame, item) => {
      const { reads } = this
      if (reads) {
        const { stack } = reads
        if (source.turns === 0) source.firstTurn = stack.length
        // A turn of a statement depends on earlier turns only through variables.
        if (node.kind === 'for') {
          reads.dropFrom(source.firstTurn)
          narrow(source)
        }
        source.latestTurn = stack.length
        const element = source.shadow?.elements?.[source.turns]
        source.turns++
        if (element) reads.add(element.writes)
      }
      assign(frame, item)
    }
  }

  /** Call it when an `if` has ended. `begun` is its `order`. */
  private noteGuards(reads: Reads, node: Syntax.If, scope: Scope, begun: number): void {
    const taken = node.branches.find(({ body }) => this.resultOf(body[0] ?? node).order > begun)
    for (const guards of this.guards)
      for (const branch of guards.preventing(node, taken)) {
        const code = this.codeOf(branch.test, scope)
        const prevents = guards.method
        const result = branch === taken ? 'true' : 'false'
        reads.guarded({ prevents, line: branch.test.line, code, result })
      }
  }

  /** A loop without a turn and a send without a receiver prevent a message as a test does. */
  private noteEmpty(
    reads: Reads,
    node: Syntax.Statement,
    of: Syntax.Expression,
    scope: Scope,
  ): void {
    const { value, turns } = this.resultOf(of)
    const isEmpty =
      node.kind === 'for'
        ? turns === 0 && this.guards[1].isRepeatedBy(node)
        : !(value instanceof Instance || truthy(value))
    if (!isEmpty) return
    const code = this.codeOf(of, scope)
    reads.guarded({ prevents: 'send', line: node.line, code, result: 'empty' })
  }

  statement<T>(
    node: Syntax.Statement,
    scope: Scope,
    execute: (frame: Frame) => T,
  ): (frame: Frame) => T {
    for (const part of changedCollections(node)) this.resultOf(part).isUnread = true
    const names = assignedNames(node).map(({ name, isPartial }) => ({
      local: this.localOf(name, scope),
      isPartial,
    }))
    const readTarget = node.kind === 'augmented' ? this.resolver(node.target, scope) : null
    const source = node.kind === 'for' ? this.resultOf(node.source) : null
    const collection = node.kind === 'for' ? node.source : receiversIn(node)
    // What follows a statement that could have jumped depends on its conditions.
    const isGuard = canJump(node)
    const branches = node.kind === 'if' ? node.branches : node.kind === 'while' ? [node] : []
    const tests = branches.map(({ test }) => test.line)
    const result = this.resultOf(node)
    for (const guards of this.guards) guards.add(node)
    return (frame) => {
      const { reads } = this
      if (!reads) return execute(frame)
      const { stack, watched, line: outer, lastTest: before } = reads
      const height = stack.length
      watched.executed(outer)
      reads.line = node.line
      if (tests.length > 0) stack.push({ writes: NOTHING, tests })
      const begun = ++this.evaluations
      result.order = begun
      const outcome = execute(frame)
      if (node.kind === 'if') this.noteGuards(reads, node, scope, begun)
      if (collection) this.noteEmpty(reads, node, collection, scope)
      if (node.kind === 'return')
        reads.returned = { value: node.value, source: scope.module?.text ?? '' }
      const target = readTarget?.(reads, null)
      if (target && !target.elements) reads.add(target.writes)
      watched.executed(node.line)
      for (const { local, isPartial } of names) {
        if (isPartial) stack.splice(height, 0, { writes: reads.locals.get(local) ?? NOTHING })
        reads.locals.set(local, reads.writes())
      }
      reads.line = outer
      const { returned } = reads
      if (outcome !== undefined && returned) returned.test ??= testBefore(branches, returned.value)
      if (outcome !== undefined) return outcome
      if (node.kind === 'if' && !isGuard)
        reads.lastTest = [
          ...stack.slice(height),
          ...(reads.lastTest === before ? [] : reads.lastTest),
        ].slice(-READS_MAX)
      if (!isGuard) reads.dropFrom(height)
      else if (source?.shadow) narrow(source, source.shadow.writes)
      return outcome
    }
  }
}
