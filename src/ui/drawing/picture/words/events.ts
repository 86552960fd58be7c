/** The events of a stage, a sequence diagram or a Timeline, in the order of their records. A receipt has its own place in it. */
import { sideOf } from '../../../../analysis/lesson/cable.ts'
import { describeItem, outcome } from '../../../../analysis/lesson/events.ts'
import { linesOf } from '../../../../analysis/lesson/listed-events.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { labelAt } from '../../../../analysis/lesson/repeats.ts'
import { count, moment } from '../../../../analysis/wording/numbers.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { countWhile } from '../../../../base/search.ts'
import { joinWithAnd } from '../../../../base/words.ts'
import { NONE, type RecordIndex } from '../../../../simulation/trace/record.ts'
import type { StoryEvent } from '../downward/story.ts'
import type { Drawn, DrawnColumns, DrawnDiagram, DrawnFlights, DrawnTimeline } from '../drawn.ts'
import { textOf } from '../sequence/grid.ts'
import { timesRepeated } from '../sequence/sandbox-events.ts'
import { timeText } from '../sequence/time-axis.ts'
import { ribbonsOf } from '../sequence/transfers.ts'
import { endedWaits } from '../sequence/waits.ts'
import type { Sketch } from '../sketch.ts'
import { type Block, list, named, sentence, withDetails } from './blocks.ts'

type Arrival = Item['arrivals'][number]
type Slot = DrawnDiagram['slots'][number]

interface Line {
  /** Between two records, it is a fraction. */
  readonly at: number
  readonly text: string
  /** The arrivals of one message share a line while nothing else happens between them. */
  readonly receipt?: { readonly item: Item; readonly arrivals: readonly Arrival[] }
}

const NO_PHRASES = new Map()

const subjectOf = ({ label, node }: Item): string => `${label || 'A message'} from ${node.name}`

/** A folded item with the label under which it is drawn. */
const labelled = ({ repeats: _, ...item }: Item, label: string): Item => ({ ...item, label })

function sending(item: Item, label = item.label || 'a message'): Line {
  const arrivals = item.arrivals.map((each) => ({ ...each, at: NONE }))
  return { at: item.at, text: describeItem({ ...item, arrivals, label }, item.at + 1) }
}

/** A message that the network has duplicated has two arrows to one receiver. */
const isCopy = ({ arrivals }: Item, { to, process, sent, at }: Arrival): boolean =>
  arrivals.some(
    (each) => each.to === to && each.process === process && each.sent === sent && each.at < at,
  )

function arrivalLines(item: Item, prefix: number, why: (each: Arrival) => string): Line[] {
  const ofArrival = (each: Arrival): Line[] => [
    {
      at: Math.max(each.at, item.at),
      text: why(each) || (isCopy(item, each) ? 'a second copy' : ''),
      receipt: { item, arrivals: [each] },
    },
    ...(each.taken && each.taken < prefix
      ? [{ at: each.taken, text: `${each.to.name} takes ${subjectOf(item)}.` }]
      : []),
  ]
  return item.arrivals.filter(({ at }) => at < prefix).flatMap(ofArrival)
}

const messageLines = (item: Item, prefix: number): Line[] => [
  sending(item),
  ...arrivalLines(item, prefix, ({ lost }) => lost ?? ''),
]

/** What has not ended at the cursor. */
function openLines(item: Item, prefix: number): string[] {
  const namesOf = (nodes: readonly Arrival['to'][]): string =>
    joinWithAnd([...new Set(nodes.map(({ name }) => name))])
  const receiversOf = (areCopies: boolean): Arrival['to'][] =>
    item.arrivals
      .filter((each) => each.at >= prefix && isCopy(item, each) === areCopies)
      .map(({ to }) => to)
  const receivers = namesOf([...receiversOf(false), ...(item.underWayTo ?? [])])
  const repeated = namesOf(receiversOf(true))
  const waiting = namesOf(
    item.arrivals.filter(({ at, taken = 0 }) => at < prefix && taken >= prefix).map(({ to }) => to),
  )
  return [
    receivers && `${subjectOf(item)} is on its way to ${receivers}.`,
    repeated && `A second copy of ${subjectOf(item)} is on its way to ${repeated}.`,
    waiting && `${subjectOf(item)} waits at ${waiting}.`,
  ].filter(Boolean)
}

