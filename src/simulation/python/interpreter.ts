/** Compiling a module, and running it for a host. */

import { BUILTINS } from './builtins.ts'
import { callValue, newFrame } from './calls.ts'
import { variablesOf } from './compile-definitions.ts'
import { compileBody } from './compile-statements.ts'
import { freeze } from './copies.ts'
import { PythonError } from './errors.ts'
import { allocate, MAX_BYTES, MAX_TOP_LEVEL_BYTES, startMeter, state, stopMeter } from './limits.ts'
import type { Probe } from './probe.ts'
import { Scope } from './scope.ts'
import type { Module } from './syntax.ts'
import { explain } from './traceback.ts'
import { Builtin, type Code, type Keywords, PyFunction, type Value } from './values.ts'

export interface Program {
  readonly scope: Scope
  readonly body: Code['body']
}

export const BUILTIN_NAMES: readonly string[] = [...BUILTINS.keys()]

function build(module: Module, hostNames: readonly string[], probe: Probe | null = null): Program {
  const scope = new Scope('module', null)
  scope.probe = probe
  scope.module = module
  scope.declareAll(module.body)
  for (const name of [...hostNames, ...BUILTIN_NAMES]) scope.declare(name)
  const body = compileBody(module.body, scope)
  scope.problems.sort((a, b) => a.line - b.line || a.column! - b.column!)
  return { scope, body }
}

/** The mistakes that show before a run, such as unknown names, in the order of the source. */
export const problems = (module: Module, hostNames: readonly string[]): PythonError[] =>
  build(module, hostNames).scope.problems

/** Throws the first of the module's problems. */
export function compile(
  module: Module,
  hostNames: readonly string[],
  probe?: Probe | null,
): Program {
  const program = build(module, hostNames, probe)
  const [first] = program.scope.problems
  if (first) throw first
  return program
}

/** Firefox has an error of its own for a full stack. */
const isStackOverflow = (error: unknown): boolean =>
  error instanceof Error && /^(Maximum call stack|too much recursion)/.test(error.message)

export class Interpreter {
  /** After `load`, the variables of the top level, without the untouched host and built-in names. */
  globals = new Map<string, Value>()
  /** Called for each line that is executed. Read at the start of each call, like the next two. */
  onLine: ((line: number) => void) | null = null
  onPrint: (text: string) => void = () => {}
  /** While it is true, a call may change only the containers that it makes. */
  readOnly = false
  /** The steps of all calls so far. A host can reset it, to limit the time and memory of a whole run. */
  steps = 0
  /** A call of code that this accepts cannot run other code, except by naming a method of a node. */
  guard: typeof state.guard = null
  private readonly program: Program
  private readonly hostGlobals: ReadonlyMap<string, Value>

  constructor(program: Program, hostGlobals: ReadonlyMap<string, Value>) {
    this.program = program
    this.hostGlobals = hostGlobals
  }

  /** The line of the statement or call that is being executed. */
  get line(): number {
    return state.line
  }

  /** Runs the top level, and then makes everything that it defined constant. */
  load(): void {
    const { scope, body } = this.program
    const frame = newFrame(scope.slots.length, [])
    const given = new Map([...BUILTINS, ...this.hostGlobals])
    for (const [name, slot] of scope.names) frame[slot] = given.get(name)
    const { isLoading } = state
    const load = (): Value => {
      state.isLoading = true
      allocate(MAX_BYTES - MAX_TOP_LEVEL_BYTES)
      return body(frame) ?? null
    }
    try {
      this.call(new Builtin('load', load), [])
    } finally {
      state.isLoading = isLoading
    }
    freeze(frame)
    const all = [...variablesOf(scope.names, frame)]
    this.globals = new Map(all.filter(([name, value]) => given.get(name) !== value))
  }

  /** An outermost call has a fresh budget of steps. A call from a built-in function shares its caller's. */
  call(fn: Value, args: Value[], keywords: Keywords | null = null): Value {
    const { metered, depth, writableFrom, guard, onLine, onPrint } = state
    if (!metered) {
      startMeter()
      state.line = fn instanceof PyFunction ? fn.code.line : 1
    }
    if (this.readOnly && writableFrom === 0) state.writableFrom = ++state.epoch
    state.guard = fn instanceof PyFunction && this.guard?.(fn.code) ? this.guard : null
    state.onLine = this.onLine
    state.onPrint = this.onPrint
    try {
      return callValue(fn, args, keywords)
    } catch (thrown) {
      const error = isStackOverflow(thrown)
        ? new PythonError(
            'Calls and expressions are nested too deeply. Look for an endless recursion.',
          )
        : thrown
      state.depth = depth
      if (error instanceof PythonError) explain(error)
      throw error
    } finally {
      if (!metered) this.steps += stopMeter()
      state.guard = guard
      state.depth = depth
      state.writableFrom = writableFrom
      state.onLine = onLine
      state.onPrint = onPrint
    }
  }
}
