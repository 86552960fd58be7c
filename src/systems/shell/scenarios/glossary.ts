import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['one-machine-image', 'whole-system'], {
    'Single-system image':
      'The property that a set of machines looks like one computer to its users and programs.',
  }),
  ...taughtIn(['one-machine-image'], {
    'Network operating system':
      'A system in which machines can use each other’s resources, but users must name the machine that has each one.',
    'Migration transparency':
      'The property that a resource can move to another machine without any change in how it is named or used.',
  }),
  ...taughtIn(['terminal-as-server'], {
    'Terminal server':
      'A process that owns a keyboard and screen, and answers programs’ requests to read and display text.',
    'Line buffering':
      'The terminal echoes and collects the keys, and passes them to the program only when the line is complete.',
    'Input focus': 'The right to receive what the user types. One program has it at a time.',
  }),
  ...taughtIn(['whole-system'], {
    Majority: {
      local: true,
      definition:
        'More than half of a set of machines. Any two majorities have a machine in common.',
    },
  }),
]
