import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  faultWhen,
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { type PlacedFault, scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

/** When S starts the job, whatever the parameters. */
const BEGINS_MS = 3.255

const faultFor = (
  world: string,
  share: number,
  action: 'crash' | 'reboot',
  target: string,
): PlacedFault =>
  faultWhen(action, target, { sum: [BEGINS_MS, { product: [share, parameter('serviceMs')] }] }, [
    is('world', world),
  ])

export const slowOrDead = scenarioDocument({
  id: 'slow-or-dead',
  revision: 2,
  title: 'Failure detection and orphans',
  subtitle: 'Are you still alive?',
  section: 'Communication',
  minutes: 5,
  pair: 'orphanExtermination',
  asks: 'When may a client believe that its server has crashed, and what may it then conclude?',
  from: 'S2 Communication ¶11: the are-you-alive request. S2 Fault tolerance ¶4: half-done work.',
  switches: parameters,
  effects,
  network: { preset: 'eth3', metres: 200 },
  kernel: {
    dialect: 'v',
    options: {
      ...bound('liveness', 'retriesMax', 'orphanExtermination'),
      retransmitMs: 100,
      enquireMs: 1000,
      probeMs: 20_000,
      alienRetentionMs: 60_000,
    },
  },
  hosts: [
    { name: 'A', role: 'workstation', metre: 50, processor: 'sun10' },
    { name: 'S', role: 'server', metre: 150, processor: 'sun10' },
  ],
  processes: [
    process.restarting('S.server', 'job-server', {
      args: { logicalId: 9, serviceMs: parameter('serviceMs') },
    }),
    process('S.printer', 'script', { args: { do: [{ exit: true }] } }),
    process.restarting('A.client', 'job-client', {
      args: { logicalId: 9, gone: { process: 'printer' } },
    }),
  ],
  interventions: [
    faultFor('dead-before', 0.25, 'crash', 'S'),
    faultFor('dead-after', 0.75, 'crash', 'S'),
    faultFor('client-dies', 0.5, 'reboot', 'A'),
  ],
  until: { quiescent: true },
  checks: ['refused-not-done', 'answering-is-alive', 'no-orphans', 'requests-finish'],
  promisedWhen: { 'no-orphans': [is('orphanExtermination', 'on')] },
  tolerates: [{ fault: 'lose', highestRatePercent: 10 }, { fault: 'crash' }, { fault: 'reboot' }],
  metrics: [
    metric('clientOutcomeState', 'Outcome known to the client'),
    metric('executions', 'Executions of one request (maximum)'),
    metric('falseSuspicions', 'False suspicions, in RUN and a later PING'),
    metric('detectionMs', 'Detection time', 'ms'),
    metric('replyPendingFrames', 'REPLY-PENDING frames'),
    metric('orphanCpuMs', 'Processor time used by orphans', 'ms'),
    metric('retransmissions', 'Retransmissions of RUN and a later PING'),
  ],
  figures: [
    referenceValue('detectionMs', 220_000, 'ms', {
      source: 'Amoeba’s FLIP remote procedure calls (flrpc.c): an enquiry every 20 s, ten retries',
      tag: '[SRC]',
      calibrated: true,
      headline: true,
      when: { liveness: 'probe', world: 'dead-after', retriesMax: 10 },
      tolerancePercent: 3,
      note: 'Measured from the crash, half a second after the last ALIVE. A request that was never acknowledged fails after about 11 s.',
    }),
    referenceValue('executions', 1, '', {
      source: 'Protocol rule: a client keeps waiting while the server’s kernel responds',
      tag: 'D',
      when: { liveness: 'probe' },
      tolerancePercent: 0,
      note: 'Exact. V’s own timer values are not published: those here are ours.',
    }),
    referenceValue('orphanCpuMs', 1000, 'ms', {
      source: 'Half of the job is left when the client dies, and nobody ends it',
      tag: 'D',
      when: { world: 'client-dies', liveness: 'reply-pending', orphanExtermination: 'off' },
      tolerancePercent: 1,
    }),
  ],
  cuts: { target: 'S', action: 'crash', outcome: 'executions', set: { world: 'slow' } },
  view: { stage },
  ...lesson,
})
