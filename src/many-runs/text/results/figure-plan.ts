/** Says what a scenario's figure is of. The page and the saved figure both draw this. */

import type { FigurePlan, HarmMark, LateCopy } from '../../../analysis/lesson/figure-plan.ts'
import { nameOf } from '../../../analysis/lesson/message-fields.ts'
import type { Item, LessonModel, LessonNode } from '../../../analysis/lesson/model.ts'
import { injectedIn } from '../../../analysis/lesson/records.ts'
import { periodicOf } from '../../../analysis/sandbox/periodic.ts'
import { decidingExchanges } from '../../../analysis/timeline/deciding-exchanges.ts'
import { isOfBusyWork } from '../../../analysis/timeline/detail.ts'
import { targetEntity } from '../../../analysis/wording/describe-intervention.ts'
import { joinWithAnd } from '../../../base/words.ts'
import { runsShell } from '../../../scenario/document/by-hand.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { parseText } from '../../../scenario/text/parse.ts'
import type { ParsedText } from '../../../scenario/text/parsed-text.ts'
import type { ResolvedRun } from '../../../scenario/text/resolved-text.ts'
import { formatIntervention } from '../../../sharing/links/interventions.ts'
import { actsOn } from '../../../simulation/trace/actions.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import type { ActionName } from '../../../simulation/trace/outcomes.ts'
import { type EntityId, NONE } from '../../../simulation/trace/record.ts'
import { type Intervention, isTyped } from '../../../simulation/trace/run-inputs.ts'
import { headingOf } from './heading.ts'
import { type Hiding, hidingIn } from './hiding.ts'
import { targetOf } from './instants.ts'
import { awaitedAmong, requestsAmong } from './needed-messages.ts'
import { endingOf, type FinalPicture, type OtherPicture, type PlannedRun } from './outcome.ts'
import { quotedList } from './phrase-words.ts'
import { earliestNs, plainLinesInSetup, setupEndNs } from './setup-end.ts'
import { undrawnKinds } from './undrawn.ts'

export interface PlanOptions {
  /** A saved figure omits the idle machines, on which nobody can click there. */
  readonly isSaved?: boolean | undefined
  /** It is given for both runs of a comparison. */
  readonly other?: OtherPicture | undefined
}

/** An author who begins with a wait wants to show what the machines do by themselves. */
function firstDrawnNs(parsed: ParsedText, resolved: ResolvedRun): number {
  const waits = ['wait', 'until', undefined].includes(parsed.steps[0]?.act.kind)
  return setupEndNs(parsed, resolved) || (waits ? 0 : earliestNs(resolved, 0))
}

/** A figure begins within the setup if a fault, a violation or its cause lies there. */
function omittedSetup(parsed: ParsedText, resolved: ResolvedRun, fromNs: number): string[] {
  if (!parsed.steps.some(({ isSetup }) => isSetup)) return []
  const plain = plainLinesInSetup(parsed, resolved)
  if (fromNs >= setupEndNs(parsed, resolved))
    return [plain.length > 0 ? `the setup, with ${quotedList(plain)}` : 'the setup']
  return fromNs > earliestNs(resolved, 0) ? ['the start of the setup'] : []
}

/** A wait as the last line chooses the final picture, unless the user has acted since. */
function finalPicture({ steps }: ParsedText, { lines, endNs }: ResolvedRun): FinalPicture {
  const waits = ['wait', 'until'].includes(steps.at(-1)?.act.kind ?? '')
  return { endNs, isAtRest: !waits || lines.at(-1)?.ns !== endNs }
}

const partiesOf = ({ node, arrivals, underWayTo = [] }: Item): LessonNode[] => [
  node,
  ...arrivals.map(({ to }) => to),
  ...underWayTo,
]

/** The machines that an action's target names. */
const hostsIn = ({ cards }: LessonModel, words: string): EntityId[] => {
  const all = words.toLowerCase().split(/[^\p{L}\d_]+/u)
  return cards.flatMap(({ id, name, host }) =>
    all.includes(id.toLowerCase()) || all.includes(name.toLowerCase()) ? host : [],
  )
}

const isFault = (action: Intervention): boolean => !isCall(action) && !isTyped(action)

const faultsIn = ({ trace }: LessonModel, interventions: readonly Intervention[]): Intervention[] =>
  injectedIn(trace, interventions)
    .map(({ intervention }) => intervention)
    .filter(isFault)

function addedTo({ inputs }: ResolvedRun, actions: readonly Intervention[]): Intervention[] {
  const written = inputs.interventions.map(formatIntervention)
  return actions.filter((each) => !written.includes(formatIntervention(each)))
}

