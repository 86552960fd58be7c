import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  above,
  bound,
  faultWhen,
  is,
  metric,
  NOT_BY_HAND,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type Condition,
  scenarioDocument,
  type Term,
} from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const isSet: readonly Condition[] = [above('cutAfter', 0), NOT_BY_HAND]
/** Disk accesses from the first put to the second. */
const ACCESSES = 12
const RESTART_MS = 50
const diskMs = parameter('diskMs')
const cutMs: Term = {
  sum: [{ product: [ACCESSES, diskMs] }, { product: [parameter('cutAfter'), diskMs] }],
}
const CAREFUL = [is('copies', 'one-after-the-other'), is('readBack', 'on'), is('checksums', 'on')]
const STORE = { process: 'store' }

export const stableStorage = scenarioDocument({
  id: 'stable-storage',
  revision: 2,
  title: 'Stable storage',
  subtitle: 'Two bad disks make a good one',
  section: 'Fault tolerance',
  minutes: 6,
  pair: 'copies',
  asks: 'How do two disks that may tear a write give one write that never tears?',
  from: 'S2: Fault tolerance, paragraph 11, stable storage; Lampson and Sturgis 1979.',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth10', metres: 100 },
  hosts: [
    {
      name: 'S',
      role: 'server',
      metre: 50,
      processor: 'sun10',
      disk: {
        preset: 'constant',
        accessMs: parameter('diskMs'),
        blockBytes: 2048,
        count: 2,
        decayPerDay: parameter('decayPerDay'),
        checksums: parameter('checksums', { on: 'checked', off: 'ignored' }),
      },
    },
  ],
  processes: [
    process.restarting('S.store', 'stable-store', {
      args: { ...bound('copies', 'readBack'), compares: parameter('cleanupCompares') },
    }),
    process('S.client', 'stable-client', {
      args: {
        store: STORE,
        first: 100,
        second: 70,
        diskMs: parameter('diskMs'),
        accesses: ACCESSES,
        ...bound('byHand'),
      },
    }),
    process.restarting('S.keeper', 'stable-keeper', {
      args: { store: STORE, everyHours: 1, days: 10, ...bound('decayPerDay', 'byHand') },
    }),
  ],
  interventions: [
    faultWhen('crash', 'S', cutMs, isSet),
    faultWhen('reboot', 'S', { sum: [cutMs, RESTART_MS] }, isSet),
  ],
  until: { quiescent: true },
  checks: ['old-or-new', 'pair-equal', 'never-back', 'checksum-heeded', 'stable-operations-finish'],
  promisedWhen: {
    'old-or-new': CAREFUL,
    'pair-equal': [...CAREFUL, is('cleanupCompares', 'on')],
    'never-back': [...CAREFUL, is('cleanupCompares', 'on')],
    'checksum-heeded': [is('checksums', 'on')],
  },
  cuts: {
    target: 'S',
    action: 'crash',
    restartMs: RESTART_MS,
    outcome: 'recoveredState',
    set: { cutAfter: 0, decayPerDay: 0 },
  },
  tolerates: tolerated('crash', 'halt', 'decay', 'tear', 'spoil'),
  phases: [
    { name: 'cleaning', begins: { kind: 'cleanupOpen' } },
    { name: 'putting', begins: { kind: 'stablePutOpen' } },
    { name: 'getting', begins: { kind: 'stableGetOpen' } },
    { name: 'at rest', begins: { kind: 'stablePutClose' } },
    { name: 'at rest', begins: { kind: 'stableGetClose' } },
    { name: 'at rest', begins: { kind: 'cleanupClose' } },
  ],
  metrics: [
    metric('diskOps', 'Disk operations of one StablePut'),
    metric('stablePutMs', 'Time of a StablePut', 'ms'),
    metric('recoveredState', 'Value of the account at the end'),
    { name: 'crashPointsTried', kind: 'sweep', cuts: 'instants', label: 'Crash points tried' },
    {
      name: 'atomicityViolations',
      kind: 'sweep',
      cuts: 'broken-runs',
      label: 'Crash points that violate an invariant',
    },
  ],
  figures: [
    referenceValue('diskOps', 4, '', {
      source: 'At least 4: two writes and two verifying reads, twice a careful write',
      tag: '[DER]',
      tolerancePercent: 0,
      headline: true,
    }),
    referenceValue('stablePutMs', 100, 'ms', {
      source: 'Four disk operations of 25 ms each',
      tag: '[DER]',
      tolerancePercent: 10,
    }),
  ],
  view: { stage, figuresByHand: ['sequence'] },
  ...lesson,
})
