/** Folds the retries of a list, so that the protocol's own decisions stand out. */
import { groupBy } from '../base/group-by.ts'
import type { Cause } from './explanation.ts'

/** If several machines' kernels or transports do the same thing for the same reason, the first line takes the others as its repeats. */
export function withRetriesFolded(lines: readonly Cause[]): Cause[] {
  const keyOf = ({ isQuiet, label, reason, number }: Cause): string =>
    isQuiet ? `${label}\n${reason}` : `${number}`
  return [...groupBy(lines, keyOf).values()].map((alike, i) => {
    const [first, ...others] = alike as [Cause, ...Cause[]]
    const repeats = [first.repeats ?? [], ...others.map((each) => [each, ...(each.repeats ?? [])])]
    return { ...first, number: i + 1, repeats: repeats.flat().sort((a, b) => a.at - b.at) }
  })
}
