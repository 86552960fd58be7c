import { type Checker, type EntityId, livenessCheck } from '../../../simulation/checks/api.ts'

const oneWriter: Checker = {
  id: 'one-writer',
  label: 'a write lock is exclusive',
  says: 'While a client holds an object’s write lock, no other client holds any lock on it.',
  start(context, verdict) {
    const objects = new Map<EntityId, Map<EntityId, string>>()
    context.on('homeLock', ({ entity, client, mode, index }) => {
      const holders = objects.get(entity) ?? new Map<EntityId, string>()
      objects.set(entity, holders.set(client, mode))
      const held = [...holders.values()].filter((each) => each !== 'none')
      verdict.exercised()
      if (held.length > 1 && held.includes('write'))
        verdict.broken(`${context.nameOf(client)} is granted a conflicting lock.`, index)
    })
  },
}

const pagesCurrent: Checker = {
  id: 'locked-page-current',
  label: 'a page read under a lock is current',
  says: 'A load by a lock holder returns what the home node last stored.',
  start(context, verdict) {
    const locked = new Map<EntityId, EntityId>()
    const pages = new Map<string, number>()
    context.on('homeLock', ({ entity, client, mode }) =>
      mode === 'none' ? locked.delete(client) : locked.set(client, entity),
    )
    context.on('homeUpdated', ({ entity, page, value }) => pages.set(`${entity} ${page}`, value))
    context.on('mappedLoad', ({ entity, page, value, index }) => {
      if (!locked.has(entity)) return
      const current = pages.get(`${locked.get(entity)} ${page}`) ?? 0
      verdict.exercised()
      if (value !== current)
        verdict.broken(
          `${context.nameOf(entity)} loads ${value} from page ${page}, which holds ${current}.`,
          index,
        )
    })
  },
}

const mappingsFinish = livenessCheck({
  id: 'mappings-finish',
  label: 'every use of an object ends',
  says: 'Every scan or update of a mapped object completes or reports an error.',
  deadlineMs: 30_000,
  track(context, operations) {
    context.on('mappingOpened', (at) =>
      operations.begin([at.entity], at, { what: `${at.purpose} the object` }),
    )
    context.on('mappedLoad', (at) => operations.progress([at.entity], at))
    context.on('mappingClosed', ({ entity }) => operations.finish([entity]))
  },
})

export const checkers: readonly Checker[] = [oneWriter, pagesCurrent, mappingsFinish]
