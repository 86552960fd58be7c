/** Host selection in the Lesson view: loads, offers and the choice. */

import { type Chip, declareGroupOf, hostName, type Lesson } from '../../../analysis/api.ts'
import { describeRunServer, hostsOf, type Loads } from './load-table.ts'
import { describeSelectionStage } from './selection-stage.ts'
import { describeWork } from './selection-work.ts'

const ANSWERS_SHOWN = 8
const OUTCOMES: Readonly<Record<string, string>> = {
  unknown: 'outcome unknown',
  'no-host': 'no host found',
}

function describeLoads(lesson: Lesson, hosts: readonly string[]): Loads {
  const history = new Map(hosts.map((host) => [host, [{ index: -1, load: 0, guests: 0 }]]))
  for (const host of hosts) lesson.status(0, host, 'idle')
  for (const record of lesson.records('change:value', 'programStarted', 'programEnded', 'crash')) {
    const { type, host, name, index } = record
    const entries = history.get(host)
    if (!entries || (type === 'change:value' && name !== 'load')) continue
    const change = type === 'programStarted' ? 1 : type === 'programEnded' ? -1 : 0
    const before = type === 'crash' ? 0 : type === 'change:value' ? record.after : record.load
    const load = before + Math.max(0, change)
    entries.push(
      type === 'crash'
        ? { index, load: 0, guests: 0 }
        : { index, load, guests: (entries.at(-1)?.guests ?? 0) + change },
    )
    if (type !== 'crash')
      lesson.status(record, host, load ? `load ${load}` : 'idle', load ? 'strong' : 'plain')
  }
  // The width depends on the users, not on their placement, so that compared runs share a scale.
  const ownersMax = [...history.values()]
    .flat()
    .reduce((most, { load, guests }) => Math.max(most, load - guests), 0)
  const length = ownersMax + lesson.processes('host-user').length
  lesson.figure('load', (now) => ({
    type: 'slots',
    title: 'Running programs: the host owner’s, and guests',
    rows: [...history].map(([label, entries]) => {
      const { load = 0, guests = 0 } = now.past(entries, 1)[0] ?? {}
      const cell = (i: number): Chip | null => {
        if (i >= load) return i === 0 ? { text: 'idle', tone: 'pending' } : null
        return i < load - guests
          ? { text: 'owner’s', tone: 'strong' }
          : { text: 'guest', tone: 'request' }
      }
      return { label, cells: Array.from({ length }, (_, i) => cell(i)) }
    }),
  }))
  describeSelectionStage(lesson, history)
  return history
}

/** From a query's delivery to the manager's decision. On a busy host, most of that is a wait for the CPU. */
function describeDelays(lesson: Lesson): void {
  const delivered = new Map<number, number>()
  for (const record of lesson.records('received', 'hostOffered')) {
    if (record.type === 'received') {
      delivered.set(record.receiver, record.index)
      continue
    }
    const { entity, host, load } = record
    const label = load ? ([`load ${load}: waits for CPU`, `load ${load}`] as const) : 'idle'
    const tone = load ? 'pending' : 'plain'
    lesson.span(delivered.get(entity) ?? record, record, host, label, { tone })
    if (load)
      lesson.row(
        delivered.get(entity) ?? record,
        host,
        'Manager',
        [{ text: 'waits for CPU', tone: 'timer' }],
        { stageOnly: true },
      )
    lesson.row(record, host, 'Manager', record.program < 0 ? ['no offer'] : [], { stageOnly: true })
  }
}

/** The host that each user has chosen, and what came of it. */
function describeChoices(lesson: Lesson): void {
  const chosen = new Map<string, string>()
  for (const record of lesson.records('hostChosen', 'change:text')) {
    const { host } = record
    if (record.type === 'hostChosen') {
      chosen.set(host, hostName(lesson.trace, record.manager))
      lesson.status(record, host, `chose ${chosen.get(host)}`, 'pending')
    } else if (record.name === 'outcome') {
      const { after } = record
      const text =
        after === 'started' && chosen.has(host) ? `started on ${chosen.get(host)}` : after
      lesson.status(record, host, OUTCOMES[after] ?? text, after in OUTCOMES ? 'loss' : 'strong')
    }
  }
}

/** The answers to START, in the order in which the users get them. */
function describeAnswers(lesson: Lesson, loads: Loads): void {
  const replies = new Map(
    lesson.packets
      .filter(({ type, request }) => type === 'REPLY' && request === 'start a program')
      .map((packet) => [packet.exchange, packet]),
  )
  const rows = lesson.records('sendClose').flatMap((record) => {
    const reply = replies.get(record.entity)
    if (!reply || record.result !== 'replied') return []
    const host = hostName(lesson.trace, reply.from)
    const load = loads.get(host)?.findLast(({ index }) => index < reply.sent)?.load ?? 0
    const isRefused = reply.code !== 'ok'
    if (isRefused) lesson.status(record, record.host, `refused by ${host}`, 'loss')
    const answer: Chip = isRefused
      ? { text: 'REFUSED', tone: 'loss' }
      : { text: 'STARTED', tone: 'reply' }
    return [{ index: record.index, label: record.host, cells: [host, answer, String(load)] }]
  })
  lesson.figure('answers', (now) => ({
    type: 'table',
    title: 'The answers to START, in order',
    durable: true,
    columns: ['Chosen host', 'Answer', 'Its load afterwards'],
    rows: now.past(rows, ANSWERS_SHOWN).map(({ label, cells }) => ({ label, cells })),
  }))
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const hosts = hostsOf(lesson, 'program-manager')
  lesson.omit('variables', 'groups', 'repeats')
  lesson.group('Program managers', hosts, { pool: true })
  declareGroupOf(lesson, lesson.processes('program-manager'), 'Managers', 'Program managers')
  const loads = describeLoads(lesson, hosts)
  describeRunServer(lesson, loads)
  describeDelays(lesson)
  if (lesson.processes('run-poller').length === 0)
    for (const host of hostsOf(lesson, 'run-server'))
      lesson.node(host, { lane: false, card: false })
  for (const user of hostsOf(lesson, 'host-user')) {
    lesson.role(user, 'user')
    lesson.status(0, user, 'needs a host', 'pending')
  }
  describeChoices(lesson)
  describeAnswers(lesson, loads)
  for (const record of lesson.records('programStarted'))
    lesson.mark(record, record.host, 'accept', 'strong')
  lesson.nameMessages(({ request, type, code, from }) => {
    if (type !== 'SEND' && type !== 'REPLY') return undefined
    if (request === 'host query')
      return type === 'SEND' ? 'QUERY' : { name: 'OFFER', value: hostName(lesson.trace, from) }
    if (request !== 'start a program') return undefined
    if (type === 'SEND') return 'START'
    return code === 'ok' ? 'STARTED' : { name: 'REFUSED', tone: 'loss' }
  })
}
