/** Updates to a group of replicas in the Lesson view: what the client knows, and what each replica applied. */

import type {
  Arrival,
  ByCode,
  Chip,
  EntityId,
  Lesson,
  LessonRecord,
  Now,
  Packet,
  Tone,
  When,
  Where,
} from '../../../analysis/api.ts'
import { argumentsOf, chipText, declareGroupOf, hostName, NONE } from '../../../analysis/api.ts'
import { addCountedFigure, type Counted, countedReplies } from './counted-replies.ts'
import { describeStageState } from './update-stage.ts'
import { describeWork, replicasOf } from './update-work.ts'

const RESULTS: Readonly<Record<string, string>> = {
  unknown: 'sent',
  'one-heard': 'OK',
  enough: 'OK',
  'all-heard': 'OK',
}
const resultOf = (outcome: string): string => RESULTS[outcome] ?? 'failed'
const resultChip = (outcome: string): { text: string; tone: Tone } => ({
  text: resultOf(outcome),
  tone: outcome in RESULTS ? 'strong' : 'loss',
})
const FALSE_OK = { text: 'false OK', tone: 'loss' } as const
const DOWN: Chip = { text: 'down', tone: 'muted' }
const REQUESTS: ByCode<string> = {
  'get time': 'GET TIME',
  'set clock': 'SET CLOCK',
}

/** The sender does not know of a crash, so its multicast is still meant for a replica whose machine is down. */
function missedFinder(lesson: Lesson): (packet: Packet) => Arrival<EntityId>[] {
  const { trace } = lesson
  const replicas = replicasOf(lesson)
  const ends = new Map(lesson.records('frameDone').map((record) => [record.entity, record]))
  const reboots = lesson.records('reboot')
  const outages = lesson.records('left').flatMap(({ member, reason, index }) => {
    if (reason !== 'crash' || !replicas.includes(member)) return []
    const host = hostName(trace, member)
    const reboot = reboots.find((each) => each.host === host && each.index > index)
    return { member, host, from: index, to: reboot?.index ?? NONE }
  })
  return ({ entity, isMulticast, arrivals }) => {
    const end = ends.get(entity)
    if (!isMulticast || end?.outcome !== 'sent') return []
    return outages
      .filter(({ from, to }) => from < end.index && end.index < to)
      .filter(({ host }) => arrivals.every(({ to }) => hostName(trace, to) !== host))
      .map(({ member }) => ({ to: member, at: end.index, lost: 'host down' }))
  }
}

function nameMessages(lesson: Lesson): void {
  const missedOf = missedFinder(lesson)
  const numbers = new Map<EntityId, number>()
  for (const { type, exchange, value } of lesson.packets)
    if (type === 'SEND') numbers.set(exchange, value)
  lesson.nameMessages((packet) => {
    const { program, type, request, exchange } = packet
    if (program !== 'updater') return undefined
    const number = numbers.get(exchange)
    const name = REQUESTS[request]
    const fields = name
      ? { name }
      : { name: request === 'write' ? 'STATE' : 'UPDATE', value: `#${number}` }
    if (type === 'SEND') return { ...fields, missed: missedOf(packet) }
    if (type === 'REPLY') return request === 'get time' ? 'TIME' : 'ACK'
    return undefined
  })
}

/** Whether the client has counted one replica twice for the update that ends at this record. */
function hasCountedTwice(
  lesson: Lesson,
  counted: readonly Counted[],
  { entity, host, index }: LessonRecord,
): boolean {
  if (argumentsOf(lesson, lesson.trace.parentOf(entity)).counts !== 'replies') return false
  const start = lesson
    .records('change:value')
    .findLast((each) => each.name === 'query' && each.host === host && each.index < index)
  const repliers = counted
    .filter((each) => each.client === host && each.index > (start?.index ?? 0))
    .flatMap((each) => (each.index < index ? each.host : []))
  return new Set(repliers).size < repliers.length
}

function describeState(lesson: Lesson, counted: readonly Counted[]): void {
  const values = lesson.records('change:value', 'change:text')
  const hasClocks = values.some(({ name }) => name === 'micros-fast')
  const counting = new Set(values.filter(({ name }) => name === 'replies').map(({ host }) => host))
  const showValue = (at: When, where: Where, text: string): void => {
    lesson.status(at, where, text)
    lesson.row(at, where, 'Value', [text], { stageOnly: true })
  }
  for (const record of values) {
    const { name, host } = record
    const [text, value] = [String(record.after), Number(record.after)]
    if (name === 'query') {
      lesson.status(record, host, 'waiting', 'pending')
      if (counting.has(host)) lesson.row(record, host, 'Replies', ['0'])
    } else if (name === 'replies') lesson.row(record, host, 'Replies', [text])
    else if (name === 'counter' && !hasClocks) showValue(record, host, `x = ${text}`)
    else if (name === 'micros-fast' || name === 'micros-off')
      showValue(record, host, `${value < 0 ? '−' : '+'}${Math.round(Math.abs(value) / 1000)} ms`)
    else if (name === 'outcome' && text !== 'waiting') {
      const isFalse = text === 'enough' && hasCountedTwice(lesson, counted, record)
      const result = isFalse ? FALSE_OK : resultChip(text)
      lesson.status(record, host, result.text, result.tone)
      lesson.mark(record, host, result.text, result.tone)
    }
  }
  if (!hasClocks) for (const replica of replicasOf(lesson)) showValue(0, replica, 'x = 0')
}

