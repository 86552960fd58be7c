/** Job control in the Lesson view: a master, its workers, and operations on the whole group. */

import type { Chip, EntityId, Lesson } from '../../../analysis/api.ts'
import { argumentsOf, declareGroupOf, hostName, NONE, servesCalls } from '../../../analysis/api.ts'
import { machinesIn } from '../../../simulation/trace/run-inputs.ts'
import {
  describeMember,
  describeSandboxMembers,
  HOSTS,
  JOB,
  type Member,
  memberOf,
  sandboxMemberOf,
  TONES,
} from './job-members.ts'
import { describeWork, multicastsOf } from './job-work.ts'

const GROUP = 'Process group of the job'

interface Acknowledgement {
  readonly index: number
  readonly host: string
  readonly from: string
  readonly exchange: EntityId
}

/** An ACK that arrives after the operator has declared the job ended is not used. */
function isLate(lesson: Lesson, arrival: number): boolean {
  const since = multicastsOf(lesson).findLast(({ index }) => index < arrival)?.index ?? 0
  return lesson.records('jobEnded').some(({ index }) => since < index && index < arrival)
}

function nameMessages(lesson: Lesson): void {
  lesson.nameMessages((packet) => {
    const { program, type, request, code, value, isRetransmission, field, arrivals } = packet
    if (type === 'BOUND') return { name: type, value: `${field('data', 0)}`, train: 'BOUND' }
    if (request === 'get task' && type === 'SEND') return 'GET TASK'
    if (request === 'get task' && type === 'REPLY')
      return code === 'ok' ? { name: 'TASK', value: `${value + 1}`, train: 'TASK' } : 'NO TASK'
    if (request === 'add' && program === 'job-operator') return type === 'SEND' ? 'JOIN' : 'JOINED'
    if (program === 'search-worker' && (request === 'add' || request === 'message'))
      return type === 'REPLY' ? 'OK' : request === 'add' ? 'JOINED' : 'LEFT'
    if (program === 'search-master')
      return type === 'QUERY' ? 'ALIVE?' : type === 'REPLY' ? 'YES' : undefined
    if (program !== 'job-operator') return undefined
    if (request === '' && type !== 'REPLY') return undefined
    if (request === '')
      return arrivals.some(({ at }) => isLate(lesson, at))
        ? { name: 'late ACK', tone: 'muted' }
        : 'ACK'
    if (type === 'REPLY-PENDING' || (type === 'SEND' && isRetransmission)) return null
    return type === 'SEND'
      ? 'GET RESULT'
      : type === 'REPLY'
        ? { name: 'RESULT', value: `${value}` }
        : undefined
  })
}

/** The operator's operations. The master uses one too, to ask whether its workers are alive. */
function operationsOf(lesson: Lesson) {
  const operators = lesson.processes('job-operator')
  return lesson
    .records('controlAsked')
    .filter(
      ({ entity, operation }) =>
        operation !== 'query' && operators.includes(lesson.trace.parentOf(entity)),
    )
}

/** The ACKs that reach the operator, each with the operation that it answers. */
function acknowledgements(lesson: Lesson): Acknowledgement[] {
  const { trace } = lesson
  const exchanges = new Set(operationsOf(lesson).map(({ entity }) => entity))
  // An ACK counts once the kernel has taken it, although its arrow may end earlier, at the interface.
  const taken = new Map(
    lesson
      .records('packetIn')
      .map((each) => [`${each.entity} ${each.receiver}`, each.index] as const)
      .toReversed(),
  )
  return lesson.packets
    .filter(({ type, exchange }) => type === 'REPLY' && exchanges.has(exchange))
    .flatMap(({ entity, from, exchange, arrivals }) =>
      arrivals
        .filter(({ lost }) => !lost)
        .map(({ at, to }) => ({
          index: Math.max(at, taken.get(`${entity} ${trace.find(hostName(trace, to))}`) ?? at),
          host: hostName(trace, to),
          from: hostName(trace, from),
          exchange,
        })),
    )
    .sort((a, b) => a.index - b.index)
}

/** The kernels that have acknowledged the current operation, by multicast or by unicast. */
function describeAcknowledgements(lesson: Lesson): void {
  const starts = multicastsOf(lesson).map(({ index, host }) => ({ index, host, from: '' }))
  const replies = acknowledgements(lesson).filter(({ index }) => !isLate(lesson, index))
  const hosts = new Set<string>()
  for (const { index, host, from } of [...starts, ...replies].sort((a, b) => a.index - b.index)) {
    if (from) hosts.add(from)
    else hosts.clear()
    lesson.row(index, host, 'ACKs', [...hosts].sort())
  }
}

