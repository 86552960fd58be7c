import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { lineage, topOf } from './paths.ts'

export const noChildSurvives: Checker = {
  id: 'no-child-survives-top-abort',
  label: 'no child outlives an aborted ancestor',
  says: 'A booking becomes permanent only if its subtransaction and all its ancestors commit.',
  start(context, verdict) {
    const aborted = new Set<string>()
    /** By host and top-level transaction. */
    const writers = new Map<string, string[]>()
    const allowed = new Map<EntityId, number>()
    context.on('clientEnded', ({ outcome, transaction }) => {
      if (outcome === 'aborted') aborted.add(transaction)
    })
    context.on('tentativeWrite', ({ entity, transaction }) => {
      const key = `${context.parentOf(entity)} ${topOf(transaction)}`
      writers.set(key, [...(writers.get(key) ?? []), transaction])
    })
    context.on('change:branchState', ({ entity, after }) => {
      if (after !== 'committed') return
      const host = context.parentOf(entity)
      const key = `${host} ${context.localName(entity)}`
      const survivors =
        writers.get(key)?.filter((path) => !lineage(path).some((each) => aborted.has(each))) ?? []
      writers.delete(key)
      allowed.set(host, (allowed.get(host) ?? 0) + survivors.length)
    })
    context.on('itemSettled', ({ entity, value, item, index }) => {
      const host = context.parentOf(entity)
      const most = allowed.get(host) ?? 0
      if (most > 0 || aborted.size > 0) verdict.exercised()
      if (value > most)
        verdict.broken(
          `${context.nameOf(host)} keeps ${item} = ${value}, but committed transactions booked ${most}.`,
          index,
        )
    })
  },
}

export const lockInheritance: Checker = {
  id: 'locks-inherited',
  label: 'only descendants share a lock',
  says: 'A transaction gets a lock only if every holder is its ancestor. A committed child’s lock passes to its parent, and an aborted child restores the earlier value.',
  start(context, verdict) {
    const servers = new Map<
      EntityId,
      { readonly writer: string; readonly before: number; holder: string }[]
    >()
    const ended = new Set<string>()
    context.on('change:branchState', ({ entity, after }) => {
      if (after === 'committed' || after === 'aborted')
        ended.add(`${context.parentOf(entity)} ${context.localName(entity)}`)
    })
    context.on(['tentativeWrite', 'lockInherited', 'childUndone'], (record) => {
      const { entity, transaction: path, index } = record
      const held =
        servers
          .get(entity)
          ?.filter(({ holder }) => !ended.has(`${context.parentOf(entity)} ${topOf(holder)}`)) ?? []
      servers.set(entity, held)
      verdict.exercised()
      if (record.type === 'tentativeWrite') {
        const rival = held.find(({ holder }) => !lineage(path).includes(holder))
        if (rival)
          verdict.broken(
            `${path} writes at ${context.nameOf(entity)} while ${rival.holder} holds the lock.`,
            index,
          )
        held.push({ writer: path, holder: path, before: record.value - 1 })
      } else if (record.type === 'childUndone') {
        const [first] = held.splice(held.findIndex(({ writer }) => lineage(writer).includes(path)))
        if (first?.before !== record.value)
          verdict.broken(`Aborting ${path} leaves ${record.value}, not the earlier value.`, index)
      } else
        for (const lock of held.filter(({ holder }) => holder === path))
          lock.holder = lineage(path).at(-2) ?? path
    })
  },
}
