/** What every run shows, with or without a description. */

import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { networksOf } from '../../simulation/trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { machinesIn } from '../../simulation/trace/run-inputs.ts'
import { isolationWords } from '../wording/describe-intervention.ts'
import { capital, drawnNetworkName, groupName } from '../wording/names.ts'
import { processStatus } from './chips.ts'
import type { Lesson, LessonRecord, MessageStyle, Packet } from './description.ts'
import { type Draft, type DraftItem, messageOf, styleOf } from './draft.ts'
import { foundingsOf } from './kernel-groups.ts'
import { parseLabel } from './message-fields.ts'
import type { Partition } from './model.ts'
import { addSharedReasons, markHousekeeping } from './reasons/index.ts'
import { indexesOf } from './records.ts'
import { pushTo } from './sorted.ts'

export function defaultStyle({ type, code, text, program }: Packet): MessageStyle {
  if (type !== 'SEND' && type !== 'REPLY') return { name: type }
  if (program === 'script' && text) return parseLabel(text)
  return { name: code === '' || code === 'message' ? type : code.toUpperCase() }
}

type Drawn = readonly [Packet, MessageStyle]

/** A lesson may hide retransmissions, but the one that makes up for a loss or a restart is drawn like its original. */
function repairStyle(
  { trace }: Lesson,
  packet: Packet,
  earlier: readonly Drawn[],
): MessageStyle | undefined {
  const arrival = packet.arrivals.find(({ lost }) => !lost)
  if (!packet.isRetransmission || packet.isReply || !arrival) return undefined
  // A gateway that floods sends equal copies, but each to another neighbour.
  const isCopy = ([{ type, from, arrivals }]: Drawn): boolean =>
    type === packet.type &&
    from === packet.from &&
    arrivals.some(({ to }) => packet.arrivals.some((own) => hostOf(own.to) === hostOf(to)))
  const hostOf = (entity: EntityId): EntityId => trace.within(entity, EntityType.host)
  const [copy, style] = earlier.findLast(isCopy) ?? []
  // A lesson that draws a kind of message undashed sends it anew each time.
  if (!copy || !style || style.dashed === false) return undefined
  const isLost = earlier.some(
    ([{ sent, arrivals }]) =>
      sent >= copy.sent && arrivals[0] && arrivals.every(({ lost }) => lost),
  )
  const receiver = hostOf(arrival.to)
  const isForgotten = indexesOf(trace, 'reboot').some(
    (at) => copy.sent < at && at < arrival.at && trace.entity(at) === receiver,
  )
  return isLost || isForgotten ? { ...style, dashed: true } : undefined
}

const REFUSALS: readonly Packet['code'][] = ['no', 'refused', 'aborted']

/** A refusal has the colour of a failure in every lesson, so that it never looks like a successful reply. */
export function toneOfPacket({
  type,
  code,
  isReply,
  isMulticast,
}: Packet): NonNullable<MessageStyle['tone']> {
  if (type === 'NACK' || (isReply && REFUSALS.includes(code))) return 'loss'
  return isReply ? 'reply' : isMulticast ? 'group' : 'request'
}

const arrowStyle = (packet: Packet, style: MessageStyle): MessageStyle => ({
  tone: toneOfPacket(packet),
  dashed: packet.isRetransmission,
  isReply: packet.isReply,
  ...style,
})

/** A hidden copy looks like the last one that is drawn. */
function hiddenMessage(packet: Packet, drawn: readonly Drawn[]): DraftItem {
  const [, style = defaultStyle(packet)] =
    drawn.findLast(([{ type, from }]) => type === packet.type && from === packet.from) ?? []
  const { sent, from, arrivals, isRetransmission: dashed } = packet
  return messageOf(sent, from, arrivals, { ...arrowStyle(packet, style), dashed })
}

/** Frames that are further apart than a disk access are no single transfer. */
const TRANSFER_GAP_NS = 20e6

/**
 * The data of a request follows it, and the data of a reply precedes it. `data` holds the exchange's hidden frames.
 * A request's data is fetched once it has been `taken`, so its time in the receiver's queue is no pause.
 */
