/** `try` and `raise`, compiled to closures. */
import { compileExpression } from './compile-expressions.ts'
import { type PythonError, raise } from './errors.ts'
import { errorOf, exceptionOf, matches } from './exceptions.ts'
import { charge, state } from './limits.ts'
import type { Scope } from './scope.ts'
import type { Raise, Statement, Try } from './syntax.ts'
import type { Frame } from './values.ts'

/** Gives undefined unless it returns, breaks or continues. */
type Execute<T> = (frame: Frame) => T | undefined

/** Throwing is slow, and the budget of steps bounds time. */
const STEPS_TO_CATCH = 20

/** The error that a bare `raise` throws again. */
let handled: PythonError | null = null

function handling<T>(error: PythonError, body: Execute<T>, frame: Frame): T | undefined {
  const outer = handled
  handled = error
  try {
    return body(frame)
  } finally {
    handled = outer
  }
}

/** Throws the error again unless a program may catch it. */
function caught(error: unknown, depth: number): PythonError {
  if (!exceptionOf(error)) throw error
  state.depth = depth
  ;(error as PythonError).line ||= state.line
  charge(STEPS_TO_CATCH)
  return error as PythonError
}

export function compileRaise(node: Raise, scope: Scope): (frame: Frame) => never {
  const value = node.value && compileExpression(node.value, scope)
  const cause = node.cause && compileExpression(node.cause, scope)
  return (frame) => {
    if (!value) throw handled ?? raise('RuntimeError', 'There is no exception to raise again.')
    const error = errorOf(value(frame))
    const because = cause?.(frame) ?? null
    if (because !== null) errorOf(because)
    throw error
  }
}

export function compileTry<T>(
  node: Try,
  scope: Scope,
  block: (nodes: Statement[], scope: Scope) => Execute<T>,
): Execute<T> {
  const body = block(node.body, scope)
  const handlers = node.handlers.map(({ line, type, target, body }) => ({
    line,
    type: type && compileExpression(type, scope),
    assign: target && scope.writer(target.name),
    body: block(body, scope),
  }))
  const otherwise = block(node.otherwise, scope)
  const final = block(node.final, scope)
  const handle = (error: PythonError, frame: Frame): T | undefined => {
    const exception = exceptionOf(error)!
    const origin = state.line
    for (const { line, type, assign, body } of handlers) {
      state.line = line
      state.onLine?.(line)
      charge(1)
      if (type && !matches(exception, type(frame))) continue
      assign?.(frame, exception)
      try {
        return handling(error, body, frame)
      } finally {
        assign?.(frame, undefined)
      }
    }
    state.line = origin
    throw error
  }
  const guarded: Execute<T> = (frame) => {
    const { depth } = state
    try {
      const outcome = body(frame)
      if (outcome !== undefined) return outcome
    } catch (thrown) {
      return handle(caught(thrown, depth), frame)
    }
    return otherwise(frame)
  }
  if (node.final.length === 0) return guarded
  return (frame) => {
    const { depth } = state
    let outcome: T | undefined
    try {
      outcome = guarded(frame)
    } catch (thrown) {
      const origin = state.line
      const jump = handling(caught(thrown, depth), final, frame)
      state.line = origin
      if (jump === undefined) throw thrown
      return jump
    }
    const jump = final(frame)
    return jump === undefined ? outcome : jump
  }
}
