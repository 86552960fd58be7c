/** What the token site does: takes the token, acknowledges one message, and passes it on with the same packet. */
import { Because, Emit, type Pid, type Step } from '../../../../simulation/kernel/api.ts'
import { type GroupMessage, messageKey } from '../ordering/history.ts'
import { suspect } from './reformation.ts'
import { isRoundDone } from './resilience.ts'
import { NO_MESSAGE, type Site } from './site.ts'

/** Its turn has come, and it has everything before: it is the token site. */
export function* takeToken(site: Site): Step {
  const { history, options } = site
  const stamp = history.highestSeen
  if (site.holds || site.acceptedAt >= stamp || site.turnOf(stamp + 1) !== site.me) return
  if (history.lastInOrder < stamp && options.tokenGuard === 'complete') return
  site.acceptedAt = stamp
  site.confirmed = Math.max(site.confirmed, stamp)
  yield* site.setToken(true)
  yield* Emit('tokenAccepted', { timestamp: stamp, list: site.list })
  if (history.lastInOrder < stamp)
    yield* Because(
      'accepts the token despite a missing message',
      'it does not check that it has every numbered message',
    )
  // The initial token needs no confirmation, but that of a new list does.
  if (stamp > site.base) site.timers.start('confirm', options.confirmNs)
  else if (site.list > 0) site.timers.start('confirm', 0)
}

/** With the token and a message: one packet acknowledges it, gives it its timestamp, and names the next token site. */
export function* acknowledge(site: Site): Step {
  if (!site.holds) return
  for (const message of site.unnumbered.values())
    if (message.id === site.history.lastIdFrom(message.sender) + 1)
      return yield* passToken(site, message)
}

function* passToken(site: Site, message: GroupMessage): Step {
  const stamp = site.history.highestSeen + 1
  const next = site.turnOf(stamp + 1)
  const isLate = message.id === 0 && site.stable >= site.lastMessage
  const about = message.id > 0 || isLate ? null : site.aboutStamp(site.lastMessage)
  yield* site.keep(stamp, message)
  if (message.id > 0) {
    const by = site.peers[site.me] as Pid
    yield* Emit('numbered', { sequencer: by, sequence: stamp }, site.aboutMessage(message))
    yield* Because(
      `numbers ${message.text} as #${stamp}`,
      'the site with the token numbers the next message',
      'numbers',
    )
  }
  site.timers.stop('confirm')
  site.timers.stop('tour')
  site.timers.start('pass', site.options.retryNs)
  site.passedAt = stamp
  site.passes = 0
  yield* site.setToken(false)
  yield* Emit('tokenPassed', { successor: site.peers[next] as Pid, timestamp: stamp })
  yield* site.sendStamped('all', 'TOKEN_ACK', stamp, about ?? site.aboutStamp(stamp))
}

/** Confirms the token explicitly when there is no message to acknowledge. */
export function* confirm(site: Site): Step {
  if (!site.holds) return
  const nulls = site.history.highestSeen - Math.max(site.lastMessage, site.base)
  const isForMessage = nulls <= Math.max(0, site.options.resilience - 1)
  if (site.stable < site.lastMessage || !(isForMessage || isRoundDone(site)))
    return yield* passToken(site, NO_MESSAGE)
  yield* Because(
    'confirms the token',
    'it has no new message whose ACK would show that the token arrived',
  ).onTimer()
  site.timers.start('tour', site.options.tourNs)
  const isOfMessage = isForMessage && site.lastMessage > site.base
  yield* site.send(
    'all',
    'CONFIRM',
    site.aboutStamp(isOfMessage ? site.lastMessage : site.history.highestSeen),
  )
}

/** Circulates the token when idle, so that a site that missed the last message finds out. */
export function* tour(site: Site): Step {
  if (site.holds && !isRoundDone(site)) yield* passToken(site, NO_MESSAGE)
}

/** Retransmits the token to a silent successor, and finally suspects it. */
export function* passOverdue(site: Site): Step {
  const stamp = site.history.highestSeen
  if (site.confirmed >= stamp || site.turnOf(stamp) !== site.me) return
  const next = site.turnOf(stamp + 1)
  if (++site.passes > site.options.triesMax) return yield* suspect(site, next)
  site.timers.start('pass', site.options.retryNs)
  yield* Because('resends the token', 'it has not heard the next site accept the token')
    .onTimer()
    .waitsFor(site.peers[next] as Pid)
  yield* site.sendStamped(next, 'TOKEN_ACK', stamp)
}

/** A message that has a timestamp is sent again: its source has missed the acknowledgement. */
export function* acknowledgeAgain(site: Site, message: GroupMessage): Step {
  const stamp = site.history.sequenceNumberOf(message)
  const isMine = site.holds || site.timers.isRunning('pass')
  if (stamp > 0 && isMine && message.sender !== site.me)
    yield* site.sendStamped(message.sender, 'TOKEN_ACK', stamp)
}

/** Keeps a message until it has its timestamp; one that waited for its message has it now. */
export function* onMessage(site: Site, message: GroupMessage): Step {
  const name = messageKey(message)
  if (site.history.isDuplicate(message)) yield* acknowledgeAgain(site, message)
  else if (!site.unnumbered.has(name)) site.unnumbered.set(name, message)
  for (const [stamp, awaitingData] of site.awaitingData) {
    if (awaitingData !== name) continue
    site.awaitingData.delete(stamp)
    yield* site.keep(stamp, message)
  }
}
