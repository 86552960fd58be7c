/** When the timers of a Python protocol were pending. This lies beside the records, and is no part of the run. */

export interface TimerSpan {
  readonly machine: string
  readonly name: string
  /** As it was set; a later drift of the clock moves it. */
  readonly dueNs: number
  /** The line that has set it. */
  readonly line: number
  /** The records of the handlers, or of the crash, that set and ended it. */
  readonly from: number
  to: number
}

/** Those that `fire` can reach after the first `prefix` records: the earliest of each name, in the order in which they are due. */
export function pendingTimers(
  all: readonly TimerSpan[] | undefined,
  machine: string,
  prefix: number,
): TimerSpan[] {
  const pending = (all ?? [])
    .filter((each) => each.machine === machine && each.from < prefix && each.to >= prefix)
    .sort((a, b) => a.dueNs - b.dueNs)
  return pending.filter((each) => each === pending.find(({ name }) => name === each.name))
}
