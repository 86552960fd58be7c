/**
 * The quorum-based termination protocol of three-phase commit. A participant moves from prepared to precommit or to
 * preabort, never between the two. The quorums intersect, so any number of sites may run this at once.
 */

import { Because, message, type Step } from '../../../../simulation/kernel/api.ts'
import { askAll, type Recipients } from '../commitment/ask-all.ts'
import { countSites, type Sites, type Tid } from '../commitment/transaction.ts'
import { Request } from '../protocol.ts'

const commitQuorum = (sites: Sites): number => Math.floor(countSites(sites) / 2) + 1

export function* precommitQuorum(
  recipients: Recipients,
  tid: Tid,
  sites: Sites,
  reachable: Sites = sites,
): Step<boolean> {
  const replies = yield* askAll(recipients, message(Request.precommit, tid), reachable, null)
  return countSites(replies.of(Request.precommit)) >= commitQuorum(sites)
}

/** True to commit, false to abort, null if neither quorum can be formed now. */
export function* terminateByQuorum(
  recipients: Recipients,
  tid: Tid,
  sites: Sites,
): Step<boolean | null> {
  const states = yield* askAll(recipients, message(Request.askState, tid), sites, null)
  if (states.of(Request.committed) !== 0) return true
  if (states.of(Request.aborted) !== 0) return false
  const mayCommit = states.of(Request.undecided) | states.of(Request.precommit)
  // One precommit proves that every vote was YES.
  if (states.of(Request.precommit) !== 0 && countSites(mayCommit) >= commitQuorum(sites)) {
    yield* Because('repeats PRECOMMIT', 'a logged PRECOMMIT proves that every vote was YES')
    return (yield* precommitQuorum(recipients, tid, sites, mayCommit)) ? true : null
  }
  const abortQuorum = countSites(sites) + 1 - commitQuorum(sites)
  const mayAbort = states.of(Request.undecided) | states.of(Request.preabort)
  if (countSites(mayAbort) < abortQuorum) {
    yield* Because(
      'cannot decide',
      'too few participants answer to form a quorum for either outcome',
      'no quorum',
    )
    return null
  }
  yield* Because(
    'proposes an abort',
    'enough participants for an abort quorum have not logged PRECOMMIT',
  )
  const replies = yield* askAll(recipients, message(Request.preabort, tid), mayAbort, null)
  return countSites(replies.of(Request.preabort)) >= abortQuorum ? false : null
}