function struckBy(model: LessonModel, messages: readonly Item[], faults: Intervention[]): Item[] {
  const { trace } = model
  const names = faults
    .filter(({ action }) => actsOn(action, 'message'))
    .map((fault) => targetEntity(trace, fault))
    .flatMap((entity) => (entity === NONE ? [] : trace.nameOf(entity)))
  if (names.length === 0) return []
  return messages.filter(
    (each) => each.entity !== NONE && names.includes(targetOf(model, each).name),
  )
}

const LATE_WORDS: Partial<Record<ActionName, string>> = { hold: 'held', delay: 'delayed' }

const lateCopies = (model: LessonModel, all: readonly Item[], faults: Intervention[]): LateCopy[] =>
  faults.flatMap((fault) => {
    const [word, receiver] = [LATE_WORDS[fault.action], fault.target.split('@')[1]]
    if (!word) return []
    const host = receiver ? model.trace.find(receiver) : undefined
    return struckBy(model, all, [fault]).map(({ at }) => ({ at, host, word }))
  })

const hostsOf = (all: readonly { readonly host: EntityId }[]): EntityId[] =>
  all.map(({ host }) => host)

const distinct = <T>(all: readonly T[]): T[] => [...new Set(all)]

function busyOmissions(model: LessonModel, messages: readonly Item[]): string[] {
  if (!messages.some((each) => isOfBusyWork(model, each))) return []
  return [`most messages of ${model.setup.otherUsers ? 'builds and other users' : 'the build'}`]
}

function noteOf(parts: readonly (readonly [words: string, names: readonly string[]])[]): string {
  const lists = parts.flatMap(([words, names]) =>
    names.length > 0 ? `${words} ${joinWithAnd(distinct(names))}`.trim() : [],
  )
  return lists.length > 0 ? `Omitted: ${lists.join('; ')}.` : ''
}

/** A comparison would otherwise seem to owe to its values what it owes to a line that only one run has. */
function absencesOf({ steps }: ParsedText, { lines }: ResolvedRun): string {
  const absent = steps.flatMap(({ line }, i) => (lines[i]?.missing ? line.text : []))
  return absent.length > 0 ? `This run lacks ${quotedList(absent)}.` : ''
}

function faultLinesOf(
  { steps }: ParsedText,
  { lines, inputs }: ResolvedRun,
  untilNs: number,
): string {
  const quoted = lines
    .map((line, i) => ({ ...line, text: steps[i]?.line.text }))
    .filter(({ ns, missing }) => !missing && ns <= untilNs)
    .filter(({ made }) => made.flatMap((i) => inputs.interventions[i] ?? []).some(isFault))
    .sort((a, b) => a.ns - b.ns)
    .map(({ text }) => `“${text}”`)
  return quoted.length > 0 ? `Faults and repairs: ${quoted.join(', ')}.` : ''
}

/** The last message to reach a machine before harm is done there. A periodic one counts only if the harm is done as it arrives. */
function bringing(model: LessonModel, { at, host }: HarmMark): Item | undefined {
  const { trace, unfolded } = model
  return unfolded.all.findLast((item) =>
    item.arrivals.some(
      (each) =>
        each.to.host === host &&
        each.at <= at &&
        !each.lost &&
        (!periodicOf(model).has(item.at) || trace.time(each.at) === trace.time(at)),
    ),
  )
}

interface Choice extends Pick<FigurePlan, 'fromNs' | 'struck' | 'draws'> {
  readonly hiding: Hiding
  hiddenAs(item: Item): string | undefined
  isPeriodic(item: Item): boolean
  routineKindOf(item: Item): string | undefined
}

/** Nothing omits the `kept` messages. Only the setup and `hide` omit one that a line waits for, or the request of a reply. */
function chooseMessages(
  model: LessonModel,
  parsed: ParsedText,
  resolved: ResolvedRun,
  kept: readonly Item[],
  firstNs: number,
): Choice {
  const messages = model.unfolded.all.filter(({ type }) => type === 'message')
  const needed = new Set(kept.map(({ at }) => at))
  const hiding = hidingIn(model, parsed.hidden)
  const hiddenAs = (item: Item): string | undefined =>
    kept.some(({ at }) => at === item.at) ? undefined : hiding.entryOf(item)
  const isPeriodic = ({ type, at }: Item): boolean =>
    type === 'message' && !needed.has(at) && periodicOf(model).has(at)
  const routineKindOf = ({ type, at }: Item): string | undefined =>
    type === 'message' && !needed.has(at) ? model.values?.().routine.get(at) : undefined
  const draws = (item: Item): boolean =>
    hiddenAs(item) === undefined && !isPeriodic(item) && !routineKindOf(item)
  const sentNs = ({ at }: Item): number => model.trace.time(at)
  const setupNs = Math.min(firstNs, setupEndNs(parsed, resolved))
  const mayDraw = (item: Item): boolean => !hiddenAs(item) && sentNs(item) >= setupNs

  const awaited = awaitedAmong(model, messages, parsed, resolved).filter(mayDraw)
  // Among its like, the one that a line waits for would be folded or summarised again.
  const singled = awaited.filter((item) => !draws(item) || isOfBusyWork(model, item))
  for (const { at } of awaited) needed.add(at)
  const awaitedNs = Math.min(firstNs, ...awaited.map(sentNs))
  const requests = requestsAmong(model, messages, awaitedNs, draws, mayDraw)
  for (const { at } of requests) needed.add(at)
  const fromNs = requests.reduce((ns, item) => Math.min(ns, sentNs(item)), awaitedNs)
  const struck = distinct([...kept, ...singled]).map(({ at }) => at)
  return { fromNs, struck, hiding, hiddenAs, isPeriodic, routineKindOf, draws }
}

