import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { exerciseDocument } from '../../../../scenario/document/protocol.ts'
import starter from './exercise.py?raw'

export const exercise: ScenarioDocument = exerciseDocument('repair-commit-recovery', {
  goal: 'The participant is right only while nothing fails. Make it recover from reboots and lost messages, so that both databases learn the coordinator’s outcome.',
  hint: 'A participant that has voted yes may not decide alone. It must remember that after a reboot, and send “ask” to the coordinator until it has an answer.',
  starter,
  locked: ['Coordinator', 'Database'],
  budget: 200_000,
  lateCopies: true,
  longOutageMs: 86_400_000,
})
