/** Chooses what stands under a scenario's picture. It says nothing rather than something that may no longer be so. */

import { type InvariantStatus, invariantsAt } from '../../../analysis/invariants.ts'
import type { HarmMark, Outcome } from '../../../analysis/lesson/figure-plan.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { indexesOf } from '../../../analysis/lesson/records.ts'
import { machineName } from '../../../analysis/lesson/work.ts'
import { type ActedRun, actionResults } from '../../../analysis/sandbox/action-results.ts'
import { knownAt } from '../../../analysis/sandbox/operation-rows.ts'
import { periodicOf } from '../../../analysis/sandbox/periodic.ts'
import { type Violation, violationsIn } from '../../../analysis/sandbox/violations.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { count, joinWithAnd } from '../../../base/words.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { isTyped } from '../../../simulation/trace/run-inputs.ts'
import type { Operation } from '../../../simulation/trace/work.ts'
import { hostAt, isSameEvent, marksOf } from './harm-marks.ts'
import { checkSentence, namedSentence, ownSentence, type Result } from './outcome-words.ts'
import { unfinishedFaults } from './unfinished-faults.ts'

export interface PlannedRun extends ActedRun {
  readonly model: LessonModel
}

/** The other run of a comparison, and where its picture ends. */
export interface OtherPicture extends PlannedRun {
  readonly cursor: Cursor
}

export interface FinalPicture {
  readonly endNs: number
  /** False if a wait chooses the instant, so that what is so at the end of the run need not be so yet. */
  readonly isAtRest: boolean
}

/** A picture at one cursor. */
interface Seen {
  readonly model: LessonModel
  readonly prefix: number
  readonly isSettled: boolean
  readonly results: readonly Result[]
}

/** More would not be read. */
const MOST_OPERATIONS = 2

const isHarmful = ({ state, operation }: Result): boolean =>
  state === 'failed' && !!operation?.isWrong

const recordOf = (violation?: Violation): number => violation?.status.record ?? NONE

const violationsBy = (model: LessonModel, prefix: number): Violation[] =>
  violationsIn(model, 0, prefix).sort((a, b) => recordOf(a) - recordOf(b))

/** The operation's own sentence, once the picture shows its whole fate. Of a command, that says only that it succeeds. */
function finalSentence({ prefix, isSettled }: Seen, result: Result): string | undefined {
  const { action, operation } = result
  if (!operation || (isTyped(action) && !isHarmful(result))) return undefined
  const isFinal = operation.end === NONE ? isSettled : knownAt(operation) < prefix
  const isInSharedWait = result.state === 'waiting' && operation.waits?.at(-1)?.sentence
  return isFinal && !isInSharedWait ? ownSentence(operation) : undefined
}

const sentenceOf = (seen: Seen, result: Result): string =>
  finalSentence(seen, result) ?? namedSentence(seen.model, result, seen.prefix)

/** A protocol is not to blame for what happens outside its assumptions. */
const thisViolates = ({ status }: Pick<Violation, 'status'>): string =>
  status.state === 'violated'
    ? `This violates “${status.label}”.`
    : `An assumption of “${status.label}” has failed.`

/** It claims no cause, and names the lane that has the mark. */
function violatedAt(model: LessonModel, violation: Violation): string {
  const host = hostAt(model, recordOf(violation))
  const place = host === NONE ? '' : ` at ${machineName(model, host)}`
  if (violation.status.state !== 'violated')
    return `An assumption of “${violation.status.label}” has failed${place}.`
  const span = violation.end === NONE ? '' : ' for a while'
  return `“${capital(violation.status.label)}” is violated${place}${span}.`
}

/**
 * A violation is told in the present tense, such as “P1 and P2 are both inside”, which a picture that goes on may outdate.
 * Other harm lasts, such as a wrong snapshot, so the words do not say that it has passed.
 */
const momentOf = (seen: Seen, violation: Violation): string =>
  endsPicture(seen, recordOf(violation)) ? '' : 'During this run: '

