import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { exerciseDocument } from '../../../../scenario/document/protocol.ts'
import starter from './exercise.py?raw'
import marking from './exercise-marking.py?raw'

export const exercise: ScenarioDocument = exerciseDocument('repair-raft-election-2', {
  goal: 'Write the voter, so that every term has at most one leader. As in Raft, refuse a candidate from an older term.',
  hint: 'A voter gives one vote in each term. It must still know that after a reboot.',
  starter,
  marking,
  locked: ['Candidate'],
  budget: 1_000_000,
  lateCopies: true,
  longOutageMs: 86_400_000,
})
