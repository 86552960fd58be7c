import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

const WRITE = 'E:open; E:write new; E:close'
const READ = 'R:open; R:read; R:close'

export const byHand: ByHand = {
  readyMs: 2000,
  unused: ['cache', 'commonStart', 'happens'],
  buttons: [
    { label: 'E writes the file', calls: [WRITE], result: 'close' },
    { label: 'R reads the file', calls: [READ], result: 'read' },
  ],
  reasons: [
    'R fetches the',
    'R uses its cached',
    'R validates',
    'R checks the',
    'reports an error',
    'breaks *callback',
    'cannot warn',
    'overwrites',
    'reads partial data',
  ],
  idleTimers: [
    { event: 'begins callback expired', says: 'The callback that {machine} cannot break expires' },
  ],
  questions: [
    {
      question:
        'Let R read twice. Which reads need the server? Try again with the design NFS, under Parameters.',
      answer:
        'AFS needs it only for the first read and after a change, because R holds a callback in between. NFS, which is shown here, has no callbacks, so R asks the server at every open.',
      values: { design: 'nfs' },
      steps: [READ, READ],
      shows: [
        '↳ R fetches the blocks',
        '↳ R checks the file’s version',
        '↳ R uses its cached blocks',
        'R reads the file: v0',
      ],
    },
    {
      question: 'Let R read, cut it off, and let E write. What does R read now?',
      answer:
        'R reads the old version. The server cannot break the callback, so R trusts its copy until the callback expires.',
      steps: [READ, `isolate:R; ${WRITE}`, READ],
      shows: ['R reads the file: v0 (stale)', '↳ *cannot warn R', 'expires in 1 hour', '✕'],
    },
  ],
}
