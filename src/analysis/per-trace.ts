import type { Trace } from '../trace/trace.ts'

/** Caches one value per trace. It is created on first use and collected with the trace. */
export function perTrace<T>(make: (trace: Trace) => T): (trace: Trace) => T {
  const known = new WeakMap<Trace, T>()
  return (trace) => {
    const before = known.get(trace)
    if (before !== undefined) return before
    const made = make(trace)
    known.set(trace, made)
    return made
  }
}
