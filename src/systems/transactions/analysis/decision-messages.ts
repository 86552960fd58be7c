/** The messages that bring a transaction's outcome to another machine. They may outlive their sender. */

import type { Lesson, RecordIndex } from '../../../analysis/api.ts'
import { hostName } from '../../../analysis/api.ts'

export interface DecisionMessage {
  readonly type: 'decisionSent' | 'decisionLost'
  readonly index: RecordIndex
  /** The transaction. */
  readonly name: string
  /** The receiver. */
  readonly host: string
}

const ONE_WAY: readonly string[] = ['GLOBAL-COMMIT', 'GLOBAL-ABORT']

export function decisionMessages({ trace, packets }: Lesson): DecisionMessage[] {
  // Only the request of an exchange names the transaction.
  const requests = new Map(packets.toReversed().map((packet) => [packet.exchange, packet]))
  return packets
    .filter(
      ({ type, code }) => ONE_WAY.includes(type) || /^(commit|committed|abort|aborted)$/.test(code),
    )
    .flatMap(({ type, field, exchange, sent, from, arrivals }) =>
      arrivals.flatMap(({ to, at, lost }): DecisionMessage[] => {
        const id = ONE_WAY.includes(type) ? field('data') : requests.get(exchange)?.value
        const [name, host] = [`T${id}`, hostName(trace, to)]
        if (host === hostName(trace, from)) return []
        const message = { type: 'decisionSent', index: sent, name, host } as const
        return lost ? [message, { ...message, type: 'decisionLost', index: at }] : [message]
      }),
    )
}
