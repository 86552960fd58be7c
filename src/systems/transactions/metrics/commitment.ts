/** The cost and outcome of atomic commit. */

import { BRANCH_STATES, type BranchState, CHANGE, Field } from '../../../trace/fields.ts'
import type { FoldContext, Metric } from '../../../trace/fold.ts'
import { Kind, PacketType } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'
import { datagrams } from '../records.ts'

const PREPARED = BRANCH_STATES.indexOf('prepared')
const COORDINATOR = 'commit-coordinator'
const WATCHER = 'commit-watcher'
const PARTICIPANT = 'commit-participant'
const ROLES: Readonly<Record<string, string>> = {
  [COORDINATOR]: COORDINATOR,
  [WATCHER]: WATCHER,
  [PARTICIPANT]: PARTICIPANT,
  'variant-coordinator': COORDINATOR,
  'variant-participant': PARTICIPANT,
}
const COUNTED: readonly number[] = [PacketType.SEND, PacketType.REPLY, ...Object.values(datagrams)]

/** Each process's role. */
function casts(context: FoldContext): ReadonlyMap<EntityId, string> {
  const programs = new Map<EntityId, string>()
  context.observe([Kind.processCreated], ({ entity, b }) => {
    const program = ROLES[context.stringOf(b)]
    if (program) programs.set(entity, program)
  })
  return programs
}

/** Counts the selected processes' protocol packets, including retransmissions. */
function messages(
  name: string,
  counts: (context: FoldContext, program: string, process: EntityId) => boolean,
): Metric {
  return {
    name,
    start(context) {
      const programs = casts(context)
      let count = 0
      context.observe([Kind.packetOut], ({ entity, a }) => {
        if (!COUNTED.includes(a)) return
        const process = context.parentOf(context.parentOf(entity))
        const program = programs.get(process)
        if (program && counts(context, program, process)) count++
      })
      return () => count
    },
  }
}

/** Commit protocol messages, without the transaction's own operations. A multicast counts once. */
export const messagesSent = messages('messagesSent', () => true)

/** Inquiries, their replies, and messages of a restarted coordinator. */
export const recoveryMessages = messages(
  'recoveryMessages',
  (context, program, process) => program === WATCHER || context.localName(process).includes('#'),
)

/** Log records whose writer waited for the disk. */
export const forcedWrites: Metric = {
  name: 'forcedWrites',
  start(context) {
    let count = 0
    context.observe([Kind.logForced], () => void count++)
    return () => count
  },
}

/** The mean time from the commit request to the decision. */
export const commitMs: Metric = {
  name: 'commitMs',
  start(context) {
    const open = new Map<EntityId, number>()
    let count = 0
    let total = 0
    const asked = [Kind.commitBegun, Kind.commitAsked]
    context.observe(asked, ({ entity, time }) => void open.set(entity, time))
    context.observe([Kind.decided, Kind.flagSet], ({ entity, time }) => {
      const since = open.get(entity)
      if (since === undefined) return
      open.delete(entity)
      total += time - since
      count++
    })
    return () => (count === 0 ? null : total / count / NS_PER_MS)
  },
}

const END_WORDS: Readonly<Record<BranchState, string>> = {
  none: 'nothing',
  active: 'active',
  prepared: 'in-doubt',
  committed: 'committed',
  aborted: 'aborted',
}
const word = (state: number | undefined) => END_WORDS[BRANCH_STATES[state ?? 0] ?? 'none']

/**
 * The last restarted participant's recovered and final states (`in-doubt-then-committed`). Without a restart, the
 * participants' final state.
 */
