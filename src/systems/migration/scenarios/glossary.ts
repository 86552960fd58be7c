import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['process-migration'], {
  'Process migration':
    'Moving a running process, with its memory and kernel state, to another machine.',
  'Pre-copy': {
    aliases: ['pre-copying'],
    definition:
      'Migration that copies memory while the process runs, recopies the pages it has changed, and freezes it only for the last few.',
  },
  'Stop-and-copy':
    'Migration that freezes the process for the whole time that its memory is being copied.',
  'Dirty page': 'A page that has been modified since it was last copied or written to disk.',
  'Freeze time': 'The time during a migration in which the process runs on neither machine.',
  'Residual dependency': {
    aliases: ['residual dependencies'],
    definition:
      'Something that a migrated process still needs from its old machine, so that it fails if that machine does.',
  },
  Team: 'In V, the processes that share one address space. They correspond to the threads of one process today.',
  'Logical host':
    'In V, a group of processes and address spaces that migrates as a unit and keeps its process identifiers.',
  Downtime: {
    local: true,
    definition:
      'Another name for the freeze time, in which a migrating process runs on neither machine.',
  },
})
