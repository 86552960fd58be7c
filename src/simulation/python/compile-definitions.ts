/** `def`, `class` and `import`, compiled to closures. */
import { callValue, newFrame } from './calls.ts'
import { deriveClass, OBJECT, specialProblem } from './classes.ts'
import { compileFunction } from './compile-calls.ts'
import { compileExpression } from './compile-expressions.ts'
import { internName } from './compile-targets.ts'
import { fail } from './errors.ts'
import { state } from './limits.ts'
import { DataFieldSpec } from './modules/dataclasses.ts'
import { MODULES, missingModule } from './modules/index.ts'
import { type Evaluate, OWN_CLASS, Scope } from './scope.ts'
import type { ClassDefinition, FunctionDefinition, Import, Statement } from './syntax.ts'
import { type Code, type Frame, PyClass, type Value } from './values.ts'

type CompileBody = (nodes: Statement[], scope: Scope) => Code['body']

export function compileDefinition(
  node: FunctionDefinition | ClassDefinition,
  scope: Scope,
  compileBody: CompileBody,
): (frame: Frame) => undefined {
  const problem = scope.type === 'class' && specialProblem(node.name, true)
  if (problem) scope.report(node, problem)
  const decorators = node.decorators.map((each) => compileExpression(each, scope))
  const make =
    node.kind === 'class'
      ? classMaker(node, scope, compileBody)
      : compileFunction(node, scope, compileExpression, (inner) => compileBody(node.body, inner))
  const assign = scope.writer(node.name)
  return (frame) => {
    const wrappers = decorators.map((each) => each(frame))
    const made = make(frame)
    let value = made
    for (let i = wrappers.length - 1; i >= 0; i--) {
      state.line = node.decorators[i]!.line
      value = callValue(wrappers[i]!, [value], null)
    }
    if (made instanceof PyClass) close(made)
    return void assign(frame, value)
  }
}

function close(cls: PyClass): void {
  cls.isOpen = false
  for (const [name, value] of cls.attributes)
    if (value instanceof DataFieldSpec)
      fail(`field() needs @dataclass above ${cls.name}, and a type annotation for "${name}".`)
}

function classMaker(node: ClassDefinition, outer: Scope, compileBody: CompileBody): Evaluate {
  if (outer.type !== 'module')
    return outer.report(node.base ?? node, 'Define classes at the top of the file.')
  const readBase = node.base ? compileExpression(node.base, outer) : () => OBJECT
  const scope = new Scope('class', outer)
  scope.declareAll(node.body)
  const body = compileBody(node.body, scope)
  const own = scope.names.get(OWN_CLASS)
  return (parent) => {
    const base = readBase(parent)
    const frame = newFrame(scope.slots.length, parent)
    body(frame)
    state.line = node.line
    const cls = deriveClass(node.name, base, variablesOf(scope.names, frame))
    cls.line = node.line
    cls.place = { module: outer.module, from: node.from }
    cls.doc = node.doc
    cls.annotated = node.annotated
    cls.isOpen = true
    if (own) frame[own] = cls
    cls.traits.derive?.(cls)
    return cls
  }
}

export function variablesOf(names: ReadonlyMap<string, number>, frame: Frame): Map<string, Value> {
  const variables = new Map<string, Value>()
  for (const [name, slot] of names) {
    if (frame[slot] !== undefined) variables.set(internName(name), frame[slot] as Value)
  }
  return variables
}

/** Modules are constants, so a wrong import shows before the run. */
export function compileImport({ aliases }: Import, scope: Scope): (frame: Frame) => undefined {
  const bindings = aliases.map((alias) => {
    const { name } = alias
    const module = MODULES.get(alias.module)
    const value = name === null ? module : module?.attribute(name)
    if (!module) scope.report(alias, missingModule(alias.module))
    else if (name !== null && value === undefined) scope.report(alias, module.lacks(name))
    return { value, assign: scope.writer(alias.target.name) }
  })
  return (frame) => {
    for (const { value, assign } of bindings) assign(frame, value)
  }
}
