import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { threeDialects } from './document.ts'

export const entry: LibraryEntry = {
  position: 15,
  lecture: { id: 'rpc', position: 4, afterClass: true },
  document: threeDialects,
  terms: [
    'request/response protocol',
    'request-reply',
    'request-reply-acknowledge',
    'RRA',
    'Amoeba RPC',
    'Birrell and Nelson',
    'Cedar',
    'implicit acknowledgement',
    'port cache',
    'locate',
    'transport protocol',
  ],
  moment: { step: 'amoeba', says: 'Amoeba spends a third packet to free the server at once.' },
  code: [
    'rpc/model/transport/client-side.ts',
    'rpc/model/transport/server-side.ts',
    'rpc/model/transport/dialect.ts',
  ],
  mutants: [
    mutant('duplicate filtering in Amoeba', 'executed-at-most-once', {
      kernel: { duplicateTable: 'off' },
      faults: ['0ns:duplicate:A1.client/send1/REQUEST.1'],
    }),
    mutant('duplicate filtering in Birrell–Nelson', 'executed-at-most-once', {
      kernel: { duplicateTable: 'off' },
      faults: ['0ns:lose:B1.client/send1/RESULT.1'],
    }),
    mutant('the client’s timer', 'rpc-returns', {
      kernel: { callTimer: 'off' },
      faults: ['0ns:lose:A1.client/send1/REQUEST.1'],
    }),
    mutant.withoutFaults('the server’s timer', 'replies-released', {
      kernel: { replyTimer: 'off' },
    }),
  ],
}
