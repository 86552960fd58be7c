import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  above,
  bound,
  faultWhen,
  is,
  metric,
  parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { type PlacedFault, scenarioDocument } from '../../../../scenario/document/document.ts'
import type { ActionName } from '../../../../simulation/trace/kinds.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const NUMBERS = 2
const RESTART_MS = 50
/** Start times of the transfer, the other reader, the cache flush and the audit. */
const WORK_MS = 100
const PASSER_BY_MS = 650
const SYNC_MS = 800
const AUDIT_MS = 3000

const numbers = {
  logicalId: NUMBERS,
  writes: parameter('writesPerJob'),
  files: parameter('filesOnDisk'),
}
const fault = (action: ActionName, target: string, what?: string, laterMs = 0): PlacedFault =>
  faultWhen(action, target, { sum: [parameter('failAtMs'), laterMs] }, [
    above('failAtMs', 0),
    ...(what === undefined ? [] : [is('failure', what)]),
  ])

export const halfDoneWork = scenarioDocument({
  id: 'half-done-work',
  revision: 2,
  title: 'Crash atomicity',
  subtitle: 'How many ways to wake up?',
  section: 'Fault tolerance',
  minutes: 5,
  pair: 'atomic',
  asks: 'After a crash, in how many different states can the system find itself?',
  from: 'S2 Fault tolerance ¶1–6: failures to survive, the file system as state to be recovered, half-done work, fewer states through transactions. S2 Introduction ¶7.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 200 },
  kernel: { dialect: 'v', options: { binding: 'checked', alienRetentionMs: 5000 } },
  hosts: [
    { name: 'C', role: 'workstation', metre: 50, processor: 'survey' },
    {
      name: 'F',
      role: 'file-server',
      metre: 150,
      processor: 'survey',
      disk: {
        preset: 'arm',
        lastSector: 'finished',
        files: parameter('filesOnDisk'),
        filePages: 1,
      },
    },
  ],
  processes: [
    process.restarting('F.files', 'number-server', {
      args: {
        logicalId: NUMBERS,
        writes: parameter('writePolicy'),
        recovery: parameter('recovery'),
      },
    }),
    process.restarting('F.update', 'cache-writer', {
      args: { server: { process: 'files' }, everyMs: SYNC_MS, times: 1 },
    }),
    process('C.client', 'transfer', {
      args: { ...numbers, ...bound('atomic', 'ending') },
      startMs: WORK_MS,
    }),
    process('C.other', 'passer-by', {
      args: {
        logicalId: NUMBERS,
        files: parameter('filesOnDisk'),
        percent: parameter('armAt', { first: 0, second: 34, third: 67 }),
      },
      startMs: PASSER_BY_MS,
    }),
    process('C.auditor', 'auditor', { args: numbers, startMs: AUDIT_MS }),
  ],
  interventions: [
    fault('crash', 'F', 'power'),
    fault('halt', 'F', 'processor'),
    fault('wreck', 'F/disk', 'disk'),
    fault('reboot', 'F', undefined, RESTART_MS),
  ],
  until: { quiescent: true },
  checks: ['atomic-outcome', 'transaction-requests-finish'],
  promisedWhen: { 'atomic-outcome': [is('atomic', 'on')] },
  cuts: {
    target: parameter('failure', { power: 'F', processor: 'F', disk: 'F/disk' }),
    action: parameter('failure', { power: 'crash', processor: 'halt', disk: 'wreck' }),
    restartMs: RESTART_MS,
    untilMs: AUDIT_MS,
    outcome: 'recoveredState',
    set: { failAtMs: 0 },
    over: { switch: 'armAt', when: [is('writePolicy', 'back'), is('atomic', 'off')] },
  },
  tolerates: [
    { fault: 'crash', at: ['F'] },
    { fault: 'halt', at: ['F'] },
    { fault: 'tear', at: ['F'] },
    { fault: 'reboot', at: ['F'] },
    { fault: 'lose', highestRatePercent: 20 },
    { fault: 'delay', longestMs: 50 },
    { fault: 'duplicate' },
    { fault: 'cut', longestMs: 200 },
  ],
  phases: [
    { name: 'reading', begins: { kind: 'processCreated', entity: 'C.client*' } },
    { name: 'writing', begins: { kind: 'workBegun' } },
    { name: 'committed', begins: { kind: 'intentionsKept' } },
    { name: 'ended', begins: { kind: 'workEnded' } },
    { name: 'auditing', begins: { kind: 'processCreated', entity: 'C.auditor' } },
  ],
  metrics: [
    metric.statesReachable('States that a failure can leave'),
    {
      name: 'inconsistentStates',
      kind: 'sweep',
      cuts: 'broken-states',
      label: 'Of these, inconsistent states',
    },
    {
      ...metric('recoveredState', 'State after recovery'),
      words: { before: 'no transfer', after: 'whole transfer' },
    },
    metric('recoveryMs', 'Recovery time', 'ms'),
    metric('balanceErrorUnits', 'Error in the sum of the balances', 'dollars'),
  ],
  view: { stage },
  ...lesson,
})
