/** Records which conditions of a saved file's challenge are met at its start, and by its solution. */

import { judgeAttempt } from '../../../many-runs/search/attempt.ts'
import { startOf } from '../../../many-runs/search/results/challenge.ts'
import { library } from '../../../scenario/registry/catalogue.ts'

export const recordChallenges = (): object[] =>
  library.flatMap((document) =>
    (document.challenges ?? [])
      .filter(({ solution }) => solution)
      .map((challenge) => ({
        file: document.id,
        challenge: challenge.id,
        attempts: [[], challenge.solution].map((interventions) => {
          const inputs = { ...startOf(document, challenge), interventions }
          const { met, conditions } = judgeAttempt({ document, challenge, inputs })
          return { inputs, verdict: { met, conditions } }
        }),
      })),
  )
