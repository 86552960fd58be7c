import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('leftBehind', 'Omitted from the environment', {
    description: 'The program then uses the default of the host it runs on.',
    values: {
      nothing: 'nothing',
      names: 'the naming context',
      terminal: 'the terminal',
      files: 'standard input',
      user: 'the user ID',
    },
    fix: 'nothing',
  }),
  choiceParameter('place', 'Where the program runs', {
    description:
      'On the user’s own machine; on the machine G2; or on the idle machine that answers first.',
    values: { here: 'here', named: 'on G2: “@ G2”', any: 'on any idle machine: “@ *”' },
    default: 'any',
  }),
  numberParameter('programKB', 'Size of the program', [20, 100, 500], {
    description: 'This much code must be loaded from the file server before the program can start.',
    unit: 'KB',
    step: 10,
  }),
  choiceParameter('happens', 'Event', {
    description: 'While a program of 100 KB is at its second line.',
    values: {
      nothing: 'nothing',
      'guest-dies': 'G2 crashes',
      interrupt: 'the user presses the interrupt key',
      'owner-returns': 'the owners of G1 to G3 come back',
    },
  }),
  choiceParameter('guests', 'Guest priority', {
    description:
      'A guest’s program runs only while the owner’s programs do not need the processor; or they take turns.',
    values: { behind: 'lower than the owner’s', equal: 'equal to the owner’s' },
    fix: 'behind',
  }),
  choiceParameter('afterwards', 'On exit', {
    description: 'Whether the program’s address space is destroyed.',
    values: { cleared: 'memory is freed', left: 'memory leaks' },
    fix: 'cleared',
  }),
]
