import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['late-is-lost'], {
    'Playout buffer': {
      aliases: ['jitter buffer'],
      definition:
        'Holds each frame until a fixed time after its capture, hiding variations in delay.',
    },
    'Key frame':
      'A video frame that can be decoded alone. A difference frame encodes only the change from the frame before.',
    'Head-of-line blocking':
      'The wait of data that has arrived behind an earlier, missing part, because it must be delivered in order.',
  }),
  ...taughtIn(['stream-from-disk'], {
    'Admission control': 'Refusing new work unless the resources that it needs can be reserved.',
    'Earliest deadline first': {
      aliases: ['EDF'],
      definition: 'A scheduling policy that always serves the request that is due soonest.',
    },
    Overload: {
      local: true,
      definition:
        'A demand for more time than a resource has, so that no schedule meets every deadline.',
    },
    'Domino effect': {
      local: true,
      definition:
        'Under overload, a late request is served first and makes the next one late too, until all miss their deadlines.',
    },
  }),
]
