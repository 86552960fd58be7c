/** A run's injected faults as events of its picture. */

import { fateOf, passesSignals } from '../analysis/lesson/cable.ts'
import { withDiagramNames } from '../analysis/lesson/diagram-names.ts'
import { parseLabel } from '../analysis/lesson/message-fields.ts'
import type { Item, LessonModel } from '../analysis/lesson/model.ts'
import { indexesOf, injectedIn } from '../analysis/lesson/records.ts'
import { sentMessage } from '../analysis/protocol/code-trace.ts'
import { handlerAt } from '../analysis/protocol/handlers.ts'
import { type Copies, copyPhrases, unsentBy } from '../analysis/protocol/unsent-copies.ts'
import {
  actWords,
  driftWords,
  holdWords,
  joinWithAnd,
  jumpWords,
  linkWords,
  targetEntity,
  targetName,
  timerWords,
} from '../analysis/wording/describe-intervention.ts'
import { literal } from '../analysis/wording/marks.ts'
import { capital } from '../analysis/wording/names.ts'
import { length } from '../analysis/wording/numbers.ts'
import { NS_PER_US } from '../base/time-units.ts'
import { EntityType } from '../simulation/trace/entities.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import { type Intervention, interventionName, isTyped } from '../simulation/trace/run-inputs.ts'
import type { PictureEvent } from './events.ts'
import type { ExplainedRun } from './explanation.ts'
import { messageName, messageSubject, namesOf } from './sentences.ts'

export interface Fault extends PictureEvent {
  readonly type: 'fault'
  readonly intervention: Intervention
  /** The intervention's own record. `at` is where the picture shows it: a fault on a message waits for that message. */
  readonly record: RecordIndex
  /** The records at which the diagram may show it. Its number goes beside the first that is drawn. */
  readonly drawn: readonly RecordIndex[]
  /** Whether the baseline lacks it. */
  readonly isChange: boolean
}

type WithInputs = Pick<ExplainedRun, 'inputs'>

export function addedTo(baseline: WithInputs | null | undefined, run: WithInputs): Intervention[] {
  // The user may repeat one of the baseline's faults exactly.
  const known = (baseline?.inputs.interventions ?? []).map(interventionName)
  return run.inputs.interventions.filter((each) => {
    const index = known.indexOf(interventionName(each))
    if (index >= 0) known.splice(index, 1)
    return index < 0
  })
}

type Effect = Pick<Fault, 'at' | 'label' | 'drawn' | 'node' | 'item'>

/** The arrow, and those of its arrivals that belong to the struck frame. One arrow may summarise several frames. */
function struckMessage(
  model: LessonModel,
  what: Intervention,
  record: RecordIndex,
): [Item, Item['arrivals']] | undefined {
  const { trace, unfolded } = model
  const struck = indexesOf(trace, 'lost').find((each) => trace.because(each) === record)
  const frame = struck === undefined ? targetEntity(trace, what) : trace.entity(struck)
  if (frame === NONE) return undefined
  const packet = model.packets().find(({ entity, isMulticast }) => entity === frame && !isMulticast)
  const ownOf = ({ arrivals }: Item): Item['arrivals'] =>
    arrivals.filter(({ at }) => packet?.arrivals.some((each) => each.at === at))
  const messages = unfolded.all.filter(({ type }) => type === 'message')
  const item =
    messages.find(
      ({ entity }) => entity !== NONE && trace.within(entity, EntityType.frame) === frame,
    ) ?? messages.find((each) => ownOf(each).length > 0)
  if (!item) return undefined
  const own = ownOf(item)
  return [item, own.length > 0 ? own : item.arrivals]
}

