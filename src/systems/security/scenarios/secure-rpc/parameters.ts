import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('encryption', 'Encryption (toy cipher)', {
    description:
      'Whether calls and results are encrypted, with a checksum, under the conversation key.',
    values: { off: 'off', on: 'on' },
    fix: 'on',
  }),
  choiceParameter('challenge', 'Challenge', {
    description: 'Whether the server asks for proof that an unknown conversation is current.',
    values: { off: 'off', on: 'on' },
    fix: 'on',
  }),
  choiceParameter('sequenceCheck', 'Sequence check', {
    description: 'Whether the server rejects a call number that it has already passed.',
    values: { off: 'off', on: 'on' },
    fix: 'on',
  }),
  choiceParameter('attack', 'Eve’s attack', {
    description: 'Eve hears every packet but has no key.',
    values: {
      replay: 'replay the first call',
      tamper: 'flip bits in the first call',
      impersonate: 'answer as the server',
      none: 'only listen',
    },
  }),
  numberParameter('calls', 'Calls', [1, 3, 30], { description: 'Each call makes one payment.' }),
]
