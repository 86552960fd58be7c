import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { fanOutParameter } from '../shared.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('variant', 'Commit protocol', {
    description:
      'Read-only, delayed and three-phase commit build on presumed abort. Delayed commit includes the read-only optimisation.',
    values: {
      'presumed-abort': 'presumed abort',
      'presumed-nothing': 'presumed nothing',
      'presumed-commit': 'presumed commit',
      'read-only': 'read-only optimisation',
      'delayed-commit': 'delayed commit',
      'three-phase': 'three-phase commit',
    },
  }),
  choiceParameter('outcome', 'Outcome', {
    description: 'For an abort, the last participant votes NO.',
    values: { commit: 'commit', abort: 'abort' },
  }),
  numberParameter('participants', 'Participants', [1, 3, 8], {
    description: 'Each transaction uses one page at every participant.',
  }),
  numberParameter('readOnlyPercent', 'Read-only participants', [0, 0, 100], {
    description: 'They skip phase 2 only with the read-only optimisation.',
    unit: '%',
  }),
  numberParameter('clients', 'Clients', [1, 1, 16], {
    description: 'They run their transactions concurrently.',
  }),
  numberParameter('transactions', 'Transactions per client', [1, 1, 10], {
    description: 'Run one after the other.',
  }),
  numberParameter('groupCommitMs', 'Group commit delay', [0, 0, 30], {
    description:
      'How long a force waits for others to share its disk write. With 0, each writes alone.',
    unit: 'ms',
  }),
  numberParameter('forceMs', 'Time of a forced write', [5, 15, 30], {
    description: 'One disk access.',
    unit: 'ms',
  }),
  choiceParameter('logBeforePage', 'Write-ahead rule', {
    description: 'A changed page waits in memory until its log record is on disk.',
    fix: 'on',
  }),
  fanOutParameter(
    'Applies to PREPARE, PRECOMMIT and the termination protocol. The decision always goes to all at once.',
  ),
]
