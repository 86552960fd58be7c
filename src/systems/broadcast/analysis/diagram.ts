/** Ordered broadcast in the Lesson view: the sequencer or token, hold-back queues and delivery logs. */

import type {
  Chip,
  EntityId,
  Lesson,
  LessonRecord,
  MessageStyle,
  Packet,
} from '../../../analysis/api.ts'
import { hostName, isDeclared, labelOf, pushTo } from '../../../analysis/api.ts'
import { describeWork } from './multicast-work.ts'
import { addOrderFigures, toneOfUpdate } from './order-figures.ts'
import { describeStageState } from './stage-state.ts'
import { copiesNeeded, describeCopies } from './token-copies.ts'
import { addTokenRing } from './token-ring.ts'
import { describeViews } from './views.ts'

/** The word of a datagram that holds the sequence number. */
const NUMBER_WORD = 1

const PROGRAMS = ['ordered-member', 'token-site']
const HOUSEKEEPING = ['SYNC', 'STATUS', 'STABLE']
/** The sender's own count; 0 if a packet only passes the token. */
const MESSAGE_WORD = 6
const STOPPED = {
  noMajority: 'no majority',
  diverged: 'diverged',
  tooFarBehind: 'too far behind',
  unstable: 'gave up',
}

/** `text` names the message that the packet is about. */
function styleOf(
  { program, type, field, isRetransmission }: Packet,
  text: string,
): MessageStyle | string {
  const number = `#${field('data', NUMBER_WORD)}`
  const numbered = `${number} ${text}`.trim()
  if (type === 'TENTATIVE') return { name: type, value: numbered }
  if (type === 'RESULT') return 'NEW VIEW'
  if (type === 'CONFIRM') return type
  if (type === 'TOKEN-ACK')
    return field('data', MESSAGE_WORD) === 0
      ? { name: 'TOKEN', value: number, train: 'TOKEN' }
      : { name: 'ACK', value: numbered, tone: 'reply' }
  if (type === 'RETRANS' || type === 'LETTER-NACK')
    return { name: 'NACK', value: number, tone: 'request' }
  // The two updates keep the colours that they have in the table of values.
  if (/^[AB]/.test(text) && (type === 'REQUEST' || type === 'ORDERED'))
    return {
      ...(type === 'REQUEST' ? { name: type, value: text } : { name: 'DATA', value: numbered }),
      tone: toneOfUpdate(text),
    }
  // Each repair answers a NACK of its own, so two of them are no fan.
  if (type === 'ORDERED' || type === 'REPAIR')
    return { name: 'DATA', value: numbered, isReply: type === 'REPAIR' }
  if (program === 'token-site' && type === 'BROADCAST' && isRetransmission)
    return { name: 'retry', value: text, dashed: true }
  if (type === 'UNORDERED') return { name: 'DATA', value: text, tone: toneOfUpdate(text) }
  if (type === 'BROADCAST') return { name: 'DATA', value: text }
  if (['VOTE', 'JOIN', 'STATUS'].includes(type)) return { name: type, tone: 'reply' }
  return { name: type, value: ['ACCEPT', 'ACK'].includes(type) ? number : text }
}

/** From the first SYNC that a member leaves unanswered until it is suspected. Without that housekeeping, the suspicion would have no cause. */
function silencesOf(lesson: Lesson): [from: number, to: number, suspect: EntityId][] {
  return lesson.records('suspected').map(({ entity, suspect, index }) => {
    const before = lesson.packets.filter(({ sent }) => sent < index)
    const answer = before.findLastIndex(({ type, from }) => type === 'STATUS' && from === suspect)
    const first = before
      .slice(answer + 1)
      .find(({ type, from }) => type === 'SYNC' && from === entity)
    return [first?.sent ?? index, index, suspect]
  })
}

/** A crashed member's interface listens to no group, so the trace has no loss of the SYNC that it leaves unanswered. */
function missedBy(lesson: Lesson, suspect: EntityId, { arrivals }: Packet): Packet['arrivals'] {
  const host = hostName(lesson.trace, suspect)
  const at = arrivals.find(({ lost }) => !lost)?.at
  if (at === undefined || arrivals.some(({ to }) => hostName(lesson.trace, to) === host)) return []
  const power = lesson
    .records('crash', 'reboot')
    .findLast((record) => record.host === host && record.index < at)
  return power?.type === 'crash' ? [{ to: suspect, at, lost: 'host down' }] : []
}

