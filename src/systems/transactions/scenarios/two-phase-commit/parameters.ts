import {
  byHandParameter,
  choiceParameter,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'
import { fanOutParameter } from '../shared.ts'

export const parameters: readonly Parameter[] = [
  numberParameter('participants', 'Participants', [1, 3, 8], {
    description: 'Machines at which the transaction changes something.',
  }),
  choiceParameter('transport', 'PREPARE and COMMIT are sent by', {
    description:
      'With one message to each participant, or with one message to all of them as a group.',
    values: { unicast: 'unicast', group: 'multicast' },
  }),
  choiceParameter('happens', 'Failure', {
    description:
      'P1 crashes just after its vote and reboots a second later; or P1’s vote is lost on the cable; or a second transaction changes the same data in the opposite order, and the two wait for each other’s locks.',
    values: {
      nothing: 'none',
      'participant-crashes': 'P1 crashes after its vote',
      'vote-lost': 'P1’s vote is lost',
      deadlock: 'two transactions lock in opposite orders',
    },
  }),
  numberParameter('noVotes', 'Participants that vote no', [0, 0, 3], {
    description: 'They cannot do their part. Counted from P1 on.',
  }),
  numberParameter('readOnly', 'Participants that only read', [0, 0, 3], {
    description: 'The transaction changes nothing there. Counted from the last participant back.',
  }),
  numberParameter('forceMs', 'Time of a forced write', [5, 15, 30], {
    description: 'How long the disk takes for a record that its writer waits for.',
    unit: 'ms',
    step: 5,
  }),
  fanOutParameter(),
  numberParameter('coordinators', 'Coordinators', [1, 1, 2], {
    description:
      'The second coordinator, D, runs only the transactions that you ask it for. It can do so while C is down.',
  }),
  numberParameter('staggerMs', 'Difference between timeouts', [0, 0, 500], {
    description:
      'Each participant waits this much longer than the one before it. If all time out together, a deadlock aborts both of its transactions.',
    unit: 'ms',
    step: 50,
  }),
  choiceParameter('flaw', 'Faulty variant', {
    description: 'Each variant breaks one of the protocol’s rules.',
    values: {
      none: 'none',
      'early-commit': 'COMMIT is sent before it is logged',
      'early-vote': 'YES is sent before PREPARED is logged',
      impatient: 'a participant in doubt aborts alone',
    },
  }),
  byHandParameter(),
]
