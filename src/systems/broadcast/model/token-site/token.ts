/** What the token site does: takes the token, acknowledges one message, and passes it on with the same packet. */
import { Emit, NEVER, type Pid, type Step } from '../../../../kernel/api.ts'
import { type GroupMessage, messageKey } from '../ordering/history.ts'
import { suspect } from './reformation.ts'
import { isRoundDone } from './resilience.ts'
import { NO_MESSAGE, type Site } from './site.ts'

/** Its turn has come, and it has everything before: it is the token site. */
export function* takeToken(m: Site): Step {
  const { history, options } = m
  const stamp = history.heard
  if (m.holds || m.acceptedAt >= stamp || m.turnOf(stamp + 1) !== m.me) return
  if (history.have < stamp && options.tokenGuard === 'complete') return
  m.acceptedAt = stamp
  m.confirmed = Math.max(m.confirmed, stamp)
  yield* m.setToken(true)
  yield* Emit('tokenAccepted', { timestamp: stamp, list: m.list })
  // Nobody waits to hear that the first token of all has been taken; that of a new list is awaited.
  if (stamp > m.base) m.set('confirm', options.confirmNs)
  else if (m.list > 0) m.set('confirm', 0)
}

/** With the token and a message: one packet acknowledges it, gives it its timestamp, and names the next token site. */
export function* acknowledge(m: Site): Step {
  if (!m.holds) return
  for (const message of m.unnumbered.values())
    if (message.number === m.history.lastOf(message.sender) + 1) return yield* passToken(m, message)
}

function* passToken(m: Site, message: GroupMessage): Step {
  const stamp = m.history.heard + 1
  const next = m.turnOf(stamp + 1)
  const isLate = message.number === 0 && m.stable >= m.lastMessage
  const about = message.number > 0 || isLate ? null : m.aboutStamp(m.lastMessage)
  yield* m.keep(stamp, message)
  if (message.number > 0) {
    const by = m.peers[m.me] as Pid
    yield* Emit('numbered', { sequencer: by, sequence: stamp }, m.aboutMessage(message))
  }
  m.set('confirm', NEVER)
  m.set('tour', NEVER)
  m.set('pass', m.options.retryNs)
  m.passedAt = stamp
  m.passes = 0
  yield* m.setToken(false)
  yield* Emit('tokenPassed', { successor: m.peers[next] as Pid, timestamp: stamp })
  yield* m.sendStamped('all', 'TOKEN_ACK', stamp, about ?? m.aboutStamp(stamp))
}

/** Confirms the token explicitly when there is no message to acknowledge. */
export function* confirm(m: Site): Step {
  if (!m.holds) return
  const nulls = m.history.heard - Math.max(m.lastMessage, m.base)
  const isForMessage = nulls <= Math.max(0, m.options.resilience - 1)
  if (m.stable < m.lastMessage || !(isForMessage || isRoundDone(m)))
    return yield* passToken(m, NO_MESSAGE)
  m.set('tour', m.options.tourNs)
  const isOfMessage = isForMessage && m.lastMessage > m.base
  yield* m.send('all', 'CONFIRM', m.aboutStamp(isOfMessage ? m.lastMessage : m.history.heard))
}

/** Circulates the token when idle, so that a site that missed the last message finds out. */
export function* tour(m: Site): Step {
  if (m.holds && !isRoundDone(m)) yield* passToken(m, NO_MESSAGE)
}

/** The next token site has not been heard: once more, to it alone, and in the end without it. */
export function* passOverdue(m: Site): Step {
  const stamp = m.history.heard
  if (m.confirmed >= stamp || m.turnOf(stamp) !== m.me) return
  const next = m.turnOf(stamp + 1)
  if (++m.passes > m.options.triesMax) return yield* suspect(m, next)
  m.set('pass', m.options.retryNs)
  yield* m.sendStamped(next, 'TOKEN_ACK', stamp)
}

/** A message that has a timestamp is sent again: its source has missed the acknowledgement. */
export function* acknowledgeAgain(m: Site, message: GroupMessage): Step {
  const stamp = m.history.numberOf(message)
  const isMine = m.holds || m.isSet('pass')
  if (stamp > 0 && isMine && message.sender !== m.me)
    yield* m.sendStamped(message.sender, 'TOKEN_ACK', stamp)
}

/** Keeps a message until it has its timestamp; one that waited for its message has it now. */
export function* onMessage(m: Site, message: GroupMessage): Step {
  const name = messageKey(message)
  if (message.number <= m.history.lastOf(message.sender)) yield* acknowledgeAgain(m, message)
  else if (!m.unnumbered.has(name)) m.unnumbered.set(name, message)
  for (const [stamp, awaitingData] of m.awaitingData) {
    if (awaitingData !== name) continue
    m.awaitingData.delete(stamp)
    yield* m.keep(stamp, message)
  }
}
