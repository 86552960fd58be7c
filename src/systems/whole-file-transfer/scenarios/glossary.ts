import type { GlossaryEntry } from '../../../document/library-entry.ts'

const lessons = ['whole-file-or-pages']

export const glossary: readonly GlossaryEntry[] = [
  {
    term: 'Remote access model',
    definition:
      'The file stays on the server, and the client sends a request for each read or write.',
    lessons,
  },
  {
    term: 'Upload/download model',
    aliases: ['whole-file transfer'],
    definition:
      'The client fetches a whole file when it opens it, works on the copy, and stores it when it closes it.',
    lessons,
  },
  {
    term: 'Session semantics',
    definition: 'Changes to a file become visible to other clients only when it is closed.',
    lessons,
  },
]
