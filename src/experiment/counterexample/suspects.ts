/**
 * Chooses the few handlers of a slice at which a counterexample stops. A faulty line is most likely in one that is
 * near the violation and unusual: it takes a rare path, removes something, or feels a fault.
 *
 * For example, two leaders rest on many votes. Most take the usual branch, so the stop is the one vote that a server
 * grants just after its restart.
 */
import { sentMessage } from '../../analysis/protocol/code-trace.ts'
import type { Write } from '../../analysis/protocol/dependencies.ts'
import {
  type Handler,
  handlerAt,
  handlersOf,
  lastChange,
} from '../../analysis/protocol/handlers.ts'
import { groupBy } from '../../base/group-by.ts'
import { isCallHandler } from '../../trace/calls.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import type { TimerSpan } from '../../trace/timers.ts'
import type { Trace } from '../../trace/trace.ts'
import type { Context } from '../context.ts'
import type { Fault } from '../faults.ts'
import { erasedBy } from './overwritten.ts'
import { type Effect, isWrite, pathOf, readsOf, recordOf, type Slice, unusualIn } from './slice.ts'
import type { Stuck } from './stuck.ts'
import { timerBehind } from './timers.ts'

export interface Suspect {
  readonly handler: Handler
  /** Earlier handlers that share its sentence: the other votes of its quorum, or other nodes that do the same. */
  readonly others: readonly Handler[]
  /** The handler's writes and sends that are in the slice, the most relevant first. */
  readonly effects: readonly Effect[]
  /** A new role or phase in the slice. The sentence always names it, because it says what the step is. */
  readonly role: Write | undefined
  /** The timer that it sets, if that sets the last handler off. */
  readonly timer: TimerSpan | undefined
}

/** Factors of a handler's score, fitted to the known bugs. Each decides a step of at least one of them. */
const TELLS = {
  root: 2.5,
  entitling: 3,
  source: 1.5,
  timer: 0.6,
  newMode: 1.3,
  beforeStuck: 0.55,
  removal: 1.8,
  newPath: 1.25,
  lateMessage: 1.8,
  afterRestart: 1.5,
  send: 0.95,
  sameName: 0.9,
  samePath: 0.75,
  samePathAndNode: 0.5,
}
/** For a write that the invariant read, this many of its own reads count as its sources. */
const SOURCES = 3
/** An effect with less than this share of its handler's best is not named. */
const MINOR = 0.6
/** A removal with less weight is most often a queue at work, and gets no factor. */
const NEAR = 0.6
/** More late messages than this would leave no room for their consequences. */
const MOST_LATE = 3
const MOST_REACTIONS = 4
const LEAST_SCORE = 0.16

const changeOf = ({ verb, place, value }: Write): string => `${verb} ${place} ${value}`

/** A mode is a role, a phase or a flag, which decides how a node behaves from then on. */
const isMode = ({ valueType }: Write): boolean => valueType === 'word' || valueType === 'true'

function tellingOf(effect: Effect, weight: number): number {
  if (!isWrite(effect)) return TELLS.send
  if (effect.verb === 'removes') return weight >= NEAR ? TELLS.removal : 1
  return isMode(effect) ? TELLS.newMode : 1
}

/** Whether a removal only moves an element, as in `self.log.append(self.todo.pop())`. The other write is then named. */
const isMove = (effect: Effect, { writes }: Handler): boolean =>
  isWrite(effect) &&
  effect.verb === 'removes' &&
  writes.some(
    ({ line, variable, verb, place, value }) =>
      line === effect.line &&
      variable !== effect.variable &&
      verb !== 'removes' &&
      `${place} ${value}`.includes(effect.value),
  )

function effectsIn(slice: Slice, handler: Handler): [Effect, number][] {
  return [...handler.writes, ...handler.sends]
    .flatMap((effect): [Effect, number][] => {
      const relevance = slice.get(effect)
      if (!relevance || isMove(effect, handler)) return []
      // A write that only the handler itself reads, such as a tally, matters less than what the handler does with it.
      const share = relevance.reader === handler ? 0.5 : 1
      return [[effect, relevance.weight * tellingOf(effect, relevance.weight) * share]]
    })
    .sort(([, a], [, b]) => b - a)
}

interface Limits {
  readonly until: RecordIndex
  readonly most: number
  readonly last: Handler | undefined
  /** The faults without which the violation does not occur. */
  readonly faults: readonly Fault[]
  readonly stuck: Stuck | undefined
}

