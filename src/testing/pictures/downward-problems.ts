/** What a downward figure must be like. It reads the places and the records of what is drawn, and imports no drawing code. */

import { NONE } from '../../simulation/trace/record.ts'

const TYPE = 14
/** An arrowhead ends at the edge of its lane's bar. */
const BAR_EDGE = 6

export const columnsIn = ({ drawn }) => drawn.find(({ type }) => type === 'columns')

const keyOf = ({ type, at, node }) => `${type} at ${at} on ${node.name}`
const unfolded = (items) => items.flatMap((item) => item.repeats ?? item)

/** The Timeline gives groups and transactions rows that are no items, so only the machines' items are compared there. */
function itemsToTheRight(sketches) {
  return sketches
    .flatMap(({ drawn }) => drawn)
    .flatMap((each) => {
      if (each.type === 'diagram') return each.slots.map(({ source }) => source)
      if (each.type !== 'timeline') return []
      const { model, prefix } = each.moment
      return model.unfolded.all.filter(({ at, node }) => at < prefix && !node.isTrack)
    })
}

function differentItems({ story, layout }, sketches) {
  const isSession = sketches.some(({ drawn }) => drawn.some(({ type }) => type === 'timeline'))
  const own = [...layout.rays, ...layout.labels].flatMap(({ item }) => item ?? [])
  const down = new Set(unfolded(own.filter(({ node }) => !isSession || !node.isTrack)).map(keyOf))
  // Downwards, a rule across the lanes stands for the mark of a final heal.
  const heals = story.moment.model.partitions.map(({ end }) => end)
  const right = new Set(
    unfolded(itemsToTheRight(sketches))
      .filter(({ type, at }) => type !== 'mark' || !heals.includes(at))
      .map(keyOf),
  )
  return [
    ...[...right.difference(down)].map((key) => `the ${key} is missing`),
    ...[...down.difference(right)].map((key) => `the ${key} is drawn only downwards`),
  ]
}

/** Each thing that happens on a lane, with its record and its height. */
function laneEvents({ rays, labels, bars }) {
  const boxes = labels.filter(({ kind }) => kind === 'mark' || kind === 'bar')
  return [
    ...boxes.map(({ item, box }) => ({ ...item, y: box.y + box.height / 2 })),
    ...bars.flatMap(({ item, bottom }) =>
      bottom === undefined
        ? []
        : { ...item, label: `the end of ${item.label}`, at: item.end, y: bottom, isEnd: true },
    ),
    ...rays.flatMap(({ item, arrival: { to, at, taken, lost, staysOffLane }, path, taking }) => {
      const arrives = { label: `the arrival of ${item.label}`, node: to, at: taken ?? at }
      const isDelivered = at !== NONE && !lost && !staysOffLane
      return [
        { ...item, y: path[0][1] },
        ...(isDelivered ? [{ ...arrives, y: (taking ?? path).at(-1)[1] }] : []),
      ]
    }),
  ]
}

function wrongOrder({ layout, story: { moment } }) {
  const time = (at) => moment.model.trace.time(at)
  const events = laneEvents(layout)
  // A bar's end reaches down to the state that follows it at the same instant.
  const isBefore = (a, b) => (a.isEnd ? time(a.at) < time(b.at) : a.at < b.at)
  return events.flatMap((a) =>
    events
      .filter((b) => a.node === b.node && isBefore(a, b) && a.y > b.y)
      .map((b) => `on ${a.node.name}, ${a.label} stands below ${b.label}`),
  )
}

function wrongArrows({ layout: { rays, columns } }) {
  return rays.flatMap(({ item, arrival, path, taking = [] }) => {
    const points = [...path, ...taking]
    const [from, to] = [item.node, arrival.to].map((node) => columns.xOf(node))
    const reaches = Math.abs(points.at(-1)[0] - to) <= BAR_EDGE
    const isDelivered = arrival.at !== NONE && !arrival.lost && !arrival.staysOffLane
    return [
      path[0][0] !== from && 'does not leave its sender',
      points.some(([, y], i) => i > 0 && y < points[i - 1][1]) && 'runs back in time',
      reaches !== isDelivered && (reaches ? 'looks delivered' : 'does not reach its receiver'),
    ].flatMap((problem) => (problem ? `${item.label} to ${arrival.to.name} ${problem}` : []))
  })
}

const overlap = (a, b) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

const pointsAlong = (path) =>
  path.slice(1).flatMap(([x, y], i) => {
    const [x0, y0] = path[i]
    const steps = Math.ceil(Math.hypot(x - x0, y - y0) / 3)
    return Array.from({ length: steps }, (_, n) => ({
      x: x0 + ((x - x0) * n) / steps,
      y: y0 + ((y - y0) * n) / steps,
      width: 0,
      height: 0,
    }))
  })

function crossedBoxes({ layout: { rays, labels } }) {
  const boxes = labels.filter(({ kind }) => kind === 'mark' || kind === 'bar')
  return rays.flatMap(({ item, path, taking = [] }) => {
    const points = pointsAlong([...path, ...taking])
    return boxes
      .filter(({ box }) => points.some((point) => overlap(point, box)))
      .map(({ lines }) => `${item.label} passes behind “${lines.join(' ')}”`)
  })
}

function illegibleTexts({ shapes, signs, width, height }, { layout }) {
  const texts = shapes.filter(({ type }) => type === 'text')
  const bare = (text) => text.replace(/\s/g, '')
  const cut = layout.labels.filter(
    ({ item, lines }) =>
      item && !item.repeats && !item.stages && bare(lines.join('')) !== bare(item.label),
  )
  return [
    ...cut.map(({ item }) => `“${item.label}” is not written whole`),
    ...texts.flatMap(({ text, full, size, box }, i) =>
      [
        text !== full && 'is cut',
        size !== TYPE && `has type of ${size} px`,
        (box.x < 0 || box.y < 0 || box.x + box.width > width || box.y + box.height > height) &&
          'lies outside the figure',
        texts.slice(0, i).some((other) => overlap(other.box, box)) && 'covers another text',
        signs.some((sign) => overlap(sign, box)) && 'covers the end of an arrow',
      ].flatMap((problem) => (problem ? `“${full}” ${problem}` : [])),
    ),
  ]
}

/** `toTheRight` are the sketches of the same run with time running to the right. */
export function downwardProblems(sketch, toTheRight): string[] {
  const drawn = columnsIn(sketch)
  return [
    ...differentItems(drawn, toTheRight),
    ...wrongOrder(drawn),
    ...wrongArrows(drawn),
    ...crossedBoxes(drawn),
    ...illegibleTexts(sketch, drawn),
  ]
}
