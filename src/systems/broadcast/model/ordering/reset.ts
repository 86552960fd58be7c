/**
 * View change. A member that suspects another calls an election, fetches the longest history among the voters, and
 * becomes their sequencer. It needs a majority of the original group, so that any two elections share a voter.
 */

import { Emit, NEVER, type Pid, type Step } from '../../../../kernel/api.ts'

import type { Fields, Member } from './member.ts'

/** A view number includes its sequencer's index, so two candidates never share one. */
const MEMBERS_MAX = 64
/** Votes without a majority before a member gives up. */
const RESETS_MAX = 8
/** Ends a run in which members keep suspecting each other. */
const ROUNDS_MAX = 60

export function* suspect(m: Member, who: number): Step {
  yield* Emit('suspected', { suspect: m.peers[who] as Pid })
  yield* call(m, who)
}

function* call(m: Member, without: number, above = 0): Step {
  const round = Math.floor(Math.max(m.promised, above) / MEMBERS_MAX) + 1
  if (++m.elections > RESETS_MAX) return yield* m.stop('noMajority')
  if (round > ROUNDS_MAX) return yield* m.stop('unstable')
  // What lies beyond a gap may belong to another view than the history that is about to be fetched.
  yield* truncate(m, m.history.have)
  m.accepted = Math.min(m.accepted, m.history.have)
  m.promised = round * MEMBERS_MAX + m.me
  m.votes = new Map([[m.me, m.history.have]])
  m.tries = 0
  m.quiet()
  m.suspect = without
  yield* invite(m)
}

function* invite(m: Member): Step {
  m.set('reset', m.options.inviteNs)
  yield* m.send('all', 'INVITE', m.self('reset', m.promised), {
    view: m.promised,
    historyOf: m.historyOf,
  })
}

export function* onInvite(m: Member, from: number, { view, historyOf }: Fields): Step {
  if (view <= m.view) return yield* result(m, from)
  if (view < m.promised) return
  // A candidate that missed a view must not impose its history.
  if (historyOf < m.historyOf) return yield* call(m, -1, view)
  if (view > m.promised) m.tries = 0
  m.promised = view
  m.votes = null
  m.quiet()
  yield* vote(m)
}

function* vote(m: Member): Step {
  m.set('reset', 3 * m.options.inviteNs)
  const { promised } = m
  yield* m.send(promised % MEMBERS_MAX, 'VOTE', m.self('reset', promised), {
    view: promised,
    historyOf: m.historyOf,
  })
}

export function* onVote(m: Member, from: number, { view, have, historyOf }: Fields): Step {
  if (view <= m.view) return yield* result(m, from)
  if (!m.votes || view !== m.promised) return
  m.votes.set(from, historyOf === m.historyOf ? have : 0)
  const missing = m.peers.filter((_, i) => i !== m.suspect && !m.votes?.has(i))
  if (missing.length === 0) yield* conclude(m)
}

export function* resetOverdue(m: Member): Step {
  const isLast = ++m.tries > m.options.triesMax
  if (m.votes && isLast) return yield* conclude(m)
  if (m.votes) return yield* invite(m)
  if (isLast) yield* call(m, m.promised % MEMBERS_MAX)
  else yield* vote(m)
}

/** All votes are in, or no more will come. */
export function* conclude(m: Member): Step {
  const { votes, history } = m
  if (!votes) return
  if (2 * votes.size <= m.peers.length) return yield* call(m, m.suspect)
  votes.set(m.me, history.have)
  const most = Math.max(...votes.values())
  if (history.have >= most || m.options.historyTransfer === 'off') return yield* begin(m, votes)
  const holder = [...votes.keys()].find((i) => votes.get(i) === most) as number
  if (m.tries > 2 * m.options.triesMax) return yield* call(m, holder)
  m.set('reset', m.options.inviteNs)
  const about = m.self('reset', m.promised)
  const wanted = { view: m.promised, number: history.have + 1 }
  yield* m.send(holder, 'RETRANS', about, wanted)
}

function* begin(m: Member, votes: ReadonlyMap<number, number>): Step {
  const base = m.history.have
  m.beganWith = m.historyOf
  yield* enter(
    m,
    m.promised,
    [...votes.keys()].sort((a, b) => a - b),
    base,
  )
  for (const [who, have] of votes) m.progress.set(who, have)
  // Inherited messages need r other holders too.
  m.accepted = Math.max(m.delivered, Math.min(base, ...m.ackers.map((i) => votes.get(i) ?? 0)))
  if (m.accepted < base) m.set('ack', m.options.retryNs)
  m.set('sync', m.options.syncNs)
  yield* Emit('installed', { view: m.view, members: m.members.length })
  yield* result(m, 'all')
}

function* result(m: Member, to: number | 'all'): Step {
  yield* m.send(to, 'RESULT', m.self('view', m.view), { number: m.base, historyOf: m.beganWith })
}

export function* onResult(m: Member, { view, number, members, historyOf, accepted }: Fields): Step {
  if (view <= m.view || view < m.promised) return
  const indexes = m.peers.map((_, i) => i).filter((i) => ((members >>> i) & 1) === 1)
  if (!indexes.includes(m.me)) return yield* call(m, -1, view)
  m.beganWith = historyOf
  yield* enter(m, view, indexes, number)
  m.accepted = accepted
  m.set('alive', m.options.aliveNs)
  yield* Emit('installed', { view, members: indexes.length })
}

function* enter(m: Member, view: number, members: readonly number[], base: number): Step {
  m.quiet()
  m.set('reset', NEVER)
  m.view = view
  m.promised = view
  m.sequencer = view % MEMBERS_MAX
  m.members = members
  m.base = base
  yield* truncate(m, m.adopt(m.beganWith, base))
  m.history.heard = base
  m.awaitingData.clear()
  m.elections = 0
  m.votes = null
  m.tries = 0
  m.asked = 0
  m.syncs = 0
  m.progress.clear()
}

function* truncate({ history }: Member, last: number): Step {
  let discarded = 0
  for (let number = last + 1; number <= history.heard; number++) if (history.at(number)) discarded++
  history.endAt(last)
  if (discarded > 0) yield* Emit('historyCut', { timestamp: last, discarded })
}
