import type { Chip, EntityId, Gantt, Lesson, Now } from '../../../analysis/api.ts'
import { argumentsOf, hostName, isRunByHand, NONE, nowAt, pushTo } from '../../../analysis/api.ts'
import { networkOfFrame } from '../../../simulation/trace/networks.ts'
import { addMaps } from './maps.ts'
import { describeTransfers } from './packet-work.ts'
import { arrivalBefore, describeRoutes } from './routes.ts'

const numberOf = ({ trace }: Lesson, packet: EntityId): string =>
  trace.localName(packet).replace('data', '#')

function addTransmissions(lesson: Lesson): void {
  const { trace } = lesson
  const messages = lesson.records('pupMessage')
  const bars = lesson
    .records('transmitOpen')
    .filter(({ entity }) => trace.localName(trace.parentOf(entity)).startsWith('DATA'))
    .map(({ index, time, entity, sender }) => ({
      index,
      row: trace.nameOf(sender),
      isOnLine: networkOfFrame(trace, lesson.setup, trace.parentOf(entity)).kind === 'line',
      from: time,
      to:
        trace.closeOf(index) === NONE ? Number.POSITIVE_INFINITY : trace.time(trace.closeOf(index)),
      label: numberOf(lesson, trace.parentOf(trace.parentOf(entity))),
      tone: 'request' as const,
    }))
  const chart = (now: Now): Gantt & { title: string } => {
    const from = now.past(messages, 1)[0]?.time ?? 0
    // Every hop of the message has its row from the start, so that two runs can be compared.
    const next = messages[now.past(messages).length]?.time ?? Number.POSITIVE_INFINITY
    const hops = bars.filter((bar) => bar.from >= from && bar.from < next)
    const rows = new Map<string, typeof bars>(hops.map(({ row }) => [row, []]))
    for (const bar of now.past(bars, 200)) if (bar.to >= from) pushTo(rows, bar.row, bar)
    return {
      type: 'gantt',
      title: 'When each machine transmits each packet',
      origin: from,
      from,
      to: now.until,
      rows: [...rows].map(([label, own]) => ({ label, bars: own })),
    }
  }
  lesson.figure('transmissions', chart)
  // The bars of an Ethernet are too short to read.
  const onLines = new Set(bars.filter(({ isOnLine }) => isOnLine).map(({ row }) => row))
  lesson.figure('slow-lines', (now) => {
    const { rows, ...rest } = chart(now)
    return {
      ...rest,
      title: 'When each gateway sends on its slow line',
      rows: rows.filter(({ label }) => onLines.has(label)),
    }
  })
}

/** The header of the latest datagram, as each machine on its path sent it. */
function addHeaders(lesson: Lesson): void {
  const hops = lesson.packets
    .filter(({ type, field }) => type === 'DATA' && field('length') > 0)
    .map((packet) => ({ index: packet.sent, packet }))
  lesson.figure('header', (now) => {
    const recent = now.past(hops, 64).map(({ packet }) => packet)
    const coming = hops
      .filter(({ index }) => index >= now.prefix && lesson.trace.time(index) < now.until)
      .map(({ packet }) => packet)
    const latest = (recent.at(-1) ?? coming[0])?.exchange
    return {
      type: 'table',
      title: 'The datagram’s header on each hop',
      columns: ['Destination', 'Source', 'Hop count', 'Checksum'],
      // The hops that the step is still to play have empty rows, so that no row moves.
      rows: [...recent, ...coming]
        .filter(({ exchange }) => exchange === latest)
        .map(({ from, field, sent }) => ({
          label: `from ${hostName(lesson.trace, from)}`,
          cells:
            sent >= now.prefix
              ? []
              : [
                  ...['destination', 'source'].map(
                    (end) => `net ${field(`${end} network`)}, host ${field(`${end} host`)}`,
                  ),
                  String(field('transport control') >> 4),
                  field('checksum').toString(16).padStart(4, '0'),
                ],
        })),
    }
  })
}

function addPaths(lesson: Lesson): void {
  const { trace } = lesson
  const sent = lesson.records('pupSent')
  const steps = new Map<EntityId, { index: number; chip: Chip }[]>()
  for (const record of lesson.records(
    'pupForwarded',
    'pupDelivered',
    'pupDiscarded',
    'lost',
    'damaged',
    'overrun',
    'frameDropped',
  )) {
    const { type, entity, index } = record
    if (type === 'pupForwarded')
      pushTo(steps, entity, { index, chip: hostName(trace, record.gateway) })
    else if (type === 'pupDelivered')
      pushTo(steps, entity, { index, chip: { text: 'delivered', tone: 'reply' } })
    else if (type === 'pupDiscarded')
      pushTo(steps, entity, { index, chip: { text: record.reason, tone: 'loss' } })
    else if (trace.localName(entity).startsWith('DATA'))
      pushTo(steps, trace.parentOf(entity), { index, chip: { text: 'lost', tone: 'loss' } })
  }
  lesson.figure('paths', (now) => ({
    type: 'table',
    title: 'The path of each packet',
    rows: now.past(sent, 10).map(({ entity }) => ({
      label: `DATA ${numberOf(lesson, entity)}`,
      cells: now.past(steps.get(entity) ?? []).map(({ chip }) => chip),
    })),
  }))
  lesson.defaultFigure('paths')
}

