/** Installs a new token list with the history of its first site. */
import { Emit, type Step } from '../../../../kernel/api.ts'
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

export function* enter(m: Site, { list, sites, first, base, historyOf }: NewList): Step {
  m.allOffBut('letter')
  yield* m.setToken(false)
  yield* Emit('listBegins', { list, timestamp: base })
  yield* cut(m, m.adopt(historyOf, base))
  m.stable = Math.min(m.stable, m.history.have)
  m.list = list
  m.promised = list
  m.beganWith = historyOf
  m.sites = sites
  m.first = first
  m.base = base
  m.history.heard = base
  m.confirmed = base - 1
  m.acceptedAt = base - 1
  m.passedAt = -1
  m.joined = null
  m.announcing = false
  m.tries = 0
  m.calls = 0
  m.asked = 0
  m.attempts = 0
  yield* Emit('installed', { view: list, members: sites.length })
}

/** Messages that were acknowledged beyond it are without a timestamp again. */
function* cut(m: Site, stays: number): Step {
  const { history } = m
  let discarded = 0
  for (let stamp = stays + 1; stamp <= history.heard; stamp++) {
    const message = history.at(stamp)
    if (!message || message.number === 0) continue
    m.unnumbered.set(messageKey(message), message)
    discarded++
  }
  m.awaitingData.clear()
  if (history.heard > stays) yield* Emit('historyCut', { timestamp: stays, discarded })
  history.endAt(stays)
  m.lastMessage = 0
  for (let stamp = stays; stamp > 0 && m.lastMessage === 0; stamp--)
    if ((history.at(stamp)?.number ?? 0) > 0) m.lastMessage = stamp
}
