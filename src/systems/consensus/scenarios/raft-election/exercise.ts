import type { ScenarioDocument } from '../../../../document/document.ts'
import { exerciseDocument } from '../../../../document/protocol.ts'
import starter from './exercise.py?raw'
import secondStarter from './exercise-2.py?raw'
import secondMarking from './exercise-2-marking.py?raw'
import marking from './exercise-marking.py?raw'

const first = exerciseDocument('repair-raft-election', {
  goal: 'Write on_request_vote, so that every term has at most one leader.',
  hint: 'A server gives one vote in each term. It must still know that after a reboot.',
  starter,
  marking,
  budget: 500_000,
  successor: 'repair-raft-election-2',
})

const second = exerciseDocument('repair-raft-election-2', {
  goal: 'Write the voter, so that every term has at most one leader. As in Raft, refuse a candidate from an older term.',
  hint: 'A voter gives one vote in each term. It must still know that after a reboot.',
  starter: secondStarter,
  marking: secondMarking,
  locked: ['Candidate'],
  budget: 1_000_000,
  lateCopies: true,
  longOutageMs: 86_400_000,
})

export const exercises: readonly ScenarioDocument[] = [first, second]