/** `time` is given where the picture is to scale. */
function inOrder(lines: readonly Line[], time: (at: RecordIndex) => string): Block[] {
  const merged: Line[] = []
  const timeOf = ({ at }: Line): string => (Number.isInteger(at) ? time(at) : '')
  for (const line of lines.toSorted((a, b) => a.at - b.at)) {
    const last = merged.at(-1)
    const isAlike = last?.text === line.text && timeOf(last) === timeOf(line)
    if (isAlike && last.receipt && last.receipt.item === line.receipt?.item) {
      const arrivals = [...last.receipt.arrivals, ...line.receipt.arrivals]
      merged.splice(-1, 1, { ...last, receipt: { ...last.receipt, arrivals } })
    } else merged.push(line)
  }
  const words = merged.map((line) => {
    const { text, receipt } = line
    const said = receipt
      ? withDetails(
          outcome({ ...receipt.item, ...receipt }, NONE, subjectOf(receipt.item)).slice(0, -1),
          text,
        )
      : text
    return timeOf(line) ? `At ${timeOf(line)}: ${said}` : said
  })
  return list(words, true)
}

/** Which frame of its message an arrow stands for, if it is the edge of a ribbon. */
function frameOf(
  { item, source }: Slot,
  { moment, layout }: DrawnDiagram,
): 'first' | 'last' | undefined {
  const { outerFrame, at } = item
  if (outerFrame && ribbonsOf(layout, moment.prefix).some(({ slot }) => slot.source === source))
    return outerFrame.sent < at ? 'last' : 'first'
  return undefined
}

/** The arrows of a fan leave one point, and so share a sentence, although a kernel sends them one after another. */
function sendingLines(slot: Slot, item: Item, diagram: DrawnDiagram): Line[] {
  const { layout, slots } = diagram
  const isInFan = (each: Slot): boolean =>
    each.group === slot.group && each.x === slot.x && each.item.label === slot.item.label
  const fan = slot.group.type === 'fan' ? slots.filter(isInFan).map((each) => each.item) : []
  if (fan.length > 1) {
    if (fan[0] !== slot.item) return []
    const { at, text } = sending({ ...item, arrivals: fan.flatMap(({ arrivals }) => arrivals) })
    const isInTurn = fan.some((each) => layout.grid.timeOf(each.at) > layout.grid.timeOf(at))
    return [{ at, text: isInTurn ? `${text.slice(0, -1)}, in turn.` : text }]
  }
  const endsRibbon = frameOf(slot, diagram) === 'last'
  return [endsRibbon ? sending(item, `the last frame of ${item.label}`) : sending(item)]
}

/** The edge of each ribbon that is not its arrow. A ribbon has no label until its arrow begins. */
function ribbonLines({ moment: { prefix }, layout }: DrawnDiagram): Line[] {
  return ribbonsOf(layout, prefix).flatMap(({ slot: { item } }): Line[] => {
    const { sent = NONE, at = NONE } = item.outerFrame ?? {}
    const label = (item.at < prefix && item.label) || 'a message'
    if (sent < item.at) return [{ ...sending(item, `the first frame of ${label}`), at: sent }]
    const last = `The last frame of ${label} from ${item.node.name}`
    return at < prefix ? [{ at, text: outcome(item, NONE, last) }] : []
  })
}

function barEndLines(item: Item, { moment: { model, prefix }, slots }: DrawnDiagram): Line[] {
  const { end, node, label, power } = item
  if (end >= prefix) return []
  // The mark of a restart tells that an outage has ended.
  if (power && slots.some((each) => each.item.power === 'reboot' && each.item.at === end)) return []
  // A bar that a crash cuts off has not come to its own end.
  if (model.outages.some(({ host, at }) => host === node.host && at === end))
    return [{ at: end + 0.05, text: `On ${node.name}, the crash cuts off the bar “${label}”.` }]
  return [{ at: end, text: linesOf(item, NO_PHRASES)[1] }]
}

