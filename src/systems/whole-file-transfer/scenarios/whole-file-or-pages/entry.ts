import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { wholeFileOrPages } from './document.ts'

export const entry: LibraryEntry = {
  position: 52,
  lecture: { id: 'structure', position: 2 },
  document: wholeFileOrPages,
  terms: [
    'whole-file transfer',
    'upload/download model',
    'remote access model',
    'session semantics',
    'UNIX semantics',
    'block transfer',
    'file service interface',
    'whole-file caching',
    'distributed file system',
  ],
  code: [
    'andrew/model/nfs-client.ts',
    'andrew/model/afs2-client.ts',
    'whole-file-transfer/model/bullet-client.ts',
  ],
  moment: {
    step: 'whole-file',
    says: 'One request brings the whole file into the client’s cache.',
  },
  claims: [
    {
      section: 'structure',
      position: 7,
      text: 'Andrew spares its servers by moving whole files, which works because most files are small.',
      step: 'times',
      basis:
        'We invented the cost of a request. Pages win if a program reads only a small part of its file.',
    },
  ],
  mutants: [
    mutant.withoutFaults('transferring the data', 'services-agree', {
      args: { 'volume-server': { omit: 'transfer' } },
    }),
    mutant.withoutFaults('buffering writes until close', 'atomic-close', {
      parameters: { happens: 'client-crashes' },
      args: { 'sample-client': { cache: 'off' } },
    }),
    mutant.withoutFaults('the client cache', 'cached-open-is-local', {
      args: { 'sample-client': { cache: 'off' } },
    }),
    mutant.withoutFaults('replying to a store', 'file-calls-finish', {
      args: { 'volume-server': { omit: 'store-reply' } },
      untilMs: 600_000,
    }),
  ],
}
