/** Lets a host watch a program by wrapping its compiled parts. A program that is compiled without one pays nothing. */
import type { Assign, Evaluate, Scope } from './scope.ts'
import type { Clause, Expression, For, Statement } from './syntax.ts'
import type { Frame } from './values.ts'

/** A node is offered after the nodes inside it. A wrapper must change no value and take no step. */
export interface Probe {
  expression(node: Expression, scope: Scope, evaluate: Evaluate): Evaluate
  /** `execute` gives undefined unless it returns, breaks or continues. */
  statement<T>(node: Statement, scope: Scope, execute: (frame: Frame) => T): (frame: Frame) => T
  /** `assign` is called at the start of each turn of the loop. */
  loop(node: For | Clause, assign: Assign): Assign
}
