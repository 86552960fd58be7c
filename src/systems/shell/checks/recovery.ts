/** Invariants of recovery from crashes and from damaged logs. */

import type { Checker, EntityId, FoldContext, RecordHead } from '../../../simulation/checks/api.ts'
import { DiskDamage, NONE, programOf } from '../../../simulation/checks/api.ts'
import { logLost, lostWrites } from './file-history.ts'

/** The value of an argument for each host that runs the program. */
function argumentByHost(context: FoldContext, name: string, key: string): Map<EntityId, unknown> {
  const values = new Map<EntityId, unknown>()
  context.on('processCreated', ({ entity, program }) => {
    const value = programOf(context, entity)?.args[key]
    if (program === name && value !== undefined) values.set(context.parentOf(entity), value)
  })
  return values
}

interface Transaction {
  coordinator: EntityId
  begunNs: number
  readonly voters: EntityId[]
  first?: { readonly decision: string; readonly host: EntityId }
}

export const serversAgree: Checker = {
  id: 'servers-agree',
  label: 'all servers reach one outcome',
  says: 'No file server that voted on a transaction aborts it while its coordinator or another server commits it.',
  start(context, verdict) {
    const servers = argumentByHost(context, 'file-replica', 'servers')
    const coordinators = argumentByHost(context, 'file-coordinator', 'servers')
    const damage = new DiskDamage(context)
    const transactions = new Map<string, Transaction>()
    const transactionOf = (branch: EntityId): Transaction => {
      const host = context.parentOf(branch)
      const key = `${servers.get(host) ?? coordinators.get(host)} ${context.localName(branch)}`
      const transaction = transactions.get(key) ?? { coordinator: NONE, voters: [], begunNs: 0 }
      transactions.set(key, transaction)
      return transaction
    }
    context.on('commitBegun', ({ entity, time }) => {
      Object.assign(transactionOf(entity), {
        coordinator: context.parentOf(entity),
        begunNs: time,
      })
    })
    context.on('voted', ({ entity }) => transactionOf(entity).voters.push(context.parentOf(entity)))
    context.on('decided', ({ entity, decision, index }) => {
      const host = context.parentOf(entity)
      const transaction = transactionOf(entity)
      const { coordinator, voters, begunNs } = transaction
      // A coordinator's abort is final only once a server has it, and a server that was never asked to vote takes no part.
      if (decision === 'abort' && !voters.includes(host)) return
      transaction.first ??= { decision, host }
      const { first } = transaction
      if (first.host !== host) verdict.exercised()
      if (first.decision === decision) return
      const says = `${context.nameOf(host)} ${decision}s ${context.localName(entity)}, but ${context.nameOf(first.host)} decided to ${first.decision} it.`
      // A machine cannot tell what a damaged block held, so any that it finds later puts the transaction in question.
      const isDamaged = (each: EntityId): boolean =>
        damage.found(each).some(({ foundNs }) => (foundNs ?? 0) > begunNs)
      const lost = voters.filter(isDamaged)
      if (isDamaged(coordinator) && lost.length > 0)
        verdict.assumptionFailed(logLost(context, says, [coordinator, ...lost], index))
      else verdict.broken(says, index)
    })
  },
}

export const votersAreCurrent: Checker = {
  id: 'voters-are-current',
  label: 'a server catches up before it votes',
  says: 'A file server votes, or rejoins, only when it again has every version that it stored before a crash.',
  start(context, verdict) {
    const groups = argumentByHost(context, 'file-replica', 'group')
    const hasLost = lostWrites(context)
    /** By path and version, when it was first proposed; and by host and path, when it was last stored. */
    const proposedNs = new Map<string, number>()
    const storedNs = new Map<string, number>()
    context.on('changeWrites', ({ path, version, time }) => {
      if (!proposedNs.has(`${path} ${version}`)) proposedNs.set(`${path} ${version}`, time)
    })
    /** By host, the newest version of each file that it has ever stored, and those that it lacks now. */
    const stored = new Map<EntityId, Map<string, number>>()
    const missing = new Map<EntityId, Map<string, number>>()
    context.on('crash', ({ entity }) => missing.set(entity, new Map(stored.get(entity))))
    context.on('replicaStored', (record) => {
      const host = context.parentOf(record.entity)
      const [path, version] = [record.path.replace(/\/$/, ''), Math.abs(record.version)]
      const own = stored.get(host) ?? new Map<string, number>()
      if (version < (own.get(path) ?? 0)) return
      stored.set(host, own.set(path, version))
      storedNs.set(`${host} ${path}`, record.time)
      missing.get(host)?.delete(path)
    })
    context.on('replicaAssigned', ({ entity, replica }) => {
      if (replica === 0) for (const each of [stored, missing]) each.delete(context.parentOf(entity))
    })
    const judge = ({ entity, index }: RecordHead): void => {
      const host = context.parentOf(entity)
      verdict.exercised()
      for (const [path, version] of missing.get(host) ?? []) {
        const says = `${context.nameOf(host)} is back in service without version ${version} of ${path}, which it had stored.`
        const holders = [...stored.keys()].filter(
          (each) =>
            groups.get(each) === groups.get(host) && (stored.get(each)?.get(path) ?? 0) >= version,
        )
        const fromNs = proposedNs.get(`${path} ${version}`) ?? 0
        if (holders.every((each) => hasLost(each, fromNs, storedNs.get(`${each} ${path}`))))
          verdict.assumptionFailed(logLost(context, says, holders, index))
        else verdict.broken(says, index)
      }
      missing.delete(host)
    }
    context.on('replicaRejoined', judge)
    context.on('voted', (record) => record.vote === 'yes' && judge(record))
  },
}
