import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { remoteDiskBeatsLocal } from './document.ts'

export const entry: LibraryEntry = {
  position: 10,
  lecture: { id: 'remote-files', position: 3 },
  document: remoteDiskBeatsLocal,
  terms: [
    'diskless workstation',
    'remote disk',
    'local disk',
    'file server',
    'network storage',
    'NAS',
    'disk latency',
    'seek time',
    'rotational delay',
    'server load',
    'thin client',
    'workstation model',
    'distributed file system',
  ],
  code: ['files/model/file-server/server.ts', 'files/model/file-reader.ts'],
  moment: {
    step: 'both-begin',
    says: 'The diskless workstation has three pages when the one with a disk has two.',
  },
  claims: [
    {
      section: 'introduction',
      position: 1,
      text: 'A fast disk at the other end of a local network can beat a slow disk in the workstation.',
      step: 'remote-done-cold',
      basis:
        'We chose a server’s disk that is twice as fast. When ten clients share it, the local disk wins.',
    },
  ],
  mutants: [
    mutant('replying with an error', 'file-requests-finish', {
      args: { 'file-server': { omit: 'error-reply' } },
      faults: ['1100ms:wreck:F/disk'],
      untilMs: 40_000,
    }),
    ...['last-write-read', 'not-faster-than-disk'].map((check) =>
      mutant.withoutFaults('reading the disk', check, {
        parameters: { readAhead: 'off' },
        args: { 'file-server': { omit: 'disk-read' } },
      }),
    ),
  ],
}
