/** Gap detection, retransmission and probing. */
import { Emit, NEVER, type Step } from '../../../../kernel/api.ts'
import { messageKey } from '../ordering/history.ts'
import type { Fields } from './fields.ts'
import { messageOf } from './fields.ts'
import { suspect } from './reformation.ts'
import { isRoundDone } from './resilience.ts'
import type { Site } from './site.ts'

/** Entries retransmitted per NACK. */
const RETRANSMIT_MAX = 8

/** Handles an acknowledgement or a retransmitted entry. */
export function* takeStamp(m: Site, fields: Fields): Step {
  const { history, unnumbered, awaitingData } = m
  const { stamp } = fields
  const name = messageKey(fields)
  m.confirmed = Math.max(m.confirmed, stamp - 1)
  history.heard = Math.max(history.heard, stamp)
  if (fields.number > 0) m.lastMessage = Math.max(m.lastMessage, stamp)
  const message =
    fields.text !== '' || fields.number === 0 ? messageOf(fields) : unnumbered.get(name)
  if (message) {
    awaitingData.delete(stamp)
    yield* m.keep(stamp, message)
  } else if (!history.at(stamp) && stamp > history.have) awaitingData.set(stamp, name)
}

/** Asks once for all that is missing. */
export function* seeGap(m: Site): Step {
  const { history } = m
  if (history.have >= history.heard && m.asked === 0) m.set('gap', NEVER)
  if (history.have >= history.heard || m.isSet('gap')) return
  yield* Emit('gapSeen', { first: history.have + 1, last: history.heard })
  yield* m.ask(serverOf(m), 'gap')
}

/** The site that assigned the last timestamp has all earlier messages. */
function serverOf(m: Site): number {
  const { heard } = m.history
  return heard > m.base ? m.turnOf(heard) : m.first
}

/** Retransmits from `from` on. If nothing is missing, the request was a probe. */
export function* repair(m: Site, to: number, from: number): Step {
  const last = Math.min(m.history.have, from + RETRANSMIT_MAX - 1)
  for (let stamp = from; stamp <= last; stamp++) yield* m.sendStamped(to, 'REPAIR', stamp)
  if (last < from) yield* m.send(to, 'CONFIRM', m.self('token', m.history.have))
}

export function isQuiet(m: Site): boolean {
  const { history } = m
  return history.have >= history.heard && m.delivered >= m.lastMessage && isRoundDone(m)
}

/** Repeats a NACK or probe, and finally suspects the silent site. */
export function* questionOverdue(m: Site, isGap: boolean): Step {
  const { history, options } = m
  if (m.holds || m.isSet('pass') || (isQuiet(m) && !isGap)) return
  if (isGap && history.have >= history.heard && m.asked === 0) return
  const isMissing = history.have < history.heard || m.confirmed < history.heard
  const whom = isMissing ? serverOf(m) : m.turnOf(history.heard + 1)
  if (whom === m.me) return
  if (m.asked >= options.triesMax) return yield* suspect(m, whom)
  yield* m.ask(whom, history.have < history.heard ? 'gap' : 'question')
}

/** Restarts the probe timer, unless all sites have all messages. */
export function setAlive(m: Site): void {
  m.set('alive', isQuiet(m) || m.holds ? NEVER : m.options.aliveNs)
}
