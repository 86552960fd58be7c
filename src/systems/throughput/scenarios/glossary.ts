import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['how-much-of-the-wire'], {
  FDDI: 'Fiber Distributed Data Interface: a 100 Mb/s ring on which only the holder of a circulating token may send.',
  'Target token rotation time': {
    aliases: ['TTRT', 'timed token'],
    definition:
      'The time in which a token should circle the ring. A station may send ordinary traffic only for as long as the token arrived early.',
  },
  'Protocol overhead':
    'Time spent on headers, checksums, copies and acknowledgements rather than on transmitting data.',
})
