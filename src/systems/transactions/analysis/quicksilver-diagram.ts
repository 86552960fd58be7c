/** QuickSilver in the Lesson view: the resources tagged with each transaction, and the tree of managers. */
import type {
  Chip,
  Edge,
  EntityId,
  Figure,
  FigureSource,
  Lesson,
  LessonRecord,
  Place,
  Tone,
} from '../../../analysis/api.ts'
import { capital, hostName, labelOf } from '../../../analysis/api.ts'
import { describeBranches, describeLogs, describeMessages, TONES } from './diagram.ts'
import { PROTOCOL_LABELS } from './manager-descriptions.ts'
import { describeNode } from './quicksilver-node.ts'
import { describeSweepWork } from './quicksilver-work.ts'

const RECORDS_SHOWN = 64

function describeResources(lesson: Lesson): void {
  for (const { host, resource } of lesson.records('resourceHeld'))
    lesson.row(0, host, capital(resource), [{ text: 'none', tone: 'muted' }])
  const hosts = new Map<string, Map<EntityId, string>>()
  for (const record of lesson.records('resourceHeld', 'resourceReleased', 'processDestroyed')) {
    const { type, entity, host } = record
    const held = hosts.get(host) ?? new Map<EntityId, string>()
    hosts.set(host, held)
    const resource = type === 'processDestroyed' ? held.get(entity) : record.resource
    if (resource === undefined) continue
    if (type === 'resourceHeld') held.set(entity, resource)
    else held.delete(entity)
    const free: Chip = { text: type === 'resourceReleased' ? 'released' : 'lost', tone: 'muted' }
    lesson.row(record, host, capital(resource), [
      type === 'resourceHeld' ? `held by T${record.transaction}` : free,
    ])
    if (type === 'resourceReleased') lesson.mark(record, host, `free ${resource}`)
  }
}

/** Each machine's resources in one row, for the stage. They bear a transaction's id only if clean-up uses it. */
function describeHoldings(lesson: Lesson, isTagged: boolean): void {
  const hosts = new Map<string, Map<string, Chip>>()
  const held = new Map<EntityId, string>()
  for (const manager of lesson.processes('recovery-manager'))
    lesson.row(0, manager, 'Resources', [], { stageOnly: true })
  for (const record of lesson.records(
    'resourceHeld',
    'resourceReleased',
    'processDestroyed',
    'reboot',
  )) {
    const { type, entity, host } = record
    const chips = hosts.get(host) ?? new Map<string, Chip>()
    hosts.set(host, chips)
    const resource = 'resource' in record ? record.resource : held.get(entity)
    const show = (state: string, tone: Tone) =>
      resource && chips.set(resource, { text: `${resource}: ${state}`, tone })
    held.delete(entity)
    if (type === 'reboot') chips.clear()
    else if (type === 'resourceHeld') {
      held.set(entity, record.resource)
      show(isTagged ? `T${record.transaction}` : 'held', 'timer')
    } else if (type === 'resourceReleased') show('free', 'reply')
    else show('lost', 'muted')
    lesson.row(record, host, 'Resources', [...chips.values()], { stageOnly: true })
  }
}

interface TreeNode {
  readonly id: string
  readonly label: string
  readonly note: string
  readonly tone: Tone
}

/** The leaves stand side by side, and each manager is centred above its children. */
function placesOf(ids: readonly string[], edges: readonly Edge[]): Map<string, Place> {
  const places = new Map<string, Place>()
  let leaves = 0
  const place = (id: string, depth: number): number => {
    places.set(id, [0, depth])
    const xs = edges
      .filter(({ from, to }) => from === id && !places.has(to))
      .map(({ to }) => place(to, depth + 1))
    const x = xs.length > 0 ? (Math.min(...xs) + Math.max(...xs)) / 2 : leaves++
    places.set(id, [x, depth])
    return x
  }
  const roots = ids.filter((id) => edges.every(({ to }) => to !== id))
  for (const id of [...roots, ...ids]) if (!places.has(id)) place(id, 0)
  return places
}

const stateIn = (record: LessonRecord<'change:branchState' | 'recovered' | 'reboot'>): string =>
  record.type === 'reboot' ? 'restarted' : record.type === 'recovered' ? record.state : record.after

