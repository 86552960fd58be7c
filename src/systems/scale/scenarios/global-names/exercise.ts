import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { exerciseDocument } from '../../../../scenario/document/protocol.ts'
import starter from './exercise.py?raw'

export const exercise: ScenarioDocument = exerciseDocument('repair-name-cache-2', {
  goal: 'The resolver can give out an address long after it has changed. Bound its staleness by the TTL, and keep the cache.',
  hint: 'An answer may be old when it arrives. The only moment that is surely earlier than the answer is the moment of its query.',
  starter,
  locked: ['Server', 'Client'],
  budget: 200_000,
  lateCopies: true,
  longOutageMs: 86_400_000,
})
