import {
  byHandParameter,
  choiceParameter,
  is,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'
import { fanOutParameter } from '../shared.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('nesting', 'Nesting', {
    description: 'Each booking is a subtransaction, or the whole trip is one flat transaction.',
    values: { on: 'nested', off: 'flat' },
    fix: 'on',
  }),
  choiceParameter('failure', 'Problem at hotel B', {
    description:
      'B is down for two seconds, or the client rejects the room that it has just booked there.',
    values: { crash: 'B crashes', rejected: 'the client rejects its room', none: 'none' },
  }),
  choiceParameter('end', 'The top level ends with', {
    description: 'An abort cancels the whole trip.',
    values: { commit: 'commit', abort: 'abort' },
  }),
  choiceParameter('childCommit', 'A child’s commit is permanent', {
    description:
      'If it is permanent at once, the parent can no longer undo it. A flat transaction has no children.',
    usedWhen: [is('nesting', 'on')],
    values: { 'with-top': 'when the top level commits', 'at-once': 'at once' },
    fix: 'with-top',
  }),
  numberParameter('depth', 'Depth', [1, 1, 3], {
    description: 'From depth 2, outbound and return flights are siblings that need the same lock.',
  }),
  choiceParameter('children', 'Siblings run', {
    description: 'A flat transaction is always serial.',
    values: { serial: 'one after the other', parallel: 'in parallel' },
  }),
  numberParameter('clients', 'Clients', [1, 1, 3], {
    description: 'They compete for the same locks.',
  }),
  numberParameter('trips', 'Trips per client', [1, 1, 10], {
    description: 'Booked one after the other.',
  }),
  fanOutParameter(),
  byHandParameter(),
]
