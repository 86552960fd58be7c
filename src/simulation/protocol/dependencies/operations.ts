/** Finds the writes behind the operations of a history that is not linearizable. */
import type { Operation } from '../../trace/dependencies.ts'
import type { NonLinearizable, ShownOperation } from '../linearizability/judge.ts'
import { type Shadow, textOf, type Written } from './shadow.ts'

/** `write 5`, `read → 4` or `cas (0, 1) → True`. A result that says nothing new is left out. */
function labelOf({ op, argument, result }: ShownOperation): string {
  const hasArgument = argument !== 'None'
  const isTelling = result !== null && !(hasArgument && (result === argument || result === 'None'))
  return `${op}${hasArgument ? ` ${argument}` : ''}${isTelling ? ` → ${result}` : ''}`
}

/** Empty if the events are not entries of a history, as where the invariant has converted them. */
export function operationsIn(
  { events, operations, witness, excludedBy }: NonLinearizable,
  histories: Iterable<readonly Shadow[]>,
): Operation[] {
  const entries = [...histories].flat()
  const writes = new Map(entries.map(({ value, write }) => [value, write]))
  const texts = entries.map(({ value }) => textOf(value))
  let next = 0
  // An event that was built anew is found by its text, in order.
  const found = events.map((event): Written | null => {
    if (writes.has(event)) return writes.get(event) ?? null
    const index = texts.indexOf(textOf(event), next)
    if (index >= 0) next = index + 1
    return entries[index]?.write ?? null
  })
  if (found.includes(null)) return []
  return operations.map((operation, i) => ({
    label: labelOf(operation),
    call: found[operation.call] as Written,
    returned: found[operation.returned ?? -1] ?? null,
    role: i === witness ? 'witness' : excludedBy.includes(i) ? 'excludes' : 'other',
  }))
}
