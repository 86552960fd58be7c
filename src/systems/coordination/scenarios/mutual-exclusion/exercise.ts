import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { exerciseDocument } from '../../../../scenario/document/protocol.ts'
import starter from './exercise.py?raw'

export const exercise: ScenarioDocument = exerciseDocument('repair-ricart-agrawala-2', {
  goal: 'Two users can be in the critical section at once. Find out why, and repair it.',
  hint: 'What happens when two requests have the same timestamp?',
  starter,
  locked: ['User'],
  budget: 200_000,
  longOutageMs: 86_400_000,
})
