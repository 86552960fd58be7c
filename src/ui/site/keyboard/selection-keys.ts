/** The keys that move the selection. */
import { NONE } from '../../../simulation/trace/record.ts'
import type { Mark, RunView, Store } from '../../store/app-state.ts'
import { runOf } from '../../store/pictures/selected-run.ts'

/** Walks through the machines of the first run, then through those of the second. */
export function moveSelection({ run, other, selection, select }: Store, by: 1 | -1): void {
  const machinesOf = (its: RunView | null): Mark[] =>
    (its?.setup.hosts ?? [])
      .toSorted((a, b) => a.metre - b.metre)
      .map(({ name }) => ({ entity: name }))
  const order = [
    ...machinesOf(run),
    ...machinesOf(other).map((mark) => ({ ...mark, comparedRun: 2 as const })),
  ]
  const at = order.findIndex(
    ({ entity, comparedRun = 1 }) =>
      entity === selection?.entity && comparedRun === (selection.comparedRun ?? 1),
  )
  const to = at < 0 ? (by > 0 ? 0 : order.length - 1) : at + by
  const mark = order[Math.max(0, Math.min(order.length - 1, to))]
  if (mark) select(mark)
}

/** Selects the same entity in the other run. */
export function selectIn(state: Store, comparedRun: 1 | 2): boolean {
  const { other, selection } = state
  if (!other || !selection) return false
  const { entity } = selection
  const run = runOf(state, { entity, comparedRun })
  if (run?.trace.find(entity) === NONE)
    state.notify({ sentence: `What is selected does not exist in run ${comparedRun}.` })
  else if ((selection.comparedRun ?? 1) !== comparedRun)
    state.select(comparedRun === 2 ? { entity, comparedRun } : { entity })
  return true
}
