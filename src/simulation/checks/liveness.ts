/** Builds liveness checks: once faults are repaired, each operation of a surviving client completes or fails visibly. */
import {
  type Checker,
  type FoldContext,
  type KnownLimit,
  NOT_AT_REST,
  type Verdict,
} from '../trace/fold.ts'
import { EndReason } from '../trace/kinds.ts'
import type { EntityId, RecordHead, RecordIndex } from '../trace/record.ts'
import { Faults } from './faults.ts'

/** Starts with the instance (client, group, coordinator), so that two instances never share a key. */
export type OperationKey = readonly [instance: EntityId, ...id: (number | string)[]]

export interface Operation {
  /** The waiting process or station; defaults to the record's entity. It is owed nothing once it is killed. */
  readonly client?: EntityId
  /** A noun phrase: `write 3`. */
  readonly what: string
  /** The sentence for an operation that is stuck, where “`client` has not finished `what`” would be untrue. */
  readonly unfinished?: string
  /** Hosts, processes or disks without which the protocol blocks by design. Omit if it should time out or fail over. */
  readonly needs?: () => readonly EntityId[]
  /** Other hosts for which it waits. A slow one gives it a later deadline, but their failure is no excuse. */
  readonly pacedBy?: () => readonly EntityId[]
  /** Any other known limit that explains why this operation is stuck. */
  readonly limit?: () => KnownLimit | null
}

export interface Operations {
  /** Beginning an open operation again (a retry) updates it but keeps its start time. */
  begin(key: OperationKey, at: RecordHead, operation: Operation): void
  /** Restarts the deadline of a long operation that is advancing. */
  progress(key: OperationKey, at: RecordHead): void
  /** The operation completed, or its client was told that it failed. */
  finish(key: OperationKey): void
}

export interface LivenessSpec extends Pick<Checker, 'id' | 'label' | 'says'> {
  /** In a run stopped by its time limit, an operation is stuck after this much fault-free time. */
  readonly deadlineMs: number | ((context: FoldContext) => number)
  track(context: FoldContext, operations: Operations, faults: Faults): void
}

interface Pending extends Operation {
  readonly client: EntityId
  readonly record: RecordIndex
  sinceNs: number
}

export function livenessCheck({ deadlineMs, track, ...names }: LivenessSpec): Checker {
  return {
    ...names,
    kind: 'liveness',
    start(context, verdict) {
      const deadline = typeof deadlineMs === 'number' ? deadlineMs : deadlineMs(context)
      const tracker = new Tracker(context, verdict, deadline * 1e6)
      track(context, tracker, tracker.faults)
      return (endNs, reason) => tracker.end(endNs, reason)
    },
  }
}

class Tracker implements Operations {
  readonly faults: Faults
  private readonly pending = new Map<string, Pending>()
  private readonly context: FoldContext
  private readonly verdict: Verdict
  private readonly deadlineNs: number
  private hasFinishedAny = false

  constructor(context: FoldContext, verdict: Verdict, deadlineNs: number) {
    this.context = context
    this.verdict = verdict
    this.deadlineNs = deadlineNs
    this.faults = new Faults(context)
    context.on(['crash', 'processDestroyed'], () => this.tellProgress())
  }

  begin(key: OperationKey, { entity, time, index }: RecordHead, operation: Operation): void {
    const id = JSON.stringify(key)
    const earlier = this.pending.get(id)
    const sinceNs = earlier && this.survives(earlier) ? earlier.sinceNs : time
    this.pending.set(id, { client: entity, ...operation, record: index, sinceNs })
    this.verdict.met(false)
  }

  progress(key: OperationKey, { time }: RecordHead): void {
    const operation = this.pending.get(JSON.stringify(key))
    if (operation && this.survives(operation)) operation.sinceNs = time
  }

  finish(key: OperationKey): void {
    if (!this.pending.delete(JSON.stringify(key))) return
    this.hasFinishedAny = true
    this.tellProgress()
    this.verdict.exercised()
  }

  private tellProgress(): void {
    for (const operation of this.pending.values()) if (this.survives(operation)) return
    // A goal is not met merely because all who waited for it have died.
    this.verdict.met(this.hasFinishedAny)
  }

  end(endNs: number, reason: number): void {
    const stoppedEarly = reason !== EndReason.quiescent
    for (const operation of this.pending.values()) {
      if (!this.survives(operation)) continue
      if (stoppedEarly && endNs - operation.sinceNs < this.deadlineNs) {
        // An endless workload always has operations in progress, and is judged by its earlier ones.
        if (!this.hasFinishedAny) this.verdict.notJudged(NOT_AT_REST)
        continue
      }
      const { client, what, unfinished, record } = operation
      const stuck = unfinished ?? `${this.context.nameOf(client)} has not finished ${what}.`
      const known =
        this.limitOf(operation) ?? (stoppedEarly ? this.tooShort(operation, endNs) : null)
      this.verdict.exercised()
      if (known)
        this.verdict.assumptionFailed({ because: record, ...known, says: `${stuck} ${known.says}` })
      else this.verdict.broken(stuck, record)
    }
  }

  private survives({ client, sinceNs }: Pending): boolean {
    const { faults } = this
    return faults.hostOf(client) === client
      ? !faults.isDown(client, sinceNs + 1)
      : !faults.wasKilled(client)
  }

  private limitOf({ client, needs, limit }: Pending): KnownLimit | null {
    const obstacles = needs?.().map((needed) => this.faults.obstacle(client, needed))
    return limit?.() ?? obstacles?.find((each) => each !== null) ?? null
  }

  private tooShort({ client, needs, pacedBy, sinceNs }: Pending, endNs: number): KnownLimit | null {
    const { faults } = this
    const speeds = [client, ...(needs?.() ?? []), ...(pacedBy?.() ?? [])].map((each) =>
      faults.speedPercent(each),
    )
    const allowedNs = (this.deadlineNs * 100) / Math.min(100, ...speeds)
    if (endNs - Math.max(sinceNs, faults.stableSinceNs) >= allowedNs) return null
    return {
      limit: 'run-too-short',
      says: 'The run ended too soon after the last fault to tell whether it would.',
    }
  }
}