function slotLines(slot: Slot, diagram: DrawnDiagram): Line[] {
  const { item, group, box, rays, isCarried } = slot
  const { at, node, type, power } = item
  const { prefix } = diagram.moment
  const drawn = textOf(slot, diagram.layout.grid, prefix).replace(`${node.name}: `, '')
  if (type === 'message') {
    const why = ({ at }: Arrival): string =>
      rays.find((ray) => ray.at === at || ray.twins?.includes(at))?.lost ??
      (frameOf(slot, diagram) === 'first' ? 'its first frame' : '')
    const message = labelled(item, group.type === 'single' ? drawn : item.label)
    const text = `The arrows that begin here share the label “${drawn}”.`
    return [
      ...(box && drawn !== message.label ? [{ at: at - 0.1, text }] : []),
      ...sendingLines(slot, message, diagram),
      ...arrivalLines(message, prefix, why),
    ]
  }
  const label = box ? drawn : item.label
  const [begins] = linesOf(labelled(item, label), NO_PHRASES)
  const ofBar = isCarried ? `On ${node.name}, “${label}” has begun earlier` : begins.slice(0, -1)
  const start = type === 'span' && !power ? ofBar : `${node.name}: ${label}`
  return [
    { at, text: withDetails(start, item.tone === 'pending' && 'dashed') },
    ...(type === 'span' ? barEndLines(labelled(item, label), diagram) : []),
  ]
}

/** The waits, folded rounds and partitions that lie among a diagram's events. */
function frameLines({ moment, layout, slots }: DrawnDiagram): Line[] {
  const { model, prefix } = moment
  const until = Math.min(prefix, layout.until)
  const waits = endedWaits(layout, moment).map(({ since, text, repeats }) => ({
    at: since + 0.5,
    text: repeats
      ? `Left out here: ${timesRepeated(repeats, prefix)} more of the same kind.`
      : `A wait of ${text} follows.`,
  }))
  const rounds = layout.brackets.flatMap(({ cycle }): Line[] => {
    const own = slots.filter(({ source }) => source.cycle === cycle).map(({ item }) => item)
    const times = countWhile(cycle.rounds, (at) => at < until)
    if (times < 2 || own.length === 0) return []
    const last = Math.max(...own.map(({ at, end }) => (end < prefix ? end : at)))
    return [
      { at: Math.min(...own.map(({ at }) => at)) - 0.25, text: `A bracket begins: × ${times}.` },
      { at: last + 0.25, text: `The bracket ends. Its events have begun ${times} times.` },
    ]
  })
  const first = moment.range?.first ?? 0
  const partitions = (model.setup.networks ? [] : model.partitions)
    .filter(({ at, end }) => at < until && end >= first)
    .flatMap((partition) => {
      const sides = groupBy(
        layout.grid.all.flat().filter(({ isTrack }) => !isTrack),
        (node) => sideOf([partition], node),
      )
      const [one, other] = [...sides.values()].map((side) => side.map(({ name }) => name))
      if (!one || !other) return []
      const text = `A partition separates ${joinWithAnd(one)} from ${joinWithAnd(other)}.`
      const { at, end } = partition
      return [{ at, text }, ...(end < until ? [{ at: end, text: 'The partition heals.' }] : [])]
    })
  return [...waits, ...rounds, ...partitions]
}

export function diagramWords(diagram: DrawnDiagram, all: readonly Drawn[]): Block[] {
  const { moment, layout, slots } = diagram
  const { axis } = layout
  const phases = all.flatMap((each) =>
    each.type === 'phase'
      ? { at: each.phase.at - 0.5, text: `The phase “${each.phase.text}” begins.` }
      : [],
  )
  const lines = [
    ...phases,
    ...frameLines(diagram),
    ...ribbonLines(diagram),
    ...slots.flatMap((slot) => slotLines(slot, diagram)),
  ]
  const time = (at: RecordIndex): string => {
    const elapsed = axis ? moment.model.trace.time(at) - axis.from : -1
    return axis && elapsed >= 0 ? timeText(axis, elapsed) : ''
  }
  return [
    ...inOrder(lines, time),
    ...slots.flatMap(({ item }) => openLines(item, moment.prefix)),
    ...(axis ? [`The cursor is at ${timeText(axis, Math.max(0, moment.time - axis.from))}.`] : []),
  ]
}

