import type { RecordPredicate } from '../../../simulation/trace/predicate.ts'

/** The instant at which a node has run a handler. A negative `nth` counts from the end. */
export const handled = (node: string, name: string, nth = 1): RecordPredicate => ({
  kind: 'handlerRan',
  entity: node,
  where: { handler: `on_${name}` },
  nth,
})
