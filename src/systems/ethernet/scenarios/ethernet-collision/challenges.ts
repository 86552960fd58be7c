import { fault, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Challenge } from '../../../../scenario/document/schema/challenge-schema.ts'

export const challenges: Challenge[] = [
  {
    id: 'collide-again',
    goal: 'Make the stations collide a second time.',
    hint: 'They collide again if both choose the same backoff. Choose a station’s backoff yourself, or try other seeds under Parameters.',
    budget: { faults: 2, actions: ['pin'] },
    metWhen: [{ ...metricIs('attemptsMax', '>=', 3), says: 'A station needs a third attempt.' }],
    explanation:
      'Both stations backed off for the **same number of slots**, so each began again before it could hear the other. With only 0 and 1 to choose from, equal numbers are common. That is why the range doubles after each collision.',
  },
  {
    id: 'wait-seven-slots',
    goal: 'Make a station back off for 7 slots, by choosing at most three backoffs.',
    hint: 'A station can only choose from its current range. What makes that range grow? Go back to just before a collision to choose the backoff that follows it.',
    seed: 1,
    budget: { faults: 3, actions: ['pin'] },
    metWhen: [
      {
        occurs: { kind: 'backoffOpen', where: { slots: 7 } },
        says: 'A station backs off for 7 slots.',
      },
    ],
    explanation:
      'The range is 0–1 after one collision, 0–3 after two, and 0–7 only after three. So the stations first had to wait equally long twice in a row, which chance arranges only once in eight times. Ethernet keeps its waits short until repeated collisions suggest that the cable is crowded.',
    solution: [
      { ...fault(0, 'pin', 'S1'), amount: 0 },
      { ...fault(0.04, 'pin', 'S1'), amount: 3 },
      { ...fault(0.15, 'pin', 'S1'), amount: 7 },
    ],
  },
]
