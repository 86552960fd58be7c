import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['chorus-ports'], {
  'Chorus port': {
    aliases: ['port'],
    definition:
      'A message queue with a location-independent name, attached to one actor at a time.',
    local: true,
  },
  Actor: {
    definition: 'Chorus’s word for a process: an address space with threads and ports.',
    local: true,
  },
  'Port group':
    'One name for several ports. The addressing mode decides whether a message goes to all or to one.',
})