function markCounted(chips: Map<string, Chip>, counted: readonly Counted[]): void {
  for (const { host, update } of counted) {
    const text = chipText(chips.get(`${host} ${update}`) ?? '')
    if (/^\+\d+$/.test(text))
      chips.set(`${host} ${update}`, {
        text: `${text} counted`,
        tone: text === '+1' ? 'request' : 'loss',
      })
  }
}

interface Cell {
  readonly index: number
  readonly host: string
  readonly update: number
  readonly chip: Chip
}

function lossesOf({ trace, packets }: Lesson): Cell[] {
  const chip = { text: 'lost', tone: 'loss' } as const
  return packets
    .filter(({ type }) => type === 'SEND')
    .flatMap(({ value: update, arrivals }) =>
      arrivals
        .filter(({ lost }) => lost)
        .map(({ at, to }) => ({ index: at, host: hostName(trace, to), update, chip })),
    )
    .sort((x, y) => x.index - y.index)
}

/** A replica whose process has ended applies nothing, even if its host has restarted. */
function replicasDown(lesson: Lesson): (now: Now) => ReadonlySet<string> {
  const replicas = replicasOf(lesson)
  const changes = lesson
    .records('processCreated', 'processDestroyed')
    .filter(({ entity }) => replicas.includes(entity))
  return ({ past }) => {
    const last = new Map(past(changes).map(({ host, type }) => [host, type]))
    return new Set([...last.keys()].filter((host) => last.get(host) === 'processDestroyed'))
  }
}

function addUpdateTable(lesson: Lesson, counted: readonly Counted[]): void {
  const { trace } = lesson
  const hosts = [
    ...new Set(
      [...lesson.processes('updater'), ...replicasOf(lesson)].map((each) => hostName(trace, each)),
    ),
  ]
  const cells: Cell[] = []
  const current = new Map<string, number>()
  const applied = new Map<string, number>()
  for (const record of lesson.records('change:value', 'change:text', 'updateApplied')) {
    const { index, type, entity, name, host } = record
    if (type === 'updateApplied') {
      const key = `${entity} ${record.update} ${record.client}`
      const times = (applied.get(key) ?? 0) + 1
      applied.set(key, times)
      cells.push({
        index,
        host,
        update: record.update,
        chip: times === 1 ? { text: '+1', tone: 'reply' } : { text: `+${times}`, tone: 'loss' },
      })
    } else if (name === 'query') current.set(host, Number(record.after))
    else if (name === 'outcome' && record.after !== 'waiting')
      cells.push({
        index,
        host,
        update: current.get(host) ?? 0,
        chip: resultChip(String(record.after)),
      })
  }
  // A loss never replaces an entry: it may be that of a retransmission.
  const losses = lossesOf(lesson)
  const missed = losses.filter(({ index, host, update }) =>
    cells.some((cell) => cell.index > index && cell.host === host && cell.update === update),
  )
  const downAt = replicasDown(lesson)
  lesson.figure('updates', (now) => {
    const down = downAt(now)
    const past = now.past(cells)
    const chips = new Map(
      [...now.past(losses), ...past].map(({ host, update, chip }) => [`${host} ${update}`, chip]),
    )
    for (const { host, update } of now.past(missed))
      if (chipText(chips.get(`${host} ${update}`) ?? '') === '+1')
        chips.set(`${host} ${update}`, { text: '+1 resent', tone: 'timer' })
    markCounted(chips, now.past(counted))
    // The columns are those of the step's end, so that no cell moves while it plays.
    const coming = cells.filter(({ index }) => trace.time(index) < now.until)
    const updates = [...new Set([...past, ...coming].map(({ update }) => update))].sort(
      (x, y) => x - y,
    )
    return {
      type: 'table',
      title: 'Each update and its effect',
      durable: true,
      columns: updates.map((update) => `#${update}`),
      rows: hosts.map((label) => ({
        label,
        cells: updates.map(
          (update) => chips.get(`${label} ${update}`) ?? (down.has(label) ? DOWN : ''),
        ),
      })),
    }
  })
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables', 'groups')
  const replicas = replicasOf(lesson)
  lesson.group('Replica group', replicas, { pool: replicas.length > 5 })
  declareGroupOf(lesson, replicas, 'Replica group')
  for (const process of replicas) lesson.role(process, 'replica')
  for (const process of lesson.processes('updater')) {
    lesson.role(process, 'client')
    lesson.status(0, process, 'idle', 'muted')
  }
  for (const record of lesson.records('gotReply'))
    if (record.replier < 0) lesson.mark(record, record.entity, 'timeout', 'timer')
  const members = new Set<EntityId>()
  for (const record of lesson.records('joined', 'left')) {
    const { type, member } = record
    if (members.has(member) && (type === 'joined' || record.reason === 'left')) {
      lesson.mark(record, member, type === 'joined' ? 'joins' : 'leaves', 'group')
      lesson.role(member, type === 'joined' ? 'replica' : 'not a member', record)
    }
    members.add(member)
  }
  nameMessages(lesson)
  const counted = countedReplies(lesson)
  describeState(lesson, counted)
  lesson.work((work) => describeWork(lesson, work))
  const isCounting = lesson.records('change:value').some(({ name }) => name === 'replies')
  addUpdateTable(lesson, isCounting ? counted : [])
  addCountedFigure(lesson, counted)
  describeStageState(lesson, counted)
}
