/** Finds the writes that an assignment or a restart replaces. A chain misses them, because nothing reads them. */
import type { Write } from '../../analysis/protocol/dependencies.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Fault } from '../faults.ts'

export const lossesAt = (trace: Trace, { at }: Fault): Write[] =>
  trace.notes?.dependencies?.writes.filter(
    ({ verb, handler }) => verb === 'loses' && handler === at,
  ) ?? []

/** The last write that a restart undoes. */
export function erasedBy(trace: Trace, fault: Fault): Write | undefined {
  const losses = lossesAt(trace, fault)
  return trace.notes?.dependencies?.writes.findLast(
    ({ record, host, variable, verb }) =>
      record < fault.at &&
      verb !== 'records' &&
      losses.some((loss) => loss.host === host && loss.variable === variable),
  )
}

/** The previous assignment to the same variable or element, unless it has changed in another way since. */
export function overwrittenBy(trace: Trace, write: Write): Write | undefined {
  if (write.verb !== 'sets') return undefined
  const all = trace.notes?.dependencies?.writes ?? []
  const { place } = write
  const previous = all
    .slice(0, Math.max(0, all.indexOf(write)))
    .findLast(
      (each) =>
        each.host === write.host &&
        each.variable === write.variable &&
        place.startsWith(each.place),
    )
  return previous?.verb === 'sets' && previous.place === place ? previous : undefined
}
