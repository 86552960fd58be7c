import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { andrewOrNfs } from './document.ts'
import { OVERTAKEN_STORE } from './overtaken-store.ts'

const without = (omit: string): Pick<LibraryEntry['mutants'][number], 'args' | 'faults'> => ({
  args: { 'volume-server': { omit } },
  faults: [],
})

export const entry: LibraryEntry = {
  position: 53,
  lecture: { id: 'replication', position: 6, afterClass: true },
  document: andrewOrNfs,
  terms: [
    'AFS',
    'NFS',
    'Andrew File System',
    'Network File System',
    'distributed file system',
    'Andrew benchmark',
    'callback break',
    'close-to-open consistency',
    'stateless server',
    'Venus',
    'Vice',
    'file handle',
  ],
  code: ['andrew/model/nfs-client.ts', 'andrew/model/afs2-client.ts', 'andrew/model/callbacks.ts'],
  moment: { step: 'hit', says: 'With a callback, an open costs the server nothing.' },
  claims: [
    {
      section: 'structure',
      position: 8,
      text: 'Andrew’s file system is designed to serve many users.',
      step: 'scaling',
      basis: 'The processor costs are fitted to published measurements.',
    },
  ],
  mutants: [
    mutant('breaking callbacks', 'close-to-open', { ...without('break') }),
    mutant('breaking the callback of a writer that has given up', 'close-to-open', {
      ...without('late-break'),
      ...OVERTAKEN_STORE,
    }),
    mutant('callback expiry', 'close-to-open', {
      parameters: { callbackSeconds: 10 },
      args: { 'file-sharer': { callbackSeconds: 3600 } },
      faults: ['20s:cut:cable=60'],
    }),
    mutant('retrying a break', 'breaks-retried', {
      parameters: { happens: 'partition' },
      ...without('retry'),
    }),
    mutant('storing every byte', 'same-tree', { ...without('last-byte') }),
    mutant('transferring the data', 'whole-contents', { ...without('transfer') }),
    mutant('replying to a store', 'file-calls-finish', {
      untilMs: 400_000,
      ...without('store-reply'),
    }),
  ],
}
