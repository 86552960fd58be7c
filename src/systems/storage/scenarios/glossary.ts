import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['stable-storage'], {
  'Stable storage':
    'Storage whose writes are atomic and survive crashes and single disk faults. It can be built from two copies that are written one after the other and compared during recovery.',
  'Torn write': {
    aliases: ['torn page', 'torn block'],
    definition:
      'A disk write interrupted by a crash, which leaves a block with neither its old nor its new contents.',
  },
  Checksum: {
    aliases: ['CRC'],
    definition:
      'A value computed from data and stored or sent with it, so that corruption can be detected.',
  },
  Decay: {
    definition: 'The spontaneous corruption of a disk block that was written correctly.',
    local: true,
  },
  Volatile: 'Held in main memory only, and therefore lost in a crash.',
})
