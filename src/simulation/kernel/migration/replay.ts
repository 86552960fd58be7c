/**
 * A generator cannot be copied, so migration replays it. The log of a guest's system call results stands in for its
 * registers and stack: a fresh copy of the program that is given the same results reaches the same state.
 */
import type { Program } from '../../engine/program.ts'
import { type Memory, Segment } from '../process/memory.ts'

/** Wraps a program so that each system call result is appended to `results`. */
export function* recordResults(program: Program, results: unknown[]): Program {
  try {
    let step = program.next()
    while (!step.done) {
      const result: unknown = yield step.value
      results.push(result)
      step = program.next(result)
    }
  } finally {
    program.return()
  }
}

/** Replays the results into a fresh program. Segments are rebound to `memory`. */
export function replay(program: Program, results: readonly unknown[], memory: Memory): void {
  program.next()
  for (const result of results) program.next(ofMemory(result, memory))
}

function ofMemory(result: unknown, memory: Memory): unknown {
  return result instanceof Segment ? new Segment(memory, result.start, result.length) : result
}
