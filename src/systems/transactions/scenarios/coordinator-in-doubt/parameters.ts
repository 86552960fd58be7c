import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { fanOutParameter } from '../shared.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('participant', 'A participant in doubt', {
    description:
      'It asks the coordinator until it replies, also asks the other participants, or aborts unilaterally after a timeout.',
    values: { impatient: 'aborts on timeout', patient: 'blocks', cooperative: 'asks its peers' },
    default: 'patient',
    fix: 'cooperative',
  }),
  choiceParameter('crashPoint', 'Crash point', {
    description: 'How far the commit has got when C fails.',
    values: {
      never: 'never',
      'first-vote': 'after the first vote',
      'after-votes': 'after all votes',
      'after-force': 'after its commit record is on the disk',
      'after-one-decision': 'after it has told one participant',
    },
    default: 'after-votes',
  }),
  choiceParameter('fault', 'Failure of C', {
    description: 'C crashes, or keeps running behind a network partition.',
    values: { crash: 'crash', partition: 'network partition' },
  }),
  numberParameter('rebootMs', 'Duration of the failure', [100, 5000, 60_000], {
    description: 'Time until C reboots or the partition heals.',
    unit: 'ms',
    step: 100,
  }),
  numberParameter('impatienceMs', 'Timeout for a unilateral abort', [100, 1000, 5000], {
    description:
      'Only a participant that aborts on timeout uses it, from when it joins the transaction.',
    unit: 'ms',
    step: 100,
  }),
  fanOutParameter(),
]
