/** What becomes of each multicast in a group: which members deliver it, and whether in one order. */

import type {
  EntityId,
  Fate,
  Lesson,
  LessonRecord,
  RecordIndex,
  WorkDraft,
} from '../../../analysis/api.ts'
import {
  argumentsOf,
  crashBehind,
  done,
  EntityType,
  failed,
  fewOrCounted,
  groupBy,
  hostName,
  isDeclared,
  isRunByHand,
  NONE,
  waiting,
  wrong,
} from '../../../analysis/api.ts'

type Delivery = LessonRecord<'logged'>
type Conflict = readonly [Delivery, Delivery]

/** One group's part of a run. */
interface Group extends Pick<Lesson, 'records' | 'packets'> {
  readonly lesson: Lesson
  readonly hosts: readonly string[]
  readonly isOrdered: boolean
}

const named = (hosts: readonly string[]): string => fewOrCounted(hosts, 'members')
const REFORMS_LATE = 'the group re-forms only after its timeouts have revealed a failure'
const deliver = (hosts: readonly string[]): string => (hosts.length > 1 ? 'deliver' : 'delivers')

/** Two logs are compared by the messages that both have, so that a loss is not taken for another order. */
function conflictsOf(deliveries: readonly Delivery[]): Map<string, Conflict> {
  const logs = [...groupBy(deliveries, ({ entity }) => entity).values()]
  const common = (log: readonly Delivery[], other: readonly Delivery[]): Delivery[] => {
    const theirs = new Set(other.map(({ message }) => message))
    return log.filter(({ message }) => theirs.delete(message))
  }
  const conflicts = new Map<string, Conflict>()
  for (const one of logs)
    for (const two of logs) {
      const theirs = common(two, one)
      for (const [i, own] of common(one, two).entries()) {
        const other = theirs[i]
        if (other && other.message !== own.message && !conflicts.has(own.message))
          conflicts.set(own.message, [own, other])
      }
    }
  return conflicts
}

interface Reach {
  readonly message: string
  readonly delivered: readonly string[]
  readonly survivors: readonly string[]
  /** The survivors that never deliver it. */
  readonly missing: readonly string[]
  readonly isEverywhere: boolean

  readonly conflict: Conflict | undefined
  /** The later messages that were numbered first, because this one had to be resent. */
  readonly overtakers: readonly string[]
  readonly latecomers: readonly string[]
}

function fateOf(reach: Reach, hasStopped: boolean): Fate {
  const { message, delivered, survivors, missing, isEverywhere, conflict } = reach
  const { overtakers, latecomers } = reach
  if (!isEverywhere && missing.length === survivors.length) {
    const isUnseen = delivered.length === 0
    const result = isUnseen ? 'never delivered' : `delivered only at ${named(delivered)}`
    if (hasStopped)
      return failed(
        `${result}; the group stops`,
        `The group stops, and no survivor delivers ${message}`,
      )
    return failed(
      result,
      isUnseen
        ? `No member delivers ${message}`
        : `${named(delivered)} ${deliver(delivered)} ${message}, but no survivor does`,
    )
  }
  if (missing.length > 0)
    return wrong(
      `missed by ${named(missing)}`,
      `${named(missing)} never ${deliver(missing)} ${message}`,
    )
  if (conflict)
    return wrong(
      'delivered in different orders',
      `The orders differ: ${conflict[0].host} delivers ${message} where ${conflict[1].host} delivers ${conflict[1].message}`,
    )
  const all = `Every ${isEverywhere ? 'member' : 'survivor'} delivers ${message}`
  const later = fewOrCounted(overtakers, 'messages')
  if (overtakers.length > 0)
    return done(
      'delivered in order, but overtaken',
      `${all} in order, but after the later ${later}`,
    )
  const late = `, but ${named(latecomers)} ${deliver(latecomers)} it late`
  return done('delivered in order', `${all} in order${latecomers.length > 0 ? late : ''}`)
}

/** The survivors that deliver a message only after the group has re-formed, if another survivor did so before. */
function latecomersOf(own: readonly Delivery[], reformations: readonly RecordIndex[]): string[] {
  const reformed = reformations.findLast((at) => at < (own.at(-1)?.index ?? 0)) ?? 0
  const late = own.filter(({ index }) => index > reformed)
  return late.length < own.length ? late.map(({ host }) => host).sort() : []
}

/** The group with only the member that each machine has at a record, and neither an earlier nor a restarted one. */
function asAt(group: Group, at: RecordIndex): Group {
  const { lesson, records } = group
  const reboots = lesson.records('reboot')
  const starts = records('processCreated').filter(({ entity }) => isDeclared(lesson, entity))
  const restarts = starts.filter(({ host, index }) =>
    reboots.some((each) => each.host === host && each.index < index),
  )
  if (restarts.length === 0) return group
  const isCurrent = ({ host, index }: LessonRecord): boolean =>
    !restarts.some((each) => each.host === host && each.index < at !== each.index < index)
  return { ...group, records: (...types) => records(...types).filter(isCurrent) }
}

