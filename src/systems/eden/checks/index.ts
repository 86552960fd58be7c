import type {
  Checker,
  Damage,
  EntityId,
  FoldContext,
  KnownLimit,
} from '../../../simulation/checks/api.ts'
import {
  checkPerInstance,
  DiskDamage,
  Faults,
  livenessCheck,
  NONE,
} from '../../../simulation/checks/api.ts'

/** Damage to the older of the two blocks loses nothing, because recovery takes the newer one. */
function damagedStore(context: FoldContext): () => KnownLimit | null {
  const damage = new DiskDamage(context)
  const faults = new Faults(context)
  let checksite = NONE
  context.on('processCreated', ({ entity, program }) => {
    if (program === 'eden-checksite') checksite = entity
  })
  let written = NONE
  /** The blocks that may hold the newest checkpoint. A write that a crash interrupts may have got through. */
  let newest: readonly number[] = []
  let lost: Damage | undefined
  const findLoss = (): Damage | undefined =>
    damage
      .found(checksite)
      .findLast(
        ({ block, rewritten }) =>
          block === null || (newest.includes(block) && !rewritten.has(block)),
      )
  const isOwn = (disk: EntityId): boolean => context.parentOf(disk) === context.parentOf(checksite)
  context.on('diskOpen', ({ entity, block, access }) => {
    if (isOwn(entity)) written = access === 'write' ? block : NONE
  })
  context.on('diskClose', ({ entity }) => {
    if (!isOwn(entity)) return
    if (written === NONE) lost = findLoss() ?? lost
    else newest = faults.isDown(entity) ? [...newest, written] : [written]
  })
  return () => {
    const last = findLoss() ?? lost
    return last
      ? { limit: 'checkpoint-damaged', says: `${last.says}, and the checksite has no other disk.` }
      : null
  }
}

const lastCheckpoint: Checker = {
  id: 'last-checkpoint',
  label: 'activation restores the last checkpoint',
  says: 'An object is activated with the state of its last complete checkpoint.',
  start(context, verdict) {
    const damaged = damagedStore(context)
    // A write that a crash interrupts may or may not have reached the disk.
    let possible = ['']
    let before = possible
    const allowed = new Map<number, string[]>()
    context.on('ejectStoring', ({ contents }) => {
      before = possible
      possible = [...possible, contents]
    })
    context.on('ejectStored', ({ contents }) => {
      possible = [contents]
    })
    context.on('ejectAssigned', ({ epoch }) => allowed.set(epoch, before))
    context.on('ejectActivated', ({ entity, epoch, contents, index }) => {
      verdict.exercised()
      if (allowed.get(epoch)?.includes(contents)) return
      const limit = damaged()
      if (limit) verdict.assumptionFailed(limit)
      else
        verdict.broken(
          `${context.nameOf(entity)} restores [${contents}], which is not the last checkpoint.`,
          index,
        )
    })
  },
}

const oneIncarnation: Checker = {
  id: 'one-incarnation',
  label: 'at most one active copy',
  says: 'An object is active on at most one node at a time.',
  start(context, verdict) {
    const damaged = damagedStore(context)
    const active = new Map<EntityId, number>()
    const holders = new Map<number, EntityId>()
    const suspected = new Set<EntityId | undefined>()
    context.on('ejectAssigned', ({ holder, epoch }) => holders.set(epoch, holder))
    context.on('ejectSuspected', ({ epoch }) => suspected.add(holders.get(epoch)))
    context.on(['ejectDeactivated', 'processDestroyed'], ({ entity }) => active.delete(entity))
    context.on('ejectActivated', ({ entity, epoch, index }) => {
      verdict.exercised()
      for (const [other, otherEpoch] of active) {
        const says = `The object is active on both ${context.nameOf(other)} and ${context.nameOf(entity)}.`
        const older = otherEpoch < epoch ? other : entity
        const limit = suspected.has(older)
          ? {
              limit: 'false-suspicion',
              says: `${says} ${context.nameOf(older)} was taken for crashed; only the newer copy can checkpoint.`,
            }
          : damaged()
        if (limit) verdict.assumptionFailed(limit)
        else verdict.broken(says, index)
      }
      active.set(entity, epoch)
    })
  },
}

interface Call {
  readonly number: number
  readonly begunNs: number
  failures: number
  /** The Send or the disk that had failed when its client gave up. */
  why?: string | undefined
}

const capabilityWorks = livenessCheck({
  id: 'capability-works',
  label: 'invocations reach the object',
  says: 'Every invocation reaches the object, even after a move or a crash.',
  deadlineMs: 60_000,
  track(context, operations) {
    const damaged = damagedStore(context)
    const latest = new Map<EntityId, Call>()
    const destinations = new Map<EntityId, EntityId>()
    let failedSend = { time: -1, says: '' }
    context.on('sendOpen', ({ entity, destination }) => destinations.set(entity, destination))
    context.on('sendClose', ({ entity, result, time }) => {
      const destination = destinations.get(entity) ?? -1
      destinations.delete(entity)
      if (result === 'replied') return
      const from = destination < 0 ? '' : ` from ${context.nameOf(destination)}`
      failedSend = {
        time,
        says: `${context.nameOf(context.parentOf(entity))} got no answer${from}.`,
      }
    })
    context.on('ejectInvoked', (at) => {
      const call: Call = {
        number: (latest.get(at.entity)?.number ?? 0) + 1,
        begunNs: at.time,
        failures: 0,
      }
      latest.set(at.entity, call)
      operations.begin([at.entity, call.number], at, {
        what: `invocation ${call.number}`,
        limit: () =>
          call.failures >= 3 && call.why
            ? {
                limit: 'object-unreachable',
                says: `It gave up after ${call.failures} failed attempts. ${call.why}`,
              }
            : null,
      })
    })
    context.on('ejectUnavailable', ({ entity, attempts }) => {
      const call = latest.get(entity)
      if (!call) return
      call.failures = attempts
      call.why = failedSend.time >= call.begunNs ? failedSend.says : damaged()?.says
    })
    context.on('ejectReturned', ({ entity }) =>
      operations.finish([entity, latest.get(entity)?.number ?? 0]),
    )
  },
})

export const checkers: readonly Checker[] = [
  ...[lastCheckpoint, oneIncarnation].map((checker) =>
    checkPerInstance({ 'eden-node': 'nodes', 'eden-checksite': 'nodes' }, checker),
  ),
  capabilityWorks,
]
