import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('comparison', 'Name update', {
    description:
      'Compare-and-swap rejects an update if the name has changed since the editor read it.',
    values: { on: 'compare-and-swap', off: 'unconditional swap' },
    fix: 'on',
  }),
  numberParameter('editors', 'Editors', [1, 2, 4], {
    description: 'All read the same version after three seconds, and save a second later.',
  }),
  numberParameter('servers', 'Directory servers', [1, 2, 2], {
    description:
      'The directory is kept either by one server or by two that replicate every update.',
  }),
  choiceParameter('partner', 'Failure before the saves', {
    description:
      'D2 crashes, or a temporary partition separates D1 from D2, each with some of the clients.',
    values: { there: 'none', dies: 'D2 crashes permanently', 'cut-off': 'network partition' },
  }),
  numberParameter('partnerTimeoutSeconds', 'Partner timeout', [5, 30, 60], {
    description: 'A directory server waits this long for its partner before it continues alone.',
    unit: 's',
  }),
  numberParameter('crashAtMs', 'Crash D1 at', [0, 0, 9000], {
    description: '0 means never. D1 restarts half a second later.',
    unit: 'ms',
    step: 0.1,
  }),
  numberParameter('crashAgainMs', 'D1 crashes again, after the restart', [0, 0, 1000], {
    description: 'This needs a first crash. The restart takes a tenth of a second; 0 means never.',
    unit: 'ms',
    step: 0.1,
  }),
]
