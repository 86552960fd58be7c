/** Group membership in the Lesson view: each kernel's table, against the list that a creator keeps. */

import type { EntityId, Lesson, LessonRecord, Sets } from '../../../analysis/api.ts'
import { foundingsOf, hostName, sideAt } from '../../../analysis/api.ts'
import { describeStageState } from './membership-stage.ts'
import { describeWork } from './membership-work.ts'

const NAMES: Readonly<Record<string, string>> = { 'GROUP-QUERY': 'PROBE', 'GROUP-HERE': 'EXISTS' }
const MEMBERS: readonly unknown[] = ['founder', 'joiner']
const SENDER = 'group-sender'

export function nameMessages(lesson: Lesson): void {
  const closes = new Map(lesson.records('frameDone').map(({ entity, index }) => [entity, index]))
  // The interface of a host without a member filters the probe out, and the trace has no arrival there.
  const probes = lesson.packets.filter(
    ({ type, arrivals, entity }) =>
      type === 'GROUP-QUERY' && arrivals.every(({ lost }) => !lost) && closes.has(entity),
  )
  for (const { sent, from, entity, arrivals: heard, isRetransmission: dashed } of probes) {
    const involved = [from, ...heard.map(({ to }) => to)].map((each) =>
      hostName(lesson.trace, each),
    )
    const at = closes.get(entity) ?? sent
    const side = sideAt(lesson, at, hostName(lesson.trace, from))
    const ignored = lesson.setup.hosts
      .filter(({ name }) => !involved.includes(name))
      .map(({ name }) => ({
        to: name,
        at,
        lost: sideAt(lesson, at, name) === side ? 'ignored' : 'cut off',
      }))
    lesson.message(sent, from, [...heard, ...ignored], { name: 'PROBE', tone: 'group', dashed })
  }
  const exchanges = new Set(probes.map(({ exchange }) => exchange))
  for (const { index, entity, host, outcome } of lesson.records('timerEnd'))
    if (outcome === 'fired' && exchanges.has(lesson.trace.parentOf(entity)))
      lesson.mark(index, host, 'timeout', 'timer')
  const redrawn = new Set(probes.map(({ entity }) => entity))
  lesson.nameMessages(({ type, program, request, entity }) => {
    if (redrawn.has(entity)) return null
    if (request === '' && type === 'REPLY') return 'ACK'
    if (program === SENDER && request !== 'read' && (type === 'SEND' || type === 'REPLY'))
      return type === 'SEND' ? { name: 'MESSAGE', tone: 'group' } : type
    if (![...MEMBERS, SENDER].includes(program) || (type !== 'SEND' && type !== 'REPLY'))
      return NAMES[type]
    if (request === 'read') return type === 'SEND' ? 'GET ID' : 'ID'
    if (type === 'REPLY') return null
    return request === 'add' ? 'JOINED' : 'LEFT'
  })
}

const groupOf = ({ name }: LessonRecord<'joined'>): string => name.replace(/^group(?=\d)/, 'group ')

/** A bar on a machine's lane, from its first member's join for as long as it has a member. */
function describeMembership(lesson: Lesson, first: LessonRecord<'joined'>): void {
  const hostOf = ({ member }: { member: EntityId }): string => hostName(lesson.trace, member)
  let members = 0
  const end = lesson.records('joined', 'left').find((each) => {
    if (each.index < first.index || hostOf(each) !== hostOf(first)) return false
    members += each.type === 'joined' ? 1 : -1
    return members === 0
  })
  lesson.span(first, end, first.member, `in ${groupOf(first)}`, { tone: 'group' })
}

function describeTables(lesson: Lesson): void {
  const { trace } = lesson
  const creators = new Set(lesson.records('groupCreated').map(({ creator }) => creator))
  const tables = new Map<string, LessonRecord<'joined'>[]>()
  for (const record of lesson.records('joined', 'left')) {
    const host = hostName(trace, record.member)
    const table = (tables.get(host) ?? []).filter(
      ({ entity, member }) => entity !== record.entity || member !== record.member,
    )
    if (record.type === 'joined') table.push(record)
    tables.set(host, table)
    const groups = new Set(table.map(({ name }) => name.replace(/^group(?=\d)/, '')))
    if (groups.size === 0) lesson.status(record, host, 'no group', 'muted')
    else lesson.status(record, host, `group ${[...groups].join(', ')}`, 'group')
    lesson.row(
      record,
      host,
      'Table',
      table.map(({ member }) => trace.localName(member)),
    )
    if (record.type === 'joined' && creators.delete(record.member))
      lesson.mark(record, record.member, `creates ${groupOf(record)}`, 'group')
    else if (record.type === 'joined')
      lesson.mark(record, host, `${trace.localName(record.member)} joins`, 'group')
    else if (record.reason !== 'crash') lesson.mark(record, host, 'leave', 'muted')
    if (record.type === 'joined' && table.length === 1) describeMembership(lesson, record)
  }
}

/** The members to which a kernel hands the sender's message. */
function describeDeliveries(lesson: Lesson): void {
  const messages = new Set(
    lesson.packets
      .filter(({ program, request }) => program === SENDER && request !== 'read')
      .map(({ exchange }) => exchange),
  )
  for (const { index, entity, receiver } of lesson.records('received'))
    if (messages.has(entity))
      lesson.mark(index, receiver, `to ${lesson.trace.localName(receiver)}`, 'strong')
}

