import { type EntityId, livenessCheck } from '../../../simulation/checks/api.ts'

const CLIENTS = ['editor', 'name-reader', 'version-writer', 'version-reader']

export const fileOperationsFinish = livenessCheck({
  id: 'version-operations-finish',
  label: 'every save and read finishes',
  says: 'Every lookup, save and read of a surviving client succeeds or reports a failure.',
  deadlineMs: 300_000,
  track(context, operations, faults) {
    const clients = new Set<EntityId>()
    const couriers = new Map<EntityId, EntityId>()
    // A running directory server waits for the process that talks to its partner.
    const needs = (): EntityId[] =>
      [...couriers.values()].filter((each) => faults.wasKilled(each) && !faults.isDown(each))
    context.on('processCreated', ({ entity, program }) => {
      if (CLIENTS.includes(program)) clients.add(entity)
      if (program === 'directory-courier') couriers.set(context.parentOf(entity), entity)
    })
    context.on('saveBegun', (at) =>
      operations.begin([at.entity, 'save'], at, { what: `save ${at.save}`, needs }),
    )
    context.on('saveEnded', ({ entity }) => operations.finish([entity, 'save']))
    context.on('versionReading', (at) =>
      operations.begin([at.entity, 'read'], at, { what: 'a read' }),
    )
    context.on('versionRead', ({ entity }) => operations.finish([entity, 'read']))
    // Lookups have no records of their own.
    context.on(['sendOpen', 'sendClose'], (at) => {
      const client = context.parentOf(at.entity)
      if (!clients.has(client)) return
      if (at.type === 'sendOpen')
        operations.begin([client, 'request'], at, { client, what: 'a request', needs })
      else operations.finish([client, 'request'])
      operations.progress([client, 'save'], at)
    })
  },
})