/** The stage draws the ACKs of the current operation. For a reliable DESTROY, it draws them against the operator's list. */
function describeAnswers(lesson: Lesson, members: readonly Member[]): void {
  const [operator] = lesson.processes('job-operator')
  if (operator === undefined) return
  const { sure, byHand } = argumentsOf(lesson, operator)
  const [multicasts, asked] = [multicastsOf(lesson), operationsOf(lesson)]
  const replies = acknowledgements(lesson).filter(({ index }) => !isLate(lesson, index))
  const show = (at: number, label: string, chips: Iterable<Chip>): void =>
    lesson.row(at, operator, label, [...chips], { stageOnly: true })
  const isRestartedOperator = (process: EntityId): boolean =>
    lesson.processes('job-operator').includes(process) && !servesCalls(lesson.trace.nameOf(process))
  show(0, 'Needs', ['operator'])
  for (const { index, entity } of lesson.records('processCreated'))
    if (entity !== operator && isRestartedOperator(entity)) show(index, 'Needs', ['new operator'])
  for (const { index, request } of lesson.records('groupCallBegun'))
    if (request.startsWith('create')) show(index, 'Answers', [])
  for (const [i, { index: start, entity, operation }] of multicasts.entries()) {
    // By hand, each call chooses its own reliability.
    const ends = operation === 'destroy' && byHand !== 'on'
    const hasList = ends && sure === 'all-reliable'
    const answers = new Map<string, Chip>()
    const note = (name: string, isHeard: boolean): void => {
      answers.set(name, {
        text: `${name}: ${isHeard ? 'ACK' : '?'}`,
        tone: isHeard ? 'reply' : 'pending',
      })
    }
    const listed = hasList ? members : []
    for (const { host, role } of listed) note(`${host} ${role}`, false)
    if (ends) show(start, 'Needs', [hasList ? 'list of processes' : 'needs one ACK'])
    show(start, 'Answers', answers.values())
    for (const { index, from, exchange } of replies) {
      if (index < start || index > (multicasts[i + 1]?.index ?? Infinity)) continue
      const target = asked.find((each) => each.entity === exchange)?.target
      for (const { host, role, process } of listed)
        if (exchange === entity ? host === from : process === target) note(`${host} ${role}`, true)
      if (!hasList) note(from, true)
      show(index, 'Answers', answers.values())
    }
  }
}

/** The operator's list shows which processes to repeat an operation for, one by one. */
function describeList(lesson: Lesson, members: readonly Member[]): void {
  const asked = operationsOf(lesson)
  // By hand, the list holds only the workers that the user has put into the job.
  const ofAll = lesson.records('groupCallBegun').length > 0 ? '' : ` of ${members.length}`
  for (const [i, { index, host, target }] of asked.entries()) {
    if (!lesson.setup.groups.some(({ entity }) => entity === target)) continue
    const later = asked.slice(i + 1)
    const end = later.findIndex((each) => each.target === target)
    const repeats = later.slice(0, end < 0 ? undefined : end)
    const missing = members.filter(({ process }) => repeats.some((each) => each.target === process))
    const [first] = repeats
    if (!first || missing.length === 0) continue
    const timeout = lesson
      .records('gotReply')
      .find((each) => each.index > index && each.index < first.index && each.replier < 0)
    // After a retransmission the deadline has passed, and the operator reads no further ACK.
    if (!timeout) lesson.mark(first, host, 'deadline passed', 'timer')
    else lesson.mark(timeout, host, `${missing.length}${ofAll} missing`, 'loss')
  }
}

