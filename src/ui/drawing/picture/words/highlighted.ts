/** What a step's highlights outline, each with the machine, lane or row to which it belongs. */
import type { Item } from '../../../../analysis/lesson/model.ts'
import type { Drawn } from '../drawn.ts'
import { type Box, boxAround, centreOf, overlap, type Sketch } from '../sketch.ts'
import { type Block, named } from './blocks.ts'

interface Label {
  readonly full: string
  readonly box: Box
}

/** Whether the centre of `inner` lies in `box`. */
const holds = (box: Box, inner: Box): boolean => overlap(box, boxAround(centreOf(inner), 1, 1))

const ownedBy = ({ type, node }: Item): string =>
  `${type === 'message' ? 'from' : 'on'} ${node.name}`

function itemsOf(drawn: Drawn): readonly Item[] {
  if (drawn.type === 'diagram') return drawn.slots.map(({ item }) => item)
  if (drawn.type === 'flights') return drawn.flights.map(({ item }) => item)
  if (drawn.type === 'events') return drawn.messages.flatMap(({ live }) => live?.item ?? [])
  if (drawn.type === 'graph') return drawn.edges.flatMap(({ live }) => live?.item ?? [])
  if (drawn.type === 'timeline') return drawn.whole?.drawn.flatMap(itemsOf) ?? []
  return drawn.type === 'arrow' ? [drawn.item] : []
}

function rowNamesOf(drawn: Drawn): readonly (string | undefined)[] {
  if (drawn.type === 'timeline') return drawn.rows.map(({ name }) => name)
  return 'rows' in drawn ? drawn.rows.map(({ label }) => label) : []
}

/** Such as `on S1`, `from A` or `in the row “disk”`. */
function ownerOf(box: Box, text: string, sketch: Sketch, labels: readonly Label[]): string {
  const { drawn, targets, laneEvents, lanes } = sketch
  const [, y] = centreOf(box)
  const target = targets.findLast(
    (each) =>
      each.record !== undefined && !each.bar && holds(each.box, box) && holds(box, each.box),
  )
  const items = drawn
    .flatMap(itemsOf)
    .filter((each) => (each.repeats ?? [each]).some(({ at }) => at === target?.record))
  // A bar and a message can begin with one record.
  const item = items.find(({ label }) => label === target?.label) ?? items[0]
  if (item) return ownedBy(item)
  const machine = drawn
    .filter((each) => each.type === 'machine')
    .find(({ things, crowd }) => !crowd && things.some((thing) => holds(thing.box, box)))
  if (machine) return `on ${machine.name}`
  const event = laneEvents.find((each) => holds(box, each.box))
  if (event) return `on ${event.lane}`
  const isMark = drawn.some(
    (each) => each.type === 'space-time' && each.marks.some(({ label }) => label === text),
  )
  const [nearest] = lanes.toSorted((a, b) => Math.abs(a.y - y) - Math.abs(b.y - y))
  if (isMark && nearest) return `at ${nearest.name}`
  const rowNames = drawn.flatMap(rowNamesOf)
  // A mark's label stands beside its row.
  const owners = new Set(
    targets.flatMap(({ bar, label }) => (bar && label === text ? bar.owner : [])),
  )
  const row =
    targets.find((each) => each.bar && Math.abs(centreOf(each.box)[1] - y) < 1)?.bar?.owner ??
    (owners.size === 1 ? [...owners][0] : undefined) ??
    labels.find(
      (label) => rowNames.includes(label.full) && holds({ ...box, x: 0, width: box.x }, label.box),
    )?.full
  return row && row !== text ? `in the row “${row}”` : ''
}

export function highlightedWords(sketch: Sketch, labels: readonly Label[]): Block[] {
  const machines = sketch.targets.filter(({ type }) => type === 'machine')
  const texts = sketch.highlights.flatMap(({ box }) => {
    // An outline around machines stands for them, and not for all that is written on them.
    const within = machines.filter(
      (each) =>
        holds(box, each.box) &&
        each.box.height <= box.height + 1 &&
        each.box.width <= box.width + 1,
    )
    if (sketch.isStage && within.length > 0) return within.map(({ label }) => label)
    const text = labels.flatMap((label) => (holds(box, label.box) ? label.full : [])).join(' ')
    const owner = ownerOf(box, text, sketch, labels)
    return text ? `“${text}” ${owner}`.trim() : []
  })
  return named('Highlighted', [...new Set(texts)], '; ')
}
