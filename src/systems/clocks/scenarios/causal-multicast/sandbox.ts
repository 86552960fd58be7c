import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  values: { saved: 'on', copies: 'on' },
  buttons: [
    {
      label: '{machine} multicasts m{n}',
      calls: ['P1:multicast m{n}', 'P2:multicast m{n}', 'P3:multicast m{n}'],
    },
  ],
  reasons: ['holds back', 'does not wait for'],
  questions: [
    {
      question:
        'Hold m1 on its way to P3, and let P2 multicast m2 once it has delivered m1. What does P3 do with m2?',
      answer:
        'The stamp of m2 shows that its sender had delivered m1. P3 therefore keeps m2 in its hold-back queue, and delivers it just after m1.',
      steps: [
        'P1:multicast m1',
        { after: 'P1 sends m1', do: 'hold:{message}@P3=12ms' },
        { after: 'P2 receives m1', do: 'P2:multicast m2' },
      ],
      shows: ['P3 holds back “m2', 'P3 delivers “m2*no earlier message holds it back'],
    },
    {
      question:
        'If P3 is down while P1 multicasts m1, can it deliver later messages after its restart?',
      answer:
        'It can deliver none whose sender had delivered the missing one. P3 holds m2 back until P1 resends m1, so causal multicast needs a reliable layer below it.',
      steps: ['crash:P3; P1:multicast m1', 'reboot:P3; P2:multicast m2'],
      shows: ['m1: missed by P3', 'm2: held back at P3', '[P1 resends its messages]'],
    },
  ],
  deadEnds: [
    {
      when: 'is never delivered at',
      says: 'A message is lost for good, and all that depend on it will be held back. The algorithm assumes that no message is lost.',
    },
    {
      when: 'missed by',
      afterRepair: true,
      says: 'A message from {machine} is missing, and all that depend on it will be held back. The algorithm itself resends nothing.',
      remedy: { label: '{machine} resends its messages', do: '{machine}:resend' },
    },
  ],
}
