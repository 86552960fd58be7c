import {
  byHandParameter,
  choiceParameter,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'

export const parameters: readonly Parameter[] = [
  numberParameter('members', 'Replicas', [1, 5, 16], {
    description: 'Servers in the group, each with a copy of the counter.',
  }),
  numberParameter('lossPercent', 'Frame loss', [0, 20, 40], {
    description: 'Probability that an interface loses a frame, independently of the others.',
    unit: '%',
  }),
  numberParameter('serviceSpreadMs', 'Maximum service time', [0, 10, 50], {
    description: 'Each replica takes a random time up to this before it replies.',
    unit: 'ms',
  }),
  numberParameter('retransmitMs', 'Retransmission timeout', [20, 100, 500], {
    description: 'How long the client’s kernel waits for the first reply before it retransmits.',
    unit: 'ms',
    step: 10,
  }),
  numberParameter('nextSendMs', 'Time between updates', [0, 30, 100], {
    description: 'From the first reply to the next update.',
    unit: 'ms',
  }),
  choiceParameter('lateReplies', 'Late replies', {
    description: 'What happens to a reply that arrives after the next Send has begun.',
    values: { discarded: 'discarded by sequence number', accepted: 'accepted for the next Send' },
    fix: 'discarded',
  }),
  choiceParameter('duplicates', 'Duplicate filtering', {
    description:
      'Whether a member’s kernel recognises a retransmission and resends its cached reply.',
    values: { volatile: 'on', off: 'off' },
    fix: 'volatile',
  }),
  choiceParameter('restart', 'Restart replicas', {
    description:
      'Whether, by hand, a machine that reboots starts a new replica. It joins the group, and its counter starts at 0.',
    default: 'off',
  }),
  byHandParameter(),
]
