import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { box, drum, line, machine } from '../../../../document/thumbnail.ts'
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
    step: 'ahead',
    says: 'While one page travels, the server’s disk reads the next.',
  },
  thumbnail: [
    machine(58, 40, 52, 32),
    drum(58, 82, 30, 24),
    line('wire', 'M84 40H186'),
    box('ink', 122, 35, 36, 10, 2),
    machine(212, 40, 52, 32),
    drum(212, 82, 44, 26),
  ],
  mutants: [
    {
      fix: 'replying with an error',
      args: { 'file-server': { omit: 'error-reply' } },
      check: 'file-requests-finish',
      faults: ['1100ms:wreck:F/disk'],
      untilMs: 40_000,
    },
    ...['last-write-read', 'not-faster-than-disk'].map((check) => ({
      fix: 'reading the disk',
      parameters: { readAhead: 'off' },
      args: { 'file-server': { omit: 'disk-read' } },
      check,
      faults: [],
    })),
  ],
}
