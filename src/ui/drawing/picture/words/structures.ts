/** The figures of boxes and arrows, in words. */
import {
  chipText,
  type Edge,
  EVERYONE,
  type Events,
  type Field,
  type Graph,
  type Layer,
  type Layers,
  type Message,
  type Ring,
  type Sets,
} from '../../../../analysis/lesson/figure.ts'
import { isRefused } from '../figures/edges.ts'
import { hex } from '../figures/message.ts'
import { type Block, joined, list, named, sentence, withDetails } from './blocks.ts'
import { looksAmong } from './looks.ts'

type Names = ReadonlyMap<string, string>

function arrowWords(edges: readonly Edge[], names: Names): Block[] {
  const drawn = edges.filter(({ from, to }) => names.has(from) && names.has(to))
  const look = looksAmong(drawn.map(({ tone }) => tone))
  return list(
    drawn.map((edge) => {
      const { from, to, label, tone, undirected, lost, cut, moving } = edge
      const [start, end] = [names.get(from), names.get(to)]
      const ends = undirected ? `A line joins ${start} and ${end}` : `Arrow from ${start} to ${end}`
      const fate = isRefused(edge)
        ? 'refused'
        : cut
          ? 'cut off'
          : lost
            ? 'lost'
            : moving && 'in transit'
      return withDetails(joined([ends, label], ': '), fate || look(tone))
    }),
  )
}

export function graphWords({ nodes, edges, outlines = [], captions = [] }: Graph): Block[] {
  const shown = nodes.filter(({ hidden }) => !hidden)
  const names = new Map(shown.map(({ id, label = id }) => [id, label]))
  const look = looksAmong(shown.map(({ tone }) => tone))
  return [
    ...list(
      shown.map(({ id, label = id, note, tone, who = [] }) =>
        joined([withDetails(label, look(tone)), note, who.join(', ')], ': '),
      ),
    ),
    ...outlines.flatMap(({ label, members }) =>
      named(
        label,
        members.flatMap((id) => names.get(id) ?? []),
      ),
    ),
    ...arrowWords(edges, names),
    ...captions.filter(({ text }) => text).map(({ text }) => sentence(text)),
  ]
}

type Event = Events['events'][number]

/** An event without a name is called after its message. Unless that gives it a name of its own on its lane, it is counted from the left. */
function eventNames(events: readonly Event[], messages: readonly Edge[]): Names {
  const eventOf = (id: string): Event | undefined => events.find((each) => each.id === id)
  const messageName = ({ id }: Event): string => {
    const edge = messages.find(({ to }) => to === id) ?? messages.find(({ from }) => from === id)
    if (!edge) return ''
    const [act, otherId] = edge.to === id ? ['arrival', edge.from] : ['sending', edge.to]
    const other = eventOf(otherId)
    // The arrows of a fan have one label, and a dot's label names its message.
    const label =
      edge.label ||
      messages.find(({ from, tone, label }) => from === edge.from && tone === edge.tone && label)
        ?.label ||
      (!other?.text && !other?.vector && other?.label)
    return label ? `${act} of ${label}` : ''
  }
  const names = new Map(
    events.map((event) => [event, joined([event.text, event.label], ' ') || messageName(event)]),
  )
  return new Map(
    [...names].map(([event, name]) => {
      const own = events.filter(({ lane }) => lane === event.lane)
      const isUnique = name && own.every((each) => each === event || names.get(each) !== name)
      const counted = withDetails(`event ${own.indexOf(event) + 1}`, name)
      return [event.id, `${isUnique ? name : counted} on ${event.lane}`]
    }),
  )
}

