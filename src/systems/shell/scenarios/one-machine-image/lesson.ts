import type { Condition } from '../../../../document/document.ts'
import { answer, atLeast, is, type Lesson, metricIs, step } from '../../../../document/shorthand.ts'
import type { RecordPredicate } from '../../../../trace/predicate.ts'
import { COMMAND_OUTCOMES, ON_TOUR } from '../shared.ts'

const DISTRIBUTED = [ON_TOUR, is('regime', 'distributed')]
const NETWORK = [ON_TOUR, is('regime', 'network')]
const MOVED: Condition[] = [is('change', 'move'), is('copies', 1), atLeast('fileServers', 2)]
const ended = (a: number): RecordPredicate => ({ kind: 'commandEnded', where: { command: a } })
const READ_AFTER_HINT = { kind: 'quorumReadEnded', after: { kind: 'hintFailed' } }

export const lesson: Lesson = {
  story: [
    step('start', 'The single-system image', {
      at: { ms: 0 },
      text: 'The user at W needs files, a printer, a tape and a compute server. Must the commands say which machine has each?',
      highlight: ['W'],
    }),
    step('locate', 'The system finds the file', {
      at: { kind: 'quorumReadEnded' },
      when: DISTRIBUTED,
      text: 'The name **paper** says nothing about a host. W multicasts LOCATE, and a server that has the files answers.',
      highlight: ['LOCATE', 'HERE'],
    }),
    step('named', 'The user finds the file', {
      at: { kind: 'quorumReadEnded' },
      when: NETWORK,
      text: 'In a **network operating system** the host is part of the name: F1:paper. Only F1 may answer.',
      highlight: ['LOCATE F1', 'HERE'],
    }),
    step('devices', 'Devices and processors too', {
      at: ended(5),
      when: DISTRIBUTED,
      text: 'The tape and a compute server are found the same way. Five commands have run without a host name.',
      highlight: ['FIND tape', 'WHO RUNS *', 'RUN primes'],
    }),
    step('moved', 'The files move', {
      at: { ms: 4900 },
      when: [ON_TOUR, ...MOVED],
      text: 'An administrator has moved the files away from F1.',
      highlight: ['no files', 'INSTALL *'],
      ask: 'move',
    }),
    step('hint', 'Location-free names still work', {
      at: READ_AFTER_HINT,
      when: [...DISTRIBUTED, ...MOVED, is('hints', 'on')],
      text: 'W cached F1 as a **hint**. F1 answers NO FILE, so W asks the group again and reads from the new server.',
      highlight: ['NO FILE', 'stale hint', 'LOCATE', 'HERE'],
    }),
    step('end', 'The same commands again', {
      at: ended(10),
      when: [ON_TOUR],
      text: 'Commands that failed: **{metric:commandsFailed}**. Host names typed: {metric:hostNamesTyped}.',
      ask: 'dead-hint',
    }),
  ],
  predictions: [
    {
      id: 'move',
      question:
        'Suppose the commands named their hosts, as in F1:paper. Four of the five use a file. What happens when they run again?',
      overrides: {
        tour: 'on',
        regime: 'network',
        change: 'move',
        fileServers: 2,
        copies: 1,
        hints: 'on',
      },
      metric: 'commandsFailed',
      choices: [
        answer('All five work', '=', 0),
        answer('Only the first fails', '=', 1),
        answer('All four that use a file fail', '>=', 4),
      ],
      because:
        'Each name still points to F1, which no longer has the files. Every script with such a name must be edited.',
      premise: [{ occurs: { kind: 'replicaAssigned', entity: 'F2.files', where: { replica: 1 } } }],
      reveal: { from: { ms: 4900 }, to: ended(9), highlight: ['NO FILE'] },
    },
    {
      id: 'dead-hint',
      question:
        'Now there are three replicas, and F1 crashes while W’s hint still names it. What does that cost?',
      overrides: {
        tour: 'on',
        regime: 'distributed',
        change: 'crash',
        fileServers: 3,
        copies: 3,
        hints: 'on',
      },
      metric: 'lookupFrames',
      choices: [
        answer('Nothing: W knows that F1 is down', '<=', 4),
        answer('Some retransmissions, then W uses the others', '>', 4),
      ],
      because:
        'A crashed server cannot say NO FILE. W retransmits until it times out, drops the hint and reads from F2 and F3.',
      premise: [{ occurs: { kind: 'hintFailed' } }],
      reveal: { from: { ms: 4900 }, to: READ_AFTER_HINT, highlight: ['READ paper*', 'stale hint'] },
    },
  ],
  invariants: ['no-address-in-program', 'printed-once'],
  suggestions: [
    { label: 'Use host names', set: { regime: 'network' } },
    { label: 'Crash the printer', action: 'crash', target: 'L' },
  ],
  outcomes: COMMAND_OUTCOMES,
  takeaway: {
    text: 'When names contain no location, files and services can move without breaking any command.',
    today: 'DNS names, service discovery and object stores.',
    omits: 'All files move together, and hosts trust each other.',
    next: 'message-exchange',
  },
  challenges: [
    {
      id: 'crash-a-file-server',
      goal: 'No command names a machine. Make one fail by crashing a file server.',
      hint: 'With one copy of each file, a single-system image hides where a file is, but not that its server is down.',
      set: { change: 'none' },
      budget: { faults: 1, actions: ['crash'], at: ['F1', 'F2'] },
      metWhen: [metricIs('commandsFailed', '>', 0)],
    },
  ],
}
