/** The sentences that narrate a run's motion. Each quotes the run, and none anticipates it. */
import { groupBy } from '../../trace/group-by.ts'
import type { RecordIndex } from '../../trace/record.ts'
import { countBelow } from '../../trace/search.ts'
import { listed } from '../../trace/words.ts'
import { literal } from '../marks.ts'
import { cached } from '../timeline/track.ts'
import type { Item, LessonModel, LessonNode } from './model.ts'
import { decisionsBehind } from './slice.ts'
import { byRecord } from './sorted.ts'
import { decisionSentence } from './work.ts'

export interface Line {
  /** The record from which it is true. */
  readonly at: RecordIndex
  /** Lines of one kind say the same about other machines or values. */
  readonly kind: string
  /** Of lines that are close together, the one with the lowest rank is told. */
  readonly rank: number
  readonly isReason?: boolean
  /** The name of its message, if that is a heartbeat or the like, which goes on whatever else happens. */
  readonly routine?: string
  /** The last message of a round. A lesser line does not interrupt it. */
  readonly end?: RecordIndex | undefined
  /** The sentence after `prefix` records. A round names only the messages that have been sent. */
  text(prefix: number): string
}

const RANK = { power: 0, decision: 1, loss: 2, round: 3, other: 4, told: 5 }
const MOST_WITH_CRASHES = 5
/** A message belongs to a round that had another among this many before it. */
const ROUND_REACH = 8

/** P2 comes before P10. */
const inOrder = (a: string, b: string): number => a.length - b.length || (a < b ? -1 : 1)

function names(nodes: readonly LessonNode[]): string {
  const all = [...new Set(nodes.map(({ name }) => name))].sort(inOrder)
  return all.length > 4 ? `${all.length} machines` : listed(all)
}

const receiversOf = ({ via = [], arrivals }: Item): LessonNode[] => [
  ...via,
  ...arrivals.map(({ to }) => to),
]

/** Equal messages from one machine to several, or from several to one. */
function roundsOf(messages: readonly Item[]): Item[][] {
  const rounds: Item[][] = []
  for (const [i, item] of messages.entries()) {
    const receivers = receiversOf(item)
    const fits = (other: Item): boolean =>
      other.label === item.label &&
      other.dashed === item.dashed &&
      (other.node === item.node
        ? !receiversOf(other).some((to) => receivers.includes(to))
        : names(receiversOf(other)) === names(receivers))
    const since = messages[i - ROUND_REACH]?.at ?? 0
    const round = rounds
      .slice(-ROUND_REACH)
      .findLast((each) => (each.at(-1)?.at ?? 0) >= since && each.every(fits))
    if (round) round.push(item)
    else rounds.push([item])
  }
  return rounds
}

function roundLine(round: readonly Item[]): Line {
  const { at, label, train, dashed } = round[0] as Item
  const text = (prefix: number): string => {
    const sent = round.filter((item) => item.at < prefix)
    const senders = new Set(sent.map(({ node }) => node))
    const verb = senders.size > 1 ? 'send' : 'sends'
    const to = names(sent.flatMap(receiversOf))
    return `${names([...senders])} ${verb} **${literal(label)}**${to && ` to ${to}`}.`
  }
  return { at, end: round.at(-1)?.at, kind: `${train ?? label} ${dashed}`, rank: RANK.round, text }
}

/** A machine's crash and the messages that do not reach it are of one kind. */
function lossLines({ label, arrivals }: Item): Line[] {
  const lost = arrivals.filter((each) => each.lost && each.lost !== 'ignored').sort(byRecord)
  const text = (prefix: number): string =>
    `**${literal(label)}** does not reach ${names(lost.filter(({ at }) => at < prefix).map(({ to }) => to))}.`
  return lost
    .slice(0, 1)
    .map(({ at, to }) => ({ at, kind: `crash ${to.name}`, rank: RANK.loss, text }))
}

function powerLine({ at, node, power }: Item): Line {
  const text = `${node.name} **${power === 'crash' ? 'crashes' : 'restarts'}**.`
  return { at, kind: `${power} ${node.name}`, rank: RANK.power, text: () => text }
}

/** A protocol's notes name a message by its type, whatever it says: a refusal would read as a vote. */
function eventLines({ sentences, trace, setup, notes }: LessonModel, at: RecordIndex): Line[] {
  const isTold = at < trace.length - 1 && !(setup.protocol && notes.has(at))
  const text = literal(isTold ? (sentences.get(at) ?? '') : '')
  return text ? [{ at, kind: text.replace(/^.*?: /, ''), rank: RANK.other, text: () => text }] : []
}

