import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { exerciseDocument } from '../../../../scenario/document/protocol.ts'
import starter from './exercise.py?raw'

export const exercise: ScenarioDocument = exerciseDocument('repair-paxos-2', {
  goal: 'The acceptors can choose two different values. Find out why, and repair the proposer. It must go on retrying until its client has heard the decision.',
  hint: 'Which of the promises decides the value that a proposer must adopt?',
  starter,
  locked: ['Acceptor', 'Client'],
  budget: 1_200_000,
  lateCopies: true,
  longOutageMs: 86_400_000,
})
