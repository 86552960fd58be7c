import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { exerciseDocument } from '../../../../scenario/document/protocol.ts'
import starter from './exercise.py?raw'

export const exercise: ScenarioDocument = exerciseDocument('repair-causal-multicast-2', {
  goal: 'Write on_post, so that every user sees the posts in causal order. Send each post at once, and do not force concurrent posts into one order.',
  hint: 'A post may be delivered when it is the next one from its sender, and everything else that its stamp counts has been delivered. One delivery may release others.',
  starter,
  locked: ['User'],
  budget: 200_000,
  longOutageMs: 86_400_000,
})
