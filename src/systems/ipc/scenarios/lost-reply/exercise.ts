import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { exerciseDocument } from '../../../../scenario/document/protocol.ts'
import starter from './exercise.py?raw'

export const exercise: ScenarioDocument = exerciseDocument('repair-at-most-once', {
  goal: 'A repeated call makes its deposit twice. Repair the server, so that each call is executed once and returns its result, even if the server reboots.',
  hint: 'A repeated call may find the first one still running, already finished, or followed by a later call. What must the server remember of each client, and where?',
  starter,
  locked: ['Client', 'Account'],
  budget: 200_000,
  lateCopies: true,
  longOutageMs: 86_400_000,
})
