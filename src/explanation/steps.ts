/** The stops on the way to a result: each of the user's entries, and the point that follows it. */
import { BEGIN } from '../analysis/cursors.ts'
import type { Cursor } from '../simulation/trace/cursor.ts'
import type { RecordIndex } from '../simulation/trace/record.ts'
import { type Context, cursorAfter } from './context.ts'
import type { ExplanationPicture, ExplanationStep } from './explanation.ts'
import { hasAddedFaults } from './faults.ts'
import { parameterChanges, parameterWords } from './headline.ts'
import { numberPoints, type Point } from './points.ts'
import { startOf } from './same-step.ts'

export function stopsBefore(
  context: Context,
  points: readonly Point[],
  picture: ExplanationPicture,
  witness: RecordIndex,
): ExplanationStep[] {
  const { run, baseline } = context
  const { trace } = run.model
  const causes = numberPoints(context, points)
  const stop = (to: Cursor): Pick<ExplanationStep, 'picture' | 'causes'> => ({
    picture: { ...picture, to, until: picture.to, highlight: [] },
    causes: causes.filter(({ at }) => at < trace.prefix(to)),
  })
  const values = hasAddedFaults(run, baseline) ? [] : parameterChanges(context)
  const own = points.filter(({ isGiven }) => !isGiven)
  const entry = own.find(({ isFault }) => isFault)
  const steps: ExplanationStep[] = []
  if (values.length > 0)
    steps.push({ kind: 'change', ...parameterWords(values), ...stop(startOf(context, picture)) })
  else if (entry) {
    // If the result comes at the same instant, the stop must still precede it.
    const isEarlier = trace.time(entry.at) < picture.to.time
    const to = isEarlier ? cursorAfter(context, entry.at) : trace.cursorAfter(entry.at)
    steps.push({ kind: 'change', title: entry.title, text: '', ...stop(to) })
  }
  for (const [i, { isFault, at, kind, title }] of own.entries()) {
    const to = cursorAfter(context, at)
    const isBetween =
      (steps.at(-1)?.picture.to ?? BEGIN).time < to.time && to.time < trace.time(witness)
    if (isBetween && (isFault || i === 0 || own[i - 1]?.isFault))
      steps.push({ kind: kind === 'decision' ? kind : 'effect', title, text: '', ...stop(to) })
  }
  return steps
}
