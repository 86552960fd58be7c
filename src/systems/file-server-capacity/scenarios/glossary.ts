import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['hundred-workstations'], {
  'Think time': 'The time between a client’s receiving a reply and sending its next request.',
  'Service demand':
    'The time for which one request occupies a resource. The largest demand limits throughput.',
  'Mean-value analysis': {
    aliases: ['MVA'],
    definition:
      'A method that computes the throughput and response time of a closed queueing network by adding one client at a time.',
  },
  Saturation: {
    aliases: ['saturate', 'saturated'],
    local: true,
    definition:
      'The state of a resource that is busy all the time, so that more load only lengthens its queue.',
  },
})
