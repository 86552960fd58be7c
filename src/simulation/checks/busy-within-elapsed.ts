import type { Checker, FoldContext } from '../trace/fold.ts'
import type { RecordOf } from '../trace/named-record.ts'
import { frameNetworks } from '../trace/networks.ts'
import { type EntityId, NONE, type RecordHead, type RecordIndex } from '../trace/record.ts'
import { BriefMap } from './brief-map.ts'

/** V8 handles a literal slowly once its times have outgrown the small integers, but not an instance. */
class Resource {
  /** What it is doing, and since when; -1 while idle. */
  what: EntityId = -1
  since = 0
  index: RecordIndex = NONE
  busyNs = 0
}

/** A processor has one burst at a time, an interface one transmission: so neither can be busy longer than the run. */
export const busyWithinElapsed: Checker = {
  id: 'busy-within-elapsed',
  label: 'exclusive use of devices',
  says: 'A processor or an interface performs one operation at a time, and its busy time never exceeds the elapsed time.',
  start(context, verdict) {
    const resources: (Resource | undefined)[] = []
    const sender = new BriefMap<EntityId>()
    const transmitter = transmitters(context)
    const at = (entity: EntityId): Resource => {
      const known = resources[entity]
      if (known) return known
      const resource = new Resource()
      resources[entity] = resource
      return resource
    }
    const open = (owner: EntityId, { entity, time, index }: RecordHead): void => {
      verdict.exercised()
      const resource = at(owner)
      if (resource.what >= 0) {
        verdict.broken(
          `${context.nameOf(owner)} started an operation at ${time} ns while the one from ${resource.since} ns was in progress.`,
          resource.index,
        )
      }
      resource.what = entity
      resource.since = time
      resource.index = index
    }
    const close = (owner: EntityId, { entity, time, index }: RecordHead): void => {
      const resource = at(owner)
      if (resource.what !== entity) {
        verdict.broken(
          `${context.nameOf(owner)} ended an operation at ${time} ns that was not in progress.`,
          index,
        )
        return
      }
      resource.busyNs += time - resource.since
      resource.what = -1
    }
    context.on('burstOpen', (record) => open(record.entity, record))
    context.on('burstClose', (record) => close(record.entity, record))
    context.on('transmitOpen', (record) => {
      const owner = transmitter(record)
      sender.set(record.entity, owner)
      open(owner, record)
    })
    context.on('transmitClose', (record) => {
      const host = sender.take(record.entity)
      if (host !== undefined) close(host, record)
      else verdict.broken(`${context.nameOf(record.entity)} ended before it began.`, record.index)
    })
    return (endNs) => {
      resources.forEach((resource, owner) => {
        const busyNs = resource?.busyNs ?? 0
        if (busyNs <= endNs) return
        verdict.broken(
          `${context.nameOf(owner)} was busy for ${busyNs} ns in a run of ${endNs} ns.`,
        )
      })
    }
  },
}

/** Finds who sends an attempt: the host, or its interface if there are several networks. */
function transmitters(context: FoldContext): (record: RecordOf<'transmitOpen'>) => EntityId {
  if (!context.setup.networks) return ({ sender }) => sender
  const networkOf = frameNetworks(context)
  return ({ entity, sender }) =>
    networkOf(context.parentOf(entity)).attachments.find(({ host }) => host === sender)
      ?.interface ?? sender
}
