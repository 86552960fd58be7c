/** Which slot of which frame a name stands for. */

import { suggestion } from './calls.ts'
import { fail, type PythonError, raise } from './errors.ts'
import { importOf, replacementOf } from './modules/index.ts'
import type { Probe } from './probe.ts'
import { errorAt } from './source.ts'
import { type Expression, type Module, type Name, type Node, type Span, walk } from './syntax.ts'
import type { Frame, Value } from './values.ts'

export type Evaluate = (frame: Frame) => Value
export type Assign = (frame: Frame, value: Value) => void

const MOST_PROBLEMS = 100
const FOREIGN = new Map([
  ['true', 'Python writes True.'],
  ['false', 'Python writes False.'],
  ['null', 'Python writes None.'],
  ['self', 'Make self the first parameter of the method.'],
  ['setattr', 'Keep the values in a dict.'],
  ['vars', 'Keep the values in a dict, or use a dataclass with asdict().'],
  ['id', 'A node is named by self.id, and other values have no address.'],
  ['exit', 'To stop with an error, use assert or raise.'],
  ['RecursionError', 'A limit cannot be caught.'],
  ['MemoryError', 'A limit cannot be caught.'],
])

/** The slot of a class's frame from which `super()` reads the class. */
export const OWN_CLASS = '__class__'

export class Scope {
  readonly type: 'module' | 'class' | 'function' | 'comprehension'
  readonly parent: Scope | null
  /** The name of each slot of the frame. A scope without a frame of its own shares its parent's. */
  readonly slots: string[]
  readonly names = new Map<string, number>()
  readonly problems: PythonError[]
  probe: Probe | null
  module: Module | null
  loops = 0
  /** Its code uses variables of an enclosing function. */
  isClosure = false

  constructor(type: Scope['type'], parent: Scope | null, hasFrame = true) {
    this.type = type
    this.parent = parent
    this.slots = parent && !hasFrame ? parent.slots : ['']
    this.problems = parent?.problems ?? []
    this.probe = parent?.probe ?? null
    this.module = parent?.module ?? null
  }

  declare(name: string): number {
    if (!this.names.has(name)) this.names.set(name, this.slots.push(name) - 1)
    return this.names.get(name)!
  }

  declareTarget(target: Expression): void {
    if (target.kind === 'name') this.declare(target.name)
    else if (target.kind === 'starred') this.declareTarget(target.value)
    else if (target.kind === 'tuple' || target.kind === 'list') {
      for (const item of target.items) this.declareTarget(item)
    }
  }

  /** Declares every name that the code of this scope assigns. */
  declareAll(nodes: readonly Node[]): void {
    const visit = (node: Node): boolean => {
      if ('targets' in node) for (const target of node.targets) this.declareTarget(target)
      else if ('target' in node && node.target && node.kind !== 'clause')
        this.declareTarget(node.target)
      if (node.kind === 'def' || node.kind === 'class') this.declare(node.name)
      if ('parameters' in node) this.declareAll(node.parameters)
      if ('decorators' in node) this.declareAll(node.decorators)
      return node.kind !== 'def' && node.kind !== 'class' && node.kind !== 'lambda'
    }
    for (const node of nodes) walk(node, visit)
  }

  /** Records a problem, and stands in for the code that has it. */
  report(span: Span, message: string): () => never {
    if (this.problems.length < MOST_PROBLEMS) this.problems.push(errorAt(span, message))
    return () => fail(message)
  }

  /** How many frames up a name is, and in which slot. The code inside a class does not see its names. */
  private resolve(name: string): [number, number] | undefined {
    let depth = 0
    for (let scope: Scope | null = this; scope; scope = scope.parent) {
      const isHidden = scope.type === 'class' && scope !== this && name !== OWN_CLASS
      const slot = isHidden ? undefined : scope.names.get(name)
      if (slot !== undefined && (scope.type === 'function' || scope.type === 'comprehension'))
        for (let inner: Scope = this; inner !== scope; inner = inner.parent!) inner.isClosure = true
      if (slot !== undefined) return [depth, slot]
      if (scope.slots !== scope.parent?.slots) depth++
    }
    return undefined
  }

  private unknown(node: Name): Evaluate {
    if (this.problems.length >= MOST_PROBLEMS) return () => null
    let known: string[] = []
    const line = importOf(node.name)
    let remedy = FOREIGN.get(node.name) ?? replacementOf(node.name) ?? (line && `Add "${line}".`)
    for (let scope: Scope | null = this; scope; scope = scope.parent) {
      if (scope.type !== 'class' || scope === this) known = known.concat([...scope.names.keys()])
      else if (scope.names.has(node.name)) remedy = `In a method, write self.${node.name}.`
    }
    const ending = remedy ? `. ${remedy}` : `${suggestion(node.name, known)}.`
    return this.report(node, `The name "${node.name}" is not defined${ending}`)
  }

  /** The names that `super()` stands for: the class, and the first parameter of the method. */
  superArguments(): string[] {
    if (this.parent?.type !== 'class') return this.parent?.superArguments() ?? []
    this.parent.declare(OWN_CLASS)
    return [OWN_CLASS, ...this.slots.slice(1, 2)]
  }

  /** The slot of a variable of this frame, which its user can read without a call. Otherwise 0. */
  slotOf(node: Expression): number {
    const [depth, slot = 0] = (node.kind === 'name' && !this.probe && this.resolve(node.name)) || []
    return depth === 0 ? slot : 0
  }

  reader(node: Name): Evaluate {
    const { name } = node
    const found = this.resolve(name)
    if (!found) return this.unknown(node)
    const [depth, slot] = found
    const outer = depth === 0 && this.parent?.resolve(name)
    const unassigned = (frame: Frame): Value => {
      const shared = outer && this.type === 'class' ? (frame[0] as Frame)[outer[1]] : undefined
      if (shared !== undefined) return shared as Value
      const why =
        outer && this.type === 'function' ? ' It is local, because this function assigns it.' : ''
      const isLocal = depth === 0 && this.type !== 'module' && this.type !== 'class'
      const type = isLocal ? 'UnboundLocalError' : 'NameError'
      return raise(type, `The variable "${name}" has no value yet.${why}`)
    }
    if (depth === 0) {
      return (frame) => {
        const value = frame[slot]
        return value !== undefined ? (value as Value) : unassigned(frame)
      }
    }
    return (frame) => {
      const value = above(frame, depth)[slot]
      return value !== undefined ? (value as Value) : unassigned(frame)
    }
  }

  /** The name must have been declared. Writing undefined deletes it. */
  writer(name: string): (frame: Frame, value: Value | undefined) => void {
    const [depth, slot] = this.resolve(name) ?? [0, this.declare(name)]
    if (depth === 0) {
      return (frame, value) => {
        frame[slot] = value
      }
    }
    return (frame, value) => {
      above(frame, depth)[slot] = value
    }
  }
}

/** Most operands are local variables. `slot` is from `slotOf`. */
export function valueIn(frame: Frame, slot: number, evaluate: Evaluate): Value {
  const value = slot > 0 ? frame[slot] : undefined
  return value !== undefined ? (value as Value) : evaluate(frame)
}

function above(frame: Frame, depth: number): Frame {
  let outer = frame[0] as Frame
  for (let i = 1; i < depth; i++) outer = outer[0] as Frame
  return outer
}

/** The extra steps for a long piece of code, so that the budget bounds time and memory. */
export const weightOf = (span: Span): number => (span.to - span.from) >> 6

/** The compiler of expressions, which its parts are given so that they need not import it. */
export type Compile = (node: Expression, scope: Scope) => Evaluate
