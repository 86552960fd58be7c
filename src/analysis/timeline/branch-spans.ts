/** Builds one span per state of each transaction on each machine. A final state is a marked instant. */
import { BRANCH_STATES, type BranchState } from '../../trace/fields.ts'
import type { EntityId, RecordIndex } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import { PointKind, type Points } from './points.ts'
import { SpanKind } from './spans.ts'
import type { HostTrack } from './tracks.ts'

export function branchStateOf(extra: number): BranchState {
  return BRANCH_STATES[extra] ?? 'none'
}

interface Tracks {
  hostOf(entity: EntityId): HostTrack | undefined
}

export class BranchSpans {
  private readonly open = new Map<EntityId, number>()

  /** Handles a change of a transaction's state. Its span ends with the state, not with a power loss. */
  change(trace: Trace, i: RecordIndex, tracks: Tracks): void {
    const entity = trace.entity(i)
    const host = tracks.hostOf(entity)
    if (!host) return
    const time = trace.time(i)
    const before = this.open.get(entity)
    if (before !== undefined) host.branches.close(before, time)
    this.open.delete(entity)
    const state = trace.field(i, 'change:branchState', 'after')
    if (state === 'none') return
    const slot = host.branches.open(time, SpanKind.branch, i, entity, BRANCH_STATES.indexOf(state))
    if (state === 'active' || state === 'prepared') this.open.set(entity, slot)
    else host.branches.close(slot, time)
  }
}

/** Adds a decision to the overview: a commit, or a loss for an abort. */
export function decisionPoint(trace: Trace, i: RecordIndex, overview: Points): void {
  const kind =
    trace.field(i, 'decided', 'decision') === 'commit' ? PointKind.commit : PointKind.loss
  overview.push(trace.time(i), kind, i, trace.entity(i))
}
