import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('cleanup', 'Clean-up by transaction', {
    description: 'Managers watch for a failed owner and end its transaction.',
    fix: 'on',
  }),
  choiceParameter('failure', 'Failure', {
    description: 'It strikes during the last transaction.',
    values: {
      crash: 'W crashes',
      partition: 'W is partitioned',
      program: 'W’s program dies',
      server: 'the update server dies',
      commit: 'W crashes during the commit',
      none: 'none',
    },
  }),
  numberParameter('servers', 'Servers used', [1, 4, 6], {
    description:
      'In order: window, lock, open file, update, index and a stateless clock. Update and index are recoverable.',
  }),
  numberParameter('nodes', 'Server nodes', [2, 3, 8], {
    description: 'Nodes beyond A and B keep replicas of the update.',
  }),
  choiceParameter('coordinator', 'Commit coordinator', {
    description:
      'A workstation is more likely to fail than a server. The role moves only when the commit begins.',
    values: { 'at-client': 'the workstation', moved: 'moved to B' },
  }),
  numberParameter('detectionSeconds', 'Failure detection interval', [1, 2, 30], {
    description: 'How often a manager probes its superior.',
    unit: 's',
  }),
  numberParameter('sessions', 'Transactions', [1, 1, 10], {
    description: 'W runs one each second.',
  }),
]
