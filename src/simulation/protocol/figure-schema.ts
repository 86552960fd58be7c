/** The dicts that a protocol's `@figure` may return. They mirror the figures of analysis/lesson/figure.ts. */
import * as v from 'valibot'
import { TONES } from '../trace/tones.ts'

const ITEMS_MAX = 512
const POINTS_MAX = 4096

const text = v.pipe(
  v.union([v.string(), v.number()]),
  v.transform((value) => String(value).slice(0, 120)),
)
const number = v.pipe(v.number(), v.minValue(-1e15), v.maxValue(1e15))
const count = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(ITEMS_MAX))
const size = v.pipe(count, v.minValue(1))
const tone = v.picklist(TONES)
const flag = v.boolean()
const machine = text
const point = v.strictTuple([number, number])

const list = (item: v.GenericSchema, most = ITEMS_MAX): v.GenericSchema =>
  v.pipe(v.array(item), v.maxLength(most))

/** None stands for an optional entry that is left out. */
function entries(needed: v.ObjectEntries, optional: v.ObjectEntries = {}): v.ObjectEntries {
  const loose = Object.entries(optional).map(([key, schema]) => [
    key,
    v.pipe(
      v.nullish(schema),
      v.transform((value) => value ?? undefined),
    ),
  ])
  return { ...needed, ...Object.fromEntries(loose) }
}
const dict = (needed: v.ObjectEntries, optional?: v.ObjectEntries): v.GenericSchema =>
  v.strictObject(entries(needed, optional))

const tonedChip = v.pipe(
  v.strictTuple([text, tone]),
  v.transform(([label, its]) => ({ text: label, tone: its })),
)
const anyChip = v.union([
  text,
  tonedChip,
  dict({ text }, { tone, id: text, note: text, dashed: flag }),
])
const isToned = (input: unknown): boolean =>
  Array.isArray(input) &&
  input.length === 2 &&
  typeof input[0] === 'string' &&
  TONES.includes(input[1])
/** A union words an issue for each option that fails, which would take most of a figure's time. */
const chip = v.lazy((input) => (isToned(input) ? tonedChip : anyChip))
const marker = dict({ at: number, label: text }, { tone })
const markers = list(marker)
const axis = dict({ label: text }, { min: number, max: number, markers })
const range = dict({ from: count, to: count }, { label: text, tone })
/** A dict from `messages()`. */
const delivery = v.object({ id: text, name: text, sender: text, receiver: text, state: text })
const carrier = v.looseObject({ message: delivery })

/** How a message is drawn in the sequence diagram. */
export interface ArrowStyle {
  readonly label: string
  readonly tone: string
}

/** A message can stand for its own arrow. As an arrow's `message`, it supplies what the arrow leaves out. */
function withMessage(arrow: unknown, styles: ReadonlyMap<string, ArrowStyle>): unknown {
  const given = v.is(delivery, arrow) ? { message: arrow } : arrow
  if (!v.is(carrier, given)) return given
  const { id, sender, receiver, state } = given.message
  const fate = { lost: state === 'lost', moving: state === 'in transit' }
  return { from: sender, to: receiver, ...styles.get(String(id)), ...fate, ...given, message: id }
}

/** `styles` has each message's by its id. */
export function withMessages(figure: unknown, styles: ReadonlyMap<string, ArrowStyle>): unknown {
  for (const key of ['edges', 'messages']) {
    const arrows: unknown = Object(figure)[key]
    if (Array.isArray(arrows))
      return { ...Object(figure), [key]: arrows.map((arrow) => withMessage(arrow, styles)) }
  }
  return figure
}

const fates = { lost: flag, cut: flag, moving: flag }
const edge = dict(
  { from: text, to: text },
  { label: text, tone, undirected: flag, ...fates, bend: number, message: text },
)
const span = { from: number, to: number }
const part = dict({ value: number }, { label: text, text, tone })
const bar = dict({ ...span, label: text }, { tone })
const curve = dict(
  { label: text, points: list(point, POINTS_MAX) },
  { tone, stepped: flag, dots: flag },
)
const cut = dict(
  { label: text, at: list(v.nullable(number)) },
  { shade: v.picklist(['before', 'after']), tone },
)
const rowsOf = (content: v.ObjectEntries): v.GenericSchema =>
  list(dict({ label: text, ...content }, { machine }))
const envelope = (depth: number): v.GenericSchema =>
  dict({ text }, { note: text, tone, ...(depth > 0 && { fields: list(envelope(depth - 1)) }) })

const FIGURES: Readonly<Record<string, readonly [v.ObjectEntries, v.ObjectEntries?]>> = {
  table: [{ rows: rowsOf({ cells: list(chip) }) }, { columns: list(text) }],
  grid: [{ columns: size, cells: list(chip) }, { legend: list(chip) }],
  bars: [
    { unit: text, rows: rowsOf({ parts: list(part) }) },
    { max: number, legend: flag, markers },
  ],
  gantt: [
    { ...span, rows: rowsOf({ bars: list(bar) }) },
    { origin: number, markers, rowHeight: size },
  ],
  plot: [{ x: axis, y: axis, series: list(curve) }],
  graph: [
    {
      nodes: list(
        dict({ id: text }, { label: text, note: text, tone, at: point, who: list(text), machine }),
      ),
      edges: list(edge),
    },
    {
      layout: v.picklist(['down', 'right', 'ring', 'torus']),
      columns: size,
      outlines: list(dict({ label: text, members: list(text) })),
      captions: list(dict({ at: point, text }, { tone })),
    },
  ],
  events: [
    {
      ...span,
      lanes: list(text),
      events: list(
        dict(
          { id: text, lane: text, at: number },
          { text, label: text, tone, vector: list(number) },
        ),
      ),
      messages: list(edge),
    },
    { cuts: list(cut), notes: list(chip), selectable: flag, steady: flag },
  ],
  ring: [
    {
      size: v.pipe(number, v.minValue(1)),
      nodes: list(dict({ id: text, at: number }, { label: text, tone, machine })),
    },
    {
      keys: list(dict({ at: number, text }, { tone })),
      arcs: list(dict(span, { tone })),
      edges: list(edge),
      notes: list(chip),
    },
  ],
  slots: [
    {
      rows: list(
        dict(
          { cells: list(v.nullable(chip)) },
          {
            label: text,
            outlines: list(range),
            captions: list(range),
            pointers: markers,
            cursor: marker,
            machine,
          },
        ),
      ),
    },
    { columns: list(text), wrap: size, frame: range, legend: text, steady: flag },
  ],
  sets: [
    {
      members: list(dict({ label: text }, { text, tone, machine })),
      sets: list(dict({ label: text, members: list(text) }, { tone })),
    },
  ],
  message: [{ fields: list(envelope(3)) }, { stacked: flag }],
}

const BY_TYPE = new Map(
  Object.entries(FIGURES).map(([type, [needed, optional]]) => [
    type,
    v.strictObject({ ...entries(needed, { ...optional, title: text }), type: v.literal(type) }),
  ]),
)
const anyFigure = v.variant('type', [...BY_TYPE.values()])

export const figureSchema = v.lazy((input) => BY_TYPE.get(Object(input).type) ?? anyFigure)
