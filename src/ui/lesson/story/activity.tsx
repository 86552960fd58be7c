/** What takes the story's place: a teacher's draft, or a challenge. */
import { part } from '../../site/loading/part.tsx'

export const Draft = part(() =>
  import('../../teaching/annotate/draft-pane.tsx').then((module) => module.DraftPane),
)
export const Challenge = part(() =>
  import('../challenge/challenge-pane.tsx').then((module) => module.ChallengePane),
)
export const ChallengeGoal = part(() =>
  import('../challenge/challenge-pane.tsx').then((module) => module.ChallengeGoal),
)
