/**
 * Finds the written case of a run with one added fault. The fault must lie in the case's domain, which is located in the
 * baseline, and the case's conditions must hold in the run.
 */

import { Highlights } from '../analysis/lesson/highlights.ts'
import type { LessonModel } from '../analysis/lesson/model.ts'
import { decisionSentence, machineName } from '../analysis/lesson/work.ts'
import { isTrue } from '../analysis/story/facts.ts'
import { withoutMarks } from '../analysis/wording/marks.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { valuesOf } from '../scenario/document/parameters.ts'
import type {
  CaseCondition,
  Domain,
  LaneEventName,
  WrittenCase,
} from '../scenario/document/schema/case-schema.ts'
import { roundOf } from '../scenario/document/story/case-rounds.ts'
import { EntityType } from '../simulation/trace/entities.ts'
import { findRecord, identityMatcher } from '../simulation/trace/matching.ts'
import { withNames } from '../simulation/trace/placeholder.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Decision, Operation } from '../simulation/trace/work.ts'
import type { Context } from './context.ts'
import { newFailures } from './failures.ts'
import {
  type FaultPoint,
  faultPointsOf,
  isMapped,
  mappedEventsOf,
  type Stretch,
  stretchOf,
} from './fault-points.ts'
import { addedTo } from './faults.ts'
import { differs, operationsOf } from './operations.ts'

/** What a fault strikes, in the terms of the baseline. */
type Strike = Pick<FaultPoint, 'fault' | 'machine' | 'host' | 'from' | 'message'>

export const isInRound = (ns: number, { fromNs, toNs }: Stretch): boolean =>
  fromNs <= ns && ns < toNs

/** Undefined unless the user's only entry is one of the round's faults. Losing all copies of a multicast is not. */
function strikeOf(context: Context, model: LessonModel, round: Stretch): Strike | undefined {
  const [entry] = context.entries
  if (!entry || addedTo(context.baseline, context.run).length !== 1) return undefined
  const { intervention: fault, item } = entry
  if (fault.action !== 'lose') {
    const host = model.trace.find(fault.target)
    // A cut inside an instant lies in neither of the windows that meet there.
    if (!isMapped(model, host) || fault.cut !== undefined) return undefined
    return { fault, machine: machineName(model, host), host, from: NONE }
  }
  if (!item) return undefined
  const { trace } = context.run.model
  const frame = trace.nameOf(trace.within(item.entity, EntityType.frame))
  const copy = [frame, ...fault.target.split('@').slice(1)].join('@')
  return faultPointsOf(model, 'lose', round).find((each) =>
    [frame, copy].includes(each.fault.target),
  )
}

const isNamed = (patterns: readonly string[] | undefined, name = ''): boolean =>
  patterns?.some((pattern) => identityMatcher(pattern)(name)) ?? true

/** Labels are matched as highlights are. Without machines, `P*` can mean PREPARE. */
export function hasLabel(model: LessonModel, patterns: readonly string[], label: string): boolean {
  return new Highlights(patterns, { ...model, cards: [], lanes: [] }).of(label).length > 0
}

function isInDomain(model: LessonModel, round: Stretch, domain: Domain, strike: Strike): boolean {
  const { fault, machine, host, from, message } = strike
  const hasRole =
    'lose' in domain
      ? message !== undefined &&
        hasLabel(model, domain.lose, message.label) &&
        isNamed(domain.from, machine) &&
        isNamed(domain.to, message.receiver)
      : domain.faults.some((each) => each === fault.action) && isNamed(domain.machines, machine)
  if (!hasRole) return false
  const hasPassed = ({ event, label, nth = 1 }: LaneEventName): boolean => {
    const found = mappedEventsOf(model)
      .filter((each) => each.host === host && each.event === event)
      .filter((each) => round.fromNs <= each.time && each.time <= round.toNs)
      .filter((each) => hasLabel(model, [label], each.label))
      .at(nth > 0 ? nth - 1 : nth)
    // A fault follows all events of its instant, and a message follows its own sending.
    return found !== undefined && (message ? found.at <= from : found.time <= fault.time)
  }
  const { after, before } = domain
  return (!after || hasPassed(after)) && !(before && hasPassed(before))
}

/** The cases in whose domain a fault lies, with its names filled in. This needs no run with the fault. */
export function casesAround(
  document: ScenarioDocument,
  model: LessonModel,
  round: Stretch,
  strike: Strike,
): WrittenCase[] {
  if (!isInRound(strike.fault.time, round)) return []
  const { machine, message } = strike
  const ofLoss = message && { sender: machine, receiver: message.receiver, message: message.label }
  return (document.whatIf?.cases ?? [])
    .filter(({ domains }) => domains.some((each) => isInDomain(model, round, each, strike)))
    .map((each) => withNames(each, { machine, ...ofLoss }))
}

