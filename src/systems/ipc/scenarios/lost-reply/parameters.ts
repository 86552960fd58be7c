import {
  byHandParameter,
  choiceParameter,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('duplicateTable', 'Duplicate filter', {
    description:
      'What the server’s kernel remembers about requests that it has already answered. It can prevent a second execution, but does not save the balance.',
    values: { off: 'off', volatile: 'lost in a reboot', kept: 'on disk: at most once' },
    fix: 'kept',
  }),
  choiceParameter('operation', 'Operation', {
    description:
      'Adding 5 twice adds 10. Setting the balance to 105 twice is the same as setting it once.',
    values: { not: 'add 5', idempotent: 'set to 105 (idempotent)' },
  }),
  choiceParameter('binding', 'Binding', {
    description:
      'Whether the server’s kernel refuses a request from a client that found the server before its last reboot.',
    values: { unchecked: 'not checked', checked: 'checked' },
  }),
  numberParameter('lossPercent', 'Frame loss', [0, 0, 30], {
    description: 'Share of all frames that are lost, besides the one REPLY that is always lost.',
    unit: '%',
  }),
  numberParameter('retransmitMs', 'Retransmission timeout', [20, 100, 500], {
    description: 'How long the client’s kernel waits before it retransmits its request.',
    unit: 'ms',
    step: 10,
  }),
  numberParameter('retriesMax', 'Retries', [1, 5, 10], {
    description: 'Retransmissions before the Send fails.',
  }),
  numberParameter('alienRetentionMs', 'Filter retention', [0, 1000, 2000], {
    description:
      'How long S keeps a reply. At-most-once needs more than (retries + 1) × the timeout.',
    unit: 'ms',
    step: 10,
  }),
  numberParameter('requests', 'Requests', [1, 1, 50], {
    description: 'How many requests the client makes. The lesson is about the first.',
  }),
  numberParameter('opening', 'Opening balance', [0, 100, 9999], {
    description:
      'The server has this balance when it starts, and again after a reboot that erases it.',
    typed: true,
  }),
  choiceParameter('storage', 'Balance kept', {
    description:
      'On disk, the balance survives a crash of S. As for the filter, the time of the write is left out.',
    values: { memory: 'in memory', disk: 'on disk' },
  }),
  byHandParameter(),
]