function nameMessages(lesson: Lesson): void {
  const texts = new Map(lesson.records('broadcast').map(({ entity, message }) => [entity, message]))
  const silences = silencesOf(lesson)
  const firstSent = new Map<string, number>()
  lesson.nameMessages((packet) => {
    const { program, type, exchange, from, sent } = packet
    if (!PROGRAMS.includes(program)) return undefined
    const [, , suspect] = silences.find(([first, end]) => first <= sent && sent < end) ?? []
    if (HOUSEKEEPING.includes(type) && suspect === undefined) return null
    const named = styleOf(packet, texts.get(exchange) ?? '')
    const style = typeof named === 'string' ? { name: named } : named
    // Packets of one type and exchange can carry different numbers, and then neither repeats the other.
    const key = `${from} ${exchange} ${labelOf(style)}`
    if (!firstSent.has(key)) firstSent.set(key, sent)
    const isProbe = type === 'SYNC' && packet.isMulticast && suspect !== undefined
    const missed = isProbe ? { missed: missedBy(lesson, suspect, packet) } : {}
    return { dashed: packet.isRetransmission && firstSent.get(key) !== sent, ...missed, ...style }
  })
}

function describeDeliveries(lesson: Lesson, members: readonly string[]): void {
  const logs = new Map<string, LessonRecord<'logged'>[]>(members.map((host) => [host, []]))
  const current = new Map<string, string[]>()
  for (const record of lesson.records('logged', 'crash')) {
    const { host } = record
    if (record.type === 'crash') current.delete(host)
    else {
      pushTo(logs, host, record)
      pushTo(current, host, record.message)
      lesson.row(record, host, 'Delivered', current.get(host) ?? [])
      const copies = copiesNeeded(lesson, record)
      const act = `deliver ${record.message}`
      lesson.mark(record, host, copies > 1 ? [`${copies} known copies: ${act}`, act] : act)
    }
  }
  const crashes = lesson.records('crash')
  lesson.figure('delivery-logs', ({ past }) => {
    const seen = [...logs].map(([label, log]) => ({
      label,
      hasCrashed: past(crashes).some(({ host }) => host === label),
      texts: new Map(past(log, 40).map(({ position, message }) => [position, message])),
      records: new Map(past(log, 40).map(({ position, index }) => [position, index])),
    }))
    const positions = [...new Set(seen.flatMap(({ texts }) => [...texts.keys()]))].sort(
      (a, b) => a - b,
    )
    const cell = (text: string | undefined, position: number, record?: number): Chip => {
      // The odd one out differs from what most running members delivered.
      const others = seen.flatMap(({ texts, hasCrashed }) =>
        hasCrashed ? [] : (texts.get(position) ?? []),
      )
      const votes = (text: string): number => others.filter((each) => each === text).length
      const [usual = text] = others.toSorted((a, b) => votes(b) - votes(a))
      if (text === undefined) return ''
      return text === usual ? { text, record } : { text: `${text} ≠`, tone: 'loss', record }
    }
    return {
      type: 'table',
      title: 'Delivery order',
      durable: true,
      columns: positions.map(String),
      rows: seen.map(({ label, texts, records }) => ({
        label,
        cells: positions.map((at) => cell(texts.get(at), at, records.get(at))),
      })),
    }
  })
}

/** Messages that have a sequence number but cannot be delivered yet. */
function describeHoldBack(lesson: Lesson): void {
  const queues = new Map<number, Map<string, number>>()
  const delivered = new Set<string>()
  const numbers = new Set<string>()
  for (const record of lesson.records('held', 'logged', 'historyCut')) {
    const { type, entity } = record
    const queue = queues.get(entity) ?? new Map<string, number>()
    queues.set(entity, queue)
    if (type === 'logged') {
      queue.delete(record.message)
      delivered.add(`${entity} ${record.message}`)
    } else if (type === 'historyCut') {
      for (const [each, sequence] of queue) if (sequence > record.timestamp) queue.delete(each)
    } else if (!delivered.has(`${entity} ${record.message}`))
      queue.set(record.message, record.sequence)
    if (type === 'held') {
      const { sequence } = record
      if (sequence > 1 && !numbers.has(`${entity} ${sequence - 1}`))
        lesson.mark(record, record.host, `holds #${sequence}`, 'pending')
      numbers.add(`${entity} ${sequence}`)
    }
    lesson.row(
      record,
      entity,
      'Held back',
      [...queue].map(([each, number]): Chip => ({ text: `#${number} ${each}`, tone: 'pending' })),
    )
  }
}

/** A view's record only counts its members, so a process is known to be outside it if that many others install it. */
function isLeftOut(
  lesson: Lesson,
  process: EntityId,
  { view, members }: LessonRecord<'installed'>,
): boolean {
  const installs = lesson.records('installed').filter((each) => each.view === view)
  return installs.length >= members && installs.every(({ entity }) => entity !== process)
}

