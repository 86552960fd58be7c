import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { dot, line, machine } from '../../../../document/thumbnail.ts'
import { reversePath } from './document.ts'

export const entry: LibraryEntry = {
  position: 28,
  lecture: { id: 'ordering', position: 7, afterClass: true },
  document: reversePath,
  terms: [
    'reverse path forwarding',
    'RPF',
    'flooding',
    'broadcast routing',
    'multicast routing',
    'spanning tree',
    'DVMRP',
  ],
  code: ['routing/model/broadcast.ts', 'routing/model/routing-table.ts'],
  moment: { step: 'discard', says: 'A copy that arrives off the reverse path is discarded.' },
  thumbnail: [
    line('wire', 'M35 56L102 26H168L235 56L168 86H102L35 56M102 26V86M168 26V86'),
    machine(35, 56),
    machine(235, 56),
    ...[102, 168].flatMap((x) => [machine(x, 26), machine(x, 86)]),
    dot('grp', 35, 56, 5),
  ],
  mutants: [
    {
      fix: 'reverse path check',
      check: 'once-each',
      parameters: { algorithm: 'flood' },
      faults: [],
    },
    {
      fix: 'routing updates',
      check: 'broadcasts-arrive',
      args: { 'broadcast-gateway': { freezeMs: 1 } },
      faults: [],
    },
  ],
}
