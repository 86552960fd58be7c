import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('conversion', 'Byte-order conversion', {
    description: 'Whether the stubs convert integers to and from big-endian.',
    values: { off: 'off', on: 'on' },
    fix: 'on',
  }),
  choiceParameter('passing', 'Parameter passing', {
    description: 'How the two integers reach the procedure.',
    values: { 'copy-restore': 'copy-restore', copy: 'copy', reference: 'reference' },
  }),
  choiceParameter('aliased', 'Call', {
    description: 'Passing one variable twice makes a and b aliases in a local call.',
    values: { no: 'swapAdd(x, y)', yes: 'swapAdd(x, x)' },
  }),
  numberParameter('argumentBytes', 'Array size', [4, 64, 16_384], {
    description: 'A third argument. One packet holds 512 bytes.',
    unit: 'B',
  }),
  numberParameter('calleeMs', 'Procedure time', [0, 0, 5000], {
    description: 'The caller probes during a long call.',
    unit: 'ms',
  }),
  choiceParameter('exported', 'Exported interface', {
    description: 'The caller is compiled for 32-bit integers.',
    values: { same: 'the same', changed: 'changed to 16-bit integers' },
  }),
  choiceParameter('bindingCheck', 'Binding check', {
    description: 'Whether the server compares the exporter id of each call with its own.',
    values: { off: 'off', on: 'on' },
    fix: 'on',
  }),
  numberParameter('calls', 'Calls', [1, 1, 20], {
    description: 'The caller binds again after a failure.',
  }),
]
