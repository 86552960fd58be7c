import type { Checker, EntityId, FoldContext, RecordIndex } from '../../../simulation/checks/api.ts'
import { Faults, IDLE_KINDS, IdleProcessors, NONE, stalls } from '../../../simulation/checks/api.ts'

/** Allows for a few retransmissions. */
const GRACE_NS = 2_000_000_000

/** Why a worker could not ask the queue at some time since: a partition, a timing fault, or its backoff after a timeout. */
function trackContact(
  context: FoldContext,
): (worker: EntityId, queue: EntityId, sinceNs: number, nowNs: number) => string | null {
  const faults = new Faults(context)
  const stallOf = stalls(context, faults)
  const retryNs = new Map<EntityId, number>()
  const backoffNs = Number(context.parameters.pollSeconds ?? 0) * 1e9
  context.on('sendClose', ({ entity, result, time }) => {
    if (result !== 'replied') retryNs.set(context.parentOf(entity), time + backoffNs)
  })

  return (worker, queue, sinceNs, nowNs) => {
    const host = context.nameOf(faults.hostOf(worker))
    if (faults.arePartitioned(worker, queue, sinceNs))
      return `A partition separated ${host} from the queue`
    if ((retryNs.get(worker) ?? -1) >= sinceNs) return `${host}’s request to the queue had failed`
    return stallOf([worker, queue], sinceNs, nowNs)
  }
}

export const noIdleWhileQueued: Checker = {
  id: 'no-idle-while-queued',
  label: 'no processor idle while jobs wait',
  says: 'If all processors take jobs from one queue, none is idle while a job waits.',
  start(context, verdict) {
    const { processors, compute } = context.parameters
    if (processors !== 'one-queue' || compute !== 'pool') return undefined
    const state = new IdleProcessors(context)
    const whyCutOff = trackContact(context)
    let last: RecordIndex = NONE
    const judge = (now: number, record: RecordIndex) => {
      const sinceNs = state.wastedSinceNs
      if (sinceNs === null || now - sinceNs <= GRACE_NS) return
      state.wastedSinceNs = now
      const seconds = Math.round((now - sinceNs) / 1e8) / 10
      const says = `For ${seconds} s a processor was idle while a job waited.`
      const [queue = NONE] = state.waiting.values()
      const reasons = [...state.free].map((worker) => whyCutOff(worker, queue, sinceNs, now))
      if (!reasons.includes(null))
        verdict.assumptionFailed({
          limit: 'queue-unreachable',
          says: `${says} ${reasons[0]}.`,
          because: record,
        })
      else verdict.broken(says, record)
    }
    context.on(IDLE_KINDS, (record) => {
      verdict.exercised()
      last = record.index
      judge(record.time, last)
      state.take(record)
    })
    return (endNs) => judge(endNs, last)
  },
}
