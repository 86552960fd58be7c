import { choiceParameter } from '../../../scenario/document/authoring/shorthand.ts'

/** Shared by the scenarios that have a run server. */
export const placements = choiceParameter('placements', 'Run server’s own placements', {
  description:
    'Amoeba’s run server adds each job that it places to its load table. The naive variant waits for the next poll.',
  values: { counted: 'counted (Amoeba)', ignored: 'ignored (naive variant)' },
})
