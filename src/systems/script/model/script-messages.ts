/** One-way messages between scripts, carried by the kernel's datagrams. */
import type { Step } from '../../../simulation/kernel/api.ts'
import {
  Emit,
  ReceiveDatagram,
  SEGMENT_BYTES_MAX,
  Transmit,
} from '../../../simulation/kernel/api.ts'
import { asNumber } from '../../../simulation/trace/expression/evaluate.ts'
import { formatValue, type Value } from '../../../simulation/trace/expression/syntax.ts'
import type { PostOp, Timeout } from '../../../simulation/trace/script.ts'
import { NO_MESSAGE, ScriptError } from './script-expressions.ts'
import { pidFor, type ScriptState } from './script-values.ts'

type Fields = readonly (readonly [name: string, value: Value])[]

const labelOf = (name: string, fields: Fields): string =>
  fields.length === 0 ? name : `${name}(${fields.map(([, each]) => formatValue(each)).join(', ')})`

export function* post({ post: what }: PostOp, state: ScriptState): Step {
  const { scope, self, lasting } = state
  const name = what.message
  const fields: Fields = what.with === undefined ? [] : [...scope.assignments(what.with, true)]
  const receivers = scope.value(what.to, (to, at) =>
    (typeof to === 'object' ? to : [to]).map((each) => pidFor(each, at, state)),
  )
  const text = JSON.stringify([name, fields])
  if (text.length > SEGMENT_BYTES_MAX)
    throw new ScriptError(
      `The message ${name} takes ${text.length} bytes, but a frame holds ${SEGMENT_BYTES_MAX}.`,
    )
  for (const to of receivers.filter((each) => each !== self)) {
    const number = (lasting.posted.get(name) ?? 0) + 1
    lasting.posted.set(name, number)
    const about = { of: self, what: name, number }
    yield* Emit('messagePosted', { recipient: to, message: labelOf(name, fields) }, about)
    yield* Transmit(to, { type: 'POST', words: [], text, filler: 0, about })
  }
}

export function timeoutNs(timeoutMs: Timeout | undefined, { scope }: ScriptState): number {
  const never = Number.POSITIVE_INFINITY
  const ms =
    typeof timeoutMs === 'string'
      ? scope.value(timeoutMs, (value, at) => (value === 'never' ? never : asNumber(value, at)))
      : (timeoutMs ?? never)
  return Math.max(0, Math.round(ms * 1e6))
}

export function* timedOut(state: ScriptState): Step {
  state.scope.incoming = NO_MESSAGE
  yield* Emit('waitTimedOut', {})
}

/** Returns the message's name, or null after a timeout. */
export function* take(timeoutMs: Timeout | undefined, state: ScriptState): Step<string | null> {
  for (;;) {
    const { datagram } = yield* ReceiveDatagram(timeoutNs(timeoutMs, state))
    if (!datagram) {
      yield* timedOut(state)
      return null
    }
    const { type, text, about } = datagram.content
    // A script may have joined a group that a built-in protocol uses.
    if (type !== 'POST') continue
    const [name, fields] = JSON.parse(text) as [string, Fields]
    const sender = state.scripts.indexOf(datagram.from) + 1
    state.scope.incoming = { name, sender, fields: new Map(fields) }
    yield* Emit('messageTaken', { recipient: state.self, message: labelOf(name, fields) }, about)
    return name
  }
}