/** Returns where the user asked for each message that was sent. */
function addUnsent(group: Group, work: WorkDraft): Map<string, LessonRecord> {
  const { lesson, records } = group
  const sent = new Map(records('broadcast').map(({ message, index }) => [message, index]))
  const asked = new Map<string, LessonRecord>()
  for (const note of records('note')) {
    const { entity, line, index, host } = note
    if (isDeclared(lesson, entity)) continue
    if ((sent.get(line) ?? 0) > index) {
      asked.set(line, note)
      continue
    }
    const end = asAt(group, index)
      .records('memberStopped', 'processDestroyed')
      .find((each) => each.host === host)
    const fate: Fate = end
      ? failed('not sent', `${host} is no longer a member, and cannot send`)
      : waiting('an earlier multicast')
    work.operation(note, end && Math.max(index, end.index), host, {
      ...fate,
      label: 'send',
      plural: 'multicasts',
      restsOn: [end],
    })
  }
  return asked
}

/** Returns whether every survivor has left the group. */
function addStop({ records }: Group, survivors: readonly string[], work: WorkDraft): boolean {
  const stops = records('memberStopped')
  const last = stops.at(-1)
  if (!last || !survivors.every((each) => stops.some(({ host }) => host === each))) return false
  work.operation(last, last, last.host, {
    label: 'election',
    plural: 'elections',
    ...failed('the group stops', 'The whole group stops'),
    restsOn: stops,
  })
  return true
}

/** The decisions that form each new view or ring. */
function reformationsOf({ records }: Group, work: WorkDraft): readonly RecordIndex[] {
  const rings = work.statedAs('forms a ring')
  if (rings.length > 0) return rings
  return [...groupBy(records('installed'), ({ view }) => view).values()].flatMap(
    ([first]) => first?.index ?? [],
  )
}

/** Only a restart makes the loss of a member’s state matter. */
function addRestarts({ lesson, records }: Group, work: WorkDraft): void {
  for (const death of records('processDestroyed'))
    if (
      death.reason === 'crash' &&
      argumentsOf(lesson, death.entity).rejoins !== 'on' &&
      lesson.records('reboot').some(({ host, index }) => host === death.host && index > death.index)
    )
      work.because(
        crashBehind(lesson, death),
        death.host,
        'leaves the group for good',
        'a restarted member has lost its state and does not rejoin',
      )
}

const storedBy = ({ records }: Group, hosts: readonly string[]): Set<string> =>
  new Set(records('held').flatMap(({ host, message }) => (hosts.includes(host) ? message : [])))

/** How a lost message is recovered: its sender resends it, or the last member to deliver it asks for it. */
function recoveryOf(
  work: WorkDraft,
  start: LessonRecord<'broadcast'>,
  last: Delivery | undefined,
): RecordIndex | undefined {
  const sender = work.model.trace.parentOf(start.entity)
  const resend = work
    .statedBy(sender, start, last)
    .find(({ act }) => act === `resends ${start.message}`)
  return (
    resend ??
    (last && work.statedBy(last.entity, start, last).find(({ rule }) => rule.startsWith('asks')))
  )?.at
}

/** The messages that were sent after a loss, but numbered before the message that it struck. */
function overtakersOf(
  { records }: Group,
  numbers: ReadonlyMap<number, { readonly index: number }>,
  entity: number,
  loss: number | undefined,
): string[] {
  if (loss === undefined) return []
  const numbered = numbers.get(entity)?.index ?? 0
  return records('broadcast')
    .filter((each) => each.index > loss && (numbers.get(each.entity)?.index ?? numbered) < numbered)
    .map((each) => each.message)
}

/** What the members have delivered, and which of them have ended. */
function outcomeOf(group: Group) {
  const { hosts, records, isOrdered } = group
  const deaths = records('processDestroyed').filter(({ reason }) => reason !== 'exit')
  const survivors = hosts.filter((each) => !deaths.some(({ host }) => host === each))
  const logged = records('logged').filter(({ host }) => !isOrdered || survivors.includes(host))
  return {
    deaths,
    survivors,
    stops: records('memberStopped'),
    deliveries: groupBy(records('logged'), ({ message }) => message),
    conflicts: conflictsOf(logged),
    stored: storedBy(group, survivors),
  }
}

/** The members that outlived a message's last delivery, if all of them delivered it. Their later crashes do not undo that. */
function lateCasualties(deaths: readonly LessonRecord[], own: readonly Delivery[]): string[] {
  const last = own.at(-1)?.index ?? NONE
  const hosts = deaths.filter(({ index }) => index > last).map(({ host }) => host)
  return hosts.every((each) => own.some(({ host }) => host === each)) ? hosts : []
}

/** A sequencer's crash may void a number, so only a message's last number explains its fate. */
function assignNumbers(
  { records }: Group,
  asked: ReadonlyMap<string, LessonRecord>,
  work: WorkDraft,
): void {
  const starts = new Map(
    records('broadcast').map(({ entity, message, index }) => [
      entity,
      asked.get(message)?.index ?? index,
    ]),
  )
  const owners = new Map<RecordIndex, RecordIndex>()
  for (const { entity, index } of records('numbered').toReversed()) {
    owners.set(index, starts.get(entity) ?? NONE)
    starts.delete(entity)
  }
  work.reword((each) =>
    each.rule === 'numbers' && owners.has(each.at) ? { ...each, about: owners.get(each.at) } : each,
  )
}

