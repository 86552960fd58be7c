/** The rows of the list of actions: a scenario's lines, the user's presses, and every other action. */

import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { machineNamer } from '../../../analysis/lesson/work.ts'
import {
  type ActionResult,
  DONE,
  LATER,
  missingResult,
  NO_EFFECT,
} from '../../../analysis/sandbox/action-results.ts'
import { actionWords } from '../../../analysis/sandbox/event-lines.ts'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import { type Intervention, isFromTerminal, isTyped } from '../../../simulation/trace/run-inputs.ts'
import { faultLine } from '../../../simulation/trace/typed-faults.ts'
import { callWords } from './call-words.ts'
import type { PressRow } from './press-rows.ts'
import type { ShownLine } from './scenario-lines.ts'

export interface Listed {
  readonly time: number
  /** A wait has none, and nor has an operation that nobody has asked for. */
  readonly actions: readonly Intervention[]
  readonly label: string
  /** The workstation on which it is typed, unless the label names that. */
  readonly terminal?: string | undefined
  readonly line?: ShownLine
  /** It supplies the reasons. Unless the row is a line, it also supplies the result. */
  readonly press?: PressRow | undefined
}

const callsOf = ({ parts }: PressRow): Intervention[] => parts.flatMap(({ call }) => call ?? [])

export const listedPress = (press: PressRow): Listed => ({
  time: press.time,
  actions: callsOf(press),
  label: press.label,
  press,
})

export function labelOf(model: LessonModel | null, action: Intervention): string {
  if (isTyped(action)) return action.text ?? ''
  if (isFromTerminal(action)) return faultLine(action)
  if (!model) return `${action.action} ${action.target}`
  return isCall(action)
    ? callWords(action, machineNamer(model)(action.target), model.setup.offers)
    : withoutMarks(actionWords(model, action)).replace(/^you /, '')
}

/** In the order in which they happen. An action that a line or a press stands for has no row of its own. */
export function listedOf(
  model: LessonModel | null,
  actions: readonly Intervention[],
  lines: readonly ShownLine[],
  presses: readonly PressRow[],
): Listed[] {
  const written = new Set(lines.flatMap((line) => line.actions))
  const ofLines = lines.map((line) => ({
    time: line.time,
    actions: line.actions,
    label: line.words,
    line,
    // The lines of one press have its reasons once.
    press: presses.find((each) => line.actions.some((action) => action === callsOf(each).at(-1))),
  }))
  const ofPresses = presses
    .filter((press) => !callsOf(press).some((call) => written.has(call)))
    .map(listedPress)
  const pressed = new Set(ofPresses.flatMap((each) => each.actions))
  const others = actions
    .filter((action) => !written.has(action) && !pressed.has(action))
    .map((action) => ({
      time: action.time,
      actions: [action],
      label: labelOf(model, action),
      terminal: isTyped(action) ? action.target : action.typedOn,
    }))
  const placeOf = ({ actions: [first] }: Listed): number =>
    first ? actions.indexOf(first) : actions.length
  return [...ofLines, ...ofPresses, ...others].sort(
    (a, b) => a.time - b.time || placeOf(a) - placeOf(b),
  )
}

/** The row's words with its machine, as they are told away from the row above. */
export const nameOfRow = ({ terminal, label }: Listed): string =>
  terminal ? `${terminal}: ${label}` : label.replace(/^((meanwhile|setup)\s+)+/i, '')

/** A line's result in the second run, if that is another. Both are then labelled. */
export function otherWordsOf(
  { line }: Listed,
  result: ActionResult | undefined,
  compared: readonly string[],
): string | undefined {
  const words = line && compared[line.step]
  return words && words !== result?.words ? words : undefined
}

/** Undefined for an action whose run is still being simulated. */
export function resultOfRow(
  { actions: [first], line, press }: Listed,
  results: ReadonlyMap<Intervention, ActionResult>,
  hasBegun: boolean,
): ActionResult | undefined {
  if (press && !line) return press
  if (first) return results.get(first)
  if (!hasBegun) return LATER
  if (line?.isMissing) return missingResult(line.isPast)
  return line?.isIdle ? NO_EFFECT : DONE
}
