import type { ByCode, MessageFields } from '../../../analysis/api.ts'
import {
  type Chip,
  callsOf,
  type GroupMember,
  hostName,
  kernelMembers,
  type Lesson,
  membersAt,
  NONE,
} from '../../../analysis/api.ts'
import { describeWork } from './port-work.ts'

/** The places in a queue that the figure has room for. */
const PLACES = 3

interface SiteState {
  readonly index: number
  readonly host: string
  readonly queue: readonly string[]
  readonly handling: string
  readonly hasPort: boolean
}

/** Port P as a queue in front of an actor. */
function addPortFigure(lesson: Lesson): void {
  const hosts = [
    ...new Set(lesson.processes('chorus-nucleus').map((each) => hostName(lesson.trace, each))),
  ]
  const states: SiteState[] = []
  const current = new Map<string, SiteState>()
  const kinds = [
    'portAttached',
    'portDetached',
    'portQueued',
    'portReceived',
    'portHandled',
    'crash',
  ] as const
  for (const record of lesson.records(...kinds)) {
    const { index, host } = record
    const known = record.type === 'crash' ? undefined : current.get(host)
    let { queue = [], handling = '', hasPort = false } = known ?? {}
    if (record.type === 'portQueued') queue = [...queue, `m${record.message}`]
    else if (record.type === 'portReceived') [handling = '', ...queue] = queue
    else if (record.type === 'portHandled') handling = ''
    else if (record.type !== 'crash' && record.port === 'P')
      hasPort = record.type === 'portAttached'
    const state = { index, host, queue: hasPort ? queue : [], handling, hasPort }
    current.set(host, state)
    states.push(state)
  }
  const cell = (text = ''): Chip => (text ? { id: text, text, tone: 'request' } : '')
  lesson.figure('port', ({ past }) => ({
    type: 'slots',
    title: 'The port and the actors',
    rows: hosts.map((label) => {
      const {
        queue = [],
        handling,
        hasPort,
      } = past(states).findLast(({ host }) => host === label) ?? {}
      const places = Array.from({ length: PLACES }, (_, i) => (hasPort ? cell(queue[i]) : null))
      const more = queue.length > PLACES ? ` (+${queue.length - PLACES})` : ''
      return {
        label: `${label}’s actor`,
        cells: [cell(handling), ...places],
        outlines: hasPort ? [{ from: 1, to: PLACES, label: `port P${more}` }] : [],
      }
    }),
  }))
}

/** A site belongs to G while it has a port in it. A search for G goes to the nuclei of all sites. */
function declarePortGroup(lesson: Lesson): GroupMember[] {
  const changes = lesson
    .records('portAttached', 'portDetached', 'crash')
    .filter((record) => record.type === 'crash' || record.port === 'G')
  const members = changes.flatMap(({ type, host, index: at }) => {
    const end = changes.find((next) => next.host === host && next.index > at)?.index ?? NONE
    return type === 'portAttached' ? { at, end, host } : []
  })
  const nuclei = lesson.processes('chorus-nucleus')
  const address = kernelMembers(lesson.trace).find(({ process }) => nuclei.includes(process))?.group
  lesson.processGroup({ name: 'Group G', members, address })
  return members
}

function addGroupFigure(lesson: Lesson, members: readonly GroupMember[]): void {
  const clients = [
    ...new Set(lesson.processes('chorus-client').map((each) => hostName(lesson.trace, each))),
  ]
  const group = 'group G'
  const queued = lesson.records('portQueued')
  lesson.figure('group', ({ prefix, past }) => {
    const ports = membersAt(members, prefix - 1)
      .sort((a, b) => (a.host < b.host ? -1 : 1))
      .map(({ host: id, at }) => ({
        id,
        got: past(queued)
          .filter(({ host, index }) => host === id && index > at)
          .map(({ message }) => `m${message}`),
      }))
    return {
      type: 'graph',
      layout: 'down',
      title: 'One name for several ports',
      nodes: [
        ...[...clients, group].map((id) => ({ id })),
        ...ports.map(({ id, got }) => ({
          id,
          note: got.slice(-3).join(', ') || 'nothing',
          tone: got.length > 0 ? ('request' as const) : ('muted' as const),
        })),
      ],
      edges: [
        ...clients.map((from) => ({ from, to: group, tone: 'request' as const })),
        ...ports.map(({ id, got }) => ({
          from: group,
          to: id,
          tone: got.length > 0 ? ('request' as const) : ('pending' as const),
          undirected: got.length === 0,
        })),
      ],
    }
  })
}

