/** Installs a new token list with the history of its first site. */
import { Emit, type Step } from '../../../../simulation/kernel/api.ts'
import { messageKey } from '../ordering/history.ts'
import type { Site } from './site.ts'

export interface NewList {
  readonly list: number
  readonly sites: readonly number[]
  /** The first token site, its last timestamp, and the list that its history comes from. */
  readonly first: number
  readonly base: number
  readonly historyOf: number
}

export function* enter(site: Site, { list, sites, first, base, historyOf }: NewList): Step {
  site.timers.stopAllExcept('nextMessage')
  yield* site.setToken(false)
  yield* Emit('listBegins', { list, timestamp: base })
  yield* truncateHistory(site, site.lastKept(historyOf, base))
  const undelivered = site.history.messagesFrom(site.delivered + 1)
  site.adopt(list, historyOf, base)
  // After a missed list, any of these may have lost its timestamp.
  if (site.isCatchingUp)
    for (const [, message] of undelivered) site.unnumbered.set(messageKey(message), message)
  site.stable = site.isCatchingUp ? 0 : Math.min(site.stable, site.delivered)
  site.lastMessage = site.history.messagesFrom(1).at(-1)?.[0] ?? 0
  site.list = list
  site.promised = list
  site.beganWith = historyOf
  site.sites = sites
  site.first = first
  site.confirmed = base - 1
  site.acceptedAt = base - 1
  site.passedAt = -1
  site.joined = null
  site.announcing = false
  site.tries = 0
  site.calls = 0
  site.asked = 0
  site.attempts = 0
  yield* Emit('installed', { view: list, members: sites.length })
}

/** Messages that were acknowledged beyond it are without a timestamp again. */
function* truncateHistory(site: Site, stays: number): Step {
  const { history } = site
  let discarded = 0
  for (let stamp = stays + 1; stamp <= history.highestSeen; stamp++) {
    const message = history.at(stamp)
    if (!message || message.id === 0) continue
    site.unnumbered.set(messageKey(message), message)
    discarded++
  }
  if (history.highestSeen > stays) yield* Emit('historyCut', { timestamp: stays, discarded })
  history.truncate(stays)
}
