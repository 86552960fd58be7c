/** Linearizability of one read/write register, judged from what its clients saw. */
export type Value = number | string

export interface RegisterOperation {
  readonly kind: 'read' | 'write'
  readonly value: Value
  /** One operation precedes another if `end < start`. Use a counter: simulated times can tie. */
  readonly start: number
  /** Null if it failed or never returned. Such a write may take effect at any later time, or never. */
  readonly end: number | null
}

/** A possible state: the register's value, and the open operations that have already taken effect. */
interface State {
  readonly value: Value
  readonly applied: readonly number[]
}
type Open = ReadonlyMap<number, RegisterOperation>

const keyOf = ({ value, applied }: State): string => `${applied.join()} ${typeof value} ${value}`

/**
 * The first operation whose result no linearization explains, or null if the history is linearizable. The cost is
 * linear in its length and exponential in the number of overlapping writes.
 */
export function firstNonLinearizable<T extends RegisterOperation>(
  history: readonly T[],
  initial: Value,
): T | null {
  const events = history.flatMap((operation, id) => {
    const call = { time: operation.start, returns: false, id, operation }
    if (operation.end === null) return operation.kind === 'write' ? [call] : []
    return [call, { ...call, time: operation.end, returns: true }]
  })
  events.sort((a, b) => a.time - b.time || Number(a.returns) - Number(b.returns))
  const open = new Map<number, RegisterOperation>()
  let states: readonly State[] = [{ value: initial, applied: [] }]
  for (const { returns, id, operation } of events) {
    if (returns) {
      states = statesAfter(id, states, open)
      if (states.length === 0) return operation
      open.delete(id)
    } else open.set(id, operation)
  }
  return null
}

/** Applies open writes in every order, but only until the returning operation has taken effect. */
function statesAfter(returning: number, states: readonly State[], open: Open): readonly State[] {
  const found = new Map<string, State>()
  const seen = new Set<string>()
  const stack = states.map((state) => withReads(state, open))
  for (let state = stack.pop(); state; state = stack.pop()) {
    if (seen.has(keyOf(state))) continue
    seen.add(keyOf(state))
    if (state.applied.includes(returning)) {
      const next = { ...state, applied: state.applied.filter((id) => id !== returning) }
      found.set(keyOf(next), next)
    } else stack.push(...afterOneWrite(state, open))
  }
  return [...found.values()]
}

function afterOneWrite({ applied }: State, open: Open): readonly State[] {
  return [...open].flatMap(([id, { kind, value, end }]) => {
    if (kind === 'read' || applied.includes(id)) return []
    const next = withReads({ value, applied: [...applied, id] }, open)
    // A write with an unknown outcome matters only when a read sees it.
    return end === null && next.applied.length === applied.length + 1 ? [] : [next]
  })
}

/** Reads change nothing, so it is always safe to apply those that match. */
function withReads({ value, applied }: State, open: Open): State {
  const all = new Set(applied)
  for (const [id, each] of open) if (each.kind === 'read' && each.value === value) all.add(id)
  return { value, applied: [...all].sort((a, b) => a - b) }
}
