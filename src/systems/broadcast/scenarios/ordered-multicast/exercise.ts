import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { exerciseDocument } from '../../../../scenario/document/protocol.ts'
import starter from './exercise.py?raw'

export const exercise: ScenarioDocument = exerciseDocument('repair-ordered-multicast', {
  goal: 'Write on_ordered and on_latest, so that every user sees every post once, in the sequencer’s order, although messages are lost, repeated and reordered.',
  hint: 'Hold a post back until all earlier numbers have been delivered. A gap reveals a lost post, but only “latest” can reveal that the last one was lost.',
  starter,
  locked: ['Sequencer', 'User'],
  budget: 200_000,
  lateCopies: true,
  longOutageMs: 86_400_000,
})
