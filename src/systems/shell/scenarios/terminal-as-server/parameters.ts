import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('style', 'Input goes through', {
    description: 'Where keys are echoed and collected into lines.',
    values: {
      server: 'a terminal server',
      circuit: 'a login circuit',
      bitmap: 'a host that pushes bitmaps',
    },
  }),
  numberParameter('hosts', 'Programs', [1, 4, 5], {
    description: 'Each runs on its own host and gets a line in turn.',
  }),
  numberParameter('lines', 'Lines typed', [2, 3, 30], { description: 'Each has 40 keystrokes.' }),
  numberParameter('charsPerSecond', 'Typing speed', [2, 8, 15], {
    description: 'Keystrokes per second.',
  }),
  numberParameter('screenKbit', 'Bitmap per update', [2, 16, 1024], {
    description: 'What a host that pushes bitmaps sends for each key or mouse movement.',
    unit: 'Kbit',
  }),
  numberParameter('mouseMoves', 'Mouse movements per key', [0, 0, 8], {
    description: 'Each must be echoed like a key.',
  }),
  choiceParameter('handover', 'The user changes programs', {
    description: 'Halfway through the first line, or only after Enter.',
    values: { 'between-lines': 'between lines', 'mid-line': 'in mid-line' },
  }),
]
