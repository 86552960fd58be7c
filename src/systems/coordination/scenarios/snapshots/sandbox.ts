import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  unused: ['initiators', 'transfers'],
  values: { numbered: 'on', saved: 'on' },
  buttons: [
    {
      label: '{machine} sends $10 to {argument}',
      calls: ['B2:transfer B1 10', 'B3:transfer B1 10', 'B1:transfer B2 10', 'B1:transfer B3 10'],
    },
    { label: 'B1 starts a snapshot', calls: ['B1:snapshot'] },
    {
      label: 'Send $10, and start a snapshot',
      calls: ['B2:transfer B1 10; B1:snapshot', 'B3:transfer B1 10; B1:snapshot'],
      result: 'snapshot',
    },
  ],
  reasons: ['records * in transit', 'does not record the', 'does not resend the money'],
  questions: [
    {
      question:
        'If B1 starts a snapshot while money is on its way to B1, where is that money counted?',
      answer:
        'It is counted in the channel from B2 to B1. It arrives after B1 has recorded its balance, and before B2’s marker closes that channel.',
      steps: ['B2:transfer B1 10; B1:snapshot'],
      shows: ['↳ B1 records $10 in transit', 'holds $300'],
    },
    {
      question: 'Can a snapshot be completed while a bank is down?',
      answer:
        'No. It needs the balance of every bank, and a marker on every channel. Restarting B3 is not enough, because nobody resends the markers that it has missed.',
      steps: ['crash:B3; B1:snapshot', 'reboot:B3'],
      shows: ['stuck: a marker never reached B3', '[Start a new snapshot]'],
    },
  ],
  deadEnds: [
    {
      when: 'a marker never reached',
      afterRepair: true,
      says: 'This snapshot cannot be completed, because nobody resends a lost marker.',
      remedy: { label: 'Start a new snapshot', do: '{machine}:snapshot' },
    },
  ],
}
