/**
 * The main loop of a site in Chang and Maxemchuk's protocol (1984). One acknowledgement gives a message its
 * timestamp and passes the token.
 */
import type { Delivered, Pid, Program, Step } from '../../../../kernel/api.ts'
import { Emit, JoinGroup, NEVER, ReceiveDatagram } from '../../../../kernel/api.ts'
import type { Schedule } from '../ordering/ordered-member.ts'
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
  const m = new Site(me, peers, group, options)
  let sent = 0
  m.now = (yield* ReceiveDatagram(0)).time
  if (schedule.texts.length > 0) m.set('letter', Math.max(0, schedule.startNs - m.now))
  yield* settle(m)
  while (!m.gone) {
    const { datagram, time } = yield* ReceiveDatagram(m.wait())
    m.now = time
    if (datagram) yield* take(m, datagram)
    for (const name of m.due()) {
      if (name !== 'letter') yield* overdue(m, name)
      else {
        const text = schedule.texts[sent] as string
        const message = { sender: me, number: ++sent, text, bytes: schedule.bytes }
        m.mine.push(message)
        yield* Emit('broadcast', { bytes: schedule.bytes, message: text }, m.aboutMessage(message))
        if (sent < schedule.texts.length)
          m.set('letter', Math.max(0, schedule.startNs + sent * schedule.everyNs - m.now))
      }
      if (m.gone) return
    }
    yield* settle(m)
  }
}

function* take(m: Site, { from, content }: Delivered): Step {
  const who = m.peers.indexOf(from)
  const fields = parse(content)
  const { type } = content
  if (type === 'BROADCAST') return yield* onMessage(m, messageOf(fields))
  if (type === 'REFORM') return yield* onReform(m, who, fields)
  if (type === 'JOIN') return yield* onJoin(m, who, fields)
  if (type === 'NEW_LIST') return yield* onNewList(m, fields)
  if (fields.list !== m.list || !m.isListening) {
    // A list that began without its knowledge: who speaks of it tells it more.
    if (fields.list > m.promised)
      yield* m.send(who, 'JOIN', m.self('reform', fields.list), { list: fields.list })
    return
  }
  m.confirmed = Math.max(m.confirmed, fields.confirmed)
  if (type === 'LETTER_NACK') return yield* repair(m, who, fields.stamp)
  m.asked = 0
  heardOfToken(m)
  if (type === 'CONFIRM') m.history.heard = Math.max(m.history.heard, fields.stamp)
  else yield* takeStamp(m, fields)
  setAlive(m)
}

/** After everything that happens: take the token, acknowledge, deliver, and ask for what is missing. */
function* settle(m: Site): Step {
  if (m.gone || !m.isListening) return
  yield* m.verify(m.list)
  if (m.gone) return
  yield* takeToken(m)
  yield* submit(m)
  yield* acknowledge(m)
  if (m.confirmed >= m.passedAt) m.set('pass', NEVER)
  yield* m.deliver()
  yield* seeGap(m)
  if (!m.isSet('alive')) setAlive(m)
}

/** Its own messages go out one after the other: the next when the one before has its timestamp. */
function* submit(m: Site): Step {
  const last = m.history.lastOf(m.me)
  const message = m.mine.find(({ number }) => number > last)
  if (!message) return m.set('retry', NEVER)
  if (m.isSet('retry') && m.submitted === message.number) return
  if (m.submitted !== message.number) m.tries = 0
  m.submitted = message.number
  m.set('retry', m.options.retryNs)
  yield* onMessage(m, message)
  yield* m.send('all', 'BROADCAST', m.aboutMessage(message), { message, whole: true })
}

function* overdue(m: Site, name: Exclude<SiteTimer, 'letter'>): Step {
  if (name === 'reform') return yield* reformOverdue(m)
  if (!m.isListening) return
  if (name === 'pass') yield* passOverdue(m)
  else if (name === 'confirm') yield* confirm(m)
  else if (name === 'tour') yield* tour(m)
  else if (name === 'retry') {
    const whom = m.turnOf(m.history.heard + 1)
    if (++m.tries > m.options.triesMax && whom !== m.me) yield* suspect(m, whom)
  } else yield* questionOverdue(m, name === 'gap')
}
