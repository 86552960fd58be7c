/** The rows of the user's operations at the instant on screen: one for each press, with its deciding reasons. */
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { machineNamer } from '../../../analysis/lesson/work.ts'
import { type Reason, reasonsOf } from '../../../analysis/sandbox/deciding-reasons.ts'
import {
  type Asked,
  askedIn,
  isBlockedAt,
  type OperationRow,
  rowOf,
} from '../../../analysis/sandbox/operation-rows.ts'
import { countWhile } from '../../../base/search.ts'
import type { ByHand } from '../../../scenario/document/schema/sandbox-schema.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import { type Intervention, interventionName } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState, RunView } from '../../store/app-state.ts'
import { placeOf, sandboxAnswerHere } from '../../store/modes/mode.ts'
import { clockOf } from '../../store/playback/sandbox-clock.ts'
import { shownState } from '../../store/runs/held.ts'
import { callWords } from './call-words.ts'
import { jointPress } from './presses.ts'

const MOST_REASONS = 3

/** The fate of one operation. */
interface Part extends OperationRow {
  readonly machine: string
  readonly call: Intervention | undefined
  readonly isBlocked: boolean
}

export interface PressRow extends OperationRow {
  readonly time: number
  readonly parts: readonly Part[]
  /** Its words in pieces, one for each machine if their fates differ. */
  readonly outcomes: readonly Omit<OperationRow, 'label'>[]
  readonly reasons: readonly string[]
  /** Those of them that come after its result, and so do not explain that. */
  readonly laterReasons: readonly string[]
  /** The record of its latest news: its start, a reason or its result. */
  readonly changedAt: number
  /** How many rows have later news. It is also 0 for the press that was made last, which must not fold away. */
  readonly age: number
}

interface Pressed {
  readonly time: number
  readonly asked: readonly Asked[]
  /** Absent if the system has a name of its own for the operation, such as T1. */
  readonly label: string | undefined
  readonly result: string | undefined
  readonly reasons: readonly Reason[]
}

/** The run on screen, unless that is still the lesson's. */
export const runHere = (state: AppState): AppState['run'] =>
  placeOf(shownState(state)) === 'sandbox' ? shownState(state).run : null

function pressesOf(model: LessonModel, all: readonly Asked[], byHand: ByHand = {}): Pressed[] {
  const { buttons = [], reasons: patterns = [] } = byHand
  const nameOf = machineNamer(model)
  const hasReasons = patterns.length > 0 && all.some(({ operation }) => operation)
  const reasons = hasReasons ? reasonsOf(model, all, patterns) : []
  const presses: Pressed[] = []
  for (const left = [...all]; left[0];) {
    const { time, call, operation } = left[0]
    const together = left.flatMap((each) => (each.time === time && each.call) || [])
    const joint = call && jointPress(buttons, together, nameOf)
    const asked = left.splice(0, joint?.size ?? 1)
    const own =
      call && (!operation || operation.label === call.text)
        ? callWords(
            { ...call, text: operation?.shownLabel ?? call.text ?? '' },
            nameOf(call.target),
            model.setup.offers,
            buttons,
          )
        : undefined
    presses.push({
      time,
      asked,
      label: joint?.label ?? own,
      result: joint?.result,
      reasons: reasons.filter((reason) =>
        asked.some((each) => each.operation === reason.operation),
      ),
    })
  }
  return presses
}

/** One machine carries its calls out in order, so the first that has not succeeded is its fate. */
function jointFate(
  parts: readonly Part[],
  result?: string,
): Pick<PressRow, 'state' | 'words' | 'outcomes'> {
  const machines = [...new Set(parts.map(({ machine }) => machine))]
  const chosen = parts.filter(({ call }) => call && call.text?.split(' ')[0] === result)
  const fates = machines.flatMap((machine) => {
    const isOwn = (part: Part): boolean => part.machine === machine
    const open = parts.filter(isOwn).find(({ state }) => state === 'waiting' || state === 'failed')
    const told = open ? [open] : (chosen.length > 0 ? chosen : parts).filter(isOwn)
    const words = [...new Set(told.map((each) => each.words))].join(', ')
    const state = told.find((each) => each.state !== 'done')?.state
    return words ? { machine, words, state } : []
  })
  const areAlike = fates.every(({ words }) => words === fates[0]?.words)
  const outcomes = fates
    .slice(0, areAlike ? 1 : undefined)
    .map(({ machine, words, state = 'done' }) => ({
      state,
      words: areAlike || words.startsWith(`${machine} `) ? words : `${machine}: ${words}`,
    }))
  return {
    state: fates.find(({ state }) => state)?.state ?? 'done',
    words: outcomes.map(({ words }) => words).join('; '),
    outcomes,
  }
}

