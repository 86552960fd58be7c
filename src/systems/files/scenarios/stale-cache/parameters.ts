import {
  byHandParameter,
  choiceParameter,
  is,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('policy', 'Validation policy', {
    description: 'When a workstation may use the copy of a file that it has in its memory.',
    values: {
      none: 'never validate',
      'time-out': 'time to live',
      'check-on-open': 'validate on every open',
      callback: 'callbacks',
    },
    fix: 'callback',
  }),
  choiceParameter('restart', 'Server reboot at 4 s', {
    description: 'A reboot erases the callback table.',
    values: { none: 'none', silent: 'silent', announced: 'with a restart notice' },
  }),
  numberParameter('timeoutSeconds', 'Time to live', [1, 30, 60], {
    description:
      'Under the time-to-live policy, a workstation uses a cached copy for this long without asking the server.',
    usedWhen: [is('policy', 'time-out')],
    unit: 's',
  }),
  numberParameter('workstations', 'Workstations', [1, 3, 6], {
    description:
      'The first saves the shared file after two and after five seconds. The others open it before and after that.',
  }),
  numberParameter('opens', 'Further opens by each user', [0, 40, 200], {
    description:
      'After the opens that the lesson describes, each user opens this many more files at random.',
  }),
  numberParameter('opensPerMinute', 'Open rate per user', [1, 60, 600], {
    description: 'Each user makes the further opens at this average rate.',
    unit: 'a minute',
  }),
  numberParameter('sharedPercent', 'Opens of the shared file', [0, 5, 100], {
    description: 'The other opens are of two files of the user’s own.',
    unit: '%',
  }),
  numberParameter('savePercent', 'Opens with a save', [0, 10, 100], {
    description: 'Opens after which the file is changed and saved.',
    unit: '%',
  }),
  choiceParameter('fanOut', 'Invalidations', {
    description:
      'Whether the server notifies the holders of callbacks one after another, or all at once.',
    usedWhen: [is('policy', 'callback')],
    values: { sequential: 'one after another', parallel: 'in parallel' },
  }),
  choiceParameter('spareCopy', 'Spare copy on disk', {
    description:
      'Whether the server writes each file twice. Otherwise a crash during a disk write destroys the file.',
    default: 'off',
  }),
  byHandParameter(),
]
