/** The list of steps that an annotation stores, and the runs to which they refer. */

import type { AnnotatedStep, Annotation } from '../../scenario/document/schema/annotation-schema.ts'

export type OwnStep = AnnotatedStep & { readonly id: number }

export const ownStepsOf = ({ steps }: Annotation): OwnStep[] =>
  steps.map((step, id) => ({ id, ...step }))

/** The annotation with these steps, each with an id of its own, and with only the runs that they show. */
export function withSteps(annotation: Annotation, steps: readonly OwnStep[]): Annotation {
  const { takeawayStep = -1, runs, ...rest } = annotation
  const former = ownStepsOf(annotation)
  const last = steps.findIndex(({ id }) => id === former[takeawayStep]?.id)
  const used = [...(runs ?? []).keys()].filter((i) =>
    steps.some(({ run, compare }) => run === i || compare === i),
  )
  let unusedId = Math.max(...former.map(({ id }) => id)) + 1
  return {
    ...rest,
    steps: steps.map((step, i) => ({
      ...step,
      id: step.id >= 0 && steps.findIndex(({ id }) => id === step.id) === i ? step.id : unusedId++,
      ...(step.run !== undefined && { run: used.indexOf(step.run) }),
      ...(step.compare !== undefined && { compare: used.indexOf(step.compare) }),
    })),
    ...(runs && { runs: runs.filter((_, i) => used.includes(i)) }),
    ...(last >= 0 && { takeawayStep: last }),
  }
}
