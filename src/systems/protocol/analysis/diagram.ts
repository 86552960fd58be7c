/** Draws a protocol's run. A handler is atomic, so all that it changes is shown from the instant at which it begins. */

import type {
  Arrival,
  Chip,
  EntityId,
  Figure,
  Lesson,
  RecordIndex,
  Tone,
} from '../../../analysis/api.ts'
import { chipText, chipTone, literal, NONE, parseLabel, pushTo } from '../../../analysis/api.ts'
import { countBelow } from '../../../base/search.ts'
import { isByHand, isCallHandler } from '../../../simulation/trace/calls.ts'
import { describeFaults } from './faults.ts'

interface CardRow {
  readonly label: string
  readonly durable: boolean
  readonly chips: readonly Chip[]
}

interface Bar {
  readonly at: RecordIndex
  readonly chip: Chip
  /** A former label, by which stored steps still find it. */
  readonly former: Chip | undefined
}

type BeginOf = (record: RecordIndex) => RecordIndex

export function describeLesson(lesson: Lesson): void {
  const { trace, setup } = lesson
  const begins = lesson
    .records(
      'handlerRan',
      'crash',
      'lost',
      'isolated',
      'isolationEnded',
      'linkChanged',
      'clockDrifted',
      'clockJumped',
    )
    .map(({ index }) => index)
  const beginOf: BeginOf = (record) => {
    const begin = begins[countBelow(begins, record) - 1]
    return begin !== undefined && trace.time(begin) === trace.time(record) ? begin : record
  }
  lesson.omit('variables', 'states')
  const order = setup.protocol?.lanes ?? []
  for (const [i, { name }] of setup.hosts.entries())
    lesson.node(name, {
      lane: true,
      order: order.includes(name) ? order.indexOf(name) - order.length : i,
    })
  describeMessages(lesson)
  describeCards(lesson, beginOf)
  describeStageStates(lesson)
  describeFigures(lesson, beginOf)
  describeFaults(lesson)
  for (const record of lesson.records('nodeMarked'))
    lesson.mark(record, record.entity, record.label, record.tone as Tone)
  for (const { index, host, handler, message } of lesson.records('handlerRan'))
    if (isCallHandler(handler)) lesson.event(index, `${host} is asked for ${literal(handler)}.`)
    else if (message < 0 && handler !== 'start')
      lesson.event(index, `The timer “${handler.slice(3)}” of ${host} fires.`)
}

function describeMessages(lesson: Lesson): void {
  const { trace } = lesson
  const styles = new Map(lesson.records('messageDrawn').map((record) => [record.entity, record]))
  const arrivals = new Map<EntityId, Arrival<EntityId>[]>()
  for (const { index: at, entity: to, message, host, handler } of lesson.records('handlerRan')) {
    if (message < 0) continue
    pushTo(arrivals, message, { to, at })
    const label = styles.get(message)?.label || handler.slice(3).toUpperCase()
    // Only the last arrival of a multicast would otherwise be a stop.
    lesson.event(at, `${host} receives ${label} from ${trace.nameOf(trace.parentOf(message))}.`)
  }
  for (const { index: at, entity, receiver: to, reason } of lesson.records('lost')) {
    const lost = { cut: 'cut off', powerOff: 'host down' }[reason as string] ?? 'lost'
    pushTo(arrivals, entity, { to, at, lost })
  }
  // Without a fault that keeps a message on its way for long, the end of the run merely cuts it short.
  const keeping = isByHand(lesson.setup.parameters ?? {})
    ? ['hold', 'delay', 'pause', 'stall']
    : ['hold']
  const isHeld = lesson.records('intervention').some(({ action }) => keeping.includes(action))
  const addressed = new Map(
    (isHeld ? lesson.records('messageAddressed') : []).map((each) => [
      each.entity,
      each.receivers.split(',').filter(Boolean),
    ]),
  )
  for (const { index, entity, host, message } of lesson.records('messageSent')) {
    const { label = message, tone = 'request' } = styles.get(entity) ?? {}
    const its = arrivals.get(entity) ?? []
    const underWayTo = (addressed.get(entity) ?? []).filter(
      (name) => name !== host && its.every(({ to }) => trace.nameOf(to) !== name),
    )
    if (its[0] || underWayTo[0])
      lesson.message(index, host, its, { ...parseLabel(label), tone: tone as Tone, underWayTo })
    lesson.topic(index, message)
  }
}

function describeCards(lesson: Lesson, beginOf: BeginOf): void {
  const shown = new Map<string, string>()
  const bars = new Map<EntityId, Bar>()
  const endBar = (host: EntityId, end: RecordIndex): void => {
    const bar = bars.get(host)
    const tone = typeof bar?.chip === 'object' ? chipTone(bar.chip) : 'strong'
    const alias = bar?.former ? { alias: chipText(bar.former) } : {}
    if (bar) lesson.span(bar.at, end, host, chipText(bar.chip), { tone, ...alias })
    bars.delete(host)
  }
  let boots = 0
  for (const record of lesson.records('cardDrawn', 'crash')) {
    const { entity, index } = record
    if (record.type === 'crash') {
      for (const key of shown.keys()) if (key.startsWith(`${entity} `)) shown.delete(key)
      endBar(entity, index)
      continue
    }
    const at = boots++ < lesson.setup.hosts.length ? 0 : beginOf(index)
    for (const { label, durable, chips } of JSON.parse(record.rows) as CardRow[]) {
      if (shown.get(`${entity} ${label}`) === JSON.stringify(chips)) continue
      shown.set(`${entity} ${label}`, JSON.stringify(chips))
      const [chip = '', former] = chips
      if (label === 'status') lesson.status(at, entity, chipText(chip), chipTone(chip))
      else if (label === 'offered_operations') lesson.offered(at, entity, chips.map(chipText))
      else if (label !== 'bar')
        lesson.row(at, entity, label.replaceAll('__', ' '), chips, { durable })
      else {
        // Ending after the handler's first record keeps the bar open until the message that ends it arrives.
        endBar(entity, chipText(chip) === '' ? index : at)
        if (chipText(chip) !== '') bars.set(entity, { at: beginOf(index), chip, former })
      }
    }
  }
  for (const host of [...bars.keys()]) endBar(host, NONE)
}

function describeStageStates(lesson: Lesson): void {
  // Most handlers leave their node's rows as they were.
  const parsed = new Map<string, CardRow[]>()
  for (const [i, { at, machine, rows }] of (lesson.trace.notes?.stageStates ?? []).entries()) {
    // As on the cards, the state after the first boot holds from the start.
    const from = i < lesson.setup.hosts.length && lesson.trace.time(at) === 0 ? 0 : at
    if (!parsed.has(rows)) parsed.set(rows, JSON.parse(rows))
    for (const { label, durable, chips } of parsed.get(rows) ?? [])
      lesson.row(from, machine, label.replaceAll('__', ' '), chips, { durable, stageOnly: true })
  }
}

function describeFigures(lesson: Lesson, beginOf: BeginOf): void {
  const versions = new Map<string, { index: RecordIndex; data: string; parsed?: Figure }[]>()
  for (const { index, figure, data } of lesson.records('figureDrawn'))
    pushTo(versions, figure, { index: versions.has(figure) ? beginOf(index) : -1, data })
  for (const [name, all] of versions)
    lesson.figure(name, ({ past }) => {
      const version = past(all, 1)[0] as (typeof all)[number]
      version.parsed ??= JSON.parse(version.data) as Figure
      return version.parsed
    })
}
