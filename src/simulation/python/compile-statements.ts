/** Statements, compiled to closures. */

import { applyInPlace, ON_INTS } from './arithmetic.ts'
import { getAttribute, setAttribute } from './attributes.ts'
import { compileDefinition, compileImport } from './compile-definitions.ts'
import { compileRaise, compileTry } from './compile-exceptions.ts'
import { compileExpression, compileTest } from './compile-expressions.ts'
import {
  compileDeletion,
  compileLoopTarget,
  compileTarget,
  internName,
  NOT_A_TARGET,
} from './compile-targets.ts'
import { raise } from './errors.ts'
import { cursorOf } from './iteration.ts'
import { charge, state } from './limits.ts'
import { type Assign, type Scope, weightOf } from './scope.ts'
import { getItem, setItem } from './subscripts.ts'
import type { Augmented, Expression, For, If, Span, Statement, While } from './syntax.ts'
import { strOf, textFor } from './text.ts'
import type { Code, Frame, Value } from './values.ts'

const BREAK = Symbol('break')
const CONTINUE = Symbol('continue')

/** Gives undefined to go on, or the value that the function returns. */
type Execute = (frame: Frame) => Value | undefined | typeof BREAK | typeof CONTINUE

/** The lines of a simple statement, or of the head of a compound one, and its steps. */
interface Mark {
  readonly line: number
  readonly endLine: number
  readonly steps: number
}

const markOf = (first: Span, last: Span): Mark => ({
  line: first.line,
  endLine: last.endLine,
  steps: 1 + weightOf({ ...first, to: last.to }),
})

function reach(mark: Mark): void {
  state.line = mark.line
  if (state.writableFrom === 0) state.reached[mark.line] = 1
  charge(mark.steps)
  if (state.onLine !== null)
    for (let line = mark.line; line <= mark.endLine; line++) state.onLine(line)
}

function headOf(node: Statement): Mark {
  if (node.kind === 'if') return markOf(node, node.branches[0]!.test)
  if (node.kind === 'while') return markOf(node, node.test)
  if (node.kind === 'for') return markOf(node, node.source)
  if (node.kind === 'def')
    return { ...markOf(node, node.parameters.at(-1)?.default ?? node), endLine: node.line }
  if (node.kind === 'class' && node.base) return markOf(node, node.base)
  if (node.kind === 'class' || node.kind === 'try')
    return { ...markOf(node, node), endLine: node.line, steps: 1 }
  return markOf(node, node)
}

/** The body of a module, a class or a function, out of which no `break` can lead. */
export const compileBody = (nodes: Statement[], scope: Scope) => block(nodes, scope) as Code['body']

function block(nodes: Statement[], scope: Scope): Execute {
  const marks = nodes.map(headOf)
  const statements = nodes.map((node) => {
    const execute = statement(node, scope)
    return scope.probe?.statement(node, scope, execute) ?? execute
  })
  if (statements.length === 1) {
    const [mark, only] = [marks[0]!, statements[0]!]
    return (frame) => {
      reach(mark)
      return only(frame)
    }
  }
  return (frame) => {
    for (let i = 0; i < statements.length; i++) {
      reach(marks[i]!)
      const outcome = statements[i]!(frame)
      if (outcome !== undefined) return outcome
    }
    return undefined
  }
}

function statement(node: Statement, scope: Scope): Execute {
  switch (node.kind) {
    case 'expression': {
      const evaluate = compileExpression(node.value, scope)
      return (frame) => {
        evaluate(frame)
        return undefined
      }
    }
    case 'assign':
      return assignment(node.targets, node.value, scope)
    case 'augmented':
      return update(node, scope)
    case 'del':
      return compileDeletion(node.targets, scope, compileExpression)
    case 'pass':
      return () => undefined
    case 'break':
    case 'continue':
      if (scope.loops === 0) return scope.report(node, `"${node.kind}" must be inside a loop.`)
      return node.kind === 'break' ? () => BREAK : () => CONTINUE
    case 'return':
      if (scope.type !== 'function')
        return scope.report(node, '"return" must be inside a function.')
      return node.value ? compileExpression(node.value, scope) : () => null
    case 'assert': {
      const test = compileTest(node.test, scope)
      const message = node.message && compileExpression(node.message, scope)
      return (frame) => {
        if (test(frame)) return undefined
        if (!message) return raise('AssertionError', 'An assertion failed.', [])
        const value = message(frame)
        const text = textFor('person', strOf, value)
        return raise('AssertionError', `An assertion failed: ${text}`, [value])
      }
    }
    case 'if':
      return branching(node, scope)
    case 'while':
      return whileLoop(node, scope)
    case 'for':
      return forLoop(node, scope)
    case 'def':
    case 'class':
      return compileDefinition(node, scope, compileBody)
    case 'import':
      return compileImport(node, scope)
    case 'try':
      return compileTry(node, scope, block)
    case 'raise':
      return compileRaise(node, scope)
  }
}