/** A check reads what the machines know in the end. “P1 has not delivered it” may be false of the time before P1’s restart. */
function sinceRestarts(model: LessonModel): string {
  const { trace } = model
  const hosts = new Set(indexesOf(trace, 'reboot').map((at) => trace.entity(at)))
  const names = joinWithAnd([...hosts].map((host) => machineName(model, host)))
  return names ? `After the restart of ${names}: ` : ''
}

/** Liveness is judged when the run ends, which is after its final picture. */
const livenessViolations = (model: LessonModel): InvariantStatus[] =>
  invariantsAt(model, model.trace.length).filter(
    ({ kind, state }) => kind === 'liveness' && state === 'violated',
  )

interface Harm {
  readonly sentences: readonly string[]
  /** The invariants that those sentences name. */
  readonly named: readonly (InvariantStatus | undefined)[]
}

/** “This violates” follows only a sentence about the very event that violates the invariant. */
function harmIn(seen: Seen): Harm | undefined {
  const { model, prefix, results, isSettled } = seen
  const violations = violationsBy(model, prefix)
  const [first] = violations
  const harmful = results.find(isHarmful)
  if (harmful) {
    const end = harmful.operation?.end ?? NONE
    const own = violations.find((each) => isSameEvent(model, recordOf(each), end))
    const sentences = [
      (own ? momentOf(seen, own) : '') + sentenceOf(seen, harmful),
      ...(own ? [thisViolates(own)] : []),
      ...(first && first !== own ? [violatedAt(model, first)] : []),
    ]
    return { sentences, named: [own?.status, first?.status] }
  }
  if (first) {
    // A check's sentence, such as “P2 and P3 both lead”, is false once the violation has ended.
    const sentence = first.end === NONE && checkSentence(model, first.status)
    const sentences = sentence
      ? [momentOf(seen, first) + sentence, thisViolates(first)]
      : [violatedAt(model, first)]
    return { sentences, named: [first.status] }
  }
  if (!isSettled) return undefined
  const [later] = violationsBy(model, model.trace.length)
  if (later)
    return { sentences: [`After this picture: ${violatedAt(model, later)}`], named: [later.status] }
  const [status] = livenessViolations(model)
  if (!status) return undefined
  const sentence = checkSentence(model, status)
  const sentences = sentence
    ? [sinceRestarts(model) + sentence, thisViolates({ status })]
    : [`The run violates “${status.label}”.`]
  return { sentences, named: [status] }
}

/** The violations of a whole run, with those of safety first. */
const failuresOf = (model: LessonModel): InvariantStatus[] => [
  ...violationsBy(model, model.trace.length).map(({ status }) => status),
  ...livenessViolations(model),
]

/** If only one outcome of a comparison named what both runs violate, the compared value would seem to cause that. */
function sharedHarm(model: LessonModel, { named }: Harm, other: OtherPicture): string[] {
  const id = failuresOf(other.model)[0]?.id
  const own = failuresOf(model).find((each) => each.id === id && each.state === 'violated')
  return own && !named.some((each) => each?.id === id)
    ? [`This run also violates “${own.label}”.`]
    : []
}

/** What still waits or has failed. A failure is left out if the same thing has been asked again. */
function troublesIn(seen: Seen): string[] {
  const { model, prefix, results } = seen
  const isRepeated = ({ action: { target, text } }: Result, i: number): boolean =>
    results.slice(i + 1).some(({ action }) => action.target === target && action.text === text)
  const told = results.filter(
    (each, i) => each.state === 'waiting' || (each.state === 'failed' && !isRepeated(each, i)),
  )
  // A sentence such as “A packet is lost” is read as the fate of the last operation, or of the one that is told before it.
  const isUnambiguous = told.length === 1 && told[0] === results.at(-1)
  const sentences = told.map((each) =>
    each.state === 'waiting' || isUnambiguous
      ? sentenceOf(seen, each)
      : namedSentence(model, each, prefix),
  )
  const all = [...new Set(sentences)]
  const more = all.length - MOST_OPERATIONS
  const rest =
    more > 0
      ? [`${count(more, 'earlier operation has', 'earlier operations have')} not succeeded either.`]
      : []
  return [...all.slice(-MOST_OPERATIONS), ...rest]
}

