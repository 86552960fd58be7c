/** Finds the messages and marks that only repeat earlier ones in view, and draws them as faint lines in a bracket. */
import type { Item } from '../../analysis/lesson/model.ts'
import { foldRepeats } from '../../analysis/lesson/repeats.ts'
import type { Series } from '../../analysis/timeline/axis.ts'
import { groupBy } from '../../base/group-by.ts'
import type { RecordIndex } from '../../trace/record.ts'
import type { Moment } from '../picture/moment.ts'
import { drawBracket } from '../picture/sequence/items.ts'
import { nodesOf } from '../picture/sequence/lanes.ts'
import { timesRepeated } from '../picture/sequence/sandbox-events.ts'
import { boxAround } from '../picture/sketch.ts'
import { textWidth } from '../picture/text.ts'
import { LABEL_HEIGHT, type Plot } from './plot.ts'
import type { Row } from './rows.ts'

/** A request and its one retransmission are both drawn in full. */
const FEWEST_ATTEMPTS = 3
/** In px. */
const PADDING = 7

/** A retransmission that gets through is not of the same kind as those that were lost. */
const kindOf = ({ node, train, label, arrivals }: Item): string =>
  [node.id, train ?? label, ...arrivals.map(({ to, lost }) => `${to.id} ${lost}`).sort()].join()

const isAttempt = ({ dashed, tone, arrivals }: Item): boolean =>
  !!dashed || tone === 'timer' || arrivals.some(({ lost }) => lost)

/**
 * The later rounds of the Diagram's cycles, and further attempts even if they form no cycle: three participants that ask a
 * crashed coordinator each have their own timer.
 */
export function repeatsAmong({ model }: Moment, items: readonly Item[]): Set<RecordIndex> {
  const laterRounds = foldRepeats(items, { barriers: model.phases }).flatMap(
    ({ at, cycle, repeats = [] }) =>
      repeats.filter((each) => each.at >= (cycle?.rounds[1] ?? at + 1)),
  )
  const attempts = [...groupBy(items, kindOf).values()]
    .filter((alike) => alike.length >= FEWEST_ATTEMPTS)
    .flatMap((alike) => alike.slice(1))
  const repeats = new Set<Item>(laterRounds)
  const records = new Set<RecordIndex | undefined>()
  for (const item of attempts.sort((a, b) => a.at - b.at))
    if (isAttempt(item) || records.has(item.request)) {
      repeats.add(item)
      records.add(item.at)
    }
  // One record may be both a repeated timeout and a new message.
  const news = new Set(items.filter((item) => !repeats.has(item)).map(({ at }) => at))
  return new Set([...repeats].map(({ at }) => at).filter((at) => !news.has(at)))
}

/** `later` follow each other among `items`. If one of each of their kinds stands just before them, that is their first round. */
export function seriesOf(
  items: readonly Item[],
  later: readonly Item[],
  repeats: ReadonlySet<RecordIndex>,
): Series {
  const messages = (all: readonly Item[]): Item[] => all.filter(({ type }) => type === 'message')
  const kinds = groupBy(messages(later), kindOf)
  const first = messages(items.slice(0, items.indexOf(later[0] as Item))).slice(-kinds.size)
  const isRound =
    !first.some(({ at }) => repeats.has(at)) &&
    new Set(first.map(kindOf).filter((kind) => kinds.has(kind))).size === kinds.size &&
    new Set([...kinds.values()].map(({ length }) => length)).size === 1
  return { first: isRound ? first : [], later }
}

/** A bracket around a first round counts all rounds, as in the Diagram. Other repeats say how many more there are. */
export function drawSeries(plot: Plot, { first, later }: Series, rows: readonly Row[]): void {
  const { sketch, layers, xOf } = plot
  const all = [...first, ...later]
  const nodes = new Set(all.flatMap(nodesOf))
  const ys = rows.filter(({ node }) => node && nodes.has(node))
  const [top, bottom, second] = [ys[0], ys.at(-1), later[0]]
  if (!top || !bottom || !second) return
  const span = { at: second.at, end: Math.max(...later.map(({ end }) => end)) }
  const countAt = (prefix: number): string =>
    first.length > 0
      ? `× ${1 + timesRepeated(later, prefix)}`
      : `${timesRepeated(later, prefix)} more`
  const width = textWidth(countAt(span.end + 1), LABEL_HEIGHT - 5) + 8
  const [from, to] = [xOf(span.at), xOf(span.end)]
  if (to <= plot.left || from >= plot.right) return
  const gaps = rows
    .filter(({ y }) => top.y < y && y <= bottom.y)
    .map(({ y, height }) => y - height / 2)
  const count = sketch.firstFree(
    [...gaps, bottom.y + bottom.height / 2].map((y) =>
      boxAround([(from + to) / 2, y], width, LABEL_HEIGHT),
    ),
  )
  const [x, y] = [xOf((first[0] ?? second).at) - PADDING, top.y - top.edge - 3]
  const height = bottom.y + bottom.edge + 3 - y
  layers.during(span, (layer, now) => {
    if (first.length > 0)
      drawBracket(layer, { x, y, width: xOf(span.end, now) + PADDING - x, height })
    if (count) layer.label(count, countAt(now.prefix), 'strong')
  })
}
