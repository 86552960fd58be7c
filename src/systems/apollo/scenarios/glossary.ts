import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['apollo-store'], {
  'Single-level store':
    'A design in which programs map stored objects into their address space instead of reading and writing files.',
  'Page fault': {
    aliases: ['demand paging'],
    definition:
      'A trap on a reference to a page that is not in memory. The kernel fetches the page and resumes the program.',
  },
})