/** Whether an action follows the operation in the picture, or another one ends after it. Either may have undone it. */
function isOvertaken({ model: { trace, work }, prefix }: Seen, { end }: Operation): boolean {
  return (
    indexesOf(trace, 'intervention').some((at) => end < at && at < prefix) ||
    work().operations.some((each) => each.end < prefix && trace.time(each.end) > trace.time(end))
  )
}

/** Whether the picture shows nothing but heartbeats after the record `end`. */
function endsPicture({ model, prefix }: Seen, end: number): boolean {
  const { trace, unfolded } = model
  return unfolded.all
    .filter(({ at }) => !periodicOf(model).has(at))
    .flatMap((item) => [item, ...item.arrivals])
    .every(({ at }) => at >= prefix || trace.time(at) <= trace.time(end))
}

/** A bare result, such as “alice’s “cat savings”: 150”, is told only by a compared run that would otherwise have no verdict. */
function successIn(seen: Seen, lacksVerdict: boolean): string[] {
  const last = seen.results.at(-1)
  if (last?.state !== 'done' || !last.operation || isOvertaken(seen, last.operation)) return []
  const sentence =
    seen.isSettled && endsPicture(seen, last.operation.end) && finalSentence(seen, last)
  if (sentence) return [sentence]
  return lacksVerdict ? [namedSentence(seen.model, last, seen.prefix)] : []
}

/**
 * A run's own result may be equally true of the harm, so it names the first invariant that only the other picture violates,
 * among those that this run has put to the test. Nothing tells that of a Python invariant, which is only “not violated”.
 */
function verdictOf(model: LessonModel, other: OtherPicture): string[] {
  const held = invariantsAt(model, model.trace.length).filter(({ state }) => state === 'holds')
  const [own] = violationsBy(other.model, other.model.trace.prefix(other.cursor)).flatMap(
    ({ status }) => held.filter(({ id }) => id === status.id),
  )
  const verdict = model.setup.protocol ? 'is not violated' : 'holds'
  return own ? [`“${capital(own.label)}” ${verdict}.`] : []
}

export interface Ending {
  readonly marks: readonly HarmMark[]
  outcomeAt(cursor: Cursor): Outcome | undefined
}

export function endingOf(run: PlannedRun, final: FinalPicture, other?: OtherPicture): Ending {
  const { model } = run
  const { trace } = model
  const verdict = other ? verdictOf(model, other) : []
  const asked = [...actionResults(run, model)].filter(([each]) => isCall(each) || isTyped(each))
  const resultsAt = (prefix: number, isSettled: boolean): Result[] =>
    asked
      .map(([action, resultAt]) => ({ ...resultAt({ prefix, isSettled }), action }))
      .filter(({ state }) => state !== 'later')

  function outcomeAt(cursor: Cursor): Outcome | undefined {
    const [prefix, isOver] = [trace.prefix(cursor), cursor.time >= final.endNs]
    const isSettled = isOver && final.isAtRest
    const seen = { model, prefix, isSettled, results: resultsAt(prefix, isSettled) }
    const harm = harmIn(seen)
    if (harm) {
      const shared = other && isSettled ? sharedHarm(model, harm, other) : []
      const text = [...harm.sentences, ...shared, ...(isOver ? verdict : [])].join(' ')
      return { text, isHarm: true }
    }
    if (!isOver) return undefined
    const troubles = [
      ...troublesIn(seen),
      ...(isSettled ? unfinishedFaults(run, model, cursor) : []),
    ]
    const told = troubles.length > 0 ? troubles : successIn(seen, !!other && verdict.length === 0)
    const text = [...told, ...verdict].join(' ')
    return text ? { text, isHarm: false } : undefined
  }

  const harms = resultsAt(trace.length, true).filter(isHarmful)
  return { marks: marksOf(model, harms, violationsBy(model, trace.length)[0]?.status), outcomeAt }
}