function onMessage(model: LessonModel, what: Intervention, record: RecordIndex): Effect | null {
  const fate = {
    lose: 'is lost',
    corrupt: 'is corrupted',
    duplicate: 'is duplicated',
    delay: `is delayed by ${length((what.amount ?? 1000) * NS_PER_US)}`,
    hold: `is held back ${holdWords(what.amount)}`,
  }[what.action as string]
  const [item, arrivals = []] = (fate && struckMessage(model, what, record)) || []
  if (!item) return null
  const receiver = what.target.split('@')[1]
  const struck = arrivals.filter(
    ({ to }) => receiver === undefined || model.trace.nameOf(to.host) === receiver,
  )
  const own = struck.filter((arrival) => fateOf(model, item, arrival) !== 'cut off')
  const loss = struck.findLast(({ lost }) => lost)
  const nodes = [...struck.map(({ to }) => to), ...((!receiver && item.underWayTo) || [])]
  const names = receiver && !struck[0] ? receiver : nodes[0] && namesOf(nodes)
  const to = names ? ` to ${names}` : ''
  return {
    at: Math.max(record, loss?.at ?? item.at),
    label: `${messageSubject(item)} from ${item.node.name}${to} ${fate}.`,
    drawn: [...(own[0] ? own : struck).map(({ at }) => at).reverse(), item.at],
    node: item.node,
    item,
  }
}

function onMachine(model: LessonModel, what: Intervention, record: RecordIndex): Effect | null {
  const { trace, cards, lanes, unfolded } = model
  const host = trace.find(what.target)
  const node = [...cards, ...lanes].find((each) => each.host === host)
  const effect = (kind: 'crash' | 'reboot' | 'nodePaused'): RecordIndex | undefined =>
    indexesOf(trace, kind).find(
      (each) => each > record && trace.entity(each) === host && trace.time(each) === what.time,
    )
  const [reboot, pause] = [effect('reboot'), effect('nodePaused')]
  const next = effect('crash')
  // A crash that follows this restart at the same instant belongs to another entry.
  const crash = what.action === 'reboot' && (next ?? NONE) > (reboot ?? NONE) ? undefined : next
  const at = what.action === 'reboot' ? (reboot ?? crash) : (crash ?? pause)
  if (!node || at === undefined) return null
  const verb =
    what.action === 'pause'
      ? `pauses for ${length((what.amount ?? 1000) * NS_PER_US)}`
      : what.action !== 'reboot'
        ? 'crashes'
        : crash !== undefined && crash > record
          ? 'crashes and restarts'
          : 'restarts'
  const name = cards.find(({ id }) => id === what.target)?.name ?? what.target
  const item = unfolded.all.find((each) => each.at === at && each.node.host === host)
  return { at, label: `${name} ${verb}.`, drawn: [at, crash ?? at], node, item }
}

function onNetwork(model: LessonModel, what: Intervention, record: RecordIndex): Effect | null {
  const { trace, partitions, cards, unfolded } = model
  const isOwn = (each: RecordIndex): boolean =>
    each !== NONE && each > record && trace.time(each) === what.time
  if (what.action === 'heal') {
    const healed = partitions.find(({ end }) => isOwn(end))
    if (!healed) return null
    const sides = cards.filter(({ name }) => what.target.split('-').includes(name))
    const node = cards.find(({ host }) => healed.isolated?.includes(host)) ?? sides[0] ?? cards[0]
    const isLink = !healed.isolated && model.setup.networks
    const label = (isLink && model.sentences.get(healed.end)) || 'The partition heals.'
    return { at: healed.end, label, drawn: [], node }
  }
  const partition = partitions.find(({ at }) => isOwn(at))
  if (!partition) return null
  const { at, end, metre, isolated } = partition
  const item = unfolded.all.find(({ arrivals }) =>
    arrivals.some((each) => each.lost === 'cut off' && each.at > at && each.at < end),
  )
  const drawn = item?.arrivals.filter(({ lost }) => lost).map((each) => each.at) ?? []
  if (!isolated && model.setup.networks)
    return {
      at,
      label: model.sentences.get(at) ?? 'A network is cut.',
      drawn,
      node: item?.node ?? cards[0],
    }
  const beyond = cards.filter((card) => isolated?.includes(card.host) ?? card.metre >= metre)
  const others = cards.filter((card) => !beyond.includes(card))
  const side = isolated || beyond.length <= others.length ? beyond : others
  const hidden = isolated?.filter((host) => !side.some((card) => card.host === host)) ?? []
  const names =
    joinWithAnd([...side.map(({ name }) => name), ...hidden.map((host) => trace.nameOf(host))]) ||
    'a part of the cable'
  return {
    at,
    label: passesSignals(model, partition)
      ? `A partition blocks the frames to and from ${names}.`
      : `A partition cuts off ${names}.`,
    drawn,
    node: side[0] ?? (isolated ? undefined : cards[0]),
  }
}