function assignment(nodes: Expression[], source: Expression, scope: Scope): Execute {
  const targets = nodes.map((node) => compileTarget(node, scope, compileExpression))
  const evaluate = compileExpression(source, scope)
  const [only] = targets as [Assign]
  if (targets.length === 1) return (frame) => void only(frame, evaluate(frame))
  return (frame) => {
    const value = evaluate(frame)
    for (let i = 0; i < targets.length; i++) targets[i]!(frame, value)
    return undefined
  }
}

function update({ target, operator, value }: Augmented, scope: Scope): Execute {
  const evaluate = compileExpression(value, scope)
  const onInts = ON_INTS[operator]
  const combine = (a: Value, frame: Frame): Value => {
    const b = evaluate(frame)
    return typeof a === 'number' && typeof b === 'number'
      ? onInts(a, b)
      : applyInPlace(operator, a, b)
  }
  if (target.kind === 'name') {
    const [read, write] = [scope.reader(target), scope.writer(target.name)]
    return (frame) => void write(frame, combine(read(frame), frame))
  }
  if (target.kind !== 'attribute' && target.kind !== 'subscript')
    return scope.report(target, NOT_A_TARGET)
  const object = compileExpression(target.object, scope)
  if (target.kind === 'attribute') {
    const name = internName(target.name)
    return (frame) => {
      const owner = object(frame)
      return void setAttribute(owner, name, combine(getAttribute(owner, name), frame))
    }
  }
  if (target.index.kind === 'slice')
    return scope.report(target, `Assign a slice with "=", not "${operator}=".`)
  const index = compileExpression(target.index, scope)
  return (frame) => {
    const container = object(frame)
    const key = index(frame)
    return void setItem(container, key, combine(getItem(container, key), frame))
  }
}

function branching(node: If, scope: Scope): Execute {
  const branches = node.branches.map(({ test, body }) => ({
    mark: markOf(test, test),
    test: compileTest(test, scope),
    body: block(body, scope),
  }))
  const otherwise = node.otherwise.length > 0 ? block(node.otherwise, scope) : null
  if (branches.length === 1) {
    const { test, body } = branches[0]!
    return (frame) => (test(frame) ? body(frame) : otherwise?.(frame))
  }
  return (frame) => {
    for (let i = 0; i < branches.length; i++) {
      const { mark, test, body } = branches[i]!
      if (i > 0) reach(mark)
      if (test(frame)) return body(frame)
    }
    return otherwise?.(frame)
  }
}

function loopParts(node: While | For, scope: Scope) {
  scope.loops++
  const body = block(node.body, scope)
  scope.loops--
  return { mark: headOf(node), body, otherwise: block(node.otherwise, scope) }
}

function whileLoop(node: While, scope: Scope): Execute {
  const test = compileTest(node.test, scope)
  const { mark, body, otherwise } = loopParts(node, scope)
  return (frame) => {
    while (test(frame)) {
      const outcome = body(frame)
      if (outcome !== undefined && outcome !== CONTINUE)
        return outcome === BREAK ? undefined : outcome
      reach(mark)
    }
    return otherwise(frame)
  }
}

function forLoop(node: For, scope: Scope): Execute {
  const assign = compileLoopTarget(node, scope, compileExpression)
  const source = compileExpression(node.source, scope)
  const { mark, body, otherwise } = loopParts(node, scope)
  // The cursor charges for each turn.
  const again = { ...mark, steps: weightOf(node.target) }
  return (frame) => {
    const next = cursorOf(source(frame))
    for (let item = next(); item !== undefined; item = next()) {
      assign(frame, item)
      const outcome = body(frame)
      if (outcome !== undefined && outcome !== CONTINUE)
        return outcome === BREAK ? undefined : outcome
      reach(again)
    }
    return otherwise(frame)
  }
}