type Roots = ReadonlyMap<Write | Handler, number>

/**
 * The factors of the handlers nearest to the violation: those that wrote what the invariant read, their sources, and
 * the one that entitled the last node to act, such as its election. Both sides of a conflict count, even with equal code.
 */
function nearestTo(
  { run: { model } }: Context,
  roots: Roots,
  last: Handler | undefined,
): Map<Handler | undefined, number> {
  const { trace } = model
  const writes = [...roots].flatMap(([root, weight]) =>
    'verb' in root && weight === 1 ? root : [],
  )
  const own = writes.flatMap(({ record }) => handlerAt(trace, record) ?? [])
  const mode = writes
    .filter((write) => last?.writes.includes(write))
    .flatMap((write) => readsOf(model, write))
    .find((write) => isMode(write) && !last?.writes.includes(write))
  const entitling = (mode && handlerAt(trace, mode.record)) ?? []
  const asked = ({ message }: Handler): RecordIndex[] | RecordIndex =>
    sentMessage(trace, message)?.record ?? []
  const entitled = [entitling].flat().flatMap((handler) => [handler.at, asked(handler)].flat())
  const sources = [
    ...writes.flatMap((write) => readsOf(model, write).slice(0, SOURCES).map(recordOf)),
    ...own.flatMap(asked),
  ]
  return new Map([
    ...sources.map((record) => [handlerAt(trace, record), TELLS.source] as const),
    ...entitled.map((record) => [handlerAt(trace, record), TELLS.entitling] as const),
    ...own.map((handler) => [handler, TELLS.root] as const),
  ])
}

function scoresOf(
  context: Context,
  slice: Slice,
  roots: Roots,
  { until, last }: Limits,
): Map<Handler, number> {
  const { run, faults } = context
  const { model } = run
  const all = handlersOf(model.trace).filter(({ at }) => at <= until)
  const alike = groupBy(all, (handler) => `${handler.node} ${pathOf(handler)}`)
  const isUnusual = unusualIn(context)
  const struck = new Set(
    faults.flatMap(({ item, drawn }) => (item?.type === 'message' ? drawn : [])),
  )
  const nearest = nearestTo(context, roots, last)
  // A run that is stuck at its end has failed to recover from its last fault.
  const stuckFrom = last ? 0 : (faults.at(-1)?.at ?? 0)
  const code = context.document.protocol?.split(/\r\n?|\n/) ?? []
  const scores = new Map<Handler, number>()
  for (const handler of all) {
    const effects = effectsIn(slice, handler)
    const weight = Math.max(effects[0]?.[1] ?? 0, roots.get(handler) ?? 0)
    // A restart needs no step of its own, because the fault's sentence says what it loses and does.
    const isRestart = handler.writes.some(({ verb }) => verb === 'loses')
    // The library's client has no line that could be wrong, and the picture draws its operations.
    const isBuiltIn = code[Number.parseInt(handler.lines, 10) - 1]?.startsWith('class ')
    if (weight === 0 || isRestart || (isBuiltIn && last && nearest.get(handler) !== TELLS.root))
      continue
    const times = alike.get(`${handler.node} ${pathOf(handler)}`)?.length ?? 1
    const reads = effects.flatMap(([effect]) => readsOf(model, effect))
    // A repeated handler usually matters less, but in a stuck run the repetition is the symptom.
    const isSymptom = roots.has(handler)
    const factors = [
      nearest.get(handler) ?? (isSymptom ? 1 : 1 / Math.sqrt(Math.sqrt(times))),
      handler.at < stuckFrom ? TELLS.beforeStuck : 1,
      isUnusual(handler) ? TELLS.newPath : 1,
      struck.has(handler.at) ? TELLS.lateMessage : 1,
      reads.some(({ verb }) => verb === 'loses') ? TELLS.afterRestart : 1,
      handler.message === NONE && !isSymptom && !isCallHandler(handler.name) ? TELLS.timer : 1,
    ]
    scores.set(
      handler,
      factors.reduce((product, factor) => product * factor, weight),
    )
  }
  return scores
}