function rowAt(
  run: RunView,
  model: LessonModel,
  press: Pressed,
  prefix: number,
  isSettled: boolean,
): Omit<PressRow, 'age'> {
  const parts = press.asked.map((each): Part => {
    const { call, operation } = each
    const isMissed = !!call && !!run.summary?.didNotApply.includes(interventionName(call))
    const machine = operation ? run.trace.nameOf(operation.host) : (call?.target ?? '')
    const instant = { prefix, isSettled }
    const isBlocked = !!operation && isBlockedAt(model, operation, instant)
    return { ...rowOf(model, each, instant, isMissed), machine, call, isBlocked }
  })
  const reasons = press.reasons.filter(({ at }) => at < prefix)
  const sentences = [...new Set(reasons.map(({ sentence }) => sentence))].slice(-MOST_REASONS)
  const records = press.asked.flatMap(({ operation }) =>
    operation ? [operation.start, operation.end].filter((at) => at < prefix) : [],
  )
  return {
    ...jointFate(parts, press.result),
    label: press.label ?? parts[0]?.label ?? '',
    time: press.time,
    parts,
    reasons: sentences,
    laterReasons: sentences.filter(
      (each) => reasons.find(({ sentence }) => sentence === each)?.isLater,
    ),
    changedAt: Math.max(run.trace.firstAt(press.time + 1), reasons.at(-1)?.at ?? 0, ...records),
  }
}

const textOf = (rows: readonly PressRow[]): string =>
  rows
    .map(({ age, parts, reasons }) => [
      age,
      parts.map(({ state, words, isBlocked }) => state + words + isBlocked),
      reasons,
    ])
    .join()

const NO_ROWS: readonly PressRow[] = []
const known = new WeakMap<
  LessonModel,
  { presses: readonly Pressed[]; instant: readonly unknown[]; rows: readonly PressRow[] }
>()

/** Oldest first. The list stays the same object until a row changes. */
export function rowsHere(state: AppState): readonly PressRow[] {
  const [shown, run] = [shownState(state), runHere(state)]
  const model = lessonModelOf(run)
  if (!run || !model) return NO_ROWS
  const { cursor, document } = shown
  const { interventions } = run.inputs
  const last = known.get(model)
  const presses =
    last?.presses ??
    pressesOf(
      model,
      askedIn(model, interventions, run.summary?.didNotApply ?? []),
      document?.byHand,
    )
  const prefix = run.trace.prefix(cursor)
  const isSettled = cursor.time >= (clockOf(shown)?.settledNs ?? 0)
  const count = countWhile(presses, ({ time }) => time <= cursor.time)
  const requested = (!sandboxAnswerHere(state) && state.inputs?.interventions) || interventions
  const instant = [prefix, isSettled, count, requested, interventions]
  if (last?.instant.every((each, i) => each === instant[i])) return last.rows
  // A call is listed as soon as it is made, before its run has been simulated.
  const pending = requested
    .filter((each) => isCall(each) && !interventions.includes(each))
    .map((call) => ({ time: call.time, call }))
  const all = [...presses.slice(0, count), ...pressesOf(model, pending, document?.byHand)].map(
    (press) => rowAt(run, model, press, prefix, isSettled),
  )
  const newestFirst = all.toSorted((a, b) => a.changedAt - b.changedAt).reverse()
  // After a rewind, the press that was made last is not the last in time.
  const earlier = state.back?.inputs?.interventions ?? []
  const justAsked =
    all.findLast(({ parts }) => parts.some(({ call }) => call && !earlier.includes(call))) ??
    all.at(-1)
  const rows = all.map((row) => ({ ...row, age: row === justAsked ? 0 : newestFirst.indexOf(row) }))
  // Most records change no row, and must not redraw the column.
  const kept = last && textOf(last.rows) === textOf(rows) ? last.rows : rows
  known.set(model, { presses, instant, rows: kept })
  return kept
}