/** Describes the crash that has waited for a disk's next write. */
function onWrite(model: LessonModel, what: Intervention, record: RecordIndex): Effect | null {
  const { trace } = model
  const at = indexesOf(trace, 'crash').find((each) => trace.cause(each) === record)
  if (at === undefined) return null
  const target = trace.nameOf(trace.entity(at))
  const crash = onMachine(model, { ...what, target, time: trace.time(at) }, record)
  return crash && { ...crash, label: crash.label.replace(/\.$/, ' in the middle of a write.') }
}

/** Describes a stall, which pauses a machine inside the handler that is about to send a message. */
function onSender(model: LessonModel, what: Intervention, record: RecordIndex): Effect | null {
  const { trace } = model
  const at = indexesOf(trace, 'nodePaused').find((each) => trace.because(each) === record)
  const node = model.lanes.find(({ host }) => at !== undefined && host === trace.entity(at))
  if (!node || at === undefined) return null
  const item = model.unfolded.all.find(
    (each) => each.type === 'message' && each.entity === trace.entity(trace.cause(at)),
  )
  const sends = item ? messageName(item) : 'a message'
  const pause = length((what.amount ?? 1000) * NS_PER_US)
  const label = `${node.name} pauses for ${pause}, just before it sends ${sends}.`
  return { at, label, drawn: [...(item?.arrivals.map((each) => each.at) ?? []), at], node, item }
}

/** Describes a crash between sends, with the messages of its handler that have left and those that have not. */
function betweenSends(model: LessonModel, what: Intervention, record: RecordIndex): Effect | null {
  const { trace, unfolded } = model
  const at = indexesOf(trace, 'crash').find((each) => trace.cause(each) === record)
  if (at === undefined) return null
  const target = trace.nameOf(trace.entity(at))
  const crash = onMachine(model, { ...what, target, time: trace.time(at) }, at - 1)
  const unsent = unsentBy(trace, record)
  if (!crash || !unsent[0]) return crash
  const sends = handlerAt(trace, unsent[0].at)?.sends ?? []
  const sent = sends.flatMap((send) => {
    const message = sentMessage(trace, trace.entity(send))
    const item = unfolded.all.find((each) => each.at === send)
    return message ? { label: item?.label ?? message.name, receivers: message.receivers } : []
  })
  const named = ({ label }: Copies): string => messageName(parseLabel(label))
  const [left, stopped] = [sent, unsent].map((all) => joinWithAnd(copyPhrases(all, named)))
  const label = left
    ? ` between its sends. It has sent ${left}, but not ${stopped}.`
    : ` before it can send ${stopped}.`
  const drawn = [...crash.drawn, ...sends]
  return { ...crash, label: crash.label.slice(0, -1) + label, drawn }
}

function onLinkOrClock(model: LessonModel, what: Intervention, record: RecordIndex): Effect | null {
  const { action, target, amount = 0 } = what
  const item = model.unfolded.all.find(({ at }) => at === record + 1)
  const label = {
    disconnect: `${capital(linkWords(target))} fails.`,
    reconnect: `${capital(linkWords(target))} is repaired.`,
    drift: `The clock of ${target} runs ${driftWords(amount)}.`,
    jump: `The clock of ${target} jumps ${jumpWords(amount)}.`,
  }[action as string]
  return item && label ? { at: item.at, label, drawn: [item.at], node: item.node, item } : null
}

function onCall(
  { cards, trace }: LessonModel,
  what: Intervention,
  at: RecordIndex,
  isChange: boolean,
): Effect {
  const node = cards.find(({ host }) => host === trace.find(what.target))
  const name = node?.name ?? what.target
  return {
    at,
    label: `${isChange ? `You tell ${name}` : `${name} is told`}: “${literal(what.text ?? '')}”.`,
    drawn: [at],
    node,
  }
}