/** The earlier handlers of the votes that a decision has counted: messages of its own kind, from other senders. */
export function quorumOf(
  { run: { model } }: Context,
  handler: Handler,
  effects: readonly Effect[],
): Handler[] {
  const { trace } = model
  if (handler.message === NONE) return []
  const senderOf = ({ message }: Handler): number => trace.parentOf(message)
  const fieldsOf = ({ message }: Handler): unknown => sentMessage(trace, message)?.fields
  const votes = new Map([[senderOf(handler), handler]])
  // A collection that merely grows has decided nothing.
  const counted = effects.flatMap((effect) =>
    readsOf(model, effect).filter(
      ({ variable }) => !isWrite(effect) || variable !== effect.variable,
    ),
  )
  for (const write of counted) {
    const vote = handlerAt(trace, write.record)
    if (vote?.name !== handler.name || vote.host !== handler.host || vote === handler) continue
    const namesSender = `${vote.node} ${write.place} ${write.value}`
      .split(/\W+/)
      .includes(trace.nameOf(senderOf(vote)))
    // Equal requests that are each answered are no votes.
    const isEqualVote = fieldsOf(vote) === fieldsOf(handler) && vote.sends.length === 0
    const isTally =
      (namesSender && (write.verb !== 'sets' || write.place !== write.variable)) || isEqualVote
    if (
      !isTally ||
      write.verb === 'removes' ||
      !handler.writes.some(({ line }) => line === write.line)
    )
      continue
    if (!votes.has(senderOf(vote))) votes.set(senderOf(vote), vote)
  }
  return [...votes.values()].slice(1)
}

/** The handlers of other nodes that get a message from the same source, and do the same with it. */
function peersOf({ run }: Context, handler: Handler, candidates: Iterable<Handler>): Handler[] {
  const { trace } = run.model
  const sourceOf = ({ message }: Handler): Handler | undefined =>
    handlerAt(trace, sentMessage(trace, message)?.record ?? -1)
  const deeds = (each: Handler): string => `${each.lines} ${each.writes.map(changeOf)}`
  const source = sourceOf(handler)
  const alike = [...candidates].filter(
    (each) =>
      source &&
      each.host !== handler.host &&
      deeds(each) === deeds(handler) &&
      sourceOf(each) === source,
  )
  // Peers share the step of the last one, so none may have changed the same variable again by then.
  const lasts = ({ at, host, writes }: Handler, until: RecordIndex): boolean =>
    writes.every(({ variable }) => (lastChange(trace, host, variable, until)?.at ?? at) <= at)
  const peers = alike.filter(({ at }) => lasts(handler, at))
  const end = Math.max(handler.at, ...peers.map(({ at }) => at))
  return peers.filter((each) => lasts(each, end))
}

/** The handlers of messages that a fault has held back or repeated. */
function lateReceivers({ run, faults }: Context, { until }: Limits): Handler[] {
  const records = faults.flatMap(({ item, intervention: { action, target } }) => {
    if (item?.type !== 'message' || action === 'lose') return []
    const receiver = target.split('@')[1]
    const struck = item.arrivals.filter(
      ({ to, lost }) => !lost && (receiver ?? to.name) === to.name,
    )
    return struck.findLast(({ at }) => at <= until)?.at ?? []
  })
  return records.length > MOST_LATE
    ? []
    : records.flatMap((at) => handlerAt(run.model.trace, at) ?? [])
}

/**
 * The handlers at which the run departs from the baseline after the last fault, one for each path. The slice favours
 * the end of a run, and would miss them. Removals differ if their messages or their elements do.
 */
function reactionsTo({ run, baseline, faults }: Context, { until }: Limits): Handler[] {
  const { trace } = run.model
  const fault = faults.findLast(({ at }) => at <= until)
  if (!fault || !baseline) return []
  const deedOf = (its: Trace, handler: Handler): string => {
    const removals = handler.writes.filter(({ verb }) => verb === 'removes')
    const fields = removals.length > 0 && sentMessage(its, handler.message)?.fields
    return `${pathOf(handler)} ${fields} ${removals.map((each) => `${handler.node} ${changeOf(each)}`)}`
  }
  const after = (its: Trace): Handler[] =>
    handlersOf(its).filter(
      ({ at, name, writes }) =>
        its.time(at) >= trace.time(fault.at) && name !== 'start' && writes.length > 0,
    )
  const usual = baseline.model.trace
  const known = new Set(after(usual).map((handler) => deedOf(usual, handler)))
  const news = after(trace).filter((each) => each.at <= until && !known.has(deedOf(trace, each)))
  return [...groupBy(news, pathOf).values()].flatMap(([first]) => first ?? [])
}