function outerFrameOf(
  { trace }: Lesson,
  packet: Packet,
  data: readonly Packet[],
  taken: RecordIndex | undefined,
): Pick<MessageStyle, 'outerFrame'> {
  const { type, from, sent, arrivals, isRetransmission } = packet
  const [arrival, ...others] = arrivals
  if (isRetransmission || !arrival || arrival.lost || others.length > 0) return {}
  const frames = data.flatMap((frame) => {
    const at = frame.arrivals.find(({ to, lost }) => to === arrival.to && !lost)?.at
    return frame.from === from && at !== undefined ? { sent: frame.sent, at } : []
  })
  const outerFrame =
    type === 'SEND'
      ? frames.findLast((frame) => frame.sent > sent)
      : type === 'REPLY' && frames.find((frame) => frame.sent < sent)
  if (!outerFrame) return {}
  const isFetched =
    type === 'SEND' && taken !== undefined && sent < taken && taken < outerFrame.sent
  const start = isFetched ? taken : sent
  const [first, last] = [Math.min(start, outerFrame.sent), Math.max(start, outerFrame.sent)]
  const times = [start, ...frames.map((frame) => frame.sent)]
    .filter((at) => first <= at && at <= last)
    .map((at) => trace.time(at))
    .sort((a, b) => a - b)
  const pauses = times.some((time, i) => time - (times[i - 1] ?? time) >= TRANSFER_GAP_NS)
  return pauses ? {} : { outerFrame }
}

/** A description hides the routine of its own lesson. What a script sends is its author's subject. */
const isScripted = ({ program, type, isRetransmission }: Packet): boolean =>
  program === 'script' && (type === 'SEND' || type === 'REPLY') && !isRetransmission

/** Returns the frames and exchanges that are shown. */
function addMessages(lesson: Lesson, draft: Draft): Set<EntityId> {
  const shown = new Set<EntityId>()
  const drawn = new Map<EntityId, Drawn[]>()
  const styles = lesson.packets.map((packet) =>
    draft.rules
      .map((rule) => rule(packet))
      .find((style) => style !== undefined && (style !== null || !isScripted(packet))),
  )
  const hiddenData = new Map<EntityId, Packet[]>()
  for (const [i, packet] of lesson.packets.entries())
    if (styles[i] === null && packet.type === 'DATA') pushTo(hiddenData, packet.exchange, packet)
  const takes = new Map(
    lesson.recentRecords('received').map(({ entity, index }) => [entity, index]),
  )
  for (const [i, packet] of lesson.packets.entries()) {
    const ruled = styles[i]
    const named =
      ruled === null
        ? (repairStyle(lesson, packet, drawn.get(packet.exchange) ?? []) ?? null)
        : ruled
    // The user must be able to see a loss, even of a housekeeping message.
    if (named === null && !packet.arrivals.some(({ at, lost }) => lost && isInjected(lesson, at)))
      continue
    shown.add(packet.entity).add(packet.exchange)
    const { arrivals = packet.arrivals, ...style } = styleOf(named ?? defaultStyle(packet))
    if (packet.exchange !== NONE) pushTo(drawn, packet.exchange, [packet, style])
    const data = hiddenData.get(packet.exchange) ?? []
    lesson.message(packet.sent, packet.from, arrivals, {
      ...arrowStyle(packet, style),
      ...outerFrameOf(lesson, packet, data, takes.get(packet.exchange)),
    })
  }
  for (const packet of lesson.packets) {
    const others = shown.has(packet.entity) ? undefined : drawn.get(packet.exchange)
    if (others) draft.hiddenMessages.set(packet.sent, () => hiddenMessage(packet, others))
  }
  return shown
}

export function isInjected({ trace }: Lesson, record: number): boolean {
  return (
    trace.kind(record) === Kind.lost && trace.field(record, 'lost', 'reason') === 'intervention'
  )
}

