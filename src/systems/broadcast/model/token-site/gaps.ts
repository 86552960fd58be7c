/** Gap detection, retransmission and probing. */

import type { Step } from '../../../../simulation/kernel/api.ts'
import { Because } from '../../../../simulation/kernel/api.ts'
import { messageKey } from '../ordering/history.ts'
import { CATCHES_UP } from '../ordering/peer.ts'
import type { Fields } from './fields.ts'
import { messageOf } from './fields.ts'
import { suspect } from './reformation.ts'
import { isRoundDone } from './resilience.ts'
import type { Site } from './site.ts'

/** Entries retransmitted per NACK. */
const RETRANSMIT_MAX = 8

/** Handles an acknowledgement or a retransmitted entry. */
export function* takeStamp(site: Site, fields: Fields): Step {
  const { history, unnumbered, awaitingData } = site
  const { stamp } = fields
  const name = messageKey(fields)
  site.confirmed = Math.max(site.confirmed, stamp - 1)
  history.highestSeen = Math.max(history.highestSeen, stamp)
  if (fields.id > 0) site.lastMessage = Math.max(site.lastMessage, stamp)
  const message = fields.text !== '' || fields.id === 0 ? messageOf(fields) : unnumbered.get(name)
  if (message) {
    awaitingData.delete(stamp)
    yield* site.keep(stamp, message)
  } else if (!history.at(stamp) && stamp > history.lastInOrder) awaitingData.set(stamp, name)
}

/** Asks once for all that is missing. */
export function* seeGap(site: Site): Step {
  const { history } = site
  if (!history.hasGap && site.asked === 0) site.timers.stop('gap')
  if (!history.hasGap || site.timers.isRunning('gap')) return
  yield* site.traceGap()
  yield* Because(
    `asks for #${history.lastInOrder + 1}`,
    site.isCatchingUp
      ? CATCHES_UP
      : `it lacks that message, and the numbering has reached #${history.highestSeen}`,
    'asks',
  )
  yield* site.ask(serverOf(site), 'gap')
}

/** The site that assigned the last timestamp has all earlier messages. */
function serverOf(site: Site): number {
  const { highestSeen } = site.history
  return highestSeen > site.base ? site.turnOf(highestSeen) : site.first
}

/** Retransmits from `from` on. If nothing is missing, the request was a probe. */
export function* repair(site: Site, to: number, from: number): Step {
  const last = Math.min(site.history.lastInOrder, from + RETRANSMIT_MAX - 1)
  for (let stamp = from; stamp <= last; stamp++) yield* site.sendStamped(to, 'REPAIR', stamp)
  if (last < from) yield* site.send(to, 'CONFIRM', site.aboutOwn('token', site.history.lastInOrder))
}

export function isQuiet(site: Site): boolean {
  const { history } = site
  return !history.hasGap && site.delivered >= site.lastMessage && isRoundDone(site)
}

/** Repeats a NACK or probe, and finally suspects the silent site. */
export function* questionOverdue(site: Site, isGap: boolean): Step {
  const { history, options } = site
  if (site.holds || site.timers.isRunning('pass') || (isQuiet(site) && !isGap)) return
  if (isGap && !history.hasGap && site.asked === 0) return
  const isMissing = history.hasGap || site.confirmed < history.highestSeen
  const whom = isMissing ? serverOf(site) : site.turnOf(history.highestSeen + 1)
  if (whom === site.me) return
  if (site.asked >= options.triesMax) return yield* suspect(site, whom)
  yield* site.ask(whom, history.hasGap ? 'gap' : 'question')
}

/** Restarts the probe timer, unless all sites have all messages. */
export function setAlive(site: Site): void {
  if (isQuiet(site) || site.holds) site.timers.stop('alive')
  else site.timers.start('alive', site.options.aliveNs)
}
