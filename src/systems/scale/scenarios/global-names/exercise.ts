import type { ScenarioDocument } from '../../../../document/document.ts'
import { exerciseDocument } from '../../../../document/protocol.ts'
import starter from './exercise.py?raw'
import secondStarter from './exercise-2.py?raw'
import marking from './exercise-marking.py?raw'

const first = exerciseDocument('repair-name-cache', {
  goal: 'The resolver can use an address long after it has changed. Bound its staleness by the TTL.',
  hint: 'An answer may be old when it arrives. The only moment that is surely earlier than the answer is the moment of its query.',
  starter,
  marking,
  budget: 500_000,
  successor: 'repair-name-cache-2',
})

const second = exerciseDocument('repair-name-cache-2', {
  goal: 'The resolver can give out an address long after it has changed. Bound its staleness by the TTL, and keep the cache.',
  hint: 'An answer may be old when it arrives. The only moment that is surely earlier than the answer is the moment of its query.',
  starter: secondStarter,
  locked: ['Server', 'Client'],
  budget: 200_000,
  lateCopies: true,
  longOutageMs: 86_400_000,
})

export const exercises: readonly ScenarioDocument[] = [first, second]
