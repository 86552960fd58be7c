/** How a scenario's run ends, in the words of its checks and operations. */

import {
  hasFailed,
  type InvariantStatus,
  invariantsAt,
  isNotJudged,
} from '../../../analysis/invariants.ts'
import type { HarmMark, Outcome } from '../../../analysis/lesson/figure-plan.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { machineNamer } from '../../../analysis/lesson/work.ts'
import {
  type ActedRun,
  type ActionResult,
  actionResults,
} from '../../../analysis/sandbox/action-results.ts'
import { knownAt } from '../../../analysis/sandbox/operation-rows.ts'
import { violationsIn } from '../../../analysis/sandbox/violations.ts'
import { crossed } from '../../../analysis/wording/crossed.ts'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { type EntityId, NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import { type Intervention, isTyped } from '../../../simulation/trace/run-inputs.ts'
import type { Operation } from '../../../simulation/trace/work.ts'

export interface PlannedRun extends ActedRun {
  readonly model: LessonModel
}

/** The first run of a comparison, and where its picture ends. */
export interface FirstPicture {
  readonly model: LessonModel
  readonly cursor: Cursor
}

interface Result extends ActionResult {
  readonly action: Intervention
  readonly operation: Operation
}

/** More would not be read. */
const MOST_SENTENCES = 2

const withStop = (words: string): string => words.replace(/(?<![.?!])$/, '.')

const isHarmful = ({ state, operation }: Result): boolean =>
  state === 'failed' && !!operation.isWrong

function firstViolation(model: LessonModel, prefix: number): InvariantStatus | undefined {
  return violationsIn(model, 0, prefix)
    .map(({ status }) => status)
    .sort((a, b) => (a.record ?? 0) - (b.record ?? 0))[0]
}

/** Liveness is judged when the run ends, which is after its final picture. */
const unmetAim = (model: LessonModel): InvariantStatus | undefined =>
  invariantsAt(model, model.trace.length).find(
    ({ kind, state }) => kind === 'liveness' && state === 'violated',
  )

/** A cure's own result may be equally true of the harm, so it names the invariant that only the first picture violates. */
function curedIn(model: LessonModel, first: FirstPicture): string | undefined {
  const { id } = firstViolation(first.model, first.model.trace.prefix(first.cursor)) ?? {}
  const own = invariantsAt(model, model.trace.length).find((each) => each.id === id)
  return own && !hasFailed(own) && !isNotJudged(own) ? own.label : undefined
}

/** What follows the name of an operation that has not ended. Its result, if it has no wait, is what it waits for. */
function ofWaiting(words: string, { result }: Operation, hasWait: boolean): string {
  if (!hasWait && words === result) return ` still waits for ${words}`
  if (words.startsWith('waits ')) return ` still ${words}`
  return hasWait && words !== 'in progress' ? ` has not ended (${words})` : ' has not ended'
}

/** The list's “fails: no quorum” becomes “fails (no quorum)”, and its “aborted” becomes “is aborted”. */
function ofFailure(words: string): string {
  const [fate = '', ...reason] = words.split(': ')
  const link = /^fails\b/.test(fate) ? ' ' : /^(aborted|stopped)\b/.test(fate) ? ' is ' : ': '
  return link + fate + (reason.length > 0 ? ` (${reason.join(': ')})` : '')
}

/** An operation's own sentence tells its final fate, which may lie beyond the picture. */
function sentenceOf(model: LessonModel, result: Result, prefix: number): string {
  const { action, operation } = result
  // A figure is not to scale, and a duration beside a value would be taken for its point.
  const words = (result.words === operation.words && operation.untimedWords) || result.words
  const { sentence, remark, end, revision } = operation
  const isFinal = !revision && (end === NONE || knownAt(operation) < prefix)
  // Of a command, the sentence says only that it succeeds.
  const tells = sentence && isFinal && (!isTyped(action) || isHarmful(result))
  const subject = `${machineNamer(model)(action.target)}’s “${action.text}”`
  const isWaiting = result.state === 'waiting'
  const wait = isWaiting ? operation.waits?.findLast(({ at }) => at < prefix) : undefined
  if (wait?.sentence) return withStop(wait.sentence)
  if (tells) return withStop(withoutMarks(remark ? `${sentence} (${remark})` : sentence))
  if (isWaiting) return withStop(subject + ofWaiting(words, operation, !!wait))
  return withStop(subject + (operation.state === 'failed' ? ofFailure(words) : `: ${words}`))
}

/** A check names processes, such as `C.client`, whereas the lanes name their machines. */
const byMachines = (model: LessonModel, sentence: string): string =>
  sentence.replace(/(\w+)\.[\w#-]+(?= |\.?$)/g, (name, machine) =>
    model.trace.find(name) === NONE ? name : machineNamer(model)(machine),
  )

/** The machine at whose event a check has failed, if there is one. */
function hostAt({ trace }: LessonModel, record: RecordIndex): EntityId {
  for (
    let at = record;
    at !== NONE && trace.time(at) === trace.time(record);
    at = trace.cause(at)
  ) {
    const entity = trace.entity(at)
    const host = entity === NONE ? NONE : trace.within(entity, EntityType.host)
    if (host !== NONE) return host
  }
  return NONE
}

/** A wrong result stands where its operation ends, unless the violation is at another machine, where nothing else marks it. */
function marksOf(model: LessonModel, harms: readonly Result[]): HarmMark[] {
  const { trace, unfolded } = model
  const markAt = (at: RecordIndex, host: EntityId, words?: string): HarmMark => {
    const isDrawn = unfolded.all.some(
      (item) =>
        item.type !== 'message' &&
        item.tone === 'loss' &&
        item.node.host === host &&
        trace.time(item.at) === trace.time(at),
    )
    return { at, host, label: isDrawn ? '' : crossed(words ?? 'violation', words !== undefined) }
  }
  const ofResults = harms.flatMap(({ operation: { end, host }, words }) =>
    end === NONE ? [] : markAt(end, host, words),
  )
  const at = firstViolation(model, trace.length)?.record ?? NONE
  const host = at === NONE ? NONE : hostAt(model, at)
  if (host === NONE || ofResults.some((each) => each.host === host)) return ofResults
  const ofViolation = markAt(at, host, harms[0]?.words)
  return ofViolation.label ? [ofViolation] : [ofViolation, ...ofResults]
}

export interface Ending {
  readonly marks: readonly HarmMark[]
  outcomeAt(cursor: Cursor): Outcome | undefined
}

export function endingOf(run: PlannedRun, endNs: number, first?: FirstPicture): Ending {
  const { model } = run
  const { trace } = model
  const cured = first && curedIn(model, first)
  const all = [...actionResults(run, model)]
  const resultsAt = (prefix: number, isSettled: boolean): Result[] =>
    all.flatMap(([action, resultAt]) => {
      const { operation, ...result } = resultAt({ prefix, isSettled })
      return operation ? { ...result, action, operation } : []
    })

  function outcomeAt(cursor: Cursor): Outcome | undefined {
    const [prefix, isOver] = [trace.prefix(cursor), cursor.time >= endNs]
    const results = resultsAt(prefix, isOver)
    const harmful = results.find(isHarmful)
    const violation =
      firstViolation(model, prefix) ?? (isOver && !harmful ? unmetAim(model) : undefined)
    if (harmful || violation) {
      const what = harmful
        ? sentenceOf(model, harmful, prefix)
        : byMachines(model, violation?.sentence ?? '')
      const spared = isOver && cured ? `, but not “${cured}”` : ''
      const broken = violation && `This violates “${violation.label}”${spared}.`
      return { text: [what, broken].filter(Boolean).join(' '), isHarm: true }
    }
    const told = results.filter((each) => each.state !== 'done' || each === results.at(-1))
    const sentences = new Set(told.map((each) => sentenceOf(model, each, prefix)))
    const text = [...sentences].slice(-MOST_SENTENCES).join(' ')
    const cure = cured ? `This does not violate “${cured}”.` : ''
    return isOver && text ? { text: `${text} ${cure}`.trim(), isHarm: false } : undefined
  }

  return { marks: marksOf(model, resultsAt(trace.length, true).filter(isHarmful)), outcomeAt }
}
