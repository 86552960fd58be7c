/** The cost and outcome of atomic commit. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import {
  counting,
  countOf,
  defineMetrics,
  meanDuration,
} from '../../../simulation/metrics/reducers.ts'
import type { BranchState } from '../../../simulation/trace/fields.ts'
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { datagrams } from '../records.ts'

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
const COUNTED: readonly string[] = [
  'SEND',
  'REPLY',
  ...Object.keys(datagrams).map((name) => name.replaceAll('_', '-')),
]

/** Each process's role. */
function rolesOf(context: FoldContext): ReadonlyMap<EntityId, string> {
  const programs = new Map<EntityId, string>()
  context.on('processCreated', ({ entity, program }) => {
    const role = ROLES[program]
    if (role) programs.set(entity, role)
  })
  return programs
}

/** Counts the selected processes' protocol packets, including retransmissions. */
function messages(
  counts: (context: FoldContext, program: string, process: EntityId) => boolean,
): Measure {
  return counting((context, add) => {
    const programs = rolesOf(context)
    context.on('packetOut', ({ entity, packetType }) => {
      if (!COUNTED.includes(packetType)) return
      const process = context.parentOf(context.parentOf(entity))
      const program = programs.get(process)
      if (program && counts(context, program, process)) add()
    })
  })
}

const END_WORDS: Readonly<Record<BranchState, string>> = {
  none: 'nothing',
  active: 'active',
  prepared: 'in-doubt',
  committed: 'committed',
  aborted: 'aborted',
}

/** The longest of a set of intervals. It is unknown while one is open. */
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
  readonly inMs = (): number | null =>
    this.open.size > 0 || this.nanos < 0 ? null : this.nanos / NS_PER_MS
}

export const COMMITMENT_METRICS = defineMetrics({
  /** Commit protocol messages, without the transaction's own operations. A multicast counts once. */
  messagesSent: messages(() => true),
  /** Inquiries, their replies, and messages of a restarted coordinator. */
  recoveryMessages: messages(
    (context, program, process) => program === WATCHER || context.localName(process).includes('#'),
  ),
  /** Log records whose writer waited for the disk. */
  forcedWrites: countOf('logForced'),

  /** The mean time from the commit request to the commit point, of the transactions that reach it. */
  commitMs: meanDuration((context, add) => {
    const open = new Map<EntityId, number>()
    context.on(['commitBegun', 'commitAsked'], ({ entity, time }) => void open.set(entity, time))
    let isStored = true
    context.on('stablePutClose', ({ outcome }) => {
      isStored = outcome === 'done'
    })
    context.on(['decided', 'flagSet'], (record) => {
      const { entity, time } = record
      const since = open.get(entity)
      if (since === undefined) return
      open.delete(entity)
      if (record.type === 'decided' ? record.decision !== 'commit' : !isStored) return
      add(time - since)
    })
  }),

  /**
   * The last restarted participant's recovered and final states (`in-doubt-then-committed`). Without a restart, the
   * participants' final state.
   */
  participantState(context) {
    const programs = rolesOf(context)
    const states = new Map<EntityId, BranchState>()
    const found = new Map<EntityId, BranchState>()
    let restarted: EntityId | null = null
    const hosts = new Set<EntityId>()
    context.on('processCreated', ({ entity }) => {
      if (programs.get(entity) === PARTICIPANT) hosts.add(context.parentOf(entity))
    })
    const isParticipant = (host: EntityId): boolean => hosts.has(host)
    context.on('change:branchState', ({ entity, after }) => void states.set(entity, after))
    context.on('reboot', ({ entity }) => {
      if (!isParticipant(entity)) return
      restarted = entity
      for (const branch of found.keys())
        if (context.parentOf(branch) === entity) found.delete(branch)
    })
    context.on('recovered', ({ entity, state }) => void found.set(entity, state))
    return () => {
      const own = [...states].filter(([branch]) => {
        const host = context.parentOf(branch)
        return restarted === null ? isParticipant(host) : host === restarted
      })
      if (own.length === 0) return null
      const doubtful = own.find(([, state]) => state === 'prepared')
      // A read-only participant keeps no state and says nothing about the outcome.
      const [branch, state] =
        doubtful ??
        own.findLast(([, state]) => state !== 'none') ??
        (own[own.length - 1] as [EntityId, BranchState])
      if (restarted === null) return END_WORDS[state]
      const at = found.get(branch) ?? 'none'
      return at === state ? END_WORDS[at] : `${END_WORDS[at]}-then-${END_WORDS[state]}`
    }
  },

  /** Sites that disagree with the majority, over all transactions. */
  decisionsDiffering(context) {
    const decisions = new Map<string, Map<EntityId, string>>()
    context.on('decided', ({ entity, decision }) => {
      const name = context.localName(entity)
      const its = decisions.get(name) ?? new Map<EntityId, string>()
      decisions.set(name, its)
      if (!its.has(entity)) its.set(entity, decision)
    })
    return () => {
      let differing = 0
      for (const its of decisions.values()) {
        const commits = [...its.values()].filter((decision) => decision === 'commit').length
        differing += Math.min(commits, its.size - commits)
      }
      return differing
    }
  },

  /** The longest time in doubt; null if a site is still in doubt at the end. */
  inDoubtMs(context) {
    const longest = new Longest()
    context.on('change:branchState', ({ entity, after, time }) => {
      if (after === 'prepared') longest.begin(entity, time)
      else longest.end(entity, time)
    })
    return longest.inMs
  },

  /** The longest wait for a lock; null if one is never granted. */
  lockWaitMs(context) {
    const longest = new Longest()
    context.on('lockAwaited', ({ waiter, time }) => longest.begin(waiter, time))
    context.on('lockGranted', ({ holder, time }) => longest.end(holder, time))
    return longest.inMs
  },

  /** The coordinator's decision on the last transaction. */
  decisionState(context) {
    let last: EntityId | null = null
    const outcomes = new Map<EntityId, string>()
    context.on('commitBegun', ({ entity }) => {
      last = entity
    })
    context.on('decided', ({ entity, decision }) =>
      outcomes.set(entity, decision === 'commit' ? 'committed' : 'aborted'),
    )
    return () => (last === null ? null : (outcomes.get(last) ?? 'undecided'))
  },
})