function nameMessages(lesson: Lesson, name: string): void {
  const isAssociative = Object.values(lesson.setup.programs ?? {}).some(
    ({ args }) => args.addressing === 'associative',
  )
  // Associative mode asks for the member on the first site.
  const [first] = lesson.processes('chorus-nucleus')
  const site = isAssociative && first !== undefined ? ` at ${hostName(lesson.trace, first)}` : ''
  const answered = new Set(
    lesson.packets.filter(({ isReply }) => isReply).map(({ exchange }) => exchange),
  )
  lesson.nameMessages(({ type, code, request, value, exchange, isRetransmission }) => {
    // A search that nobody answers is drawn once.
    if (code === 'locate port' && isRetransmission && !answered.has(exchange)) return null
    if (type === 'PORT-RESULT') return { name: 'RESULT', tone: 'reply' }
    if (code === 'port not here') return { name: 'NOT HERE', tone: 'loss' }
    if (type === 'REPLY') return request === 'locate port' ? 'HERE' : null
    const labels: ByCode<string | MessageFields> = {
      'locate port': { name: 'LOCATE', subject: name + site },
      'port message': `m${value}`,
      'install port': {
        name: 'MIGRATE',
        subject: 'P',
        note: value > 0 ? ` + ${value} queued` : '',
      },
    }
    return labels[code]
  })
}

/** `name` is that of the port or the port group that the client addresses. */
function describeSites(lesson: Lesson, name: 'P' | 'G'): void {
  const usesGroup = name === 'G'
  const handled = lesson.records('portHandled')
  const firstSend = lesson.records('portSent')[0]?.index ?? 0
  const sites = new Map<string, { queue: string[]; received: string[] }>()
  for (const record of lesson.records(
    'portAttached',
    'portDetached',
    'portQueued',
    'portReceived',
    'crash',
  )) {
    const { type, host } = record
    if (type === 'crash') {
      const { queue = [], received = [] } = sites.get(host) ?? {}
      const done = handled.filter((each) => each.host === host && each.index < record.index)
      const lost = [...received, ...queue].filter(
        (each) => !done.some(({ message }) => each === `m${message}`),
      )
      if (lost.length > 0) lesson.mark(record, host, `loses ${lost.join(', ')}`, 'loss')
      sites.delete(host)
      continue
    }
    const site = sites.get(host) ?? { queue: [], received: [] }
    sites.set(host, site)
    // The ports that are set up before the first send are the initial state.
    const at = type === 'portAttached' && record.index < firstSend ? 0 : record
    if (type === 'portQueued') site.queue.push(`m${record.message}`)
    else if (type === 'portReceived') site.received.push(...site.queue.splice(0, 1))
    else if (type === 'portAttached' && record.port === name)
      lesson.status(at, host, usesGroup ? 'member of G' : 'has port P', 'strong')
    else lesson.status(at, host, usesGroup ? 'not in G' : 'no port', 'muted')
    if (type === 'portDetached' && record.port === 'P') site.queue = []
    lesson.row(at, host, 'Queue', site.queue)
    lesson.row(at, host, 'Received', site.received)
    if (type === 'portAttached' || type === 'portDetached') {
      const port: Chip =
        type === 'portAttached' && record.port === name
          ? { text: usesGroup ? 'port in group G' : 'port P', tone: 'group' }
          : { text: usesGroup ? 'not in G' : 'no port', tone: 'plain' }
      lesson.row(at, host, 'Port', [port], { stageOnly: true })
    }
    const waiting = site.queue.map((text): Chip => ({ text, tone: 'request' }))
    lesson.row(at, host, 'Waiting', waiting, { stageOnly: true })
  }
}

/** An actor holds one message at a time, so the stage draws it as a sentence, and not as a second queue. */
function describeActors(lesson: Lesson): void {
  const show = (at: number, host: string, chip: Chip): void =>
    lesson.row(at, host, 'Taken', [chip], { stageOnly: true })
  for (const nucleus of lesson.processes('chorus-nucleus'))
    show(0, hostName(lesson.trace, nucleus), 'idle')
  for (const record of lesson.records('portReceived', 'portHandled'))
    show(
      record.index,
      record.host,
      record.type === 'portReceived'
        ? { text: `busy with m${record.message}`, tone: 'request' }
        : 'idle',
    )
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables', 'states', 'groups', 'repeats', 'duplicates', 'timeouts')
  const usesGroup = Object.values(lesson.setup.programs ?? {}).some(
    ({ args }) => (args.addressing ?? 'port') !== 'port',
  )
  const name = usesGroup ? 'G' : 'P'
  lesson.work((work) => describeWork(lesson, work, name))
  nameMessages(lesson, name)
  for (const { request, reply, end } of callsOf(lesson).values())
    if (request.code === 'port message' && !request.isMulticast && reply?.code !== 'ok')
      lesson.row(end, request.from, 'Hint', [])
  for (const record of lesson.records('portDetached'))
    if (usesGroup && record.port === 'G') lesson.mark(record, record.host, 'leaves G', 'timer')
  for (const record of lesson.records('portLocated'))
    lesson.row(record, record.host, 'Hint', [
      `${name} at ${lesson.trace.nameOf(lesson.trace.parentOf(record.nucleus))}`,
    ])
  for (const record of lesson.records('portDropped'))
    lesson.mark(record, record.host, `m${record.message} ${record.reason}`, 'loss')
  for (const process of lesson.processes('chorus-nucleus'))
    lesson.node(lesson.trace.parentOf(process), { lane: true, role: 'site' })
  for (const client of lesson.processes('chorus-client')) lesson.row(0, client, 'Hint', [])
  if (usesGroup) addGroupFigure(lesson, declarePortGroup(lesson))
  addPortFigure(lesson)
  describeSites(lesson, name)
  describeActors(lesson)
}
