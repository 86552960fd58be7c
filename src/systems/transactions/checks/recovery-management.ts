/** Liveness and safety of QuickSilver's transaction managers. */

import { livenessCheck } from '../../../checks/liveness.ts'
import { BRANCH_STATES, CHANGE, Field } from '../../../trace/fields.ts'
import type { Checker, KnownLimit } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'
import { CommitRecord, Participation } from '../records.ts'
import { Blocking } from './blocking.ts'

export const nothingBearsTheTid = livenessCheck({
  id: 'nothing-bears-the-tid',
  label: 'every resource is released',
  says: 'Every resource tagged with a transaction is eventually released, even if the owner dies. A prepared node needs its superiors for that.',
  // Two probes at the longest interval.
  deadlineMs: 65_000,
  track(context, operations, faults) {
    const blocking = new Blocking(context, faults)
    const superiors = new Map<string, EntityId>()
    const prepared = new Set<string>()
    const keyOf = (branch: EntityId): string =>
      `${context.parentOf(branch)} ${context.localName(branch)}`
    context.observe([Kind.superiorIs], ({ entity, a }) => {
      if (a >= 0) superiors.set(keyOf(entity), context.parentOf(a))
    })
    context.observe([CHANGE + Field.branchState], ({ entity, b }) =>
      prepared[BRANCH_STATES[b] === 'prepared' ? 'add' : 'delete'](keyOf(entity)),
    )
    const limitAt = (host: EntityId, tid: number): KnownLimit | null => {
      const superior = superiors.get(`${host} T${tid}`)
      const own = blocking.unavailable(host, host)
      if (own || superior === undefined || superior === host) return own
      const obstacle = faults.obstacle(host, superior)
      // A node that has not voted must clean up without its superior.
      if (obstacle) return prepared.has(`${host} T${tid}`) ? obstacle : null
      return limitAt(superior, tid)
    }
    context.observe([Kind.resourceHeld], (at) => {
      const { entity, a, b } = at
      operations.begin([entity, a], at, {
        what: `the release of T${a}’s ${context.stringOf(b)}`,
        limit: () => limitAt(context.parentOf(entity), a),
      })
    })
    context.observe([Kind.resourceReleased], ({ entity, a }) => operations.finish([entity, a]))
  },
})

export const commitRoles: Checker = {
  id: 'commit-roles',
  label: 'only recoverable servers vote',
  says: 'Only the owner starts a commit, one-phase servers never vote, and a node forces one PREPARED record for all its servers.',
  start(context, verdict) {
    const participation = new Map<EntityId, number>()
    const requested = new Set<string>()
    const prepared = new Set<EntityId>()
    context.observe([Kind.serverJoined], ({ a, b }) => participation.set(a, b))
    context.observe([Kind.ownerCommits], ({ a }) => requested.add(`T${a}`))
    context.observe([Kind.commitBegun], ({ entity, index }) => {
      verdict.exercised()
      if (!requested.has(context.localName(entity)))
        verdict.broken(
          `${context.nameOf(entity)} starts to commit without its owner’s request.`,
          index,
        )
    })
    context.observe([Kind.serverVoted], ({ entity, index }) => {
      if (participation.get(entity) !== Participation.twoPhase)
        verdict.broken(`The one-phase server ${context.nameOf(entity)} votes.`, index)
    })
    context.observe([Kind.recordOf], ({ entity, b, index }) => {
      if (b !== CommitRecord.prepared) return
      if (prepared.has(entity))
        verdict.broken(`${context.nameOf(entity)} forces a second PREPARED record.`, index)
      prepared.add(entity)
    })
    return {}
  },
}
