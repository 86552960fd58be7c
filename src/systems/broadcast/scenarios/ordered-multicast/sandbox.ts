import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  unused: ['happens', 'lossPercent', 'senders', 'letters', 'messageBytes'],
  values: { rejoins: 'on' },
  buttons: [
    {
      label: '{machine} multicasts a message',
      calls: ['R2:send', 'R3:send', 'R4:send', 'R5:send', 'R1:send'],
    },
    { label: 'R2 and R3 multicast at once', calls: ['R2:send; R3:send'] },
  ],
  reasons: ['numbers * as', 'the new sequencer', 'remains the sequencer', 'asks for #'],
  questions: [
    {
      question:
        'R2’s message A1 adds 100 to x, and R3’s message B1 doubles x. If they are multicast at once, do all members end with the same x?',
      answer:
        'Yes. Both messages go to the sequencer, R1, which numbers them as they arrive. Every member then delivers B1 before A1, so x goes from 10 to 20, and on to 120.',
      steps: ['R2:send; R3:send'],
      shows: ['delivered in order', '↳ R1 numbers B1 as #1', '↳ R1 numbers A1 as #2'],
    },
    {
      question: 'Who numbers the next message after you crash the sequencer?',
      answer:
        'A new sequencer does. The sender gets no answer from R1, so the survivors hold an election, and its winner numbers the message.',
      steps: ['crash:R1; R2:send'],
      shows: ['↳*becomes the new sequencer', '↳*numbers * as #1', 'Every survivor delivers'],
    },
  ],
  deadEnds: [
    {
      when: 'leaves the group, because',
      until: '{machine} restarts',
      afterRepair: true,
      says: '{machine} has left the group, and does not come back by itself.',
      remedy: { label: 'Restart {machine}', do: 'reboot:{machine}' },
    },
  ],
}
