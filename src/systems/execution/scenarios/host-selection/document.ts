import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  faultWhen,
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument, type Term } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

const policy = parameter('policy')
const askedSeconds = parameter('pollSeconds')
/** A time relative to the query. */
const after = (ms: number): Term => ({ sum: [{ product: [1000, parameter('pollSeconds')] }, ms] })

export const hostSelection = scenarioDocument({
  id: 'host-selection',
  revision: 3,
  title: 'Load balancing by multicast',
  subtitle: 'First come, best served',
  section: 'Process groups',
  minutes: 4,
  pair: 'policy',
  asks: 'How does one query find an idle machine?',
  from: 'S1: applications of group communication. S2 Introduction ¶4–5: processors allocated for a time, explicit choice of machine. S2 Parallelism ¶7.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 500 },
  kernel: { dialect: 'v', options: { aliens: 32, binding: 'checked' } },
  hosts: [
    {
      name: 'U',
      role: 'workstation',
      metre: 20,
      spacing: 5,
      count: parameter('users'),
      processor: 'sun10',
      buffers: 32,
    },
    { name: 'R', role: 'server', metre: 60, processor: 'sun10', buffers: 32 },
    {
      name: 'H',
      role: 'workstation',
      metre: 80,
      spacing: 15,
      count: parameter('hosts'),
      processor: 'sun10',
      buffers: 32,
    },
  ],
  groups: [{ name: 'program-managers', number: 6 }],
  processes: [
    process('R.run', 'run-server', {
      args: { managers: { processes: 'manager' }, ...bound('placements', 'equivPercent') },
    }),
    process('R.poller', 'run-poller', {
      count: parameter('policy', { polled: 1, first: 0, delayed: 0 }),
      args: {
        managers: { processes: 'manager' },
        server: { process: 'R.run' },
        everySeconds: parameter('pollSeconds'),
      },
      startMs: 20,
    }),
    process('H.manager', 'program-manager', {
      restarts: true,
      args: {
        group: { process: 'program-managers' },
        policy,
        environments: { processes: 'place' },
        ...bound('limit', 'atStart', 'offer'),
      },
    }),
    {
      name: 'place',
      host: 'H',
      count: parameter('users'),
      program: 'environment',
      restarts: true,
      args: { managers: { processes: 'manager' } },
    },
    {
      name: 'owner',
      host: 'H',
      count: 2,
      program: 'machine-owner',
      args: {
        managers: { processes: 'manager' },
        owners: { processes: 'owner' },
        askedSeconds,
        returns: parameter('happens', {
          nothing: 0,
          'reply-lost': 0,
          'owner-returns': 6,
          'host-dies': 0,
        }),
        returnsMicros: 2500,
      },
    },
    process('U.user', 'host-user', {
      args: {
        policy,
        group: { process: 'program-managers' },
        server: { process: 'R.run' },
        afterSeconds: askedSeconds,
        programMs: 200,
        unsure: parameter('unsure'),
      },
    }),
  ],
  interventions: [
    faultWhen('lose', 'U1.user/send1/REPLY.1', after(0), [is('happens', 'reply-lost')]),
    { timeMs: after(15), action: 'crash', target: 'H6', when: [is('happens', 'host-dies')] },
  ],
  until: { quiescent: true },
  checks: ['willing-host', 'starts-once', 'reserves-nothing', 'commands-finish'],
  promisedWhen: {
    'starts-once': [is('unsure', 'told')],
    'reserves-nothing': [is('offer', 'nothing'), is('unsure', 'told')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 10 },
    ...tolerated('crash', 'delay', 'duplicate', 'cut'),
  ],
  phases: [
    { name: 'asked', begins: { kind: 'sendOpen', entity: 'U*.user/send1' } },
    { name: 'offered', begins: { kind: 'hostOffered' } },
    { name: 'chosen', begins: { kind: 'hostChosen' } },
    { name: 'program started', begins: { kind: 'programStarted' } },
  ],
  metrics: [
    metric('selectionMs', 'Selection time', 'ms'),
    metric('loadAtStart', 'Load of the chosen host'),
    metric('jobsOnBusiestHost', 'Guest programs on the busiest host'),
    metric('framesPerQuery', 'Frames from query to start'),
    metric('repliesDiscarded', 'Replies discarded'),
    metric('environmentMs', 'Environment creation and teardown', 'ms'),
    metric('usersTold', 'Failed or uncertain starts'),
  ],
  figures: [
    referenceValue('selectionMs', 23, 'ms', {
      source: 'Theimer, Lantz and Cheriton 1985: first response to the query',
      tag: 'M',
      note: 'The model omits the work that V’s managers did before replying.',
    }),
    referenceValue('environmentMs', 40, 'ms', {
      category: 'test',
      source: 'Theimer, Lantz and Cheriton 1985: an environment created and destroyed',
      tag: 'M',
      calibrated: true,
      tolerancePercent: 10,
      note: 'A parameter: 20 ms each for creation and teardown, plus two local messages.',
    }),
    referenceValue.derived('framesPerQuery', 9, '', {
      source:
        'Counted: one query, a reply from each of six willing machines, a start and its reply',
    }),
  ],
  ...lesson,
})
