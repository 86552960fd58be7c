import type { HistoryOptions } from '../ordering/peer.ts'

/** What a document may set of the protocol. Times in ns; none of them is published (our choice). */
export interface TokenOptions extends HistoryOptions {
  /** L: times that the token is passed on before a message is delivered. */
  readonly resilience: number
  /** Delivers what L + 1 sites hold, or whatever is acknowledged: a mutant. */
  readonly delivery: 'resilient' | 'at-once'
  /** Takes the token with a complete history only, or with any: a mutant. */
  readonly tokenGuard: 'complete' | 'unchecked'
  /** Whether a new list needs a majority; a mutant drops the rule. */
  readonly majority: 'required' | 'not-required'
  /** Which site gets a new list's token; `caller` is a mutant. */
  readonly newTokenSite: 'longest-history' | 'caller'
  /** The retransmission timeout and limit. */
  readonly retryNs: number
  readonly triesMax: number
  /** How long the token site waits for a message, whose acknowledgement would confirm that it has the token. */
  readonly confirmNs: number
  /** Idle time before the token circulates without a message. */
  readonly tourNs: number
  /** Idle time before a site probes the token site. */
  readonly aliveNs: number
  /** Between two calls for a new list. */
  readonly reformNs: number
}
