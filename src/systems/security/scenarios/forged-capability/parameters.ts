import {
  byHandParameter,
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('checkField', 'Check field', {
    description: 'Whether the server verifies the check of each capability.',
    values: { off: 'off', on: 'on' },
    fix: 'on',
  }),
  choiceParameter('fBox', 'F-box', {
    description:
      'Whether each interface applies F to the ports on which its machine listens. That stops only an impostor of the server.',
    values: { off: 'off', on: 'on' },
    fix: 'on',
  }),
  numberParameter('checkBits', 'Check width', [8, 48, 48], {
    description: 'Mallory gives up after 256 guesses.',
    unit: 'bits',
  }),
  choiceParameter('transfer', 'Capabilities travel', {
    description: 'Encryption uses a toy cipher with a key for each pair of machines.',
    values: { clear: 'in clear', encrypted: 'encrypted' },
  }),
  choiceParameter('attack', 'Mallory’s attack', {
    description: 'Mallory is given a read-only capability.',
    values: {
      flip: 'set the write bit',
      guess: 'guess the check',
      impersonate: 'listen on the server’s port',
      copy: 'copy a capability from the network',
      none: 'none',
    },
  }),
  numberParameter('reads', 'Reads', [1, 1, 60], {
    description: 'How often the friend reads the file.',
  }),
  byHandParameter(),
]
