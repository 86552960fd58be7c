import type { Checker, EntityId, KnownLimit } from '../../../simulation/checks/api.ts'
import {
  byArgumentWithThreads,
  checkPerInstance,
  Faults,
  livenessCheck,
  programOf,
} from '../../../simulation/checks/api.ts'

const portInOneActor: Checker = {
  id: 'port-in-one-actor',
  label: 'a port has one owner',
  says: 'A port is attached to at most one actor at a time.',
  start(context, verdict) {
    const owners = new Set<EntityId>()
    context.on('processDestroyed', ({ entity }) => owners.delete(entity))
    context.on(['portAttached', 'portDetached'], ({ type, entity, port, index }) => {
      if (port !== 'P') return
      verdict.exercised()
      if (type === 'portDetached') owners.delete(entity)
      else if (owners.add(entity).size > 1)
        verdict.broken(
          `${context.nameOf(entity)} attaches a port that another actor still has.`,
          index,
        )
    })
  },
}

const addressingMode: Checker = {
  id: 'addressing-mode',
  label: 'delivery follows the addressing mode',
  says: 'A message reaches at most one port, on a permitted site; a broadcast reaches each member at most once.',
  start(context, verdict) {
    const faults = new Faults(context)
    const receivers = new Map<string, EntityId>()
    let mode = ''
    context.on('portSent', ({ entity }) => {
      mode = String(programOf(context, entity)?.args.addressing)
    })
    context.on('portQueued', ({ entity, message, origin, index }) => {
      if (origin === 'migrated') return
      verdict.exercised()
      const name = context.nameOf(entity).replace(/#.*/, '')
      const isFirstSite = programOf(context, entity)?.args.sites === name
      if (mode === (isFirstSite ? 'exclusive' : 'associative'))
        verdict.broken(`Message ${message} reaches ${name}, which ${mode} mode rules out.`, index)
      const key = mode === 'broadcast' ? `${message} ${name}` : `${message}`
      const earlier = receivers.get(key)
      receivers.set(key, entity)
      if (earlier === undefined) return
      const says = `Message ${message} is delivered twice.`
      if (faults.wasKilled(earlier))
        verdict.assumptionFailed({
          limit: 'filter-lost',
          says: `${says} ${faults.deathOf(earlier)}, and lost its duplicate filter.`,
        })
      else verdict.broken(says, index)
    })
  },
}

const queueMigrates: Checker = {
  id: 'queue-migrates',
  label: 'migration loses no message',
  says: 'Messages queued at a port move with it.',
  start(context, verdict) {
    context.on('portDetached', () => verdict.exercised())
    const destinations = new Map<EntityId, EntityId>()
    context.on('sendOpen', ({ entity, destination }) =>
      destinations.set(context.parentOf(entity), destination),
    )
    context.on('portDropped', ({ entity, message, reason, index }) => {
      if (reason === 'discarded')
        verdict.broken(`Message ${message} is discarded when its port migrates.`, index)
      const target = destinations.get(entity) ?? -1
      if (reason === 'move failed')
        verdict.assumptionFailed({
          limit: 'target-unreachable',
          says: `${target < 0 ? 'The target' : context.nameOf(target)} did not acknowledge the migration from ${context.nameOf(entity)}, so the port and its queue may be lost.`,
        })
    })
  },
}

const portMessagesHandled = livenessCheck({
  id: 'port-messages-handled',
  label: 'every message is handled or fails',
  says: 'Every message is handled by an actor, or a nucleus reports that it gave up.',
  deadlineMs: 60_000,
  track(context, operations, faults) {
    const holders = new Map<number, EntityId>()
    let client = 0
    const lostWithHolder = (id: number): KnownLimit | null => {
      const holder = holders.get(id)
      if (holder === undefined) return null
      const name = context.nameOf(holder)
      const failed =
        faults.wasKilled(holder) ||
        [...faults.terminated].some((each) => context.nameOf(each).startsWith(`${name}-`))
      return failed
        ? { limit: 'queue-lost', says: `It was queued at ${name}, whose actor crashed.` }
        : null
    }
    context.on('portSent', (at) => {
      const id = at.message
      client = at.entity
      operations.begin([client, id], at, { what: `message ${id}`, limit: () => lostWithHolder(id) })
    })
    context.on('portQueued', ({ entity, message }) => holders.set(message, entity))
    context.on(['portHandled', 'portDropped'], ({ message }) =>
      operations.finish([client, message]),
    )
  },
})

export const checkers: readonly Checker[] = [
  portInOneActor,
  addressingMode,
  queueMigrates,
  portMessagesHandled,
].map((checker) => checkPerInstance(byArgumentWithThreads('group'), checker))
