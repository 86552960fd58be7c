import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { exerciseDocument } from '../../../../scenario/document/protocol.ts'
import starter from './exercise.py?raw'

export const exercise: ScenarioDocument = exerciseDocument('repair-counter-2', {
  goal: 'The replicas converge, but they lose additions. Make every addition count. A replica must answer reads at once, its total must never decrease, and it must pass on its news at least every 100 ms.',
  hint: 'One number cannot say whose additions it includes. Keep a count for each replica, and remember that an old message may arrive after a newer one.',
  starter,
  locked: ['User'],
  budget: 600_000,
  lateCopies: true,
  longOutageMs: 86_400_000,
})
