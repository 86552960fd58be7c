import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['hosted-or-bare'], {
  'Hosted system':
    'A distributed system that runs as ordinary processes of another operating system.',
  Microkernel:
    'A kernel that provides little more than processes and messages; services run above it.',
  'Monolithic kernel':
    'A kernel that contains services such as the file system in its own address space.',
  Daemon: 'A background process that works on behalf of others.',
  'Fault isolation': 'Confining a failure to the component in which it occurs.',
  'Kernel panic': 'The halt of a whole machine after an error in its kernel.',
})
