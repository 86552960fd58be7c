/** `linearizable(events, initial, model)`, and what it says about a history that is not. */
import { PythonError } from '../../python/errors.ts'
import { aside, charge, MAX_STEPS } from '../../python/limits.ts'
import { iterate, repr } from '../../python/operations.ts'
import { brief } from '../../python/text.ts'
import { Tuple, type Value } from '../../python/values.ts'
import { wrong } from '../signature.ts'
import { PythonModel, SEARCH_STEPS } from './model.ts'
import { firstUnexplained, type Operation } from './search.ts'

/** The texts are as Python writes the values, but `client` and `op` have no quotation marks. */
export interface ShownOperation {
  readonly client: string
  readonly op: string
  readonly argument: string
  readonly result: string | null
  /** Indexes of events. */
  readonly call: number
  readonly returned: number | null
}

/** Most of it is computed when it is first read, because Check needs only the verdict. */
export interface NonLinearizable {
  readonly events: readonly Value[]
  /** In the order of their calls. The other fields hold indexes of this list. */
  readonly operations: readonly ShownOperation[]
  /** The first operation to return that cannot be placed. */
  readonly witness: number
  /** The operations whose returns exclude it. Each is needed, unless the history is too hard to tell. */
  readonly excludedBy: readonly number[]
  readonly sentence: string
}

interface Called {
  readonly client: Value
  readonly op: Value
  readonly argument: Value
  result: Value
  readonly call: number
  returned: number | null
}

function callsIn(events: readonly Value[], isRegister: boolean): Called[] {
  const calls: Called[] = []
  const open = new Map<string, Called>()
  for (const [time, event] of events.entries()) {
    const parts = iterate(event)
    const [client = null, phase, op = null, value = null] = parts
    if ((phase !== 'call' && phase !== 'return') || parts.length < 3)
      throw wrong('An event', '(client, "call" or "return", operation, value)', event)
    if (isRegister && op !== 'read' && op !== 'write')
      throw new PythonError(
        `Without a model, the operations are "read" and "write". For ${brief(op)}, pass model=step, where step(state, op, argument) returns (state, result).`,
      )
    const who = repr(client)
    const called = open.get(who)
    if (phase === 'call') {
      calls.push({ client, op, argument: value, result: null, call: time, returned: null })
      open.set(who, calls.at(-1) as Called)
    } else if (called) {
      called.returned = time
      called.result = value
      open.delete(who)
    } else throw new PythonError(`${repr(event)} returns without a call.`)
  }
  return calls
}

/** The search is paid for at a discount, which bounds the time of a run that calls it in a loop. */
const FREE_STEPS_PER_EVENT = 200
const DISCOUNT = 256

/** Null if the history is linearizable. A null model is a register, whose writes may return anything. */
export function judge(
  events: readonly Value[],
  initial: Value,
  step: Value,
): NonLinearizable | null {
  const calls = callsIn(events, step === null)
  const { model, operations, failure } = aside(SEARCH_STEPS, () => {
    const model = new PythonModel(step, initial)
    const operations = calls.map(({ op, argument, result, call, returned }): Operation => {
      const isJudged = returned !== null && (step !== null || op === 'read')
      const output = isJudged ? model.outputs.of(result) : null
      return { input: model.inputOf(op, argument), output, call, returned }
    })
    return { model, operations, failure: firstUnexplained(operations, model) }
  })
  const extra = SEARCH_STEPS - model.steps - FREE_STEPS_PER_EVENT * events.length
  charge(Math.max(0, Math.floor(extra / DISCOUNT)))
  if (failure === null) return null
  const witness = calls.findIndex(({ returned }) => returned === failure)
  let shown: ShownOperation[] | undefined
  let excludedBy: number[] | undefined
  return {
    events,
    witness,
    get operations() {
      shown ??= calls.map(show)
      return shown
    },
    get excludedBy() {
      excludedBy ??= aside(MAX_STEPS, () => excluding(operations, witness, model))
      return excludedBy
    },
    get sentence() {
      return sentenceOf(this)
    },
  }
}

function textOf(value: Value): string {
  try {
    return aside(MAX_STEPS, () => brief(value))
  } catch (error) {
    if (error instanceof PythonError) return '…'
    throw error
  }
}

const wordOf = (value: Value): string => (typeof value === 'string' ? value : textOf(value))

const show = ({ client, op, argument, result, call, returned }: Called): ShownOperation => ({
  client: wordOf(client),
  op: wordOf(op),
  argument: textOf(argument instanceof Tuple && argument.items.length === 0 ? null : argument),
  result: returned === null ? null : textOf(result),
  call,
  returned,
})

const STEPS_PER_RETURN = 2_000
const STEPS_PER_TRIAL = 400_000
const STEPS_TO_EXPLAIN = 8_000_000

/** Forgets as many returns as it can, the oldest first. It keeps those that the failure needs, or that are too hard to judge. */
function excluding(all: readonly Operation[], witness: number, model: PythonModel): number[] {
  const end = all[witness]?.returned as number
  let operations = all.filter(({ call }) => call < end)
  let steps = STEPS_TO_EXPLAIN
  const fails = (trial: readonly Operation[], most: number): boolean => {
    const given = Math.min(steps, most)
    model.steps = given
    try {
      return firstUnexplained(trial, model, end) !== null
    } catch (error) {
      // The model may also refuse a state that only the shortened history reaches.
      if (error instanceof PythonError) return false
      throw error
    } finally {
      steps -= given - model.steps
    }
  }
  const needed = (indexes: number[]): number[] => {
    const trial = operations.map((each, i) =>
      indexes.includes(i) ? { ...each, output: null, returned: null } : each,
    )
    // If open calls may repeat, there is much less to remember, and a failure proves even more.
    const loose = trial.map((each) => ({ ...each, canRepeat: !each.returned }))
    if (fails(loose, STEPS_PER_RETURN * trial.length) || fails(trial, STEPS_PER_TRIAL)) {
      operations = trial
      return []
    }
    if (indexes.length <= 1 || steps <= 0) return indexes
    const half = indexes.length >> 1
    return [...needed(indexes.slice(0, half)), ...needed(indexes.slice(half))]
  }
  return needed([...operations.keys()].filter((i) => i !== witness && all[i]?.returned))
}

const NAMED_MAX = 3
const TOO_MANY = 20

function sentenceOf({ operations, witness, excludedBy }: NonLinearizable): string {
  const name = ({ client, op, argument }: ShownOperation): string =>
    `${client}’s ${op}(${argument === 'None' ? '' : argument.replace(/^\((.*, .*)\)$/, '$1')})`
  const own = operations[witness] as ShownOperation
  const first = `${name(own)} returned ${own.result}`
  if (excludedBy.length === 0 || excludedBy.length > TOO_MANY)
    return `${first}, which no order of the calls so far can give.`
  const others = excludedBy.map((i) => operations[i] as ShownOperation)
  const names = others.slice(-NAMED_MAX).map((each) => {
    const isTelling = each.result !== 'None' && each.result !== each.argument
    return isTelling ? `${name(each)} = ${each.result}` : name(each)
  })
  const more = others.length - names.length
  if (more > 0) names.unshift(`${more} earlier operation${more === 1 ? '' : 's'}`)
  const list = [names.slice(0, -1).join(', '), names.at(-1)].filter(Boolean).join(' and ')
  return others.every(({ returned }) => (returned as number) < own.call)
    ? `${first}, which is impossible after ${list} had returned.`
    : `${first}, which fits no order together with ${list}.`
}