/** The operator's list, checked against the ACKs of its latest operation. */
function addChecklist(lesson: Lesson, members: readonly Member[]): void {
  const asked = operationsOf(lesson)
  const [multicasts, replies] = [multicastsOf(lesson), acknowledgements(lesson)]
  const refusals = lesson.packets.flatMap(({ type, exchange, arrivals: [end] }) =>
    type === 'NACK' && end && !end.lost ? { index: end.at, exchange } : [],
  )
  lesson.figure('job-list', ({ past }) => {
    const multicast = past(multicasts).at(-1)
    const repeats = past(asked).filter(({ index }) => index > (multicast?.index ?? 0))
    const cell = (call: typeof multicast, host: string): Chip => {
      if (!call) return ''
      if (past(replies).some(({ exchange, from }) => exchange === call.entity && from === host))
        return { text: 'ACK', tone: 'reply' }
      if (call !== multicast && past(refusals).some(({ exchange }) => exchange === call.entity))
        return { text: 'NACK', tone: 'loss' }
      return repeats.some(({ index }) => index > call.index)
        ? { text: 'missing', tone: 'loss' }
        : { text: 'waiting', tone: 'pending' }
    }
    return {
      type: 'table',
      title: 'The operator’s list',
      // The rows are a history of answers, and no member's state.
      durable: true,
      columns: ['Multicast', 'Unicast'],
      rows: members.map(({ process, host, role }) => ({
        label: `${host} ${role}`,
        cells: [multicast, repeats.findLast(({ target }) => target === process)].map((call) =>
          cell(call, host),
        ),
      })),
    }
  })
}

function addFigures(lesson: Lesson, members: readonly Member[]): void {
  const { trace } = lesson
  const operations = multicastsOf(lesson)
  lesson.figure('job', ({ past }) => {
    const started = members.flatMap(({ host, role, changes }) =>
      past(changes, 1).map(({ state }) => ({
        label: `${host} ${role}`,
        text: state,
        tone: TONES[state],
      })),
    )
    const alive = started.filter(({ text }) => ['running', 'suspended', 'orphan'].includes(text))
    return {
      type: 'sets',
      title: 'The processes of the job',
      members: started,
      sets: [
        { label: 'still in the group', members: alive.map(({ label }) => label), tone: 'group' },
      ],
    }
  })
  lesson.figure('job-states', ({ past, until }) => ({
    type: 'gantt',
    title: 'The state of each process',
    from: 0,
    to: until * 1.1,
    markers: past(operations).map(({ time, operation }) => ({
      at: time,
      label: operation.toUpperCase(),
      tone: 'group',
    })),
    rows: members.map(({ host, role, changes }) => ({
      label: `${host} ${role}`,
      bars: past(changes).flatMap(({ index, state }, i) => {
        if (state === 'destroyed' || state === 'exited') return []
        const end = changes[i + 1]?.index ?? NONE
        const to = end === NONE ? until : trace.time(end)
        return [{ from: trace.time(index), to, label: state, tone: TONES[state] }]
      }),
    })),
  }))
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  lesson.omit('variables', 'groups', 'timeouts', 'states')
  const isByHand = (process: EntityId): boolean => argumentsOf(lesson, process).byHand === 'on'
  const workers = lesson
    .processes('search-worker')
    .filter((each) => !servesCalls(lesson.trace.nameOf(each)))
  const masters = lesson.processes('search-master').filter((each) => !isByHand(each))
  const used = new Set([
    ...lesson.records('processCreated', 'crash').map(({ host }) => host),
    ...lesson.records('isolated').flatMap(({ machines }) => machinesIn(machines)),
  ])
  for (const { name } of lesson.setup.hosts) if (!used.has(name)) lesson.node(name, { card: false })
  declareGroupOf(lesson, [...masters, ...workers], JOB, HOSTS)
  const isSandbox = workers.some(isByHand)
  if (!isSandbox) {
    lesson.group(GROUP, [...masters, ...workers])
    for (const process of [...masters, ...workers]) lesson.member(0, undefined, process, HOSTS)
  }
  for (const process of [...workers, ...masters]) lesson.role(process, 'host')
  for (const process of lesson.processes('job-operator')) lesson.role(process, 'operator')
  for (const record of lesson.records('jobEnded')) {
    lesson.status(record, record.host, 'job ended', 'strong')
    lesson.mark(record, record.host, 'job ended', 'strong')
  }
  for (const record of lesson.records('gotReply'))
    if (record.replier < 0) lesson.mark(record, record.host, 'timeout', 'timer')
  const members = [
    ...masters.map((process) => memberOf(lesson, process, 'master')),
    ...workers.map((process) =>
      isSandbox ? sandboxMemberOf(lesson, process) : memberOf(lesson, process, 'worker'),
    ),
  ]
  if (isSandbox) describeSandboxMembers(lesson, members)
  else for (const member of members) describeMember(lesson, member, members)
  describeAcknowledgements(lesson)
  describeAnswers(lesson, members)
  describeList(lesson, members)
  nameMessages(lesson)
  addFigures(lesson, members)
  addChecklist(lesson, members)
}
