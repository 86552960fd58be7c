/** The reads that the statement being executed depends on: its own, and those of the conditions that led to it. */
import type { SendGuard } from '../../trace/dependencies.ts'
import type { Written } from './shadow.ts'
import type { Tracker } from './tracker.ts'
import type { Return } from './verdict.ts'

/** It starts as the read of a whole value. The expression around it may narrow it to one element. */
export interface Read {
  writes: readonly Written[]
  /** It marks the beginning of an `if` or a `while`, whose tests are in these lines. */
  readonly tests?: readonly number[]
}

/** Adds those that are new, and says whether there is room for more. So few are found faster in a list than in a set. */
export function addWrites(found: Written[], writes: readonly Written[], most: number): boolean {
  for (let i = 0; i < writes.length && found.length < most; i++)
    if (!found.includes(writes[i] as Written)) found.push(writes[i] as Written)
  return found.length < most
}

export class Reads {
  /** A stack: a statement that has ended takes its reads away. */
  readonly stack: Read[] = []
  readonly watched: Tracker
  /** The values of local variables depend on these writes. The key stands for the variable. */
  readonly locals = new Map<object, readonly Written[]>()
  line = 0
  /** The latest that has finished. */
  returned: Return | null = null
  /** The reads of the latest `if` that has ended, with those inside it. They tell why a handler has done nothing. */
  lastTest: readonly Read[] = []
  /** By their lines. */
  readonly guards = new Map<number, SendGuard>()
  private readonly most: number

  constructor(watched: Tracker, most: number) {
    this.watched = watched
    this.most = most
  }

  add(writes: readonly Written[]): Read {
    const read = { writes }
    this.stack.push(read)
    return read
  }

  dropFrom(height: number): void {
    while (this.stack.length > height) this.stack.pop()
  }

  /** Notes a test that has just prevented a send. In a loop, it keeps the reads of the earlier turns. */
  guarded({ prevents, line, code, result }: Omit<SendGuard, 'reads'>): void {
    const reads = this.writes()
    addWrites(reads, (this.guards.get(line)?.reads ?? []) as Written[], this.most)
    this.guards.set(line, { prevents, line, code, result, reads })
  }

  /** The lines of the tests that have led here. An `elif` among them may not have been reached. */
  tests(): number[] {
    const lines = new Set<number>()
    for (const { tests } of this.stack.slice(-this.most * 16))
      if (tests) for (const line of tests) lines.add(line)
    return [...lines]
  }

  /** The nearest reads come first. */
  writes(): Written[] {
    const { stack, most } = this
    const found: Written[] = []
    const first = Math.max(0, stack.length - most * 16)
    for (let i = stack.length - 1; i >= first; i--)
      if (!addWrites(found, (stack[i] as Read).writes, most)) break
    return found
  }
}
