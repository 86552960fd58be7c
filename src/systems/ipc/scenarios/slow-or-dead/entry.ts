import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { arrow, box, line, machine, sign } from '../../../../document/thumbnail.ts'
import { withoutTimeout } from '../shared.ts'
import { slowOrDead } from './document.ts'

export const entry: LibraryEntry = {
  position: 7,
  lecture: { id: 'rpc', position: 2 },
  document: slowOrDead,
  terms: [
    'failure detection',
    'timeout',
    'orphan',
    'failure detector',
    'heartbeat',
    'keepalive',
    'ping',
    'probe',
    'are-you-alive',
    'false suspicion',
    'false positive',
    'crash failure',
    'partial failure',
    'fail-stop',
    'failure model',
    'timing failure',
    'asynchronous system',
    'client crash',
    'network partition',
    'health check',
    'fault tolerance',
    'RPC',
  ],
  moment: {
    step: 'done-unheard',
    says: 'The client has given up, and the job is still running.',
  },
  code: ['ipc/model/job.ts'],
  thumbnail: [
    machine(56, 56, 44, 32),
    line('send', 'M46 50h20v12h-20z'),
    ...arrow('req', 82, 50, 148, 32),
    ...arrow('req', 82, 62, 148, 82),
    machine(186, 30, 64, 32, 'dash'),
    box('ink', 164, 25, 44, 10, 2),
    machine(186, 84, 64, 32, 'dash'),
    sign('crash', 186, 84),
  ],
  mutants: [
    {
      fix: 'extermination of orphans',
      parameters: { orphanExtermination: 'off' },
      check: 'no-orphans',
    },
    withoutTimeout('500ms:crash:S'),
  ],
}
