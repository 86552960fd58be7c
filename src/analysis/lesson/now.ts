/** The instant for which a figure is drawn. */

import { countWhile } from '../../base/search.ts'

export interface Now {
  /** Records with a lower index have happened. */
  readonly prefix: number
  /** ns */
  readonly time: number
  /** Where the current step ends, ns: an axis that ends here stays still while the step plays. */
  readonly until: number
  /** The first and last instants of a scenario's figure. An axis that spans them cuts nothing off. */
  readonly story?: { readonly fromNs: number; readonly endNs: number } | undefined
  /** The records of a sorted list that have happened; at most the `last` ones. */
  past<T extends { readonly index: number }>(records: readonly T[], last?: number): readonly T[]
}

export const nowAt = (prefix: number, time: number, until = time): Now => ({
  prefix,
  time,
  until,
  past: (records, last = records.length) => {
    const end = countWhile(records, ({ index }) => index < prefix)
    return records.slice(Math.max(0, end - last), end)
  },
})
