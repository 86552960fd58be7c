import type { GlossaryEntry } from '../../../document/library-entry.ts'

const lessons = ['hundred-workstations']

export const glossary: readonly GlossaryEntry[] = [
  {
    term: 'Think time',
    definition: 'The time between a client’s receiving a reply and sending its next request.',
    lessons,
  },
  {
    term: 'Service demand',
    definition:
      'The time for which one request occupies a resource. The largest demand limits throughput.',
    lessons,
  },
  {
    term: 'Mean-value analysis',
    aliases: ['MVA'],
    definition:
      'A method that computes the throughput and response time of a closed queueing network by adding one client at a time.',
    lessons,
  },
]
