/** Folds scored events into entries, each of which is one sentence. */
import type { RecordIndex } from '../trace/record.ts'
import type { Context } from './context.ts'
import { inOrder, kindOf, nameOf, type PictureEvent, reasonOf } from './events.ts'
import { lastChange } from './novelty.ts'
import type { Scores } from './scores.ts'
import {
  lossSentence,
  missedPredicate,
  namesOf,
  type Predicate,
  predicateOf,
  verbOf,
} from './sentences.ts'

/** A fault, a loss, or what one or several machines do in one go. */
export interface Entry {
  readonly events: readonly PictureEvent[]
  readonly sentence: string
  /** The sentence with its main clause alone. */
  readonly summary: string
  readonly score: number
}

/** The votes of a quorum, the messages of a fan, or their losses. */
type Bundle = PictureEvent[]

const MOST_CLAUSES = 3
/** Each retransmission of a fan has its own timer. */
const RESENT_TOGETHER_NS = 20e6

/** A repeated fault counts from its first time, and a fan from its first message, which may be lost before the last is sent. */
export function endOfEntry({ events }: Entry): RecordIndex {
  if (events[0]?.type === 'fault') return events[0].at
  // The loss of the first attempt comes before the retransmission, although that is lost too.
  const firsts = events.filter(({ type, item }) => type === 'loss' && !item?.dashed)
  if (firsts.length > 0) return Math.max(...firsts.map(({ at }) => at))
  const send = events.find(({ type }) => type === 'send')
  const counted = events.filter(
    (each) => each.type !== 'send' || each.node !== send?.node || each === send,
  )
  return Math.max(...counted.map(({ at }) => at))
}

const lastOf = (bundle: Bundle): PictureEvent => bundle.at(-1) as PictureEvent

/** Of events that repeat each other, only the best is kept. */
function bundlesOf({ graph, run }: Context, scores: Scores): Bundle[] {
  const best = new Map<string, PictureEvent>()
  const quorums = new Map<PictureEvent, PictureEvent>()
  for (const event of [...scores.keys()].sort(inOrder)) {
    const known = best.get(kindOf(event))
    const isBetter =
      known && event.type !== 'loss' && (scores.get(event) ?? 0) > (scores.get(known) ?? 0) + 1
    if (!known || isBetter) best.set(kindOf(event), event)
  }
  const kept = new Set(best.values())
  for (const event of [...kept]) {
    const votes = graph.quorumOf(event)
    const trigger = graph.triggerOf(event)
    for (const vote of votes) quorums.set(vote, trigger ?? vote)
    for (const each of [...votes, trigger]) if (each && scores.has(each)) kept.add(each)
  }
  // Requests that get equal answers are named together, as their answers are.
  const asked = new Map<string, PictureEvent>()
  for (const event of [...kept].filter(({ type }) => type === 'send').sort(inOrder)) {
    const request = graph.triggerOf(event)
    if (request?.type !== 'arrival' || request.item?.node !== event.item?.arrivals[0]?.to) continue
    const key = `${event.node?.id} ${event.label} ${request.label} ${event.item?.dashed}`
    asked.set(key, asked.get(key) ?? request)
    quorums.set(request, asked.get(key) ?? request)
  }
  const bundles = new Map<unknown, Bundle>()
  for (const event of [...kept].sort(inOrder)) {
    const { type, node, item, label } = event
    const trigger = type === 'send' ? graph.triggerOf(event) : undefined
    const last = trigger && quorums.get(trigger)
    // Requests that each wait for the previous reply are no fan, even if all the replies are counted later.
    const isEarly = last && last.at > event.at && item?.arrivals[0]?.to !== trigger?.item?.node
    const head = isEarly ? trigger : (last ?? trigger)
    const name = type === 'send' ? nameOf(label) : label
    const fan = `${type} ${item?.node.id} ${name}${reasonOf(event)} ${item?.dashed} ${type === 'send' && item?.dashed ? Math.round(run.model.trace.time(event.at) / RESENT_TOGETHER_NS) : head?.at}`
    const isFan = type === 'loss' || (type === 'send' && node !== undefined)
    const key = isFan ? fan : (quorums.get(event) ?? event)
    bundles.set(key, [...(bundles.get(key) ?? []), event])
  }
  return [...bundles.values()]
}

