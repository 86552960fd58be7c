/** What the sequencer does: gives numbers, waits for as many to hold a message as must, and sends again. */
import { Emit, NEVER, type Pid, type Step } from '../../../../kernel/api.ts'
import type { GroupMessage } from './history.ts'
import type { Member } from './member.ts'
import { suspect } from './reset.ts'

/** Messages that one request for repetition brings. */
const RETRANSMIT_MAX = 8

/** A message has come in: it gets the next number, unless it has one. */
export function* number(m: Member, message: GroupMessage): Step {
  const { history, options } = m
  if (message.number <= history.lastOf(message.sender)) return yield* again(m, message)
  if (history.have - slowest(m) >= options.historySize) return yield* sync(m)
  const position = history.have + 1
  yield* m.keep(position, message)
  yield* Emit(
    'numbered',
    { sequencer: m.peers[m.me] as Pid, sequence: position },
    m.aboutMessage(message),
  )
  const byName = message.bytes >= options.bbFromBytes && message.sender !== m.me
  m.syncs = 0
  m.set('sync', options.syncNs)
  if (m.ackers.length === 0) {
    m.accepted = position
    yield* m.sendNumbered('all', byName ? 'ACCEPT' : 'ORDERED', position, !byName)
  } else {
    yield* m.sendNumbered('all', 'TENTATIVE', position, !byName)
    m.set('ack', options.retryNs)
    if (options.acks === 'not-awaited') yield* accept(m, position)
  }
}

/** A duplicate request means that its sender missed the sequence number. */
function* again(m: Member, message: GroupMessage): Step {
  const position = m.history.numberOf(message)
  if (position > 0 && message.sender !== m.me)
    yield* m.sendNumbered(
      message.sender,
      position <= m.accepted ? 'ORDERED' : 'TENTATIVE',
      position,
      true,
    )
}

function* accept(m: Member, position: number): Step {
  m.accepted = position
  m.tries = 0
  yield* m.sendNumbered('all', 'ACCEPT', position, false)
  m.set('ack', m.accepted < m.history.have ? m.options.retryNs : NEVER)
}

/** Records an explicit or piggybacked acknowledgement of everything up to `have`. */
export function* heardFrom(m: Member, who: number, have: number): Step {
  m.progress.set(who, Math.max(have, m.progress.get(who) ?? 0))
  const stable = Math.min(m.history.have, ...m.ackers.map((i) => m.progress.get(i) ?? 0))
  if (m.ackers.length > 0 && stable > m.accepted) yield* accept(m, stable)
  if (m.syncs > 0 && slowest(m) >= m.history.have) yield* settled(m)
}

function slowest(m: Member): number {
  const others = m.members.filter((i) => i !== m.me)
  return Math.min(m.history.have, ...others.map((i) => m.progress.get(i) ?? 0))
}

/** Retransmits an unacknowledged message, and finally suspects the silent member. */
export function* ackOverdue(m: Member): Step {
  if (m.accepted >= m.history.have) return
  const position = m.accepted + 1
  const silent = m.ackers.find((i) => (m.progress.get(i) ?? 0) < position)
  if (silent !== undefined && ++m.tries > m.options.triesMax) return yield* suspect(m, silent)
  yield* m.sendNumbered('all', 'TENTATIVE', position, true)
  m.set('ack', m.options.retryNs)
}

/** Polls the members when idle: losing the last message leaves no gap to detect. */
export function* sync(m: Member): Step {
  if (slowest(m) >= m.history.have) return yield* settled(m)
  if (++m.syncs > m.options.triesMax) {
    const silent = m.members.find((i) => i !== m.me && (m.progress.get(i) ?? 0) < m.history.have)
    return yield* suspect(m, silent as number)
  }
  yield* m.send('all', 'SYNC', m.self('sync', m.history.have))
  m.set('sync', m.options.retryNs)
}

function* settled(m: Member): Step {
  m.syncs = 0
  m.set('sync', NEVER)
  yield* m.send('all', 'STABLE', m.self('sync', m.history.have))
}

/** Retransmits from `from` on. If nothing is missing, the request was a probe. */
export function* repeat(m: Member, to: number, from: number): Step {
  const { history } = m
  const last = Math.min(history.have, from + RETRANSMIT_MAX - 1)
  for (let position = from; position <= last; position++)
    yield* m.sendNumbered(to, position <= m.accepted ? 'ORDERED' : 'TENTATIVE', position, true)
  if (last >= from) return
  yield* m.send(to, m.isSet('sync') ? 'SYNC' : 'STABLE', m.self('sync', history.have))
}
