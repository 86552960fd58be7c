/** Metrics of retransmission and duplicate filtering. */

import { counting, countOf, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import { Sends } from '../../../simulation/metrics/sends.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

export const RECOVERY_METRICS = defineMetrics({
  /** The most executions of any one request. */
  executions(context) {
    const sends = new Sends(context)
    let most = 0
    context.on('executed', ({ entity, executions }) => {
      if (sends.counts(entity)) most = Math.max(most, executions)
    })
    return () => most
  },

  /** The balance in the last reply that an account's client received. */
  returnedBalance(context) {
    let balance: number | null = null
    context.on('change:value', ({ entity, after }) => {
      if (context.localName(entity) === 'balance seen') balance = Number(after)
    })
    return () => balance
  },

  /** What a server last did about a request: it executed it, filtered it as a duplicate, or refused it. */
  lastRequestFate(context) {
    let fate: string | null = null
    context.on('executed', () => {
      fate = 'executed'
    })
    context.on('duplicate', ({ entity }) => {
      if (context.localName(entity).startsWith('SEND')) fate = 'filtered'
    })
    context.on('packetOut', ({ packetType }) => {
      if (packetType === 'NACK') fate = 'refused'
    })
    return () => fate
  },

  /** Duplicate packets that were filtered. */
  duplicatesSuppressed: countOf('duplicate', ({ time }, { warmUpNs }) => time >= warmUpNs),

  /** Copies of a SEND beyond the first. */
  retransmissions: counting((context, add) => {
    const sent = new Set<EntityId>()
    const sends = new Sends(context, { closed: (exchange) => sent.delete(exchange) })
    context.on('packetOut', ({ entity, packetType }) => {
      if (packetType !== 'SEND') return
      const exchange = context.parentOf(entity)
      if (!sends.open.has(exchange)) return
      if (sent.has(exchange)) add()
      else sent.add(exchange)
    })
  }),

  /** Sends that came back without a reply. One that ended because its client died has not failed. */
  sendFailures: counting((context, add) => {
    new Sends(context, {
      closed: (_exchange, _time, result) => {
        const failed = result !== 'replied' && result !== 'destroyed' && result !== 'crashed'
        if (failed) add()
      },
    })
  }),
})