function describeSequencers(lesson: Lesson): void {
  const { trace, setup } = lesson
  const sequencers = new Map<unknown, EntityId>()
  /** The group of each process that is labelled as a member. */
  const members = new Map<EntityId, unknown>()
  const firstNameOf = (member: EntityId): string => trace.nameOf(member).replace(/#\d+$/, '')
  for (const member of lesson.processes('ordered-member')) {
    if (!isDeclared(lesson, member)) continue
    const identity = trace.nameOf(member)
    const restart = lesson.records('processCreated').find(({ entity }) => entity === member)
    if (identity !== firstNameOf(member)) {
      lesson.role(member, 'rejoins', restart)
      continue
    }
    const args = setup.programs?.[identity]?.args
    const isSequencer = args?.members === identity && args.ordering !== 'off'
    if (isSequencer) sequencers.set(args.group, member)
    else members.set(member, args?.group)
    lesson.role(member, isSequencer ? 'sequencer' : 'member')
  }
  const views = new Set<string>()
  for (const record of lesson.records('installed', 'memberStopped', 'processCreated')) {
    const own = setup.programs?.[firstNameOf(record.entity)]
    if (own?.program !== 'ordered-member') continue
    // A restarted machine has a new process, with a label of its own.
    for (const member of members.keys())
      if (member !== record.entity && firstNameOf(member) === firstNameOf(record.entity))
        members.delete(member)
    if (record.type === 'memberStopped') lesson.role(record.entity, 'ex-member', record)
    if (record.type !== 'installed') continue
    // The winner of an election is the first to install its view.
    const view = `${own.args.group} ${record.view}`
    if (!views.has(view)) {
      const previous = sequencers.get(own.args.group)
      if (previous !== undefined && hostName(trace, previous) !== record.host)
        lesson.role(previous, 'ex-sequencer', record)
      sequencers.set(own.args.group, record.entity)
      for (const [member, group] of members)
        if (group === own.args.group && isLeftOut(lesson, member, record))
          lesson.role(member, 'ex-member', record)
      members.delete(record.entity)
    } else members.set(record.entity, own.args.group)
    lesson.role(record.entity, views.has(view) ? 'member' : 'sequencer', record)
    if (!views.has(view)) lesson.mark(record, record.host, 'elected', 'strong')
    views.add(view)
  }
}

/** A site is shown passing the token until another takes it. */
function describeToken(lesson: Lesson): void {
  const passing = new Map<unknown, string>()
  const records = lesson.records('change:tokenHeld', 'tokenPassed')
  for (const [i, record] of records.entries()) {
    if (
      record.type === 'change:tokenHeld' &&
      record.after === 'no' &&
      records[i + 1]?.type === 'tokenPassed'
    )
      continue
    const { type, host, entity } = record
    const group = lesson.setup.programs?.[lesson.trace.nameOf(entity)]?.args.group
    const previous = passing.get(group)
    if (previous !== undefined && previous !== host) lesson.status(record, previous, '')
    passing.delete(group)
    if (type === 'tokenPassed') {
      passing.set(group, host)
      lesson.status(record, host, 'passes the token', 'pending')
    } else
      lesson.status(
        i === 0 ? 0 : record,
        host,
        record.after === 'yes' ? 'has the token' : '',
        'strong',
      )
  }
  for (const record of lesson.records('tokenAccepted'))
    lesson.mark(record, record.host, 'takes the token', 'strong')
}

export function describeLesson(lesson: Lesson): void {
  const members = lesson.processes(...PROGRAMS).map((process) => hostName(lesson.trace, process))
  lesson.omit('states', 'groups')
  describeViews(lesson)
  for (const member of members) lesson.row(0, member, 'Delivered', [])
  for (const site of lesson.processes('token-site')) lesson.role(site, 'site')
  describeToken(lesson)
  addTokenRing(lesson)
  describeCopies(lesson)
  for (const record of lesson.records('gapSeen'))
    lesson.mark(record, record.host, `gap at #${record.first}`, 'timer')
  for (const record of lesson.records('suspected')) {
    const isTimeout = lesson.processes('token-site').includes(record.entity)
    const act = `suspects ${hostName(lesson.trace, record.suspect)}`
    lesson.mark(record, record.host, isTimeout ? [`timeout: ${act}`, 'timeout'] : act, 'timer')
  }
  for (const record of lesson.records('installed'))
    if (lesson.processes('token-site').includes(record.entity))
      lesson.mark(record, record.host, `ring of ${record.members}`, 'group')
  for (const record of lesson.records('memberStopped')) {
    lesson.status(record, record.host, `left: ${STOPPED[record.reason]}`, 'loss')
    lesson.mark(record, record.host, 'leaves the group', 'loss')
  }
  describeSequencers(lesson)
  nameMessages(lesson)
  describeDeliveries(lesson, members)
  describeHoldBack(lesson)
  describeStageState(lesson)
  lesson.work((work) => describeWork(lesson, work))
  addOrderFigures(lesson, [...new Set(members)])
}
