/** How the commit protocols differ. */

import { type Pid, type Step, Transmit } from '../../../../simulation/kernel/api.ts'
import type { datagrams } from '../../records.ts'
import type { Recipients } from '../commitment/ask-all.ts'
import type { Tid } from '../commitment/transaction.ts'

/** `none`: the coordinator forgets the decision at once. `deferred`: acknowledged once a lazy log write covers it. */
type Acknowledgement = 'immediate' | 'deferred' | 'none'

export interface Variant {
  readonly commitAck: Acknowledgement
  readonly abortAck: Acknowledgement
  readonly presumes: 'nothing' | 'abort' | 'commit'
  readonly readOnlyVotes?: boolean
  readonly threePhase?: boolean
}

export const PRESUMED_ABORT: Variant = {
  commitAck: 'immediate',
  abortAck: 'none',
  presumes: 'abort',
}

export const VARIANTS = {
  'presumed-nothing': { commitAck: 'immediate', abortAck: 'immediate', presumes: 'nothing' },
  'presumed-abort': PRESUMED_ABORT,
  'presumed-commit': { commitAck: 'none', abortAck: 'immediate', presumes: 'commit' },
  'read-only': { ...PRESUMED_ABORT, readOnlyVotes: true },
  'delayed-commit': { ...PRESUMED_ABORT, readOnlyVotes: true, commitAck: 'deferred' },
  'three-phase': { ...PRESUMED_ABORT, threePhase: true },
} satisfies Record<string, Variant>

export const ackFor = (variant: Variant, isCommit: boolean): Acknowledgement =>
  isCommit ? variant.commitAck : variant.abortAck

export interface ManagerOptions extends Recipients {
  readonly self: Pid
  readonly variant: Variant
  readonly threads: number
  readonly groupCommitNs: number
}

export function* sendOneWay(
  from: Pid,
  to: Pid,
  type: keyof typeof datagrams,
  tid: Tid,
  place: number,
): Step {
  yield* Transmit(to, {
    type,
    words: [tid, place],
    text: '',
    filler: 0,
    about: { of: from, what: 'decision', number: tid },
  })
}

/** The pause after a round of inquiries: half a second at first, five at most. */
export const retryNs = (round: number): number => Math.min(round, 10) * 500e6