/** The handlers of messages whose other copies were all lost. */
function soleReceivers({ run }: Context, { faults }: Limits): Handler[] {
  return faults.flatMap(({ item, intervention }) => {
    const [only, other] = item?.arrivals.filter(({ lost }) => !lost) ?? []
    const isSole = intervention.action === 'lose' && only && !other
    return (isSole && handlerAt(run.model.trace, only.at)) || []
  })
}

/** The handlers whose writes a restart has undone. */
function interrupted({ run: { model } }: Context, { faults, stuck }: Limits): Handler[] {
  return faults
    .flatMap((fault) => handlerAt(model.trace, erasedBy(model.trace, fault)?.record ?? -1) ?? [])
    .filter((handler) => handler.name !== 'start' && (stuck?.involves(handler) ?? true))
    .slice(-MOST_LATE)
}

/** Picks the best handler again and again, and lowers the scores of similar ones. The result is in the run's order. */
export function suspectsOf(
  context: Context,
  slice: Slice,
  roots: Roots,
  limits: Limits,
): Suspect[] {
  const { most, last, stuck } = limits
  const scores = scoresOf(context, slice, roots, limits)
  const late = lateReceivers(context, limits)
  // A safety violation takes only the first reaction, and only if that is in its slice.
  const reactions = reactionsTo(context, limits)
    .filter((handler) => stuck?.involves(handler) ?? true)
    .slice(0, last ? 1 : MOST_REACTIONS)
    .filter((handler) => !last || scores.has(handler))
  const sole = soleReceivers(context, limits).filter((handler) => scores.has(handler))
  for (const handler of [...reactions, ...sole])
    scores.set(handler, Math.max(TELLS.root, scores.get(handler) ?? 0))
  for (const handler of [...late, ...interrupted(context, limits), ...(stuck?.ignoring ?? [])])
    scores.set(handler, TELLS.root * TELLS.entitling)
  const { trace } = context.run.model
  const fired = last && timerBehind(trace, last)
  const setter = fired && handlerAt(trace, fired.from)
  // A timer that renews itself, such as a heartbeat, tells nothing by that.
  if (setter && setter.name !== last?.name)
    scores.set(setter, Math.max(TELLS.source, scores.get(setter) ?? 0))
  if (last) scores.set(last, Number.POSITIVE_INFINITY)
  const nearest = nearestTo(context, roots, last)
  const suspects: Suspect[] = []
  const effectsOf = (handler: Handler): Effect[] => effectsIn(slice, handler).map(([each]) => each)
  const tellingIn = (handler: Handler): Effect[] =>
    effectsIn(slice, handler).flatMap(([each, its], _, [first]) =>
      its >= MINOR * (first?.[1] ?? 0) ? each : [],
    )
  const lineOf = (handler: Handler): unknown => {
    const [effect = handler.at] = effectsOf(handler)
    return isWrite(effect) ? effect.line : handler
  }
  while (suspects.length < most) {
    const [top, score = 0] = [...scores].sort(([, a], [, b]) => b - a)[0] ?? []
    if (!top || score < LEAST_SCORE) break
    // An early vote is told with the decision that counts it.
    const reader = slice.get(effectsOf(top)[0] ?? NONE)?.reader
    const isVote =
      reader && scores.has(reader) && quorumOf(context, reader, effectsOf(reader)).includes(top)
    const best = isVote && !late.includes(top) ? reader : top
    scores.delete(best)
    const votes = quorumOf(context, best, effectsOf(best))
    const alike = votes.length > 0 ? votes : peersOf(context, best, scores.keys())
    const others = late.includes(best) || best === setter ? [] : alike
    const [handler = best, ...earlier] = [best, ...others].sort((a, b) => b.at - a.at)
    for (const each of others) scores.delete(each)
    const role = handler.writes.find((write) => slice.has(write) && write.valueType === 'word')
    const timer = handler === setter ? fired : undefined
    suspects.push({ handler, role, timer, others: earlier.reverse(), effects: tellingIn(handler) })
    // A timer that only sends, such as a heartbeat, is told once.
    if (best.message === NONE && best.writes.length === 0)
      for (const each of scores.keys()) if (pathOf(each) === pathOf(best)) scores.delete(each)
    for (const [each, its] of scores) {
      if (nearest.has(each)) continue
      const isAlike = each.lines === best.lines || lineOf(each) === lineOf(best)
      const again = each.host === best.host ? TELLS.samePathAndNode : TELLS.samePath
      scores.set(each, its * (isAlike ? again : each.name === best.name ? TELLS.sameName : 1))
    }
  }
  return suspects.sort((a, b) => a.handler.at - b.handler.at)
}
