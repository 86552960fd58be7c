import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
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
    step: 'suspected',
    says: 'The heartbeats stop, so the client suspects a crash and gives up.',
  },
  code: [
    '../simulation/kernel/v/retransmit.ts',
    '../simulation/kernel/v/send.ts',
    '../simulation/kernel/migration/deferral.ts',
    '../simulation/kernel/v/orphans.ts',
    'ipc/model/job.ts',
  ],
  claims: [
    {
      section: 'communication',
      position: 12,
      text: 'Most communication fits requests and replies, even the question whether a machine is still alive.',
      step: 'pending',
    },
  ],
  mutants: [
    mutant('extermination of orphans', 'no-orphans', {
      parameters: { orphanExtermination: 'off' },
    }),
    withoutTimeout('500ms:crash:S'),
  ],
}
