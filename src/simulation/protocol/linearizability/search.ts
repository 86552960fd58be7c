/**
 * Searches for an order of a history's operations that a sequential model accepts. It goes from return to return, and
 * lets operations take effect only when a return needs them. Four rules keep it from trying every subset of the open
 * operations: see `dominates`, `after`, `candidates` and `isPremature`.
 */

export interface Operation {
  /** Equal for the same operation with the same argument. */
  readonly input: number
  /** Equal for equal results. Null if any result will do. */
  readonly output: number | null
  /** Positions in the history. Without a return, it may take effect at any later time, or never. */
  readonly call: number
  readonly returned: number | null
  /** It may take effect any number of times. */
  readonly canRepeat?: boolean
}

/** States are numbers, and the first one is 0. */
export interface Model {
  step(state: number, input: number): { readonly state: number; readonly output: number }
  /** Throws when the budget is used up. */
  spend(steps: number): void
}

interface Open extends Operation {
  readonly bit: bigint
  /** Positive, and equal for operations that differ only in their times. */
  readonly kind: number
}

/** One way to explain the history so far. The sets hold open operations. */
interface Position {
  readonly state: number
  /** Those that have changed the state, and so cannot do it again. */
  readonly applied: bigint
  /** Those that may return. One that has only had a place where nobody sees its effect can still be applied. */
  readonly placed: bigint
}

interface Path {
  readonly position: Position
  readonly operations: readonly Open[]
}

/** Whatever can follow `b` can follow `a`, if their states are equal. */
const dominates = (a: Position, b: Position): boolean =>
  (a.applied & b.applied) === a.applied && (a.placed & b.placed) === b.placed

class Seen {
  private readonly byState = new Map<number, Position[]>()

  /** False if a position that is as good has been seen. */
  add(position: Position, model: Model): boolean {
    const others = this.byState.get(position.state) ?? []
    model.spend(1 + (others.length >> 1))
    if (others.some((other) => dominates(other, position))) return false
    others.push(position)
    this.byState.set(position.state, others)
    return true
  }
}

const STEPS_PER_POSITION = 8

/** The return of one operation. */
class Return {
  readonly seen = new Seen()
  readonly operation: Open
  private readonly model: Model
  /** In the order of their returns. */
  private readonly open: readonly Open[]

  constructor(model: Model, operation: Open, open: readonly Open[]) {
    this.model = model
    this.operation = operation
    this.open = open
  }

  /** The next state, or -1 if the operation would have another result. */
  private step(state: number, { input, output }: Operation): number {
    const next = this.model.step(state, input)
    return output === null || output === next.output ? next.state : -1
  }

  /** Places the operations that leave the state as it is. */
  private withReads({ state, applied, placed }: Position): Position {
    let all = placed
    for (const each of this.open) {
      if (each.returned === null) break
      if (!(all & each.bit) && this.step(state, each) === state) all |= each.bit
    }
    return { state, applied, placed: all }
  }

  /** Applies an operation. Those whose effect it would wipe out, in any combination, are placed just before it. */
  private after(from: Position, operation: Open): Position | null {
    const state = this.step(from.state, operation)
    if (state < 0) return null
    let placed = operation.returned === null ? from.placed : from.placed | operation.bit
    if (state === from.state) return { state, applied: from.applied, placed }
    const between = new Set<number>()
    for (const each of this.open) {
      if (each.returned === null) break
      const its = placed & each.bit ? -1 : this.step(from.state, each)
      if (its < 0 || this.step(its, operation) !== state) continue
      if (![...between].every((earlier) => this.step(earlier, each) === its)) continue
      between.add(its)
      placed |= each.bit
    }
    this.model.spend(STEPS_PER_POSITION)
    return this.withReads({ state, applied: from.applied | operation.bit, placed })
  }