function addMulticasts(group: Group, work: WorkDraft): void {
  const { lesson, hosts, records, isOrdered } = group
  const latest = asAt(group, NONE)
  const outcome = outcomeOf(latest)
  const hasStopped = addStop(latest, outcome.survivors, work)
  const numbers = new Map(records('numbered').map((each) => [each.entity, each]))
  const packets = groupBy(group.packets, ({ exchange }) => exchange)
  const views = records('installed')
  const reformations = reformationsOf(group, work)
  const asked = addUnsent(group, work)
  if (asked.size > 0) assignNumbers(group, asked, work)
  const isOver = lesson.records('runEnd')[0]?.reason === 'quiescent'
  for (const start of records('broadcast')) {
    const { index, entity, message, host: sender } = start
    const { deaths, survivors, stops, deliveries, conflicts, stored } =
      latest === group ? outcome : outcomeOf(asAt(group, index))
    const label = asked.has(message) ? 'send' : `multicast ${message}`
    const head = { label, plural: 'multicasts' }
    const own = deliveries.get(message) ?? []
    const delivered = hosts.filter((each) => own.some(({ host }) => host === each))
    const missing = survivors.filter((each) => !delivered.includes(each))
    if (missing.length > 0 && !isOver) {
      work.operation(index, undefined, entity, {
        ...head,
        ...waiting(named(missing)),
        durable: true,
      })
      continue
    }
    const conflict = conflicts.get(message)
    const isEverywhere = delivered.length === hosts.length
    // A message that died with its sender is lost whatever becomes of the group.
    const isGone = !survivors.includes(sender) && !stored.has(message)
    const sent = packets.get(entity) ?? []
    const losses = sent.flatMap(({ arrivals }) =>
      arrivals.filter(({ lost }) => lost).map(({ at }) => at),
    )
    const overtakers = overtakersOf(group, numbers, entity, losses[0])
    const witnesses = survivors.length > 0 ? survivors : lateCasualties(deaths, own)
    const reach = { message, delivered, missing, isEverywhere, conflict, overtakers }
    const bySurvivors = own.filter(({ host }) => survivors.includes(host))
    const latecomers = latecomersOf(bySurvivors, reformations)
    const fate = fateOf({ ...reach, survivors: witnesses, latecomers }, hasStopped && !isGone)
    const left = stops.filter(({ host }) => !isGone && missing.includes(host))
    const isLost = fate.state === 'failed'
    const dead = deaths.filter(({ host }) => (isLost ? host === sender : !delivered.includes(host)))
    const view =
      isLost && left.length === 0 && !(isGone && own.length === 0)
        ? (views.find((each) => each.index > index) ?? (hasStopped ? stops.at(-1) : undefined))
        : undefined
    const ends = [own.at(-1), view, ...left, ...dead].map((each) => each?.index ?? index)
    const end = Math.max(...ends, missing.length > 0 && !isOrdered ? (losses.at(-1) ?? 0) : 0)
    const unordered = missing.length > 0 ? [index] : (conflict ?? [own.at(-1)])
    const awaited = reformations.filter((at) => at > index && at < end)
    const last = own.at(-1)
    if (last && awaited[0]) work.timing(last, last.host, `delivers ${message} late`, REFORMS_LATE)
    const ordered =
      missing.length > 0
        ? [...left, view, isLost ? own[0] : awaited[0]]
        : [...(awaited.length > 0 ? awaited : [numbers.get(entity)]), own.at(-1)]
    const recovery = losses[0] && recoveryOf(work, start, last)
    const call = work.statedAs('calls for a new ring').findLast((at) => at < (awaited[0] ?? 0))
    const restsOn = [call, ...(isOrdered ? ordered : unordered), ...dead, ...losses, recovery]
    work.operation(asked.get(message) ?? index, end, entity, { ...head, ...fate, restsOn })
  }
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const { trace } = lesson
  for (const members of groupBy(
    lesson.processes('ordered-member', 'token-site'),
    (each) => argumentsOf(lesson, each).group,
  ).values()) {
    const { ordering } = argumentsOf(lesson, members[0] as EntityId)
    const isOwn = (entity: EntityId): boolean =>
      members.includes(trace.within(entity, EntityType.process))
    const group: Group = {
      lesson,
      hosts: [...new Set(members.map((each) => hostName(trace, each)))],
      records: (...types) => lesson.records(...types).filter(({ entity }) => isOwn(entity)),
      packets: lesson.packets.filter(({ exchange }) => isOwn(exchange)),
      isOrdered: ordering !== 'off',
    }
    // In a total order, a multicast's result sums up its deliveries.
    if (group.isOrdered && isRunByHand(lesson))
      work.reword((each) => (each.rule === 'delivers' ? { ...each, isRoutine: true } : each))
    addRestarts(group, work)
    addMulticasts(group, work)
  }
}
