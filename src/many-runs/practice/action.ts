/** “What does it do?”: the run pauses before a machine handles an event, and the trace says how the machine responds. */

import { sentAt } from '../../analysis/lesson/highlights.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { decisionSentence, machineName } from '../../analysis/lesson/work.ts'
import { followingsOf, matchesOf } from '../../analysis/rules/followings.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { hasLabel } from '../../explanation/cases.ts'
import type { ExplainedRun } from '../../explanation/explanation.ts'
import type {
  Action,
  ActionQuestion,
  ActionSituation,
  Choice,
} from '../../scenario/document/story/practice.ts'
import { findRecord } from '../../simulation/trace/matching.ts'
import type { CaseNames } from '../../simulation/trace/placeholder.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { type RunRule, rulesIn } from '../../simulation/trace/run-rules.ts'
import type { Decision } from '../../simulation/trace/work.ts'
import { type Instance, rightChoice } from './instance.ts'

interface Event extends Pick<CaseNames, 'message' | 'sender'> {
  readonly record: RecordIndex
  /** Where its message is sent. */
  readonly sent?: RecordIndex
}

/** The drawn messages that reach a machine, in order. */
function arrivalsAt(model: LessonModel, host: EntityId): Required<Event>[] {
  return model.unfolded.all
    .flatMap(({ label, node, arrivals, at: sent }) =>
      arrivals
        .filter(({ to, at, lost }) => to.host === host && at !== NONE && !lost)
        .map(({ at }) => ({
          record: at,
          sent,
          message: label,
          sender: machineName(model, node.host),
        })),
    )
    .sort((a, b) => a.record - b.record)
}

function eventOf(model: LessonModel, host: EntityId, at: ActionSituation['at']): Event {
  const { trace } = model
  const arrivals = arrivalsAt(model, host)
  const { nth = 1 } = at
  const event =
    'receives' in at
      ? arrivals
          .filter(({ message }) => hasLabel(model, [at.receives], message))
          .at(nth > 0 ? nth - 1 : nth)
      : { record: findRecord(trace, at) }
  if (!event || event.record === NONE) throw new Error('Its event does not occur.')
  const isUnseen = ({ record }: Event): boolean =>
    record < event.record && trace.time(record) === trace.time(event.record)
  if (arrivals.some(isUnseen))
    throw new Error('A message reaches the machine earlier in the same instant, and is not shown.')
  return event
}

/** The machine's own reasons for the answer, which shows at these instants, and the rules that it follows. */
function groundsOf(
  model: LessonModel,
  { when }: Choice<Action>,
  instants: readonly number[],
  isResponse: (by: EntityId, record: RecordIndex) => boolean,
): { readonly sentences: string[]; readonly rules: RunRule[] } {
  function responses<Each extends Pick<Decision, 'host' | 'at'>>(all: readonly Each[]): Each[] {
    const own = all.filter(({ host, at }) => isResponse(host, at))
    // What leads up to the answer is told only if the answer has nothing of its own.
    const deciding = own.filter(({ at }) => instants.includes(model.trace.time(at)))
    return deciding.length > 0 ? deciding : own
  }
  const decisions = responses(model.work().decisions.filter(({ isTiming }) => !isTiming))
  const named = when.flatMap((action) => ('follows' in action ? action.follows : []))
  // If the answer is that something does not happen, a rule that is followed anyway does not explain it.
  const followings = instants.length > 0 ? followingsOf(model) : []
  const followed = responses(followings.map((each) => ({ ...each, at: each.record })))
  const cited = named.length > 0 ? named : followed.map(({ rule }) => rule)
  return {
    sentences: [...new Set(decisions.map((decision) => decisionSentence(model, decision)))],
    rules: rulesIn(model.setup.rules).filter(({ id }) => cited.includes(id)),
  }
}

export function actionInstance(
  { model }: ExplainedRun,
  { title, choices, withinMs = 0 }: ActionQuestion,
  { machine, at, reason, because }: ActionSituation,
): Instance {
  const { trace, setup } = model
  const host = setup.hosts.find(({ entity }) => machineName(model, entity) === machine)?.entity
  if (host === undefined) throw new Error(`The run has no machine ${machine}.`)
  const { record: first, sent, ...names } = eventOf(model, host, at)
  const eventNs = trace.time(first)
  const latestNs = eventNs + withinMs * NS_PER_MS
  const isResponse = (by: EntityId, record: RecordIndex): boolean =>
    by === host && record >= first && trace.time(record) <= latestNs
  const recordsOf = (action: Action): RecordIndex[] => {
    if ('not' in action) return []
    const matches =
      'follows' in action
        ? followingsOf(model).filter(({ rule }) => rule === action.follows)
        : matchesOf(model, action)
    return matches.flatMap((each) => (isResponse(each.host, each.record) ? each.record : []))
  }
  const holds = (action: Action): boolean =>
    'not' in action ? !holds(action.not) : recordsOf(action).length > 0
  const [choice, answer] = rightChoice(choices, holds)
  const instants = choice.when
    .flatMap((action) => recordsOf(action).slice(0, 1))
    .map((record) => trace.time(record))
  const endNs = instants.length > 0 ? Math.max(...instants) : latestNs
  const { rules, sentences } = groundsOf(
    model,
    choice,
    instants,
    (by, record) => isResponse(by, record) && trace.time(record) <= endNs,
  )
  return {
    title,
    eventNs,
    endNs,
    answer,
    reason: [reason ?? sentences.join(' '), because ?? choice.because].filter(Boolean).join(' '),
    names: { machine, ...names },
    highlight:
      sent === undefined
        ? [machine]
        : [machine, sentAt(`${names.sender}: ${names.message}`, trace.time(sent))],
    rules,
  }
}
