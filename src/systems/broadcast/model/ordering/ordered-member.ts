/** The main loop of a member in Amoeba's sequencer protocol. */
import type { Delivered, Pid, Program, Step } from '../../../../kernel/api.ts'
import { Emit, JoinGroup, NEVER, ReceiveDatagram } from '../../../../kernel/api.ts'
import type { DatagramType } from '../../../../trace/kinds.ts'
import { type GroupMessage, messageKey } from './history.ts'
import { type Fields, Member, messageOf, type Ordering, parse } from './member.ts'
import { conclude, onInvite, onResult, onVote, resetOverdue, suspect } from './reset.ts'
import { ackOverdue, heardFrom, number, repeat, sync } from './sequencer.ts'

/** The messages that a member sends, and when. */
export interface Schedule {
  readonly texts: readonly string[]
  readonly bytes: number
  readonly startNs: number
  readonly everyNs: number
}

export function* orderedMember(
  me: number,
  peers: readonly Pid[],
  group: Pid,
  schedule: Schedule,
  options: Ordering,
): Program {
  yield* JoinGroup(group)
  const m = new Member(me, peers, group, options)
  let sent = 0
  m.now = (yield* ReceiveDatagram(0)).time
  if (schedule.texts.length > 0) m.set('letter', schedule.startNs - m.now)
  while (!m.gone) {
    const { datagram, time } = yield* ReceiveDatagram(m.wait())
    m.now = time
    const { view } = m
    if (datagram) yield* take(m, datagram)
    if (m.gone) return
    for (const name of m.due()) {
      if (name !== 'letter') yield* overdue(m, name)
      else if (m.pending) m.late = true
      else {
        const text = schedule.texts[sent] as string
        m.pending = { sender: me, number: ++sent, text, bytes: schedule.bytes }
        yield* Emit(
          'broadcast',
          { bytes: schedule.bytes, message: text },
          m.aboutMessage(m.pending),
        )
        if (sent < schedule.texts.length) m.set('letter', schedule.everyNs)
        yield* submit(m)
      }
    }
    if (m.view !== view && options.resubmits) yield* submit(m)
    yield* settle(m)
  }
}

/** Its own message goes out, for the first time or again. */
function* submit(m: Member): Step {
  const { pending, options } = m
  if (!pending || m.promised !== m.view) return
  if (m.isSequencer) {
    yield* number(m, pending)
    // A full history buffer defers it.
    if (m.history.numberOf(pending) === 0) m.set('retry', options.retryNs)
    return
  }
  m.set('retry', options.retryNs)
  const about = m.aboutMessage(pending)
  const message = { message: pending, whole: true }
  if (pending.bytes < options.bbFromBytes)
    return yield* m.send(m.sequencer, 'REQUEST', about, message)
  m.unnumbered.set(`${pending.sender} ${pending.number}`, pending)
  yield* m.send('all', 'BROADCAST', about, message)
}

function* take(m: Member, { from, content }: Delivered): Step {
  const who = m.peers.indexOf(from)
  const fields = parse(content)
  const { type } = content
  if (type === 'INVITE') return yield* onInvite(m, who, fields)
  if (type === 'VOTE') return yield* onVote(m, who, fields)
  if (type === 'RESULT') return yield* onResult(m, fields)
  if (fields.view !== m.view || m.promised !== m.view) return yield* otherView(m, who, type, fields)
  if (m.isSequencer) return yield* asSequencer(m, who, type, fields)
  if (type === 'BROADCAST') yield* onUnnumbered(m, messageOf(fields))
  else yield* fromSequencer(m, type, fields)
}