/** What a machine does in answer to one trigger is one chain. */
function chainsOf({ graph, faults }: Context, bundles: readonly Bundle[]): Bundle[][] {
  const byTrigger = new Map<unknown, Bundle[]>()
  for (const bundle of bundles) {
    const event = lastOf(bundle)
    const [first = event] = bundle
    const trigger = ['arrival', 'timeout'].includes(event.type) ? event : graph.triggerOf(first)
    // A retransmission answers the loss, and not the message that led to the first attempt.
    const isResent =
      event.item?.dashed &&
      trigger?.type === 'arrival' &&
      faults.some(({ item, at }) => item?.label === event.label && trigger.at < at && at < event.at)
    const isAlone = isResent || ['fault', 'loss', 'note'].includes(event.type)
    const votes = trigger && bundles.find((each) => each.includes(trigger))
    // What follows an early vote of a quorum, and does not answer it, is no effect of that quorum.
    const isEarly =
      event.type === 'send' &&
      votes &&
      lastOf(votes) !== trigger &&
      first.item?.arrivals[0]?.to !== trigger?.item?.node
    const head = isEarly ? event : (votes?.[0] ?? trigger ?? event)
    const key = isAlone ? event : `${head.at} ${event.node?.host}`
    byTrigger.set(key, [...(byTrigger.get(key) ?? []), bundle])
  }
  return [...byTrigger.values()]
}

/** A state such as “waiting”, through which the machine passes in the baseline too. */
export const isUsualState = ({ difference, subject }: Context, event: PictureEvent): boolean =>
  subject === undefined &&
  ['status', 'span', 'row'].includes(event.type) &&
  (event.tone !== 'strong' || event.label === 'running') &&
  event.tone !== 'loss' &&
  !difference.isNewKind(event)

/** Marks with one verb are one clause, which lists them all: “redoes debit, credit and history”. */
function withSeries({ graph }: Context, chain: readonly Bundle[]): Bundle[] {
  const end = Math.max(...chain.flat().map(({ at }) => at))
  const series = new Set<string>()
  return chain.flatMap((bundle): Bundle[] => {
    const [event, verb] = [lastOf(bundle), verbOf(lastOf(bundle))]
    const trigger = verb && graph.triggerOf(event)
    if (!verb || !trigger) return [bundle]
    if (series.has(verb)) return []
    series.add(verb)
    const all = graph.effectsOf(trigger).filter((each) => verbOf(each) === verb && each.at <= end)
    return [all.includes(event) ? [...all.filter((each) => each !== event), event] : bundle]
  })
}

/** A bar, a mark, a status and a variable often say the same, and a routine timer says nothing. */
function clausesOf(context: Context, chain: readonly Bundle[], scores: Scores): Bundle[] {
  const { graph } = context
  const last = (type: PictureEvent['type']): Bundle | undefined =>
    chain.findLast((bundle) => lastOf(bundle).type === type)
  const stemOf = (bundle: Bundle): string => lastOf(bundle).label.toLowerCase().slice(0, 5)
  const scoreOf = (bundle: Bundle): number => scores.get(lastOf(bundle)) ?? 0
  const [write] = chain
    .filter((bundle) => lastOf(bundle).type === 'write')
    // A history is the invariant's bookkeeping, which the picture does not show.
    .filter((bundle) => !lastOf(bundle).label.startsWith('records '))
    .sort((a, b) => scoreOf(b) - scoreOf(a))
  const shown = last('status') ?? last('span')
  const isReason =
    write &&
    chain.every((bundle) => lastOf(bundle).type === 'arrival' || scoreOf(bundle) <= scoreOf(write))
  // What a restart loses says more than the state in which the machine starts.
  const isLoss = shown && write && lastOf(write).label.startsWith('restarts and loses')
  const state = isLoss ? write : (shown ?? (isReason ? write : undefined))
  const marks = chain.filter((bundle) => lastOf(bundle).type === 'mark')
  const telling = chain.filter((bundle) => {
    const event = lastOf(bundle)
    const isSentBefore = chain.some(
      (other) =>
        lastOf(other).at < event.at &&
        lastOf(other).type === 'send' &&
        lastOf(other).label === event.label,
    )
    if (event.type === 'send' && event.item?.dashed && isSentBefore) return false
    // A retransmission is drawn, and implies a timeout that is not.
    const isResent = chain.some((other) => lastOf(other).item?.dashed)
    if (event.type === 'timeout' && !event.item && isResent) return false
    const isBeside = marks[0] || last('send') || last('arrival')
    if (bundle === state && isBeside && isUsualState(context, event)) return false
    if (bundle === state) return !marks.some((mark) => stemOf(mark) === stemOf(bundle))
    if (event.type === 'row')
      return bundle === last('row') && !state && !last('send') && marks.length === 0
    return !['status', 'span', 'write'].includes(event.type) && !graph.isPacing(event)
  })
  const [head = chain[0] as Bundle, ...rest] = telling
  const best = rest.toSorted((a, b) => scoreOf(b) - scoreOf(a)).slice(0, MOST_CLAUSES - 1)
  return [head, ...rest.filter((bundle) => best.includes(bundle))]
}

