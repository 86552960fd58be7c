/** Finds the messages and marks that only repeat earlier ones in view. They get no room, and the first one's label counts them. */
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { nameOf } from '../../../analysis/lesson/message-fields.ts'
import type { Item } from '../../../analysis/lesson/model.ts'
import { foldRepeats } from '../../../analysis/lesson/repeats.ts'
import { commandOfItem } from '../../../analysis/timeline/room.ts'
import { groupBy } from '../../../base/group-by.ts'
import type { RecordIndex } from '../../../simulation/trace/record.ts'
import type { Moment } from '../../drawing/picture/moment.ts'

/** A request and its one retransmission are both drawn in full. */
const FEWEST_ATTEMPTS = 3

/** Items for which it gives the same text are of one kind. */
type Likeness = (item: Item) => string

const routeOf: Likeness = ({ node, arrivals }) =>
  [node.id, ...arrivals.map(({ to, lost }) => `${to.id} ${lost}`).sort()].join()

/** A retransmission that gets through is not of the same kind as those that were lost. */
const kindOf: Likeness = (item) => `${item.train ?? item.label},${routeOf(item)}`

/** Ever looser: R2's `DATA B2` is like its own `DATA B1`, and then also like R3's `DATA C1`. */
export const LIKENESSES: readonly Likeness[] = [
  kindOf,
  (item) => `${nameOf(item)},${routeOf(item)}`,
  (item) => `${nameOf(item)},${item.arrivals.some(({ lost }) => lost)}`,
]

/** A user's code words its own marks, so only their custom can tell that `deliver A1` and `deliver B1` are alike. */
const verbOfMark = ({ label }: Item): string | undefined => /[a-z]+/.exec(label)?.[0]

/**
 * As a last resort, three or more marks with one verb are only ticks, such as “deliver A1”, “deliver B1” and “deliver
 * C1”. A timeout or a failure is never routine.
 */
function routineMarks(items: readonly Item[]): Item[] {
  const marks = items.filter(
    ({ type, tone }) => type === 'mark' && !['timer', 'loss'].includes(tone),
  )
  const byVerb = groupBy(marks, verbOfMark)
  return [...byVerb.values()].filter(({ length }) => length >= FEWEST_ATTEMPTS).flat()
}

const isAttempt = ({ dashed, tone, arrivals }: Item): boolean =>
  !!dashed || tone === 'timer' || arrivals.some(({ lost }) => lost)

/**
 * Finds the events that need no room of their own. These are the later rounds of the Diagram’s cycles, and further
 * attempts even if they form no cycle, as when three participants ask a crashed coordinator on their own timers.
 * If a SEND is lost five times and then arrives, the second to fifth are repeats. The sixth is news, because it ends
 * otherwise.
 * With a `likeness`, every message that is like an earlier one is a repeat too.
 */
function repeatsWithin(
  { model, show, highlighted }: Moment,
  items: readonly Item[],
  likeness?: Likeness,
): Set<RecordIndex> {
  const laterRounds = foldRepeats(items, { barriers: model.phases }).flatMap(
    ({ at, cycle, repeats = [] }) =>
      repeats.filter((each) => each.at >= (cycle?.rounds[1] ?? at + 1)),
  )
  const kinds = [...groupBy(items, kindOf).values()].filter(
    ({ length }) => length >= FEWEST_ATTEMPTS,
  )
  const attempts = kinds.flatMap((alike) => alike.slice(1))
  const subjects = new Set([
    ...(show.plan?.struck ?? show.history?.entries ?? []),
    ...[...highlighted.values()].flatMap(([first]) => first?.at ?? []),
    ...(show.additions ?? []).flatMap(({ at, tone }) => (tone === 'timer' ? [] : at)),
  ])
  const messages = items.filter(({ type }) => type === 'message')
  const similar = [...(likeness ? groupBy(messages, likeness).values() : [])].flatMap((alike) =>
    alike.slice(1),
  )
  if (likeness === LIKENESSES.at(-1)) similar.push(...routineMarks(items))
  const repeats = new Set<Item>([...laterRounds, ...similar.filter(({ at }) => !subjects.has(at))])
  const records = new Set<RecordIndex | undefined>()
  for (const item of attempts.sort((a, b) => a.at - b.at))
    if (isAttempt(item) || records.has(item.request)) {
      repeats.add(item)
      records.add(item.at)
    }
  // Eight rounds of eleven INVITEs are one series, although each round begins afresh.
  for (const [, ...later] of kinds)
    if (later.filter((item) => repeats.has(item)).length > (later.length * 3) / 4)
      for (const item of later) if (!subjects.has(item.at)) repeats.add(item)
  // One record may be both a repeated timeout and a new message. The LOOKUP that FOUND answers at last is news too.
  const news = new Set(
    messages.filter((item) => !repeats.has(item)).flatMap(({ at, request }) => [at, request]),
  )
  for (const at of show.plan?.struck ?? []) news.add(at)
  return new Set([...repeats].map(({ at }) => at).filter((at) => !news.has(at)))
}

/** In a session, each command is news: the votes of a second commit do not repeat those of the first. */
export function repeatsAmong(
  moment: Moment,
  items: readonly Item[],
  likeness?: Likeness,
): Set<RecordIndex> {
  const { model } = moment
  const commands = groupBy(
    items,
    (item) => chartKindOf(model) === 'summary' && commandOfItem(model, item),
  )
  return new Set([...commands.values()].flatMap((own) => [...repeatsWithin(moment, own, likeness)]))
}

/**
 * The repeats of each new message. A repeat belongs to the latest earlier one that it is most like.
 * If P1 and then P2 ask DECISION?, a further one of P1 counts for P1’s label, although P2’s is later.
 */
export function repeatsOfEach(
  messages: readonly Item[],
  repeats: ReadonlySet<RecordIndex>,
): Map<Item | undefined, Item[]> {
  const latest = LIKENESSES.map((likeness) => ({ likeness, items: new Map<string, Item>() }))
  const originals = new Map<Item, Item | undefined>()
  for (const item of messages)
    if (repeats.has(item.at))
      originals.set(
        item,
        latest.map(({ likeness, items }) => items.get(likeness(item))).find(Boolean),
      )
    else for (const { likeness, items } of latest) items.set(likeness(item), item)
  return groupBy([...originals.keys()], (item) => originals.get(item))
}
