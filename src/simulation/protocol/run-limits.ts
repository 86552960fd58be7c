/** Ends a run that takes too many steps or too much memory, or in which time stands still. */

import { fail, LimitError } from '../python/errors.ts'
import type { Interpreter } from '../python/interpreter.ts'
import { state as execution, groupDigits } from '../python/limits.ts'
import { MemoryCount } from '../python/memory.ts'
import type { Value } from '../python/values.ts'
import { forgetProtocols } from './load.ts'
import type { Machine } from './machine.ts'
import { PROTOCOL_LIMITS } from './model.ts'
import type { Message } from './network.ts'

/** The bytes that may be allocated between two counts, beyond what is free. */
const SLACK = 32_000_000
/** A recorded run keeps a shadow of each item of a variable. */
const BYTES_PER_ITEM = { variable: 128, other: 10, timer: 400 }

export class RunLimits {
  private handlers = 0
  private instant = 0
  private handlersBeforeInstant = 0
  private readonly interpreter: Interpreter
  private readonly firstStep: number
  private readonly firstByte = execution.allocated
  private nextCount = execution.allocated + PROTOCOL_LIMITS.bytes

  constructor(interpreter: Interpreter) {
    this.interpreter = interpreter
    this.firstStep = interpreter.steps
  }

  /** Call it before each handler. */
  checkTime(now: number): void {
    const { handlers, steps, handlersAtOneInstant } = PROTOCOL_LIMITS
    if (now !== this.instant) {
      this.instant = now
      this.handlersBeforeInstant = this.handlers
    }
    if (++this.handlers - this.handlersBeforeInstant > handlersAtOneInstant)
      fail(
        `Time stands still: ${groupDigits(handlersAtOneInstant)} handlers have run at one instant. Look for a timer of 0 ms that sets itself again.`,
      )
    if (this.handlers > handlers || this.interpreter.steps - this.firstStep > steps)
      throw new LimitError(
        `A run takes at most ${groupDigits(handlers)} handler calls and ${groupDigits(steps)} steps. Give it less work, or in the code shorten run_for() or lengthen a timer.`,
      )
  }

  /** Most runs never allocate enough to need a count. */
  checkMemory(
    machines: readonly Machine[],
    messages: readonly Message[],
    histories: ReadonlyMap<string, Value[]>,
  ): void {
    if (execution.allocated < this.nextCount) return
    const { bytes: most } = PROTOCOL_LIMITS
    const count = new MemoryCount()
    for (const { state, timers } of machines) {
      count.add([state], BYTES_PER_ITEM.variable, most)
      const parts = [...timers.values()].map(({ key, fields }) => [key, fields?.values])
      count.add(parts, BYTES_PER_ITEM.other, most)
      count.bytes += timers.size * BYTES_PER_ITEM.timer
    }
    for (const { fields } of messages) count.add(fields?.values ?? [], BYTES_PER_ITEM.other, most)
    count.add([...histories].flat(), BYTES_PER_ITEM.other, most)
    const bytes = count.isComplete ? count.bytes : execution.allocated - this.firstByte
    if (bytes > SLACK) forgetProtocols()
    if (bytes > most)
      throw new LimitError(
        `The variables, messages and histories of a run may take about ${most / 1e6} MB. ${count.isComplete ? 'Keep, send or record less.' : 'Keep lists in variables, not iterators.'}`,
      )
    this.nextCount = execution.allocated + most - bytes + SLACK
  }
}
