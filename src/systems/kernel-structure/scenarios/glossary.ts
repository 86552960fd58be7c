import type { GlossaryEntry } from '../../../document/library-entry.ts'

const lessons = ['hosted-or-bare']

export const glossary: readonly GlossaryEntry[] = [
  {
    term: 'Hosted system',
    definition: 'A distributed system that runs as ordinary processes of another operating system.',
    lessons,
  },
  {
    term: 'Microkernel',
    definition:
      'A kernel that provides little more than processes and messages; services run above it.',
    lessons,
  },
  {
    term: 'Monolithic kernel',
    definition: 'A kernel that contains services such as the file system in its own address space.',
    lessons,
  },
  { term: 'Daemon', definition: 'A background process that works on behalf of others.', lessons },
  {
    term: 'Fault isolation',
    definition: 'Confining a failure to the component in which it occurs.',
    lessons,
  },
]