function addGroups(lesson: Lesson, draft: Draft): void {
  const { trace } = lesson
  const changes = new Map<EntityId, LessonRecord<'joined' | 'left'>[]>()
  for (const record of lesson.records('joined', 'left')) pushTo(changes, record.entity, record)
  const groupsOn = new Map<EntityId, Set<string>>()
  const rows: { record: LessonRecord; host: EntityId; isMember: boolean }[] = []
  for (const [group, records] of changes) {
    const processes = new Set<EntityId>()
    const membership = records.map((record) => {
      if (record.type === 'joined') processes.add(record.member)
      else processes.delete(record.member)
      const hosts = [...processes].map((process) => trace.within(process, EntityType.host))
      const host = trace.within(record.member, EntityType.host)
      rows.push({ record, host, isMember: hosts.includes(host) })
      return { at: record.index, hosts }
    })
    draft.groups.push({
      label: `Group ${groupName(trace, group)}`,
      members: records.map(({ member }) => member),
      membership,
    })
  }
  // Outlines cannot overlap, so with several groups each card also lists its own.
  if (changes.size < 2) return
  for (const { record, host, isMember } of rows.sort((a, b) => a.record.index - b.record.index)) {
    const names = groupsOn.get(host) ?? new Set()
    groupsOn.set(host, names)
    names[isMember ? 'add' : 'delete'](groupName(trace, record.entity))
    lesson.row(
      record,
      host,
      'Groups',
      [...names].map((text) => ({ text, tone: 'group' })),
    )
  }
}

/** A description that omits the kernels' groups knows which ones matter, unless the scenario has scripts of its own. */
function declareOtherGroups(lesson: Lesson, { processGroups, omitted, sections }: Draft): void {
  // With a shell, the standing groups of servers would only hide the jobs.
  if (sections.length > 0 || indexesOf(lesson.trace, 'commandBegun').length > 0) return
  const declared = new Set(processGroups.map(({ entity }) => entity))
  const isInternal = omitted.has('groups') && !lesson.setup.scripts
  for (const group of foundingsOf(lesson))
    if (!declared.has(group.entity)) lesson.processGroup({ ...group, isInternal })
}

/** A machine with a single process shows that process's state. */
function addStates(lesson: Lesson): void {
  const only = new Map(
    lesson.setup.hosts
      .filter(({ processes }) => processes.length === 1)
      .map((host) => [host.name, host.processes[0]]),
  )
  if (only.size === 0) return
  for (const record of lesson.records('change:state')) {
    if (only.get(record.host) !== record.name.split('#')[0]) continue
    const [text, tone] = processStatus(record.after)
    lesson.status(record, record.entity, text, tone)
  }
}

/** A small run without a description gives local senders and receivers their own lanes. */
export function splitLocalLanes(lesson: Lesson): void {
  const local = lesson.packets.filter(({ entity, exchange }) => entity === exchange)
  const processes = new Set(
    local.flatMap(({ from, arrivals }) => [from, ...arrivals.map(({ to }) => to)]),
  )
  if (processes.size + lesson.setup.hosts.length > 8) return
  for (const process of processes) lesson.node(process)
}

/** A description that omits the variables of its own programs knows nothing of a script's, unless it has drawn them. */
function addVariables(lesson: Lesson, { omitted, rows }: Draft): void {
  const scripts = new Set(omitted.has('script variables') ? [] : lesson.processes('script'))
  if (omitted.has('variables') && scripts.size === 0) return
  const drawn = new Set(rows.map(({ at }) => at))
  for (const record of lesson.records('change:value', 'change:text')) {
    const isOfScript = scripts.has(lesson.trace.parentOf(record.entity))
    if (!omitted.has('variables') || (isOfScript && !drawn.has(record.index)))
      lesson.row(record, record.entity, record.name, [String(record.after)])
  }
}

