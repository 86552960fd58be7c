import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['name-lookup'], {
  'Name resolution': {
    aliases: ['name lookup'],
    definition: 'Finding the server or object that a name refers to.',
  },
  'Name cache': {
    aliases: ['prefix cache'],
    definition:
      'A client’s table of names, or name prefixes, and the servers that last answered for them. It saves a query on most lookups.',
  },
  Hint: {
    definition:
      'Cached information that may be out of date and is checked when it is used, so that a wrong entry costs time but not correctness.',
    local: true,
  },
  Binding: {
    definition: 'The association of a name with a server or an address.',
    local: true,
  },
  'Location transparency':
    'The property that a resource’s name does not reveal, or depend on, the machine that holds it.',
})