function storyLines(event: StoryEvent, until: RecordIndex): Line[] {
  const line = (text: string): Line[] => [{ at: event.at, text }]
  switch (event.type) {
    case 'send':
      return event.arrow.items.flatMap((item) => {
        const [sent, ...arrivals] = messageLines(labelled(item, event.arrow.label), until)
        return [{ ...(sent as Line), at: Math.max(event.at, item.at) }, ...arrivals]
      })
    case 'box':
      return line(
        event.item.type === 'span'
          ? `On ${event.node.name}, “${event.text}” begins.`
          : withDetails(`${event.node.name}: ${event.text}`, event.tone === 'pending' && 'dashed'),
      )
    case 'end of bar':
      return line(`On ${event.bar.node.name}, the bar “${event.text}” ends.`)
    case 'rule':
      return line(`Across all lanes: ${event.text}.`)
    case 'wait':
      return line(`A wait of ${event.text} follows.`)
    case 'round':
      return line(`A frame begins: ${event.text}.`)
    case 'end of round':
      return line('The frame ends.')
    default:
      return []
  }
}

export function columnsWords({ story: { events, until } }: DrawnColumns): Block[] {
  const messages = events.flatMap((event) =>
    event.type === 'send' ? event.arrow.items.map((item) => labelled(item, event.arrow.label)) : [],
  )
  return [
    'Time runs downwards.',
    ...inOrder(
      events.flatMap((event) => storyLines(event, until)),
      () => '',
    ),
    ...messages.flatMap((item) => openLines(item, until)),
  ]
}

/** The messages that lie on a stage. */
export function flightsWords({ flights, prefix }: DrawnFlights): Block[] {
  // The copies of one message that have arrived and that have failed come from different lists, as different objects.
  const messages = new Map(
    flights.map(({ item }) => [[item.at, ...item.arrivals.map(({ to }) => to.id)].join(), item]),
  )
  const items = [...messages.values()].map((item) => labelled(item, labelAt(item, prefix)))
  if (items.length === 0) return []
  const lines = items.flatMap((item) => messageLines(item, prefix))
  return [...inOrder(lines, () => ''), ...items.flatMap((item) => openLines(item, prefix))]
}

export function timelineWords(timeline: DrawnTimeline, sketch: Sketch): Block[] {
  const [{ drawn }, { targets }] = [timeline.whole ?? sketch, sketch]
  const { model, prefix } = timeline.moment
  const hasBegun = ({ at }: Item): boolean => at < Math.max(1, prefix)
  const arrows = new Set(drawn.flatMap((each) => (each.type === 'arrow' ? each.item : [])))
  const items = [...arrows].filter(hasBegun).map((item) => labelled(item, labelAt(item, prefix)))
  const thin = drawn
    .flatMap((each) => (each.type === 'lines' ? each.arrows : []))
    .filter(({ item }) => hasBegun(item) && !arrows.has(item))
  // A bar's, a mark's or a signal's sentence has its own time.
  const bars = targets
    .filter(({ type, path, list }) => (type === 'event' || type === 'message') && !path && !list)
    .map(({ record = 0, description }) => ({ at: record - 0.25, text: description }))
  const messages = items.flatMap((item) => messageLines(item, prefix))
  const rows = timeline.rows.map(({ name }) => name).filter(Boolean)
  return [
    ...(timeline.whole?.drawn ?? []).flatMap((each) =>
      each.type === 'sentence' ? sentence(each.text) : [],
    ),
    ...named('Rows', rows, '; '),
    ...inOrder([...bars, ...messages], (at) => moment(model.trace.time(at))),
    ...items.flatMap((item) => openLines(item, prefix)),
    ...(thin.length > 0 ? [sentence(`Thin lines stand for ${count(thin.length, 'message')}`)] : []),
  ]
}
