/** Adds the calls and the variables to an error. Most of it waits until no program has caught the error. */
import { PythonError } from './errors.ts'
import { aside, MAX_STEPS, state } from './limits.ts'
import { brief, strOf, textFor } from './text.ts'
import { aType, type Code, type Frame, Instance, type Value } from './values.ts'

const MOST_CALLS = 20
const MOST_VARIABLES = 50
const MESSAGE_MAX = 300
const STEPS_PER_VARIABLE = MAX_STEPS / 100

const innermost = new WeakMap<PythonError, { code: Code; frame: Frame }>()

/** The error leaves this call. */
export function noteCall(error: PythonError, code: Code, frame: Frame): void {
  error.line ||= state.line
  const [latest] = error.calls
  if (!latest) innermost.set(error, { code, frame })
  // A recursion is listed once, and a long list keeps both of its ends.
  if (latest?.name === code.name && latest.line === state.line) return
  error.calls.splice(0, +(error.calls.length >= MOST_CALLS), { name: code.name, line: state.line })
}

function describe(value: Value, text: (value: Value) => string): string {
  try {
    return aside(STEPS_PER_VARIABLE, () => textFor('person', text, value))
  } catch (error) {
    if (!(error instanceof PythonError || error instanceof RangeError)) throw error
    return `(${aType(value)} too large to show)`
  }
}

export function explain(error: PythonError): void {
  error.line ||= state.line
  if (error.message === '' && error.exception instanceof Instance) {
    const text = describe(error.exception, strOf).slice(0, MESSAGE_MAX)
    error.message = text ? `${error.type}: ${text}` : `${error.type} was raised.`
  }
  const { code, frame = [] } = innermost.get(error) ?? {}
  innermost.delete(error)
  const variables = (code?.slots ?? []).flatMap((name, slot): [string, Value][] => {
    const value = frame[slot] as Value | undefined
    if (slot === 0 || value === undefined) return []
    if (!(value instanceof Instance) || (!value.identity && name !== 'self')) return [[name, value]]
    return [...value.fields].map(([field, held]) => [`${name}.${field}`, held])
  })
  for (const [name, value] of variables.slice(0, MOST_VARIABLES))
    error.variables.push({ name, value: describe(value, brief) })
}
