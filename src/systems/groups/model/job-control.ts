/** An operation on all processes of a job. Reliability beyond the first acknowledgement is implemented here. */
import type { Pid, Step, Suspend } from '../../../simulation/kernel/api.ts'
import {
  Because,
  fromMs,
  GetReply,
  GetTime,
  logicalHostOf,
  machineOf,
} from '../../../simulation/kernel/api.ts'

interface Job {
  readonly job: Pid
  /** The operator’s own list; no kernel has one. */
  readonly members: readonly Pid[]
  readonly deadlineMs: number
}

/** Unanswered attempts before a member is presumed dead. */
const TRIES = 3

type Order = (to: Pid) => ReturnType<typeof Suspend>

/** Multicasts an operation and returns the number of kernels that acknowledged it. */
export function* controlJob(
  { job, members, deadlineMs }: Job,
  sure: string,
  name: string,
  order: Order,
): Step<number> {
  const kernels = new Set<Pid>()
  const deadline = (yield* GetTime()) + fromMs(deadlineMs)
  const first = yield* order(job)
  const missing = () => members.filter((each) => !answered(kernels, each))
  let from: Pid | undefined = first.result === 'replied' ? first.from : undefined
  while (from !== undefined) {
    kernels.add(from)
    const left: number = deadline - (yield* GetTime())
    const enough = sure === '1-reliable' || missing().length === 0 || left <= 0
    from = enough ? undefined : (yield* GetReply(left))?.from
  }
  let reason =
    kernels.size > 0
      ? `it ${members.length > 0 ? '' : 'has no list of the members, and '}waits only for the first ACK`
      : 'it does not follow up a multicast that gets no ACK'
  if (sure === 'all-reliable') {
    reason = 'every process that still exists has acknowledged'
    for (const member of missing())
      if (!(yield* retryByUnicast(order, member)))
        reason = 'it presumes that a process which never answers is dead'
  }
  yield* Because(`considers ${name} done`, reason).concludes()
  return kernels.size
}

/** A kernel answers for all members that it has. */
function answered(kernels: ReadonlySet<Pid>, member: Pid): boolean {
  return [...kernels].some((kernel) => logicalHostOf(kernel) === logicalHostOf(member))
}

/** False if the member's kernel stays silent. */
function* retryByUnicast(order: Order, member: Pid): Step<boolean> {
  yield* Because(
    'retries by unicast',
    `it has had no ACK from ${machineOf(member)} by the deadline`,
  )
  for (let n = 1; n <= TRIES; n++) {
    const { result } = yield* order(member)
    if (result !== 'noAnswer') return true
  }
  return false
}