export function eventsWords(figure: Events): Block[] {
  const { lanes, messages, cuts = [], notes = [] } = figure
  const events = figure.events
    .filter(({ lane }) => lanes.includes(lane))
    .toSorted((a, b) => a.at - b.at)
  const names = eventNames(events, messages)
  const hasDots = events.some(({ text }) => !text)
  const look = looksAmong(events.filter(({ text }) => text).map(({ tone }) => tone))
  const cutWords = cuts.flatMap(({ label, at, shade }) => {
    const places = lanes.flatMap((lane, i) => {
      const place = at[i] ?? null
      if (place === null) return []
      const own = events.filter((each) => each.lane === lane)
      const next = own.find((each) => each.at > place)
      const last = own.findLast((each) => each.at <= place)
      if (shade === 'after')
        return next ? `from ${names.get(next.id)} onwards` : `nothing on ${lane}`
      if (shade) return last ? `up to ${names.get(last.id)}` : `nothing on ${lane}`
      return last ? `after ${names.get(last.id)}` : `before any event on ${lane}`
    })
    return named(shade ? `The region “${label}” covers` : `The cut “${label}” passes`, places, '; ')
  })
  const unreached = lanes.map((lane) => [lane, `${lane}, where it has not arrived`] as const)
  return [
    ...named('Lanes', lanes),
    ...list(
      events.map(({ id, text, tone }) =>
        withDetails(names.get(id) ?? '', text && hasDots && 'circled', text && look(tone)),
      ),
      true,
    ),
    ...arrowWords(messages, new Map([...unreached, ...names])),
    ...cutWords,
    ...notes.map(chipText).filter(Boolean).map(sentence),
  ]
}

export function ringWords({ nodes, keys = [], arcs = [], edges = [], notes = [] }: Ring): Block[] {
  const look = looksAmong(nodes.map(({ tone }) => tone))
  const places = [
    ...keys,
    ...nodes.map(({ id, label = id, at, tone }) => ({ at, text: withDetails(label, look(tone)) })),
  ].toSorted((a, b) => a.at - b.at)
  return [
    ...named(
      'Clockwise',
      places.map(({ text }) => text),
    ),
    ...arcs.map(({ from, to }) => `A thick arc runs clockwise from ${from} to ${to}.`),
    ...arrowWords(edges, new Map(nodes.map(({ id, label = id }) => [id, label]))),
    ...notes.map(chipText).filter(Boolean).map(sentence),
  ]
}

export function setsWords({ members, sets }: Sets): Block[] {
  const look = looksAmong(members.map(({ tone }) => tone))
  return [
    ...list(
      members.map(({ label, text, tone }) => withDetails(joined([label, text], ': '), look(tone))),
    ),
    ...sets.map((set) => `${set.label}: ${set.members.join(', ') || 'none'}.`),
  ]
}

export function layersWords(layers: Layers): Block[] {
  const { columns, boundaries = [], dividers = [], arrows = [], cable } = layers
  const boxes = columns.flatMap((column) =>
    column.boxes.flatMap((box) => (box ? { ...box, owner: column.label } : [])),
  )
  const look = looksAmong(boxes.map(({ tone }) => tone))
  const names = boxes.map(({ label, id = label, owner }) => {
    const isShared = boxes.filter((each) => each.label === label).length > 1
    return [id, withDetails(label, isShared && owner)] as const
  })
  const rows = Math.max(0, ...columns.map((column) => column.boxes.length))
  // A wide box belongs to each column that it covers.
  const boxesIn = (column: number): (Layer | null | undefined)[] =>
    Array.from({ length: rows }, (_, row) =>
      columns
        .slice(0, column + 1)
        .map((each) => each.boxes[row])
        .findLast((box, i) => box && i + (box.span ?? 1) > column),
    )
  const lines = columns.map(({ label }, i) => {
    const parts = boxesIn(i).flatMap((box, row) => [
      box
        ? withDetails(
            box.label,
            box.note,
            look(box.tone),
            (box.span ?? 1) > 1 && `${box.span} columns wide`,
          )
        : '',
      ...boundaries
        .filter(
          ({ below, columns: [first, last] = [i, i] }) => below === row && first <= i && i <= last,
        )
        .map((boundary) => joined(['a boundary', boundary.label], ', ')),
    ])
    return `${label ?? `Column ${i + 1}`}, from the top: ${joined(parts, '; ')}`
  })
  return [
    ...list(lines),
    ...dividers.map(({ after, label }) => `A boundary follows column ${after + 1}: ${label}.`),
    ...(cable ? ['A cable joins the lowest boxes.'] : []),
    ...arrowWords(arrows, new Map([...names, [EVERYONE, 'everyone']])),
  ]
}

const fieldWords = ({ text, note, fields, bytes }: Field): string =>
  joined(
    [
      withDetails(text, note, bytes && `bytes ${bytes.map(hex).join(' ')}`),
      fields && `[holding ${fields.map(fieldWords).join('; ')}]`,
    ],
    ' ',
  )

export const messageWords = ({ fields }: Message): Block[] => list(fields.map(fieldWords), true)
