import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['whole-file-or-pages'], {
  'Remote access model':
    'The file stays on the server, and the client sends a request for each read or write.',
  'Upload/download model': {
    aliases: ['whole-file transfer'],
    definition:
      'The client fetches a whole file when it opens it, works on the copy, and stores it when it closes it.',
  },
  'Session semantics': 'Changes to a file become visible to other clients only when it is closed.',
})