/** The decisions after the fault whose sentences match. */
function statedAs({ run: { model }, entries }: Context, pattern: string): Decision[] {
  const matches = identityMatcher(pattern)
  return model
    .work()
    .decisions.filter(({ at }) => at >= (entries[0]?.record ?? 0))
    .filter((decision) => matches(withoutMarks(decisionSentence(model, decision))))
}

type FateCondition = Extract<CaseCondition, { every: unknown } | { some: unknown }>

/** The operations that a condition names, and those of them that have its fate. */
function operationsIn(
  { run }: Context,
  condition: FateCondition,
): Record<'named' | 'fitting', Operation[]> {
  const isMeant = identityMatcher('every' in condition ? condition.every : condition.some)
  const hasResult = identityMatcher(condition.result ?? '*')
  const named = operationsOf(run).filter(({ machine, label }) => isMeant(`${machine}: ${label}`))
  const fitting = named.filter(
    ({ state, result }) => state === (condition.state ?? state) && hasResult(result),
  )
  return { named, fitting }
}

export function holds(context: Context, condition: CaseCondition): boolean {
  const { document, run, pairs } = context
  const { model, summary, inputs } = run
  if ('fates' in condition) return !pairs.some(differs)
  if ('decides' in condition) return statedAs(context, condition.decides).length > 0
  if ('neverDecides' in condition) return statedAs(context, condition.neverDecides).length === 0
  if ('every' in condition || 'some' in condition) {
    const { named, fitting } = operationsIn(context, condition)
    return fitting.length > 0 && ('some' in condition || fitting.length === named.length)
  }
  const parameters = valuesOf(document, inputs.parameters)
  return isTrue(condition, { trace: model.trace, metrics: summary.metrics, parameters })
}

/** The first record that shows a true condition, or 0 if it names no event. */
function firstEventOf(context: Context, condition: CaseCondition): RecordIndex {
  if ('decides' in condition) return statedAs(context, condition.decides)[0]?.at ?? 0
  if ('occurs' in condition) return findRecord(context.run.model.trace, condition.occurs)
  if (!('every' in condition || 'some' in condition)) return 0
  return operationsIn(context, condition).fitting.reduce(
    (first, { start, end }) => Math.min(first, end === NONE ? start : end),
    NONE,
  )
}

/** The record up to which a case plays, so that what its text describes has happened. */
export function lastEventOf(context: Context, { when, until }: WrittenCase): RecordIndex {
  const named = until ? findRecord(context.run.model.trace, until) : 0
  return Math.max(named, ...when.map((each) => firstEventOf(context, each)))
}

/** Whether a case allows for a check's violation, by its effect or because one of its conditions asks for it. */
const allowsFor = ({ effect, when }: WrittenCase, check: string): boolean =>
  effect === 'harms' ||
  effect === 'blocks' ||
  when.some(
    (each) => 'occurs' in each && each.occurs.kind === 'violation' && each.occurs.entity === check,
  )

export interface Candidate {
  /** With the names of the struck machine or message. */
  readonly written: WrittenCase
  /** What keeps it from applying: its conditions that are false, a new violation, or a missing `until` event. */
  readonly unmet: readonly (CaseCondition | 'violation' | 'until')[]
}

/** The cases in whose domain the user's fault lies, and whether their conditions hold. */
export function candidatesOf(context: Context): Candidate[] {
  const { document, run, baseline } = context
  const round = baseline && roundOf(document, baseline.inputs)
  if (!round || run.summary.error) return []
  const withoutFault = { ...run.inputs, interventions: baseline.inputs.interventions }
  if (roundOf(document, withoutFault) !== round) return []
  const { model } = baseline
  const stretch = stretchOf(model, round)
  const strike = strikeOf(context, model, stretch)
  if (!strike) return []
  const violated = newFailures(context).filter(({ state }) => state === 'violated')
  return casesAround(document, model, stretch, strike).map((written) => {
    const unmet: Candidate['unmet'][number][] = written.when.filter((each) => !holds(context, each))
    if (violated.some(({ id }) => !allowsFor(written, id))) unmet.push('violation')
    if (written.until && findRecord(run.model.trace, written.until) === NONE) unmet.push('until')
    return { written, unmet }
  })
}

export const caseOf = (context: Context): WrittenCase | undefined =>
  candidatesOf(context).find(({ unmet }) => unmet.length === 0)?.written