interface Draft {
  readonly events: PictureEvent[]
  predicates: readonly Predicate[]
  readonly main: Predicate
  score: number
}

function draftOf(context: Context, chain: readonly Bundle[], scores: Scores): Draft {
  const clauses = clausesOf(context, withSeries(context, chain), scores)
  const missed = context.graph.missedBy(lastOf(chain[0] as Bundle))
  // The missing message takes the room of the state.
  const isState = (bundle: Bundle): boolean => ['status', 'span'].includes(lastOf(bundle).type)
  const said = clauses.filter((each) => !missed || clauses.length < MOST_CLAUSES || !isState(each))
  const predicates = said.map((bundle) => predicateOf(bundle, context.run.model))
  const index = said.findLastIndex((bundle) =>
    ['mark', 'status', 'write'].includes(lastOf(bundle).type),
  )
  return {
    events: clauses.flat(),
    main: (predicates[index] ?? predicates.at(-1)) as Predicate,
    predicates: missed ? [missedPredicate(missed), ...predicates] : predicates,
    score: Math.max(...chain.flat().map((event) => scores.get(event) ?? 0)) + clauses.length / 4,
  }
}

function sentenceOf({ events, predicates }: Draft): string {
  const [first] = events as [PictureEvent]
  if (first.type === 'fault' || first.type === 'note') return first.label
  if (first.type === 'loss') return lossSentence(events)
  const nodes = [...new Map(events.toReversed().map(({ node }) => [node?.host, node])).values()]
  const parts = predicates
    .map((predicate) => predicate[Number(nodes.length > 1)] as string)
    .join('\n')
    .replace(/^((reports?) “.*”)\n\2 /m, '$1 and ')
    .split('\n')
  const last = parts.pop()
  const joint = parts.length > 1 || parts[0]?.includes(' and ') ? ', and ' : ' and '
  return `${namesOf(nodes)} ${parts.length > 0 ? `${parts.join(', ')}${joint}` : ''}${last}.`
}

/** Machines that do the same share a sentence, and so do equal messages that one machine misses, unless the fault lies between them. */
function merged(context: Context, drafts: readonly Draft[]): Draft[] {
  const change = lastChange(context)
  const byWords = new Map<unknown, Draft>()
  for (const draft of drafts) {
    const [first] = draft.events as [PictureEvent]
    const { type, label, at } = first
    const losses = `${label} ${reasonOf(first)} ${namesOf(draft.events.map(({ node }) => node))}`
    const words =
      type === 'loss'
        ? losses
        : (type === 'arrival' ? [draft.predicates[0], draft.main] : draft.predicates).join()
    const key = type === 'fault' || type === 'note' ? draft : `${at < change} ${words}`
    const known = byWords.get(key)
    if (!known) byWords.set(key, draft)
    if (!known) continue
    known.events.push(...draft.events)
    known.score = Math.max(known.score, draft.score) + 0.1
    known.predicates = known.predicates.filter(([one]) =>
      draft.predicates.some(([other]) => one === other),
    )
  }
  return [...byWords.values()]
}

export function entriesOf(context: Context, scores: Scores): Entry[] {
  const chains = chainsOf(context, bundlesOf(context, scores))
  return merged(
    context,
    chains.map((chain) => draftOf(context, chain, scores)),
  ).map((draft) => ({
    events: draft.events,
    score: draft.score,
    sentence: sentenceOf(draft),
    summary: sentenceOf({ ...draft, predicates: [draft.main] }),
  }))
}