export const participantState: Metric = {
  name: 'participantState',
  start(context) {
    const programs = casts(context)
    const states = new Map<EntityId, number>()
    const found = new Map<EntityId, number>()
    let restarted: EntityId | null = null
    const hosts = new Set<EntityId>()
    context.observe([Kind.processCreated], ({ entity }) => {
      if (programs.get(entity) === PARTICIPANT) hosts.add(context.parentOf(entity))
    })
    const isParticipant = (host: EntityId): boolean => hosts.has(host)
    context.observe([CHANGE + Field.branchState], ({ entity, b }) => void states.set(entity, b))
    context.observe([Kind.reboot], ({ entity }) => {
      if (!isParticipant(entity)) return
      restarted = entity
      for (const branch of found.keys())
        if (context.parentOf(branch) === entity) found.delete(branch)
    })
    context.observe([Kind.recovered], ({ entity, a }) => void found.set(entity, a))
    return () => {
      const own = [...states].filter(([branch]) => {
        const host = context.parentOf(branch)
        return restarted === null ? isParticipant(host) : host === restarted
      })
      if (own.length === 0) return null
      const doubtful = own.find(([, state]) => state === PREPARED)
      // A read-only participant keeps no state and says nothing about the outcome.
      const [branch, state] =
        doubtful ??
        own.findLast(([, state]) => state !== 0) ??
        (own[own.length - 1] as [EntityId, number])
      if (restarted === null) return word(state)
      const at = found.get(branch) ?? 0
      return at === state ? word(at) : `${word(at)}-then-${word(state)}`
    }
  },
}

/** Sites that disagree with the majority, over all transactions. */
export const decisionsDiffering: Metric = {
  name: 'decisionsDiffering',
  start(context) {
    const decisions = new Map<string, Map<EntityId, number>>()
    context.observe([Kind.decided], ({ entity, a }) => {
      const name = context.localName(entity)
      const its = decisions.get(name) ?? new Map<EntityId, number>()
      decisions.set(name, its)
      if (!its.has(entity)) its.set(entity, a)
    })
    return () => {
      let differing = 0
      for (const its of decisions.values()) {
        const commits = [...its.values()].filter((commit) => commit === 1).length
        differing += Math.min(commits, its.size - commits)
      }
      return differing
    }
  },
}

/** The longest of a set of intervals. An open one lasts until the end of the run. */
class Longest {
  private readonly open = new Map<EntityId, number>()
  private nanos = -1

  begin(entity: EntityId, time: number): void {
    if (!this.open.has(entity)) this.open.set(entity, time)
  }
  end(entity: EntityId, time: number): void {
    const since = this.open.get(entity)
    if (since === undefined) return
    this.open.delete(entity)
    this.nanos = Math.max(this.nanos, time - since)
  }
  readonly inMs = (endNs: number): number | null => {
    for (const since of this.open.values()) this.nanos = Math.max(this.nanos, endNs - since)
    return this.nanos < 0 ? null : this.nanos / NS_PER_MS
  }
}

/** The longest time in doubt. */
export const inDoubtMs: Metric = {
  name: 'inDoubtMs',
  start(context) {
    const longest = new Longest()
    context.observe([CHANGE + Field.branchState], ({ entity, b, time }) => {
      if (b === PREPARED) longest.begin(entity, time)
      else longest.end(entity, time)
    })
    return longest.inMs
  },
}

/** The longest wait for a lock. */
export const lockWaitMs: Metric = {
  name: 'lockWaitMs',
  start(context) {
    const longest = new Longest()
    context.observe([Kind.lockAwaited], ({ a, time }) => longest.begin(a, time))
    context.observe([Kind.lockGranted], ({ a, time }) => longest.end(a, time))
    return longest.inMs
  },
}

/** The coordinator's decision on the last transaction. */
export const decisionState: Metric = {
  name: 'decisionState',
  start(context) {
    let last: EntityId | null = null
    const how = new Map<EntityId, number>()
    context.observe([Kind.commitBegun], ({ entity }) => {
      last = entity
    })
    context.observe([Kind.decided], ({ entity, a }) => void how.set(entity, a))
    return () => {
      if (last === null) return null
      const commit = how.get(last)
      return commit === undefined ? 'undecided' : commit === 1 ? 'committed' : 'aborted'
    }
  },
}

export const COMMITMENT_METRICS: readonly Metric[] = [
  messagesSent,
  recoveryMessages,
  forcedWrites,
  commitMs,
  participantState,
  decisionsDiffering,
  inDoubtMs,
  lockWaitMs,
  decisionState,
]
