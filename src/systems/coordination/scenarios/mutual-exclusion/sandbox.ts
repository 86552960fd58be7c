import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  layout: { share: 0.39, typeSize: 12 },
  unused: ['entries'],
  buttons: [
    { label: '{machine} asks to enter', calls: ['P1:request', 'P2:request', 'P3:request'] },
    { label: 'Two ask at once', calls: ['P1:request; P2:request'] },
  ],
  reasons: ['defers its REPLY', 'queues', 'drops', 'it holds the token'],
  questions: [
    {
      question: 'In Ricart and Agrawala’s algorithm, who enters first if two ask at once?',
      answer:
        'The lower stamp wins. Both requests have the timestamp 1 here, so the process number breaks the tie, and P1 defers its REPLY until it leaves.',
      steps: ['P1:request; P2:request'],
      shows: [
        'P1 defers its REPLY to P2, because stamp 1.1 comes before 1.2',
        'P1 enters the critical section first',
        'P2 enters the critical section second',
      ],
    },
    {
      question: 'Can anyone enter while one process is down? Is it enough to restart that one?',
      answer:
        'Nobody can enter, because every process must reply. The restarted P3 knows nothing of the REQUEST that it missed, so P1 waits until it asks again.',
      steps: ['crash:P3; P1:request', 'reboot:P3'],
      shows: ['P1*: will get no REPLY from P3'],
    },
  ],
  deadEnds: [
    {
      when: 'will get no REPLY',
      afterRepair: true,
      says: '{machine} would wait for ever, because the algorithm resends no message.',
      remedy: { label: '{machine} asks again', do: '{machine}:repeat' },
    },
    {
      when: 'will get no token',
      afterRepair: true,
      says: 'The token is lost, and the ring cannot detect that. P1 creates a token whenever it starts.',
      remedy: { label: 'Restart P1', do: 'reboot:P1' },
    },
    {
      when: 'will get no GRANT',
      afterRepair: true,
      says: '{machine} waits for ever, because the algorithm neither resends a message nor takes a lock back.',
    },
  ],
}
