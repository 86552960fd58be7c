import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('happens', 'Failure', {
    description: 'A crash of the token site, a lost acknowledgement, or a temporary partition.',
    values: {
      nothing: 'frame loss only',
      'token-site-crashes': 'the token site crashes',
      'ack-lost': 'its acknowledgement is lost',
      partition: 'R1 is partitioned, then reconnected',
    },
  }),
  numberParameter('resilience', 'Resilience L', [0, 1, 4], {
    description:
      'Token passes before a message is delivered. L + 1 sites then hold it, so it survives L failures.',
  }),
  numberParameter('lossPercent', 'Frame loss', [0, 5, 20], {
    description: 'Probability that a receiver misses a frame.',
    unit: '%',
  }),
  numberParameter('broadcastsPerSecond', 'Messages per second', [1, 100, 500], {
    description:
      'From all sites together, evenly spaced. Below 50, no message follows soon enough, and the token site confirms with an extra frame.',
    unit: '/s',
  }),
  numberParameter('letters', 'Messages', [2, 10, 100], {
    description: 'From all sites together, one site after the other.',
  }),
  numberParameter('sites', 'Sites', [3, 5, 10], {
    description: 'The token goes round them in order.',
  }),
  choiceParameter('tokenGuard', 'Token acceptance', {
    description:
      'Whether a site needs every numbered message to accept the token. Not checking is a faulty variant.',
    values: { complete: 'only with a complete history', unchecked: 'with any history' },
    fix: 'complete',
  }),
  choiceParameter('delivery', 'Delivery', {
    description: 'When L + 1 sites hold it, or as soon as it is acknowledged, which is a mistake.',
    values: { resilient: 'when L + 1 sites hold it', 'at-once': 'at once' },
    fix: 'resilient',
  }),
  choiceParameter('majority', 'Reformation', {
    description:
      'Whether a new token list needs a majority of all sites. Dropping the rule is a faulty variant.',
    values: { required: 'needs a majority', 'not-required': 'needs no majority' },
    fix: 'required',
  }),
]
