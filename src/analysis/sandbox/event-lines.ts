/** What has happened in a sandbox, as sentences: the user's faults, the machines' decisions and the operations' results. */

import { groupBy } from '../../base/group-by.ts'
import { countWhile } from '../../base/search.ts'
import { actsOn } from '../../simulation/trace/actions.ts'
import { isCall, offersOf } from '../../simulation/trace/calls.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { type Intervention, interventionName, isTyped } from '../../simulation/trace/run-inputs.ts'
import type { Decision } from '../../simulation/trace/work.ts'
import { withDiagramNames } from '../lesson/diagram-names.ts'
import type { LessonModel } from '../lesson/model.ts'
import { injectedIn } from '../lesson/records.ts'
import { decisionSentence, machineNamer } from '../lesson/work.ts'
import { actWords, stoppedSend, targetEntity } from '../wording/describe-intervention.ts'
import { literal } from '../wording/marks.ts'
import { capital } from '../wording/names.ts'
import { askedIn, knownAt } from './operation-rows.ts'

export interface EventLine {
  readonly kind: 'action' | 'decision' | 'retry' | 'result'
  /** The line appears when this many records have happened. */
  readonly prefix: number
  readonly cursor: Cursor
  /** It may contain `**bold**`. */
  readonly sentence: string
  /** The records at which the same happens again before the user's next action, or within the same exchange. */
  readonly repeats: readonly number[]
  /** A refused call leaves no record, so it shares that of the result before it. */
  readonly isRefusal?: boolean | undefined
}

/** Such as “you crash **S2**”. */
export function actionWords(model: LessonModel, action: Intervention): string {
  if (isTyped(action)) return `you type **${literal(action.text ?? '')}** on ${action.target}`
  const { trace, outages } = model
  const [target, nameOf] = [targetEntity(trace, action), machineNamer(model)]
  const isUnknown = target === NONE && action.target !== '*' && !stoppedSend(action)
  if (isUnknown && actsOn(action.action, 'message'))
    return actWords(trace, { ...action, target: 'a message' })
  // An operation's identifier, such as `destroy-all`, is not what its menu calls it.
  const offer = offersOf(model.setup.offers, action.target).find(({ name }) => name === action.text)
  if (isCall(action) && offer)
    return actWords(trace, { ...action, text: offer.label }, 'you', nameOf)
  // The menu calls this a restart, and keeps “reboot” for a machine that is running.
  const endsOutage = outages.some(
    ({ host, at, end }) =>
      host === target &&
      end !== NONE &&
      trace.time(at) < action.time &&
      trace.time(end) === action.time,
  )
  return action.action === 'reboot' && endsOutage
    ? `you restart **${nameOf(action.target)}**`
    : withDiagramNames(model, target, actWords(trace, action, 'you', nameOf))
}

export interface Actions {
  /** All the run's interventions, as its trace numbers them. The first `given` are the scenario's own. */
  readonly all: readonly Intervention[]
  readonly given: number
  /** Those that had no effect, as `written` names them. */
  readonly missed: readonly string[]
}

/** The user's faults and repairs, each with the record of its injection. */
function faultSentences(model: LessonModel, { all, given, missed }: Actions): [number, string][] {
  return injectedIn(model.trace, all).flatMap((injected): [number, string][] => {
    const { record, index, intervention: action } = injected
    if (index < given || isCall(action) || isTyped(action)) return []
    const effect = missed.includes(interventionName(action)) ? ', which has no effect' : ''
    return [[record, `${capital(actionWords(model, action), model.trace)}${effect}.`]]
  })
}

/** Retries share a line if they differ only in a number, such as their timeout. A name such as F2 is no number. */
const withoutNumbers = (reason: string): string => reason.replace(/\b\d[\d.,]*(\s[mµ]?s\b)?/g, '')

export function eventLinesOf(model: LessonModel, actions: Actions): EventLine[] {
  const { trace } = model
  const { decisions } = model.work()
  // Several calls may share one operation's fate, as in an election, and that is told once.
  const operations = new Map(
    askedIn(model, actions.all, actions.missed).flatMap(({ operation }) =>
      operation ? [[`${operation.end} ${operation.sentence}`, operation] as const] : [],
    ),
  )
  const times = actions.all.map(({ time }) => time).sort((a, b) => a - b)
  const lineAt = (at: number, kind: EventLine['kind'], sentence: string): EventLine => ({
    ...{ kind, sentence, prefix: at + 1, repeats: [] },
    cursor: { time: trace.time(at), ordinal: -1 },
  })
  // An action begins new lines, but the retries of one exchange keep theirs, so that its count is whole.
  const lineKeys = new Map<string, string>()
  const keyOf = ({ at, host, act, reason, isShared }: Decision): string => {
    const words = `${host} ${act} ${isShared ? withoutNumbers(reason) : reason}`
    const key = `${countWhile(times, (time) => time <= trace.time(at))} ${words}`
    const exchange = isShared ? trace.within(trace.entity(at), EntityType.exchange) : NONE
    if (exchange === NONE) return key
    const retry = `${exchange} ${words}`
    if (!lineKeys.has(retry)) lineKeys.set(retry, key)
    return lineKeys.get(retry) ?? key
  }
  const alike = groupBy(
    decisions.filter(({ isTiming, isRoutine }) => !isTiming && !isRoutine),
    keyOf,
  )
  return [
    ...faultSentences(model, actions).map(([at, sentence]) => lineAt(at, 'action', sentence)),
    ...[...alike.values()].flatMap(([first, ...others]) =>
      first
        ? {
            ...lineAt(
              first.at,
              first.isShared ? 'retry' : 'decision',
              decisionSentence(model, first),
            ),
            repeats: others.map(({ at }) => at),
            isRefusal: first.isRefusal,
          }
        : [],
    ),
    ...[...operations.values()].flatMap((each) =>
      each.sentence && each.end !== NONE
        ? lineAt(knownAt(each), 'result', `${each.sentence}.`)
        : [],
    ),
  ].sort((a, b) => a.prefix - b.prefix || Number(!!a.isRefusal) - Number(!!b.isRefusal))
}
