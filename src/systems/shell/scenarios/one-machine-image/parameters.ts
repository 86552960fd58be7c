import {
  choiceParameter,
  is,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { TOUR } from '../shared.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('regime', 'Operating system', {
    description: 'Whether the user or the system finds the host of each file and device.',
    values: { distributed: 'distributed: name', network: 'network: host:name' },
  }),
  choiceParameter('change', 'What changes', {
    description: 'It happens between the first and the second run of the five commands.',
    values: {
      move: 'the files move to the last server',
      none: 'nothing',
      rename: 'F1 is renamed',
      crash: 'F1 crashes',
      faster: 'a faster compute server is added',
    },
  }),
  choiceParameter('hints', 'Cached hints', {
    description: 'Whether the shell remembers where the files were.',
    usedWhen: [is('regime', 'distributed')],
  }),
  numberParameter('fileServers', 'File servers', [1, 2, 4], {
    description: 'The files can move only if the last server holds no replica.',
  }),
  numberParameter('copies', 'Replicas', [1, 1, 3], {
    description: 'A majority must be reachable. A name with a host in it always means one copy.',
    usedWhen: [is('regime', 'distributed')],
  }),
  TOUR,
]
