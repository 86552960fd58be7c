import {
  byHandParameter,
  choiceParameter,
  is,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('scheme', 'Scheme', {
    description:
      'Chord has ten servers that route a lookup, and the other schemes have three. One more server joins after 30 ms.',
    values: {
      chord: 'Chord',
      ring: 'ring',
      virtual: 'ring with virtual nodes',
      modulo: 'hash mod n',
    },
  }),
  choiceParameter('key', 'Key to look up', {
    description:
      'In Chord, N8 looks up the server that stores this key. The other schemes make no lookup.',
    values: { 4: 'K4', 14: 'K14', 24: 'K24', 39: 'K39', 54: 'K54' },
  }),
  choiceParameter('fingers', 'Finger tables', {
    description: 'Without a finger table, a server can pass a lookup only to its successor.',
    usedWhen: [is('scheme', 'chord')],
  }),
  choiceParameter('handover', 'Hand keys over', {
    description: 'When a server joins, the others send away the keys that they no longer own.',
  }),
  choiceParameter('retry', 'Repeat the lookup', {
    description: 'N8 starts its lookup again if it has no answer after 20 ms.',
    usedWhen: [is('scheme', 'chord')],
  }),
  choiceParameter('ring', 'Chord’s servers', {
    description:
      'The servers have these identifiers. One more can join, at the first free identifier from 26.',
    usedWhen: [is('scheme', 'chord')],
    values: { paper: 'the ten of the paper', even: 'eight, evenly spaced' },
  }),
  byHandParameter({ added: [] }),
  choiceParameter('saved', 'Save the state', {
    description:
      'A server keeps its keys and its list of members on disk. Otherwise it restarts with those that it had at first.',
    values: { off: 'off', on: 'on' },
    added: [],
  }),
]
