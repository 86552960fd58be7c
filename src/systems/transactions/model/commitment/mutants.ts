/** Faulty forms of two-phase commit, each of which a check must catch. */

import { Because, message, Reply, type Step } from '../../../../simulation/kernel/api.ts'
import { DecidedBy } from '../../records.ts'
import { Request } from '../protocol.ts'
import { Coordinator } from './coordinator.ts'
import type { Waiting } from './locks.ts'
import { type ParticipantOptions, voteAbort } from './participant.ts'
import {
  NO_SITES,
  recordDecision,
  type Sites,
  sitesIn,
  type Tid,
  traceState,
  traceVote,
} from './transaction.ts'

/** Sends COMMIT before the commit point. */
export class EarlyCoordinator extends Coordinator {
  override *logCommit(tid: Tid, prepared: Sites): Step<boolean> {
    yield* recordDecision(tid, true, DecidedBy.votes)
    yield* Because(
      'sends COMMIT too early',
      'this faulty coordinator does not first force COMMIT to its log',
    )
    yield* super.announce(tid, true, prepared)
    return yield* super.logCommit(tid, prepared)
  }

  override *decideCommit(tid: Tid, prepared: Sites): Step {
    if (prepared === NO_SITES) return yield* super.decideCommit(tid, prepared)
    this.undecided.delete(tid)
    this.outcomes.set(tid, { commit: true, unacknowledged: NO_SITES })
    yield* traceState(tid, 'committed', true)
  }

  override *announce(tid: Tid, isCommit: boolean, sites: Sites): Step {
    const isAnnounced = isCommit && this.outcomes.get(tid)?.unacknowledged === NO_SITES
    if (!isAnnounced) yield* super.announce(tid, isCommit, sites)
  }
}

/** A participant that votes before it forces PREPARED, or that releases its locks when it votes. */
export function faultyVote(
  votesEarly: boolean,
  unlocksEarly: boolean,
): Pick<ParticipantOptions, 'voteCommit'> {
  if (!votesEarly && !unlocksEarly) return {}
  function* vote({ from, tid }: Waiting): Step {
    yield* traceVote(tid, 'yes')
    yield* Reply(message(Request.yes), from)
  }
  return {
    *voteCommit(site, branch, request) {
      if (votesEarly) yield* vote(request)
      if (!(yield* site.prepare(branch, sitesIn(request.text))))
        return yield* voteAbort(site, request)
      if (unlocksEarly) yield* site.free(request.tid)
      if (!votesEarly) yield* vote(request)
    },
  }
}