  /** Of equal operations, it is enough to try the one that must return first. */
  private candidates({ applied, placed }: Position): Open[] {
    const kinds = new Set<number>()
    this.model.spend(this.open.length)
    return this.open.filter(({ bit, kind }) => {
      const its = placed & bit ? -kind : kind
      return !(applied & bit) && !kinds.has(its) && kinds.add(its)
    })
  }

  /** Whether one of the operations before the returning one could as well take effect later. */
  private isPremature(start: Position, { position, operations }: Path): boolean {
    return operations.some((late) => {
      if (late === this.operation) return false
      let other: Position | null = start
      for (const each of operations) if (other && each !== late) other = this.after(other, each)
      if (!other || !(other.placed & this.operation.bit)) return false
      other = this.after(other, late)
      return other?.state === position.state && dominates(other, position)
    })
  }

  /** The positions after the return. Those that apply fewer operations come first. */
  *positionsAfter(before: Position): Generator<Position> {
    const { model, operation } = this
    const closed = ({ state, applied, placed }: Position): Position => ({
      state,
      applied: applied & ~operation.bit,
      placed: placed & ~operation.bit,
    })
    const start = this.withReads(before)
    if (start.placed & operation.bit) yield closed(start)
    if (start.applied & operation.bit) return
    const seen = new Seen()
    seen.add(start, model)
    const paths: Path[] = [{ position: start, operations: [] }]
    for (const { position: from, operations } of paths)
      for (const each of from === start ? this.firstCandidates(start) : this.candidates(from)) {
        const position = this.after(from, each)
        if (!position || !seen.add(position, model)) continue
        model.spend(operations.length)
        const path = { position, operations: [...operations, each] }
        if (each !== operation) paths.push(path)
        const isLast = each === operation || position.placed & ~from.placed & operation.bit
        if (isLast && !this.isPremature(start, path)) yield closed(position)
      }
  }

  /** Usually the returning operation is all that is needed. */
  private *firstCandidates(start: Position): Generator<Open> {
    yield this.operation
    yield* this.candidates(start).filter((each) => each !== this.operation)
  }
}

const LAST = Number.MAX_SAFE_INTEGER

/** `operations` are in the order of their calls. A bit is used again once its operation has returned. */
function returnsOf(operations: readonly Operation[], model: Model): Return[] {
  const returns: Return[] = []
  const open: Open[] = []
  let taken = 0n
  const returnBefore = (time: number): void => {
    for (let first = open[0]; first && (first.returned ?? LAST) < time; first = open[0]) {
      model.spend(open.length)
      returns.push(new Return(model, first, open.slice()))
      taken &= ~first.bit
      open.shift()
    }
  }
  for (const { input, output, call, returned, canRepeat } of operations) {
    returnBefore(call)
    const bit = canRepeat ? 0n : ~taken & (taken + 1n)
    taken |= bit
    const at = open.findLastIndex((each) => (each.returned ?? LAST) <= (returned ?? LAST))
    const kind = input * 0x1000000 + (returned === null ? 1 : 3 + (output ?? -1))
    open.splice(at + 1, 0, { input, output, call, returned, bit, kind })
  }
  returnBefore(LAST)
  return returns
}

/** The position in the history of the first return that no order explains, or null. Returns after `end` are not judged. */
export function firstUnexplained(
  operations: readonly Operation[],
  model: Model,
  end = LAST,
): number | null {
  const returns = returnsOf(operations, model).filter(
    ({ operation }) => (operation.returned as number) <= end,
  )
  const stack: Iterator<Position>[] = [[{ state: 0, applied: 0n, placed: 0n }].values()]
  let furthest = 0
  while (stack.length > 0) {
    const { done, value } = (stack.at(-1) as Iterator<Position>).next()
    if (done) {
      stack.pop()
      continue
    }
    const next = returns[stack.length - 1]
    if (!next) return null
    furthest = Math.max(furthest, stack.length - 1)
    if (next.seen.add(value, model)) stack.push(next.positionsAfter(value))
  }
  return (returns[furthest] as Return).operation.returned
}
