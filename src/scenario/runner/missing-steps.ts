/** The steps of a story that a run does not bring, found without its trace. */
import { observeMeant } from '../../simulation/trace/emitted.ts'
import type { FoldContext } from '../../simulation/trace/fold.ts'
import { identityMatcher } from '../../simulation/trace/matching.ts'
import type { RunSummary } from '../../simulation/trace/setup.ts'
import type { StoryStep } from '../document/document.ts'

/** Asked at the end of the run, it gives their ids. */
export function watchSteps(
  context: FoldContext,
  story: readonly StoryStep[],
): (summary: RunSummary) => readonly string[] {
  const seen = story.map(() => 0)
  story.forEach(({ at }, i) => {
    if ('ms' in at) return
    observeMeant(context, at, () => {
      seen[i] = (seen[i] as number) + 1
    })
  })
  return (summary) =>
    story.flatMap(({ id, at, orAtStart }, i) => {
      if (orAtStart) return []
      if ('ms' in at) return at.ms * 1e6 > summary.simulatedNs ? [id] : []
      const times = found(summary, at) ?? (seen[i] as number)
      return times < Math.abs(at.nth ?? 1) ? [id] : []
    })
}

/** What checks find is in the summary alone. */
function found(
  { violations, exercised }: RunSummary,
  { kind, entity = '*' }: Exclude<StoryStep['at'], { readonly ms: number }>,
): number | null {
  const isNamed = identityMatcher(entity)
  if (kind === 'violation') return violations.filter(({ check }) => isNamed(check)).length
  return kind === 'exercised' ? exercised.filter(isNamed).length : null
}
