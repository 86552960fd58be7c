/**
 * The main loop of a site in Chang and Maxemchuk's protocol (1984). One acknowledgement gives a message its
 * timestamp and passes the token.
 */
import type { Delivered, Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import { Because, Emit, JoinGroup, ReceiveDatagram } from '../../../../simulation/kernel/api.ts'
import type { Schedule } from '../ordering/peer.ts'
import { messageOf, parse } from './fields.ts'
import { questionOverdue, repair, seeGap, setAlive, takeStamp } from './gaps.ts'
import type { TokenOptions } from './options.ts'
import { heardOfToken, onJoin, onNewList, onReform, reformOverdue, suspect } from './reformation.ts'
import { Site, type SiteTimer } from './site.ts'
import { acknowledge, confirm, onMessage, passOverdue, takeToken, tour } from './token.ts'

export function* tokenSite(
  me: number,
  peers: readonly Pid[],
  group: Pid,
  schedule: Schedule,
  options: TokenOptions,
): Program {
  yield* JoinGroup(group)
  const site = new Site(me, peers, group, options)
  let sent = 0
  site.timers.now = (yield* ReceiveDatagram(0)).time
  if (schedule.texts.length > 0)
    site.timers.start('nextMessage', Math.max(0, schedule.startNs - site.timers.now))
  yield* settle(site)
  while (!site.hasLeft) {
    const { datagram, time } = yield* ReceiveDatagram(site.timers.untilNext())
    site.timers.now = time
    if (datagram) yield* take(site, datagram)
    if (site.isListening) yield* site.completeHistory(site.list)
    if (site.hasLeft) return
    for (const name of site.timers.takeExpired()) {
      if (name !== 'nextMessage') yield* overdue(site, name)
      else {
        const text = schedule.texts[sent] as string
        const message = { sender: me, id: ++sent, text, bytes: schedule.bytes }
        site.mine.push(message)
        yield* Emit(
          'broadcast',
          { bytes: schedule.bytes, message: text },
          site.aboutMessage(message),
        )
        if (sent < schedule.texts.length)
          site.timers.start(
            'nextMessage',
            Math.max(0, schedule.startNs + sent * schedule.everyNs - site.timers.now),
          )
      }
      if (site.hasLeft) return
    }
    yield* settle(site)
  }
}

function* take(site: Site, { from, content }: Delivered): Step {
  const who = site.peers.indexOf(from)
  const fields = parse(content)
  const { type } = content
  if (type === 'BROADCAST') return yield* onMessage(site, messageOf(fields))
  if (type === 'REFORM') return yield* onReform(site, who, fields)
  if (type === 'JOIN') return yield* onJoin(site, who, fields)
  if (type === 'NEW_LIST') return yield* onNewList(site, fields)
  if (fields.list !== site.list || !site.isListening) {
    // The site has missed a list. A JOIN makes the sender announce it.
    if (fields.list > site.promised)
      yield* site.send(who, 'JOIN', site.aboutOwn('reform', fields.list), { list: fields.list })
    return
  }
  site.confirmed = Math.max(site.confirmed, fields.confirmed)
  if (type === 'LETTER_NACK') return yield* repair(site, who, fields.stamp)
  site.asked = 0
  heardOfToken(site)
  if (type === 'CONFIRM')
    site.history.highestSeen = Math.max(site.history.highestSeen, fields.stamp)
  else yield* takeStamp(site, fields)
  setAlive(site)
}

/** After everything that happens: take the token, acknowledge, deliver, and ask for what is missing. */
function* settle(site: Site): Step {
  if (site.hasLeft || !site.isListening) return
  yield* site.completeHistory(site.list)
  if (site.hasLeft) return
  yield* takeToken(site)
  yield* submit(site)
  yield* acknowledge(site)
  if (site.confirmed >= site.passedAt) site.timers.stop('pass')
  yield* site.deliver()
  yield* seeGap(site)
  if (!site.timers.isRunning('alive')) setAlive(site)
}

/** Its own messages go out one after the other: the next when the one before has its timestamp. */
function* submit(site: Site): Step {
  const last = site.history.lastIdFrom(site.me)
  const message = site.mine.find(({ id }) => id > last)
  if (!message) return site.timers.stop('retry')
  if (site.timers.isRunning('retry') && site.submitted === message.id) return
  if (site.submitted !== message.id) site.tries = 0
  else
    yield* Because(
      `resends ${message.text}`,
      'no token site has acknowledged the message yet',
      'resends',
    )
      .onTimer()
      .waitsFor(site.peers[site.turnOf(site.history.highestSeen + 1)] as Pid)
  site.submitted = message.id
  site.timers.start('retry', site.options.retryNs)
  yield* onMessage(site, message)
  yield* site.send('all', 'BROADCAST', site.aboutMessage(message), { message, whole: true })
}

function* overdue(site: Site, name: Exclude<SiteTimer, 'nextMessage'>): Step {
  if (name === 'reform') return yield* reformOverdue(site)
  if (!site.isListening) return
  if (name === 'pass') yield* passOverdue(site)
  else if (name === 'confirm') yield* confirm(site)
  else if (name === 'tour') yield* tour(site)
  else if (name === 'retry') {
    const whom = site.turnOf(site.history.highestSeen + 1)
    if (++site.tries > site.options.triesMax && whom !== site.me) yield* suspect(site, whom)
  } else yield* questionOverdue(site, name === 'gap')
}