function onTimer({ cards, trace }: LessonModel, { target }: Intervention, at: RecordIndex): Effect {
  const node = cards.find(({ host }) => host === trace.find(target.split('/')[0] ?? ''))
  return { at, label: `${capital(timerWords(target))} fires early.`, drawn: [at], node }
}

const EFFECTS: Readonly<Record<string, (...given: Parameters<typeof onCall>) => Effect | null>> = {
  ...{ crash: onMachine, halt: onMachine, reboot: onMachine, pause: onMachine, stall: onSender },
  ...{ cut: onNetwork, isolate: onNetwork, heal: onNetwork },
  ...{ disconnect: onLinkOrClock, reconnect: onLinkOrClock },
  ...{ drift: onLinkOrClock, jump: onLinkOrClock },
  interrupt: onWrite,
  'crash-before': betweenSends,
  call: onCall,
  fire: onTimer,
}

/** Any other fault is shown by what it first causes, or else at its machine. */
function inGeneral(
  model: LessonModel,
  what: Intervention,
  record: RecordIndex,
  isUsers: boolean,
): Effect {
  const { trace, cards, unfolded } = model
  const target = targetEntity(trace, what)
  const host = target === NONE ? NONE : trace.within(target, EntityType.host)
  const node = cards.find((card) => card.host === host)
  const words = isTyped(what)
    ? `${what.target} is given the command “${what.text}”`
    : withDiagramNames(model, target, actWords(trace, what, isUsers ? 'you' : 'the scenario'))
  const lane = model.lanes.find(
    ({ id, name }) => id === what.target && name !== id && name !== node?.name,
  )
  const said = lane ? words.replace(targetName(trace, what), lane.name) : words
  const item = unfolded.all.find(({ at }) => at > record && trace.cause(at) === record)
  const at = item?.at ?? record
  return { at, label: `${capital(said, trace).replaceAll('**', '')}.`, drawn: [at], node, item }
}

const countOf = (faults: readonly Intervention[], fault: Intervention): number =>
  faults.filter((each) => interventionName(each) === interventionName(fault)).length

/** The faults that had an effect, in the order in which the picture shows them. */
export function faultsOf(run: ExplainedRun, baseline: ExplainedRun | null | undefined): Fault[] {
  const { model, summary, interventions = run.inputs.interventions } = run
  const { trace } = model
  // The baseline's faults include the document's, since a new value may add one, as `happens=vote-lost` does.
  const known = baseline
    ? (baseline.interventions ?? baseline.inputs.interventions)
    : interventions.slice(0, run.given ?? 0)
  // The user may repeat one of the baseline's faults exactly, and the later of the two is then the user's.
  const isKnown = (fault: Intervention, index: number): boolean =>
    countOf(interventions.slice(0, index + 1), fault) <= countOf(known, fault)
  // A fault that a new value merely moves to another time is still the document's.
  const isMoved = ({ action, target }: Intervention, index: number): boolean =>
    index < (run.given ?? 0) &&
    known.some((each) => each.action === action && each.target === target)
  const faults = injectedIn(trace, interventions).flatMap((injected): Fault[] => {
    const { record, index, intervention } = injected
    // Of equal faults, such as two heals, it is the later ones that have no effect.
    const idle = summary.didNotApply.filter(
      (text) => text === interventionName(intervention),
    ).length
    if (idle > 0 && idle >= countOf(interventions.slice(index), intervention)) return []
    const isChange = !isKnown(intervention, index) && !isMoved(intervention, index)
    // An empty line, such as the one that opens a session, is no command.
    if (isTyped(intervention) && !(isChange && intervention.text)) return []
    const describe = EFFECTS[intervention.action] ?? onMessage
    const effect =
      describe(model, intervention, record, isChange) ??
      inGeneral(model, intervention, record, isChange && index >= (run.given ?? 0))
    return [{ type: 'fault', intervention, record, isChange, ...effect }]
  })
  return faults.sort((a, b) => a.at - b.at)
}

export const hasAddedFaults = (run: WithInputs, baseline: WithInputs | null | undefined): boolean =>
  addedTo(baseline, run).length > 0