/** Handles history transfer during an election, and packets from a missed view. */
function* otherView(m: Member, who: number, type: DatagramType, fields: Fields): Step {
  if (fields.view === m.promised && type === 'RETRANS') {
    const { view } = m
    m.view = fields.view
    yield* repeat(m, who, fields.number)
    m.view = view
  } else if (fields.view === m.promised && m.votes) {
    if (fields.text === '') return
    yield* m.keep(fields.number, messageOf(fields))
    if (m.history.have >= Math.max(...m.votes.values())) yield* conclude(m)
  } else if (fields.view > m.promised)
    yield* m.send(who, 'VOTE', m.self('reset', fields.view), { view: fields.view })
}

function* asSequencer(m: Member, who: number, type: DatagramType, fields: Fields): Step {
  const have = type === 'RETRANS' ? fields.number - 1 : fields.have
  yield* heardFrom(m, who, have)
  if (type === 'REQUEST' || type === 'BROADCAST') yield* number(m, messageOf(fields))
  else if (type === 'RETRANS') yield* repeat(m, who, fields.number)
}

/** A message that has come before its number, or after it (BB). */
function* onUnnumbered(m: Member, message: GroupMessage): Step {
  const name = messageKey(message)
  if (m.history.numberOf(message) === 0) m.unnumbered.set(name, message)
  for (const [position, awaitingData] of m.awaitingData)
    if (awaitingData === name) yield* match(m, position, name)
}

function* match(m: Member, position: number, name: string): Step {
  const message = m.unnumbered.get(name)
  m.awaitingData.delete(position)
  if (message) yield* m.keep(position, message)
  else if (position > m.history.have) m.awaitingData.set(position, name)
}

function* fromSequencer(m: Member, type: DatagramType, fields: Fields): Step {
  const { history } = m
  m.asked = 0
  m.set('alive', m.options.aliveNs)
  if (type === 'ORDERED' || type === 'TENTATIVE' || type === 'ACCEPT') {
    if (fields.text !== '') yield* m.keep(fields.number, messageOf(fields))
    else if (!history.at(fields.number))
      yield* match(m, fields.number, messageKey(messageOf(fields)))
  }
  history.heard = Math.max(history.heard, fields.number)
  const stable = type === 'ORDERED' || type === 'ACCEPT' ? fields.number : fields.accepted
  m.accepted = Math.max(m.accepted, stable)
  if (type === 'STABLE' && history.have >= history.heard) m.set('alive', NEVER)
  if (history.have < history.heard) return
  if (type === 'SYNC') yield* m.send(m.sequencer, 'STATUS', m.self('sync', fields.number))
  if (type === 'TENTATIVE' && m.ackers.includes(m.me))
    yield* m.send(
      m.sequencer,
      'ACK',
      m.aboutMessage({ sender: fields.sender, number: fields.message }),
    )
}

/** After everything that happens: deliver, and ask for what is missing. */
function* settle(m: Member): Step {
  const { history, sequencer, me } = m
  if (!m.gone && m.promised === m.view) yield* m.verify(m.view)
  if (m.gone) return
  if (yield* m.deliver()) {
    m.tries = 0
    m.set('retry', NEVER)
    if (m.late) m.set('letter', 0)
    m.late = false
  }
  if (sequencer === me || m.promised !== m.view || history.have >= history.heard) return
  if (m.isSet('gap') && m.now - m.askedAt < m.options.gapNs) return
  yield* Emit('gapSeen', { first: history.have + 1, last: history.heard })
  yield* m.ask()
}

function* overdue(m: Member, name: string): Step {
  const { triesMax } = m.options
  if (name === 'reset') yield* resetOverdue(m)
  else if (m.promised !== m.view) return
  else if (name === 'ack') yield* ackOverdue(m)
  else if (name === 'sync') yield* sync(m)
  else if (name === 'retry') {
    if (!m.pending) return
    if (!m.isSequencer && ++m.tries > triesMax) yield* suspect(m, m.sequencer)
    else yield* submit(m)
  } else if (name === 'alive' || m.history.have < m.history.heard || m.asked > 0) {
    if (m.asked >= triesMax) yield* suspect(m, m.sequencer)
    else yield* m.ask()
  }
}