const typeOf = ({ label }: Item): string => label.toLowerCase().split(/[( ]/)[0] ?? ''

/** The messages that a machine sends again and again, at one interval. */
const routineOf = cached(({ unfolded, trace }: LessonModel): ReadonlySet<RecordIndex> => {
  const sent = unfolded.all.filter(({ type, dashed }) => type === 'message' && !dashed)
  const series = groupBy(
    sent,
    (item) => `${item.node.id} ${item.label} ${names(receiversOf(item))}`,
  )
  const periodic = [...series.values()].filter((items) => {
    const gaps = items.slice(1).map(({ at }, i) => trace.time(at) - trace.time(items[i]?.at ?? at))
    return gaps.length > 1 && gaps.every((gap) => gap > 0 && gap === gaps[0])
  })
  const labels = new Set(periodic.flatMap((items) => items.map(typeOf)))
  return new Set(sent.filter((item) => labels.has(typeOf(item))).map(({ at }) => at))
})

const linesOf = cached((model: LessonModel): Line[] => {
  const items = model.unfolded.all
  const messages = items.filter(({ type }) => type === 'message')
  const hosts = new Set([...model.cards, ...model.lanes].map(({ host }) => host))
  // A step that hides messages hides the decisions behind them too. A protocol's decisions show on its cards.
  const drawn =
    model.hidden?.items && !model.setup.protocol
      ? new Set(items.flatMap(({ at }) => decisionsBehind(model, at)))
      : undefined
  const decisions = model
    .work()
    .decisions.filter((each) => !each.isTiming && (drawn?.has(each) ?? hosts.has(each.host)))
  // The messages that a step names are its subject, even if they are heartbeats.
  const routine = model.hidden?.items ? undefined : routineOf(model.whole ?? model)
  const marked = (line: Line, item?: Item): Line =>
    item && routine?.has(item.at) ? { ...line, routine: typeOf(item) } : line
  return [
    ...decisions.map((each) => ({
      at: each.at,
      kind: each.rule,
      isReason: true,
      rank: each.isShared ? RANK.other : RANK.decision,
      text: () => decisionSentence(model, each),
    })),
    ...roundsOf(messages).map((round) => marked(roundLine(round), round[0])),
    ...messages.flatMap((item) => lossLines(item).map((line) => marked(line, item))),
    ...items.flatMap((item) =>
      item.power ? powerLine(item) : item.type === 'mark' ? eventLines(model, item.at) : [],
    ),
  ].sort(byRecord)
})

/**
 * Divides the events from record `from` until `to` into equal parts, and chooses the best line of each. What has been
 * told once gives way to what has not. From `asked` on no reason is told, because it could answer a question.
 * Routine messages are told only if the text `about` the motion mentions them, or if nothing else happens.
 */
export function narrate(
  model: LessonModel,
  from: number,
  to: number,
  parts: number,
  asked = to,
  about = '',
): Line[] {
  const { events, trace } = model
  const [first, last] = [countBelow(events, from), countBelow(events, to)]
  const partOf = ({ at }: Line): number =>
    Math.floor((parts * (countBelow(events, at) - first)) / (last - first + 1))
  const told = new Set<string>()
  const chosen: Line[] = []
  const interrupts = ({ at, rank }: Line): boolean =>
    rank === RANK.other && at < (chosen.at(-1)?.end ?? 0)
  const rankOf = (line: Line): number =>
    line.rank + (told.has(line.kind) || interrupts(line) ? RANK.told : 0)
  const all = linesOf(model).filter(
    ({ at, isReason }) => from <= at && at < (isReason ? asked : to),
  )
  const own = all.filter(({ routine = '' }) => about.toLowerCase().includes(routine))
  const stated = own.length > 0 ? own : all
  // Until something is sent or decided, the events speak for themselves, unless the step hides some.
  const silent = events.slice(
    first,
    Math.max(first, all[0] ? countBelow(events, all[0].at) - 1 : last),
  )
  for (const part of groupBy(
    [...(model.hidden?.items ? [] : silent).flatMap((at) => eventLines(model, at)), ...stated],
    partOf,
  ).values()) {
    // The way ends on its last decision, which is usually the outcome.
    const tie = part.at(-1) === stated.at(-1) ? RANK.decision : undefined
    const best = part.reduce((a, b) =>
      rankOf(b) < rankOf(a) || (rankOf(b) === tie && rankOf(a) === tie) ? b : a,
    )
    // The motion does not begin in silence, and passes over no crash while there is time for it.
    const opens = ({ at }: Line): boolean =>
      countBelow(events, best.at) > countBelow(events, at) + 1 ||
      trace.time(best.at) - trace.time(at) > (trace.time(to - 1) - trace.time(from)) / 4
    for (const line of part) {
      const isWanted =
        (chosen.length === 0 && opens(line)) ||
        (rankOf(line) === RANK.power && chosen.length < MOST_WITH_CRASHES)
      if ((line !== best && !isWanted) || line.kind === chosen.at(-1)?.kind || interrupts(line))
        continue
      chosen.push(line)
      told.add(line.kind)
    }
  }
  return chosen
}