/** Each change of the founder's list, with the process whose request caused it. */
function listChanges(lesson: Lesson): { index: number; host: string; list: EntityId[] }[] {
  const requests = new Map(
    lesson.packets
      .filter(({ program, request }) => MEMBERS.includes(program) && request !== '')
      .map((each) => [each.exchange, each.request]),
  )
  const list = new Set<EntityId>()
  let last: EntityId | undefined
  const changes: ReturnType<typeof listChanges> = []
  for (const record of lesson.records('received', 'change:value', 'crash')) {
    const { index, host } = record
    if (record.type === 'received') last = requests.has(record.entity) ? record.entity : last
    else if (record.type === 'crash') {
      if (host !== changes.at(-1)?.host) continue
      list.clear()
      changes.push({ index, host, list: [] })
    } else if (record.name === 'list' && last !== undefined) {
      const caller = lesson.trace.parentOf(last)
      const call = lesson
        .records('groupCallBegun')
        .findLast((each) => each.entity === caller && each.index < index)
      const sender = call?.member ?? caller
      if (requests.get(last) === 'add') list.add(sender)
      else if (requests.get(last) !== 'read') list.delete(sender)
      changes.push({ index, host, list: [...list] })
    }
  }
  return changes
}

const labelOf = ({ trace }: Lesson, process: EntityId): string =>
  `${trace.localName(process)} on ${hostName(trace, process)}`

const boxesOf = (
  members: readonly { label: string; host: string; state: string }[],
): Sets['members'] =>
  members.map(({ label, host, state }) => ({
    label,
    machine: host,
    text: state,
    tone: state === 'member' ? 'group' : 'loss',
  }))

function addFigures(lesson: Lesson, lists: ReturnType<typeof listChanges>): void {
  const { trace } = lesson
  // The figures follow the identifier that was created first.
  const changes = lesson
    .records('joined', 'left')
    .filter(({ name }, _, all) => name === all[0]?.name)
  const labels = new Map(
    foundingsOf(lesson).flatMap(({ label, members }) => members.map(({ at }) => [at, label])),
  )
  const membersOf = (past: Readonly<typeof changes>) =>
    [...new Map(past.map((record) => [record.member, record])).values()]
      .map((record) => ({
        label: labelOf(lesson, record.member),
        host: hostName(trace, record.member),
        group: labels.get(record.index) ?? '',
        state: record.type === 'joined' ? 'member' : record.reason === 'crash' ? 'crashed' : 'left',
      }))
      .sort((a, b) => Number(a.host > b.host) - Number(a.host < b.host))
  type Member = ReturnType<typeof membersOf>[number]
  const setsBy = (
    members: Member[],
    setOf: (member: Member) => string,
    tone: 'group' | 'request',
  ): Sets['sets'] => {
    const current = members.filter(({ state }) => state === 'member')
    return [...new Set(current.map(setOf))].map((label) => ({
      label,
      tone,
      members: current.filter((each) => setOf(each) === label).map((each) => each.label),
    }))
  }
  lesson.figure('tables', ({ past }) => {
    const members = membersOf(past(changes))
    return {
      type: 'sets',
      title: 'Members and kernel tables',
      members: boxesOf(members),
      sets: [
        ...setsBy(members, ({ host }) => `${host}’s table`, 'request'),
        ...setsBy(members, ({ group }) => group, 'group'),
      ],
    }
  })
  lesson.figure('member-list', ({ past }) => {
    const members = membersOf(past(changes))
    const listed = past(lists, 1).flatMap(({ list }) => list.map((each) => labelOf(lesson, each)))
    return {
      type: 'sets',
      title: 'Kernel tables and the founder’s list',
      members: boxesOf(members),
      sets: [
        ...setsBy(members, ({ host }) => `${host}’s table`, 'request'),
        {
          label: `the list on ${lists[0]?.host ?? 'the founder’s host'}`,
          members: listed,
          tone: 'timer',
        },
      ],
    }
  })
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const { trace } = lesson
  lesson.omit('variables', 'groups', 'states')
  for (const process of lesson.processes('founder', 'joiner')) {
    lesson.role(process, 'host')
    lesson.status(0, process, 'no group', 'muted')
    lesson.row(0, process, 'Table', [])
  }
  nameMessages(lesson)
  describeTables(lesson)
  describeDeliveries(lesson)
  for (const record of lesson.records('controlled')) {
    const [name, { operation }] = [trace.localName(record.target), record]
    const text = `${name} ${operation.replace(/e?$/, 'ed')}`
    if (operation !== 'query') lesson.mark(record, record.target, text, 'timer')
    if (operation === 'suspend' || operation === 'resume')
      lesson.row(record, record.target, name, [text.slice(name.length + 1)])
  }
  for (const record of lesson.records('joinRefused'))
    lesson.mark(
      record,
      record.member,
      `${trace.localName(record.member)} ${record.reason === 'alreadyMember' ? 'already in' : 'refused'}`,
      'loss',
    )
  for (const record of lesson.records('note'))
    if (record.line === 'The founder does not answer.')
      lesson.mark(record, record.host, `${record.name} gives up`, 'loss')
  const lists = listChanges(lesson)
  for (const { index, host, list } of lists)
    lesson.row(
      index,
      host,
      'List',
      list.map((each) => trace.localName(each)),
    )
  addFigures(lesson, lists)
  describeStageState(lesson, lists)
}
