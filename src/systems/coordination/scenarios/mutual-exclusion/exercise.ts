import type { ScenarioDocument } from '../../../../document/document.ts'
import { exerciseDocument } from '../../../../document/protocol.ts'
import starter from './exercise.py?raw'
import secondStarter from './exercise-2.py?raw'
import marking from './exercise-marking.py?raw'

const first = exerciseDocument('repair-ricart-agrawala', {
  goal: 'Two processes can be in the critical section at once. Find out why, and repair it.',
  hint: 'What happens when two requests have the same timestamp?',
  starter,
  marking,
  budget: 500_000,
  successor: 'repair-ricart-agrawala-2',
})

const second = exerciseDocument('repair-ricart-agrawala-2', {
  goal: 'Two users can be in the critical section at once. Find out why, and repair it.',
  hint: 'What happens when two requests have the same timestamp?',
  starter: secondStarter,
  locked: ['User'],
  budget: 200_000,
  longOutageMs: 86_400_000,
})

export const exercises: readonly ScenarioDocument[] = [first, second]
