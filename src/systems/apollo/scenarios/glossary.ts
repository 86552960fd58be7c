import type { GlossaryEntry } from '../../../document/library-entry.ts'

const lessons = ['apollo-store']
export const glossary: readonly GlossaryEntry[] = [
  {
    term: 'Single-level store',
    definition:
      'A design in which programs map stored objects into their address space instead of reading and writing files.',
    lessons,
  },
  {
    term: 'Page fault',
    aliases: ['demand paging'],
    definition:
      'A trap on a reference to a page that is not in memory. The kernel fetches the page and resumes the program.',
    lessons,
  },
]
