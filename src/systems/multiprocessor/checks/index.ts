import { type Checker, type EntityId, livenessCheck } from '../../../simulation/checks/api.ts'

const singleWriter: Checker = {
  id: 'single-writer-or-readers',
  label: 'a line has one writer or only readers',
  says: 'While one cache holds a line as modified, no other cache holds it.',
  start(context, verdict) {
    const lines = new Map<string, Map<number, string>>()
    context.on(
      ['lineInvalid', 'lineShared', 'lineModified'],
      ({ type, entity, line, processor, index }) => {
        const key = `${line >>> 0} of ${context.nameOf(context.parentOf(entity))}`
        const copies = lines.get(key) ?? new Map<number, string>()
        lines.set(key, copies.set(processor, type))
        if (type === 'lineInvalid') copies.delete(processor)
        verdict.exercised()
        if (copies.size > 1 && [...copies.values()].includes('lineModified'))
          verdict.broken(`Line ${key} is modified while ${copies.size} caches hold it.`, index)
      },
    )
  },
}

const lastStoreLoaded: Checker = {
  id: 'last-store-loaded',
  label: 'a read returns the latest write',
  says: 'Every load returns the value last stored at that address by any processor of the machine.',
  start(context, verdict) {
    const memory = new Map<string, number>()
    context.on('cpuStored', ({ entity, address, value }) =>
      memory.set(`${context.parentOf(entity)} ${address}`, value),
    )
    context.on('cpuLoaded', ({ entity, address, value, index }) => {
      const latest = memory.get(`${context.parentOf(entity)} ${address}`) ?? 0
      verdict.exercised()
      if (value !== latest)
        verdict.broken(
          `${context.nameOf(entity)} loads ${value} from address ${address >>> 0}, but ${latest} was stored.`,
          index,
        )
    })
  },
}

const processorsFinish = livenessCheck({
  id: 'processors-finish',
  label: 'every processor finishes',
  says: 'Every processor finishes its work, and every remote call returns or fails.',
  deadlineMs: 1000,
  track(context, operations, faults) {
    context.on(['cpuStarted', 'pingSent'], (at) => {
      const host = faults.hostOf(at.entity)
      // A poller depends on the thread that sets the flag.
      const needs = (): EntityId[] =>
        [...faults.terminated].filter(
          (each) => faults.hostOf(each) === host && context.localName(each).endsWith('-cpu1'),
        )
      operations.begin(
        [at.entity],
        at,
        at.type === 'pingSent' ? { what: 'its call' } : { what: 'its work', needs },
      )
    })
    context.on(['cpuFinished', 'pingReturned', 'pingFailed'], ({ entity }) =>
      operations.finish([entity]),
    )
  },
})

export const checkers: readonly Checker[] = [singleWriter, lastStoreLoaded, processorsFinish]
