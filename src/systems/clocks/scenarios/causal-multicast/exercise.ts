import type { ScenarioDocument } from '../../../../document/document.ts'
import { exerciseDocument } from '../../../../document/protocol.ts'
import starter from './exercise.py?raw'
import secondStarter from './exercise-2.py?raw'
import marking from './exercise-marking.py?raw'

const first = exerciseDocument('repair-causal-multicast', {
  goal: 'Write on_post, so that every member delivers the posts in causal order.',
  hint: 'A post may be delivered when it is the next one from its sender, and everything else that its stamp counts has been delivered. One delivery may release others.',
  starter,
  marking,
  budget: 500_000,
  successor: 'repair-causal-multicast-2',
})

const second = exerciseDocument('repair-causal-multicast-2', {
  goal: 'Write on_post, so that every user sees the posts in causal order. Send each post at once, and do not force concurrent posts into one order.',
  hint: 'A post may be delivered when it is the next one from its sender, and everything else that its stamp counts has been delivered. One delivery may release others.',
  starter: secondStarter,
  locked: ['User'],
  budget: 200_000,
  longOutageMs: 86_400_000,
})

export const exercises: readonly ScenarioDocument[] = [first, second]