/** Labels are long random numbers, so the first 26 are drawn as letters. */
function lettersOf({ packets }: Lesson): (label: number) => string {
  const setups = packets.filter(({ type }) => type === 'SETUP')
  const labels = [...new Set(setups.map(({ field }) => field('label')))]
  return (label) => 'abcdefghijklmnopqrstuvwxyz'[labels.indexOf(label)] ?? String(label)
}

/** An entry maps the label of the SETUP that made it to the label of the SETUP that it sends on. */
function markEntries(lesson: Lesson): void {
  const letterOf = lettersOf(lesson)
  const setups = lesson.packets.filter(({ type }) => type === 'SETUP')
  const held = new Map<EntityId, number>()
  for (const { index, entity, host, circuits } of lesson.records('circuitEntries')) {
    const isRemoval = circuits < (held.get(entity) ?? 0)
    held.set(entity, circuits)
    if (isRemoval) {
      lesson.row(index, host, 'Entry', circuits > 0 ? [`${circuits} left`] : [], {
        stageOnly: true,
      })
      continue
    }
    const isHere = (where: EntityId): boolean => hostName(lesson.trace, where) === host
    const before = setups.findLast(({ arrivals }) =>
      arrivals.some(({ to, at }) => isHere(to) && at < index),
    )
    const after = setups.find(({ from, sent }) => isHere(from) && sent > index)
    if (!before || !after) continue
    const text = `${letterOf(before.field('label'))} → ${letterOf(after.field('label'))}`
    lesson.mark(index, host, `entry ${text}`, 'strong')
    lesson.row(index, host, 'Entry', [{ text, tone: 'strong' }], { stageOnly: true })
  }
}

export function describeLesson(lesson: Lesson): void {
  const { trace, setup } = lesson
  const sender = Object.values(setup.programs ?? {}).find(({ program }) => program === 'pup-sender')
  const network = Number(sender?.args.toNetwork)
  lesson.work((work) => describeTransfers(lesson, work, network))
  const routeOf = describeRoutes(lesson, network, 'Next')
  addMaps(lesson, network, routeOf)
  // Periodic updates would bury the data: show those that changed the featured route.
  const changes = new Set(
    lesson
      .records('routeChanged')
      .filter((change) => change.network === network)
      .map(({ cause }) => arrivalBefore(lesson, cause)),
  )
  // One that the user has held back may come too late to change anything, and must keep its arrow.
  const faults = new Set(lesson.records('intervention').map(({ index }) => index))
  const isStruck = (frame: EntityId): boolean =>
    trace.recordsOf(frame).some((at) => faults.has(trace.because(at)))
  const letterOf = lettersOf(lesson)
  lesson.nameMessages(({ type, exchange, entity, program, field, from, sent }) => {
    if (!program.startsWith('pup-')) return undefined
    if (type === 'ROUTES') {
      if (!changes.has(entity) && !isStruck(entity)) return null
      const offer = routeOf(hostName(trace, from), nowAt(sent, trace.time(sent)))?.distance ?? '∞'
      return { name: type, note: `(${offer})`, tone: 'group', dashed: false }
    }
    const tone = type === 'RESET' ? 'loss' : type === 'ACCEPT' ? 'reply' : 'request'
    if (type !== 'DATA') return { name: type, tone, dashed: false }
    // Only a datagram has a length field.
    const note = field('length') > 0 ? '' : `, label ${letterOf(field('label'))}`
    return { name: type, value: `${numberOf(lesson, exchange)}`, note, tone, dashed: false }
  })
  for (const process of lesson.processes('pup-receiver'))
    lesson.node(hostName(trace, process), {
      order: setup.hosts.length,
      ...(isRunByHand(lesson) && { lane: true }),
    })
  // With the last gateway next to the receiver, a packet goes down the diagram on either route.
  for (const process of isRunByHand(lesson) ? lesson.processes('pup-gateway') : [])
    if (argumentsOf(lesson, process).network === network)
      lesson.node(hostName(trace, process), { order: setup.hosts.length - 0.5 })
  const counts = new Map<string, number>()
  for (const record of lesson.records('pupSent', 'pupDelivered')) {
    const isSent = record.type === 'pupSent'
    const name = isSent ? record.host : hostName(trace, record.recipient)
    counts.set(name, (counts.get(name) ?? 0) + 1)
    lesson.row(record, name, isSent ? 'Sent' : 'Received', [String(counts.get(name))])
  }
  for (const record of lesson.records('circuitCall'))
    lesson.status(record, record.host, record.state, record.state === 'broken' ? 'loss' : 'plain')
  for (const record of lesson.records('circuitEntries'))
    lesson.status(
      record,
      record.host,
      record.circuits > 0 ? 'circuit entry' : '',
      record.circuits > 0 ? 'strong' : 'plain',
    )
  markEntries(lesson)
  for (const [identity, { program, args }] of Object.entries(setup.programs ?? {})) {
    if (program !== 'pup-sender') continue
    lesson.row(0, identity, 'Network', [String(args.network)], { durable: true })
    lesson.row(0, String(args.receiver), 'Network', [String(args.toNetwork)], { durable: true })
  }
  addHeaders(lesson)
  addTransmissions(lesson)
  addPaths(lesson)
}