function treeOf(
  { trace }: Lesson,
  all: readonly LessonRecord<'superiorIs' | 'serverJoined'>[],
  changes: readonly LessonRecord<'resourceHeld' | 'resourceReleased'>[],
  states: readonly LessonRecord<'change:branchState' | 'recovered' | 'reboot'>[],
  namesProtocols: boolean,
): Figure {
  const records = all.filter(({ name }) => name === all.at(-1)?.name)
  const nodes = new Map<string, TreeNode>()
  const edges = new Map<string, Edge>()
  const stateOf = (id: string): Pick<TreeNode, 'note' | 'tone'> => {
    const note = states
      .filter(({ host }) => host === id)
      .map(stateIn)
      .findLast((state) => state !== 'none')
    return { note: note ?? '', tone: TONES[note ?? 'active'] ?? 'plain' }
  }
  for (const record of records) {
    const { type, host } = record
    const process = type === 'superiorIs' ? record.superior : record.server
    if (process < 0) continue
    const from = type === 'superiorIs' ? hostName(trace, process) : host
    const to = type === 'superiorIs' ? host : trace.nameOf(process)
    for (const id of [from, host]) nodes.set(id, { id, label: `Manager ${id}`, ...stateOf(id) })
    if (type === 'serverJoined') {
      // A restarted server is a new process, which may have taken its resource again.
      const last = changes.findLast(({ entity }) => trace.nameOf(entity).replace(/#.*/, '') === to)
      const isReleased = last?.type === 'resourceReleased'
      const isErased = states.some(
        (each) =>
          each.type === 'reboot' && each.host === host && each.index > (last ?? record).index,
      )
      const [protocol = 'server'] = namesProtocols
        ? PROTOCOL_LABELS[record.participation].split(' ')
        : []
      const tone = protocol === 'two-phase' ? 'request' : 'plain'
      nodes.set(to, {
        id: to,
        label: trace.localName(process),
        note: isReleased ? 'released' : isErased ? 'erased' : protocol,
        tone: isReleased ? 'reply' : isErased ? 'muted' : tone,
      })
    }
    if (from !== to) edges.set(to, { from, to })
  }
  const places = placesOf([...nodes.keys()], [...edges.values()])
  return {
    type: 'graph',
    title: namesProtocols
      ? 'Transaction managers and their servers'
      : 'The managers and their servers',
    nodes: [...nodes.values()].map((node) => ({ ...node, at: places.get(node.id) ?? [0, 0] })),
    edges: [...edges.values()],
  }
}

export function describeLesson(lesson: Lesson): void {
  const { trace } = lesson
  lesson.omit('variables')
  lesson.work((work) => describeSweepWork(lesson, work))
  const servers = new Map(
    lesson.records('sendOpen').map(({ entity, destination }) => [entity, destination]),
  )
  const isTagged = Object.values(lesson.setup.programs ?? {}).every(
    ({ args }) => args.cleanup !== 'off',
  )
  describeMessages(lesson)
  lesson.nameMessages(
    ({ type, code, request, text, value, exchange, isRetransmission, arrivals }) => {
      // The unanswered probes are the reason for an abort, so each is drawn.
      if (code === 'decision request' && type === 'SEND') return 'PROBE'
      if (isRetransmission && arrivals.every(({ lost }) => lost)) return null
      const server = servers.get(exchange) ?? -1
      if (code === 'acquire resource' && server >= 0) {
        const name = trace.localName(server).replace(/#.*/, '').toUpperCase()
        const tagged = { name, transaction: `T${value}` }
        // A stored step may name the request with its id, which the train still matches.
        return isTagged ? tagged : { name, train: labelOf(tagged) }
      }
      if (code === 'end transaction') return text === 'aborted' ? 'ABORT' : 'END'
      if (type === 'REPLY' && request === 'end transaction') return { name: 'ACK', tone: 'reply' }
      return code === 'decision request' ? 'PROBE' : undefined
    },
  )
  describeResources(lesson)
  describeNode(lesson)
  describeHoldings(lesson, isTagged)
  describeLogs(lesson, false)
  describeBranches(lesson)
  for (const record of lesson.records('ownerLost'))
    lesson.mark(record, record.host, 'abort', 'loss')
  const records = lesson.records('superiorIs', 'serverJoined')
  const changes = lesson.records('resourceHeld', 'resourceReleased')
  const states = lesson.records('change:branchState', 'recovered', 'reboot')
  const tree =
    (namesProtocols: boolean): FigureSource =>
    (now) =>
      treeOf(
        lesson,
        now.past(records, RECORDS_SHOWN),
        now.past(changes),
        now.past(states),
        namesProtocols,
      )
  lesson.figure('managers', tree(true))
  // The lesson shows the tree before it has explained the commit protocols.
  lesson.figure('manager-tree', tree(false))
}
