import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  unused: ['polling'],
  buttons: [
    {
      label: 'Set C1 wrong, and synchronize it',
      calls: ['C1:synchronize 40 10 10', 'C1:synchronize -15 10 10'],
    },
    { label: 'Synchronize C2 with a slow reply', calls: ['C2:synchronize 0 5 25'] },
    { label: 'Synchronize C2 with a slow request', calls: ['C2:synchronize 0 25 5'] },
  ],
  reasons: ['corrects its clock', 'discards the reply', 'goes on drifting', 'estimates'],
  questions: [
    {
      question: 'How wrong is a clock if the reply takes longer than the request?',
      answer:
        'It is behind by half of the difference. The request takes 5 ms and the reply 25, but C2 assumes 15 ms for each, so its clock ends 10 ms behind.',
      steps: ['C2:synchronize 0 5 25'],
      shows: ['assumes that the reply took 15 ms', 'clock is 10* ms behind'],
    },
    {
      question: 'What does a client do if you delay its reply by 50 ms?',
      answer:
        'It discards the reply, and keeps its old time. With a round-trip delay of 70 ms, the new setting could be wrong by 35 ms.',
      steps: ['C1:synchronize 40 10 10', { after: 'S sends', do: 'delay:{message}=50ms' }],
      shows: ['↳ C1 discards the reply, because a delay of 70 ms'],
    },
  ],
  deadEnds: [
    {
      when: 'goes on drifting',
      until: '{machine} sends',
      afterRepair: true,
      says: '{machine} cannot know that no reply will come, and does not ask again by itself.',
      remedy: { label: '{machine} asks again', do: '{machine}:synchronize' },
    },
  ],
}
