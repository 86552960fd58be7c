import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { withoutTimeout } from '../shared.ts'
import { messageExchange } from './document.ts'

export const entry: LibraryEntry = {
  position: 2,
  lecture: { id: 'introduction', position: 3 },
  document: messageExchange,
  terms: [
    'message passing',
    'interprocess communication',
    'IPC',
    'client-server model',
    'request-reply protocol',
    'request/response',
    'synchronous communication',
    'blocking send',
    'blocking primitives',
    'rendezvous',
    'V kernel',
    'V system',
    'microkernel',
    'network transparency',
    'access transparency',
    'process identifier',
    'RPC',
    'Cheriton',
  ],
  moment: {
    step: 'blocked',
    says: 'Send blocks the client while the server receives its request.',
  },
  code: [
    'ipc/model/client.ts',
    'ipc/model/server.ts',
    '../simulation/kernel/v/send.ts',
    '../simulation/kernel/v/receive.ts',
    '../simulation/kernel/v/reply.ts',
  ],
  claims: [
    {
      section: 'communication',
      position: 11,
      text: 'In a message transaction, a client sends a request, and a server does the work and replies.',
      step: 'blocked',
    },
    {
      section: 'v-abstract',
      position: 1,
      text: 'The V kernel gives programs processes, and operations with which they communicate.',
      step: 'send',
    },
    {
      section: 'v-abstract',
      position: 3,
      text: 'A program seldom needs to know whether another process is on the same machine.',
      step: 'returned',
    },
  ],
  mutants: [
    mutant.withoutFaults('duplicate filtering', 'received-once', {
      kernel: { duplicateTable: 'off' },
      args: { server: { serviceMicros: 150_000 } },
    }),
    withoutTimeout('1ms:crash:S'),
  ],
}
