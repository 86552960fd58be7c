import type { GlossaryEntry } from '../../../document/library-entry.ts'

const lessons = ['how-much-of-the-wire']
export const glossary: readonly GlossaryEntry[] = [
  {
    term: 'FDDI',
    definition:
      'Fiber Distributed Data Interface: a 100 Mb/s ring on which only the holder of a circulating token may send.',
    lessons,
  },
  {
    term: 'Target token rotation time',
    aliases: ['TTRT', 'timed token'],
    definition:
      'The time in which a token should circle the ring. A station may send ordinary traffic only for as long as the token arrived early.',
    lessons,
  },
  {
    term: 'Protocol overhead',
    definition:
      'Time spent on headers, checksums, copies and acknowledgements rather than on transmitting data.',
    lessons,
  },
]