export function addDefaults(lesson: Lesson, draft: Draft): void {
  const { omitted } = draft
  const shown = addMessages(lesson, draft)
  if (!lesson.setup.protocol)
    lesson.work((work) =>
      addSharedReasons(lesson, work, (packet) => styleOf(defaultStyle(packet)).label),
    )
  for (const record of lesson.recentRecords('received'))
    lesson.taken(record, record.entity, record.receiver)
  if (omitted.has('housekeeping')) lesson.work((work) => markHousekeeping(lesson, work))
  if (!omitted.has('groups')) addGroups(lesson, draft)
  declareOtherGroups(lesson, draft)
  if (!omitted.has('states') && draft.statuses.length === 0) addStates(lesson)
  addVariables(lesson, draft)
  if (!omitted.has('timeouts')) addTimeouts(lesson, shown)
  if (!omitted.has('duplicates'))
    for (const record of lesson.records('duplicate'))
      if (shown.has(record.entity)) lesson.mark(record, record.receiver, 'duplicate', 'muted')
  for (const record of lesson.records('slow'))
    lesson.mark(record, record.entity, `speed ${record.percent}%`, 'timer')
  for (const record of lesson.records('diskLost'))
    lesson.mark(record, record.entity, 'disk fails', 'loss')
}

/** A move belongs to the client's exchange, but its timer runs on the machine that sends the data. */
function addTimeouts(lesson: Lesson, shown: ReadonlySet<EntityId>): void {
  const { trace } = lesson
  const senders = new Map(lesson.packets.map(({ entity, from }) => [entity, from]))
  const hostOf = (entity: EntityId): EntityId => trace.within(entity, EntityType.host)
  const setterOf = (cause: RecordIndex): EntityId | undefined => {
    if (cause === NONE) return undefined
    const record = trace.read(cause)
    if (record.type === 'packetIn') return record.receiver
    if (record.entity === NONE) return undefined
    if (trace.typeOf(record.entity) === EntityType.processor) return record.entity
    const isSent = record.type === 'transmitOpen' || record.type === 'frameQueued'
    return isSent ? senders.get(trace.within(record.entity, EntityType.frame)) : undefined
  }
  for (const record of lesson.records('timerEnd')) {
    const exchange = trace.within(record.entity, EntityType.exchange)
    if (record.outcome !== 'fired' || exchange === NONE || !shown.has(exchange)) continue
    const isOwn = trace.parentOf(record.entity) === exchange
    const setter = setterOf(trace.cause(record.span))
    if (setter !== undefined && (!isOwn || hostOf(setter) !== hostOf(exchange)))
      lesson.mark(record, setter, 'timeout', 'timer')
    else if (isOwn) lesson.mark(record, exchange, 'timeout', 'timer')
  }
}

export function partitionsOf(lesson: Lesson): Partition[] {
  return [...cutsOf(lesson), ...isolationsOf(lesson)]
}

function isolationsOf(lesson: Lesson): Partition[] {
  const repairs = lesson.records('isolationEnded')
  return lesson.records('isolated').flatMap((record) => {
    const repair = repairs.find(({ index }) => index > record.index)
    lesson.event(record, isolationWords(record.machines).replaceAll('**', ''))
    if (repair) lesson.event(repair, 'The partition heals.')
    const isolated = machinesIn(record.machines).map((name) => lesson.trace.find(name))
    return networksOf(lesson.setup)
      .filter(
        ({ attachments }) =>
          new Set(attachments.map(({ host }) => isolated.includes(host))).size > 1,
      )
      .map(({ entity: network }) => ({
        network,
        at: record.index,
        end: repair?.index ?? NONE,
        metre: Number.NaN,
        isolated,
      }))
  })
}

function cutsOf(lesson: Lesson): Partition[] {
  const repairs = lesson.records('cableHealed')
  return lesson.records('cableCut').map((partition) => {
    const repair = repairs.find(
      ({ index, entity, metre, micrometres }) =>
        entity === partition.entity &&
        index > partition.index &&
        metre === partition.metre &&
        micrometres === partition.micrometres,
    )
    const { networks } = lesson.setup
    const name = capital(drawnNetworkName(lesson.trace, lesson.setup, partition.entity))
    lesson.event(partition, networks ? `${name} is cut.` : 'The network is partitioned.')
    if (repair) lesson.event(repair, networks ? `${name} is repaired.` : 'The partition heals.')
    return {
      network: partition.entity,
      at: partition.index,
      end: repair?.index ?? NONE,
      metre: partition.metre + partition.micrometres / 1e6,
    }
  })
}
