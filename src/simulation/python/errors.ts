/** A mistake in the author's program, found before or during a run. */
export class PythonError extends Error {
  /** From 1. It is 0 until the interpreter fills it in. */
  line: number
  /** Offsets in the line, from 0, the end excluded. Only errors found before the run have them. */
  column?: number
  endColumn?: number
  /** The variables of the innermost function, with the fields of `self` as `self.x`. */
  variables: { name: string; value: string }[] = []
  /** The calls that led to it, the outermost first, each with the line that it was executing. */
  calls: { name: string; line: number }[] = []
  /** The class under which a program can catch it. A limit or a refusal has none. */
  type: string | null = null
  /** The exception's arguments, unless they are the message, and the exception itself once a program has seen it. */
  args: unknown[] | null = null
  exception: unknown = null

  constructor(message: string, line = 0, column?: number, endColumn?: number) {
    super(message)
    this.name = 'PythonError'
    this.line = line
    if (column !== undefined) this.column = column
    if (endColumn !== undefined) this.endColumn = endColumn
  }
}

/** Ends the program, for a limit or for something outside the subset. */
export function fail(message: string): never {
  throw new PythonError(message)
}

/** A limit on a whole run or on the size of a number, which a right program reaches if it runs for long enough. */
export class LimitError extends PythonError {}

/** A limit on one call, which an endless loop reaches, but also a right program with much data. */
export class CallLimitError extends PythonError {}

type ErrorType =
  | `${'Assertion' | 'Attribute' | 'Index' | 'Key' | 'Name' | 'Overflow' | 'Runtime'}Error`
  | `${'Type' | 'UnboundLocal' | 'Value' | 'ZeroDivision'}Error`
  | 'FrozenInstanceError'
  | 'StopIteration'

/** For what is an exception of this type in CPython too. */
export function raise(type: ErrorType, message: string, args?: unknown[]): never {
  const error = new PythonError(message)
  error.type = type
  error.args = args ?? null
  throw error
}