/** `resolved` is what `text` has resolved to for this run. The user may since have added actions to the run. */
export function figurePlan(
  document: ScenarioDocument,
  text: string,
  resolved: ResolvedRun,
  run: PlannedRun,
  { isSaved = false, other }: PlanOptions = {},
): FigurePlan {
  const { model, inputs, interventions = inputs.interventions } = run
  const [{ trace, cards }, { endNs }] = [model, resolved]
  const parsed = parseText(text)
  const added = addedTo(resolved, inputs.interventions)
  const { marks, outcomeAt } = endingOf(run, finalPicture(parsed, resolved), other)
  const messages = [
    ...model.unfolded.all.filter(({ type }) => type === 'message'),
    ...(runsShell(document) ? decidingExchanges(model) : []),
  ]
  const faults = faultsIn(model, interventions)
  const kept = distinct([
    ...struckBy(model, messages, faults),
    ...marks.flatMap((mark) => bringing(model, mark) ?? []),
  ])
  const firstNs = Math.min(
    firstDrawnNs(parsed, resolved),
    ...added.map(({ time }) => time),
    ...[...kept, ...marks].map(({ at }) => trace.time(at)),
  )
  const choice = chooseMessages(model, parsed, resolved, kept, firstNs)
  const { fromNs, struck, hiding, hiddenAs, isPeriodic, routineKindOf, draws } = choice

  const inView = messages.filter(({ at }) => fromNs <= trace.time(at) && trace.time(at) <= endNs)
  const needed = [
    ...hostsOf([...kept.flatMap(partiesOf), ...marks]),
    ...faults.flatMap(({ target }) => hostsIn(model, target)),
  ]
  const used = new Set([
    ...parsed.steps.flatMap(({ line, isSetup }) => (isSetup ? [] : hostsIn(model, line.text))),
    ...added.flatMap(({ target }) => hostsIn(model, target)),
    ...hostsOf(inView.filter(draws).flatMap(partiesOf)),
  ])
  const isIdle = (host: EntityId): boolean => isSaved && inView.length > 0 && !used.has(host)
  const omitted = cards.filter(
    (card) => !needed.includes(card.host) && (hiding.machines.includes(card) || isIdle(card.host)),
  )
  const drawn = new Set(inView.filter(draws).map(nameOf))
  const periodic = inView.filter((each) => isPeriodic(each) && !hiddenAs(each)).map(nameOf)
  const hiddenLabels = inView.flatMap((each) => hiddenAs(each) ?? [])
  const routine = inView.flatMap((each) => (!hiddenAs(each) && routineKindOf(each)) || [])
  const unlessDrawn = (name: string): string => (drawn.has(name) ? `some ${name}` : name)
  const note = noteOf([
    ['', omittedSetup(parsed, resolved, fromNs)],
    ['', hiddenLabels.map(unlessDrawn)],
    ['', routine.map(unlessDrawn)],
    ['', busyOmissions(model, inView)],
    ['', undrawnKinds(model, messages, fromNs, endNs, inView.filter(draws))],
    [periodic.some((name) => drawn.has(name)) ? 'other periodic' : 'periodic', periodic],
    [omitted.length > 1 ? 'machines' : 'machine', omitted.map(({ name }) => name)],
  ])
  const obeyed = new Set([...hiddenLabels, ...hiding.entriesOf(omitted)])
  const heading = headingOf(document, parsed, run, other)
  const faultLinesAt = (ns: number): string => (isSaved ? faultLinesOf(parsed, resolved, ns) : '')
  const words = { heading, note, faultLinesAt, absences: absencesOf(parsed, resolved) }
  const faulty = { struck, late: lateCopies(model, kept, faults), marks }
  const range = { fromNs, endNs, hasSetup: parsed.steps.some(({ isSetup }) => isSetup) }
  return { ...range, ...faulty, ...words, omittedHosts: hostsOf(omitted), obeyed, draws, outcomeAt }
}
