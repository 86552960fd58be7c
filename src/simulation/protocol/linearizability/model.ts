/** The sequential object against which a history is judged, with a number for each state, input and result. */
import { callValue } from '../../python/calls.ts'
import { canonical } from '../../python/canonical.ts'
import { copyOf } from '../../python/copies.ts'
import { PythonError } from '../../python/errors.ts'
import { charge, state as execution, groupDigits, MAX_STEPS } from '../../python/limits.ts'
import { List, Tuple, type Value } from '../../python/values.ts'
import { wrong } from '../signature.ts'
import type { Model } from './search.ts'

/** For each call of linearizable(). */
export const SEARCH_STEPS = 20_000_000
/** Of the texts of all states, which bounds their memory. */
const CHARACTERS_MAX = 4_000_000

export class TooHard extends PythonError {
  constructor() {
    super(
      `linearizable() gave up after ${groupDigits(SEARCH_STEPS)} steps or too many states. Judge each key’s history separately, or let fewer calls overlap.`,
    )
  }
}

/** Gives equal values the same number. */
class Numbering {
  readonly values: Value[] = []
  characters = 0
  private readonly numbers = new Map<Value, number>()

  of(value: Value): number {
    const key = typeof value === 'number' || value === null ? value : keyText(value)
    const known = this.numbers.get(key)
    if (known !== undefined) return known
    this.characters += 16 + (typeof key === 'string' ? key.length : 0)
    this.numbers.set(key, this.values.length)
    return this.values.push(value) - 1
  }
}

/** True and 1.0 equal 1. */
function keyText(value: Value): string | number {
  const text = canonical(value)
  return /^-?\d/.test(text) ? Number(text) : text
}

export class PythonModel implements Model {
  /** The steps that are left. */
  steps = SEARCH_STEPS
  readonly outputs = new Numbering()
  private readonly states = new Numbering()
  private readonly words = new Numbering()
  private readonly inputs: (readonly [op: Value, argument: Value])[] = []
  private readonly inputNumbers = new Map<number, number>()
  private readonly known: ReturnType<Model['step']>[][] = []
  private readonly model: Value

  /** A null model is a register. */
  constructor(model: Value, initial: Value) {
    this.model = model
    this.states.of(initial)
  }

  inputOf(op: Value, argument: Value): number {
    const key = this.words.of(op) * 0x100000 + this.words.of(argument)
    const number = this.inputNumbers.get(key) ?? this.inputs.push([op, argument]) - 1
    this.inputNumbers.set(key, number)
    return number
  }

  spend(steps: number): void {
    this.steps -= steps
    if (this.steps < 0) throw new TooHard()
  }

  step(state: number, input: number): ReturnType<Model['step']> {
    this.spend(1)
    this.known[state] ??= []
    const row = this.known[state]
    row[input] ??= this.compute(this.states.values[state] as Value, input)
    return row[input]
  }

  private compute(state: Value, input: number): ReturnType<Model['step']> {
    const { states, outputs } = this
    const [op, argument] = this.inputs[input] as readonly [Value, Value]
    execution.steps = MAX_STEPS
    charge(8)
    const [next = null, result = null] = this.call(state, op, argument)
    const outcome = { state: states.of(next), output: outputs.of(result) }
    this.spend(MAX_STEPS - execution.steps)
    if (states.characters + outputs.characters > CHARACTERS_MAX) throw new TooHard()
    return outcome
  }

  private call(state: Value, op: Value, argument: Value): readonly Value[] {
    if (this.model === null) return op === 'write' ? [argument, null] : [state, state]
    // The model gets copies, so it may change them.
    const pair = callValue(this.model, [copyOf(state), op, copyOf(argument)], null)
    if ((pair instanceof Tuple || pair instanceof List) && pair.items.length === 2)
      return pair.items
    throw wrong(`The model’s answer to “${String(op)}”`, 'a pair (state, result)', pair)
  }
}
