/**
 * Programs are generators that read as sequential code: `const reply = yield* Send(server, message)`. A system call is
 * its own iterator and yields once, so it has a typed result without the cost of a generator. A crash drops a program
 * without running its `finally` blocks.
 */
import { EndReason } from '../trace/kinds.ts'
import { BudgetExceeded } from './assert.ts'

/** A subclass names one call. `Args` is what its handler receives. */
export abstract class SystemCall<Result, Args = unknown> {
  // `declare` avoids a class field definition, which is measurably slow on this hot path.
  declare private yielded: boolean
  declare readonly args: Readonly<Args>

  constructor(...args: unknown extends Args ? [] : [Args])
  constructor(args?: Args) {
    this.args = args as Args
    this.yielded = false
  }

  [Symbol.iterator](): Iterator<SystemCall<unknown>, Result, unknown> {
    return this as unknown as Iterator<SystemCall<unknown>, Result, unknown>
  }

  next(result?: unknown): IteratorResult<SystemCall<unknown>, Result> {
    if (this.yielded) return { value: result as Result, done: true }
    this.yielded = true
    return { value: this, done: false }
  }
}

/** A subroutine of a program. It yields system calls and is resumed with their results. */
export type Step<Result = void> = Generator<SystemCall<unknown>, Result, unknown>

/** A running program. */
export type Program = Step

/** Undefined if the call blocks. An immediate result is boxed, because it may itself be undefined. */
export type Outcome = { readonly result: unknown } | undefined

/** Executes a program's system calls. `context` is the runner's context, such as the kernel. */
export interface Runner<
  Context,
  Running extends { readonly program: Program; readonly dead: boolean },
> {
  carryOut(context: Context, process: Running, call: SystemCall<unknown>): Outcome
  /** The program has returned. */
  ended(context: Context, process: Running): void
  /** The program threw. Errors from `carryOut` are not caught. */
  failed(context: Context, process: Running, error: unknown): void
}

/** The limit on consecutive non-blocking calls, which ends the run if a program loops forever. */
const CALLS_AT_ONE_INSTANT_MAX = 100_000

/**
 * Resumes a program with the result `first`, and runs it until it blocks, ends or dies. A loop handles immediate
 * results, because recursion would overflow the stack.
 */
export function advance<
  Context,
  Running extends { readonly program: Program; readonly dead: boolean },
>(runner: Runner<Context, Running>, context: Context, process: Running, first: unknown): void {
  let result = first
  for (let calls = 0; ; calls++) {
    if (process.dead) return
    if (calls > CALLS_AT_ONE_INSTANT_MAX) throw new BudgetExceeded(EndReason.eventsAtOneInstant)
    let step: IteratorResult<SystemCall<unknown>, void>
    try {
      step = process.program.next(result)
    } catch (error) {
      return runner.failed(context, process, error)
    }
    if (step.done) return runner.ended(context, process)
    const outcome = runner.carryOut(context, process, step.value)
    if (!outcome) return
    result = outcome.result
  }
}
