import type { Challenge } from '../../../../document/schema/challenge-schema.ts'
import { metricIs } from '../../../../document/shorthand.ts'

export const challenges: Challenge[] = [
  {
    id: 'collide-again',
    goal: 'Make the stations collide a second time.',
    hint: 'They collide again if both choose the same backoff. Fix a station’s choice, or try other seeds.',
    budget: { faults: 2, actions: ['pin'] },
    metWhen: [{ ...metricIs('attemptsMax', '>=', 3), says: 'A station needs a third attempt.' }],
    explanation:
      'Both stations backed off for the **same number of slots**, so each began again before it could hear the other. With only 0 and 1 to choose from, equal numbers are common. That is why the range doubles after each collision.',
  },
]
