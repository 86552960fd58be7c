/** Liveness and safety of QuickSilver's transaction managers. */

import {
  type Checker,
  type EntityId,
  type KnownLimit,
  livenessCheck,
} from '../../../simulation/checks/api.ts'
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
    context.on('superiorIs', ({ entity, superior }) => {
      if (superior >= 0) superiors.set(keyOf(entity), context.parentOf(superior))
    })
    context.on('change:branchState', ({ entity, after }) =>
      prepared[after === 'prepared' ? 'add' : 'delete'](keyOf(entity)),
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
    context.on('resourceHeld', (at) => {
      const { entity, transaction, resource } = at
      operations.begin([entity, transaction], at, {
        what: `the release of T${transaction}’s ${resource}`,
        limit: () => limitAt(context.parentOf(entity), transaction),
      })
    })
    context.on('resourceReleased', ({ entity, transaction }) =>
      operations.finish([entity, transaction]),
    )
  },
})

export const commitRoles: Checker = {
  id: 'commit-roles',
  label: 'only recoverable servers vote',
  says: 'Only the owner starts a commit, one-phase servers never vote, and a node forces one PREPARED record for all its servers.',
  start(context, verdict) {
    const participations = new Map<EntityId, string>()
    const requested = new Set<string>()
    const prepared = new Set<EntityId>()
    context.on('serverJoined', ({ server, participation }) =>
      participations.set(server, participation),
    )
    context.on('ownerCommits', ({ transaction }) => requested.add(`T${transaction}`))
    context.on('commitBegun', ({ entity, index }) => {
      verdict.exercised()
      if (!requested.has(context.localName(entity)))
        verdict.broken(
          `${context.nameOf(entity)} starts to commit without its owner’s request.`,
          index,
        )
    })
    context.on('serverVoted', ({ entity, index }) => {
      if (participations.get(entity) !== 'twoPhase')
        verdict.broken(`The one-phase server ${context.nameOf(entity)} votes.`, index)
    })
    context.on('recordOf', ({ entity, recordType, index }) => {
      if (recordType !== 'prepared') return
      if (prepared.has(entity))
        verdict.broken(`${context.nameOf(entity)} forces a second PREPARED record.`, index)
      prepared.add(entity)
    })
  },
}
