import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { placements } from '../shared.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('policy', 'Selection policy', {
    description:
      'Ask a run server that polls the hosts, or multicast a query and take the first reply.',
    values: {
      polled: 'run server’s load table',
      first: 'multicast, immediate replies',
      delayed: 'multicast, loaded hosts reply later',
    },
    fix: 'delayed',
  }),
  numberParameter('users', 'Users', [1, 1, 5], {
    description: 'All need a machine at the same instant.',
  }),
  choiceParameter('happens', 'Event', {
    description: 'Just after the query.',
    values: {
      nothing: 'nothing',
      'reply-lost': 'the first reply to U1 is lost',
      'owner-returns': 'the owner of H6 comes back',
      'host-dies': 'H6 crashes',
    },
  }),
  numberParameter('hosts', 'Machines', [6, 10, 25], {
    description: 'The network has this many machines on which a job could run.',
  }),
  numberParameter('limit', 'Load threshold', [1, 2, 5], {
    description: 'A host with this many programs does not offer.',
  }),
  numberParameter('pollSeconds', 'Polling interval', [1, 5, 30], {
    description: 'Users ask just before the second poll, so the load table is this old.',
    unit: 's',
  }),
  numberParameter('equivPercent', 'Equivalence margin', [0, 5, 50], {
    description: 'The run server picks at random among hosts this close to the best score.',
    unit: '%',
  }),
  placements,
  choiceParameter('atStart', 'Load check at start', {
    description:
      'Whether a host rechecks its load when the program arrives. Polled hosts never do.',
    values: { 'looks-again': 'rechecked', takes: 'skipped' },
  }),
  choiceParameter('offer', 'An offer reserves', {
    description: 'A reservation lasts 200 ms.',
    values: { nothing: 'nothing', place: 'a slot' },
    fix: 'nothing',
  }),
  choiceParameter('unsure', 'If the start times out', {
    description: 'The program may have started or not.',
    values: { told: 'report an unknown outcome', elsewhere: 'retry on another host' },
    fix: 'told',
  }),
]
