/** Makes a lecturer's own steps follow a machine that is renamed while their run is corrected. */

import { dequal } from 'dequal'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import type {
  AnnotatedRun,
  AnnotatedStep,
} from '../../../scenario/document/schema/annotation-schema.ts'
import {
  NO_NAMES,
  namesIn,
  renameInAction,
  renaming,
} from '../../../simulation/trace/machine-names.ts'
import { withEvents } from './step-events.ts'

/** A quotation, which may be a line or a text, or else a word. `/north` and `north.c` are files, and so one word each. */
const PIECE = /“[^”]*”|"[^"]*"|`[^`]*`|[\w/]+(?:\.[a-z]{1,3}\b)?/g

/** The fields that hold no words. */
const KEPT = ['tab', 'figure', 'beside', 'rulePart', 'history', 'is', 'metric', 'invariant']

function reworded<Value>(value: Value, reword: (text: string) => string): Value {
  if (typeof value === 'string') return reword(value) as Value
  if (Array.isArray(value)) return value.map((each) => reworded(each, reword)) as Value
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [
      key,
      KEPT.includes(key) ? each : reworded(each, reword),
    ]),
  ) as Value
}

/** The steps of the run `before` with the names of the run `after`, whose picture is `model`. */
export function renamedSteps<Step extends AnnotatedStep>(
  steps: readonly Step[],
  before: AnnotatedRun,
  after: AnnotatedRun,
  model: LessonModel,
): readonly Step[] {
  const [from, to] = [namesIn(before.switches), namesIn(after.switches)]
  if (dequal(from, to)) return steps
  const rename = renaming(from, to)
  // Prose has no syntax, so only the exact spelling counts as the machine.
  const spellings = new Set([...from.values(), ...to.keys()])
  const reword = (text: string): string =>
    text.replace(PIECE, (piece) => (spellings.has(piece) ? rename(piece) : piece))
  const unnamed = ({ switches, seed, interventions }: AnnotatedRun): unknown => [
    { ...switches, names: '' },
    seed,
    interventions.map((each) => renameInAction(each, renaming(namesIn(switches), NO_NAMES))),
  ]
  // A rename alone moves no event, so each instant has its event still.
  const isOnlyRenamed = dequal(unnamed(before), unnamed(after))
  return reworded(steps, reword).map((step) =>
    isOnlyRenamed ? withEvents({ ...step, events: [] }, model) : step,
  )
}
