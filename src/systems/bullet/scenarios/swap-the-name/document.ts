import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  above,
  faultWhen,
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type Argument,
  scenarioDocument,
  type Term,
} from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const TROUBLE_MS = 3900
const RESTART_MS = 500
const LAST_LOOK_MS = 12_000
const METRES = 500
const PARTITION_METRE = 215
const CRASHES = above('crashAtMs', 0)
const CRASHES_AGAIN = above('crashAgainMs', 0)
const crashMs = parameter('crashAtMs')
const backMs: Term = { sum: [crashMs, RESTART_MS] }
const againMs: Term = { sum: [backMs, parameter('crashAgainMs')] }
const healMs: Term = {
  sum: [TROUBLE_MS, 6000, { product: [parameter('partnerTimeoutSeconds'), 1500] }],
}

const DIRECTORIES: Argument = { processes: 'names' }
const STORES: Argument = { processes: 'files' }
const common = { names: DIRECTORIES, stores: STORES, patienceSeconds: 200 }
/** D1, F1, E1 and R1 are on one side of the partition. */
const station = { processor: 'amoeba', buffers: 32 }

export const swapTheName = scenarioDocument({
  id: 'swap-the-name',
  revision: 7,
  title: 'Atomic update by renaming',
  subtitle: 'Compare-and-swap on a directory entry',
  section: 'Fault tolerance',
  minutes: 6,
  pair: 'comparison',
  asks: 'How do you update a file atomically if files are immutable?',
  from: 'S2 Fault tolerance ¶12: a name mapped to another object, fault tolerance and atomicity gathered in one mapping service. After Amoeba’s directory server SOAP.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: METRES },
  kernel: { dialect: 'v', options: { aliens: 32 } },
  hosts: [
    {
      name: 'D',
      count: parameter('servers'),
      role: 'server',
      metre: 20,
      spacing: 470,
      ...station,
      disk: { preset: 'arm', blockBytes: 512 },
    },
    {
      name: 'F',
      count: 2,
      role: 'file-server',
      metre: 75,
      spacing: 305,
      ...station,
      disk: { preset: 'arm', blockBytes: 4096 },
    },
    {
      name: 'E',
      count: parameter('editors'),
      role: 'workstation',
      metre: 130,
      spacing: 112,
      ...station,
    },
    { name: 'R', count: 3, role: 'workstation', metre: 185, spacing: 130, ...station },
  ],
  processes: [
    process.restarting('D.names', 'directory', {
      args: {
        servers: DIRECTORIES,
        compares: parameter('comparison'),
        partnerTimeoutSeconds: parameter('partnerTimeoutSeconds'),
      },
    }),
    process.restarting('D.courier', 'directory-courier', {
      args: { server: { process: 'names' }, servers: DIRECTORIES },
    }),
    process.restarting('F.files', 'immutable-store', {
      args: { servers: STORES, files: 24 },
    }),
    process.restarting('F.copier', 'store-copier', {
      args: { server: { process: 'files' }, servers: STORES },
    }),
    process('E.editor', 'editor', { args: { ...common, editors: { processes: 'editor' } } }),
    process('R.reader', 'name-reader', {
      args: {
        ...common,
        readers: { processes: 'reader' },
        secondMs: LAST_LOOK_MS,
        secondAfterSeconds: parameter('partnerTimeoutSeconds'),
        times: parameter('partner', { there: 0, dies: 2, 'cut-off': 2 }),
      },
    }),
  ],
  interventions: [
    faultWhen('crash', 'D1', crashMs, [CRASHES]),
    faultWhen('reboot', 'D1', backMs, [CRASHES]),
    faultWhen('crash', 'D1', againMs, [CRASHES, CRASHES_AGAIN]),
    faultWhen('reboot', 'D1', { sum: [againMs, RESTART_MS] }, [CRASHES, CRASHES_AGAIN]),
    faultWhen('crash', 'D2', TROUBLE_MS, [is('partner', 'dies'), is('servers', 2)]),
    faultWhen('cut', 'cable', TROUBLE_MS, [is('partner', 'cut-off')], PARTITION_METRE),
    faultWhen('heal', 'cable', healMs, [is('partner', 'cut-off')]),
  ],
  // Whoever asks a machine that is gone for good asks as long as one watches.
  until: { quiescent: true, atMostMs: 1_200_000 },
  checks: [
    'no-lost-update',
    'names-committed',
    'roll-forward-idempotent',
    'replicas-agree',
    'bytes-never-change',
    'one-version-a-read',
    'version-operations-finish',
    'edit-applied-once',
  ],
  promisedWhen: { 'no-lost-update': [is('comparison', 'on')] },
  tolerates: [
    { fault: 'lose', highestRatePercent: 5 },
    ...tolerated('corrupt', 'duplicate'),
    { fault: 'delay', longestMs: 50 },
    ...tolerated('crash', 'reboot'),
    { fault: 'tear', at: ['D'] },
  ],
  swept: { partner: ['there', 'there', 'dies'], servers: [2, 2, 1], editors: [2, 1, 3] },
  phases: [
    { name: 'file made', begins: { kind: 'basedOn' } },
    { name: 'partner has it', begins: { kind: 'intentionKept', where: { isOwn: false } } },
    { name: 'committed', begins: { kind: 'intentionKept', where: { isOwn: true } } },
    { name: 'carried out', begins: { kind: 'rolledForward' } },
    { name: 'reading', begins: { kind: 'versionReading' } },
  ],
  metrics: [
    metric('lostUpdates', 'Lost updates'),
    metric('editsKept', 'Editors whose edits the named file contains'),
    metric('swapsRefused', 'Swap conflicts'),
    metric('rollForwards', 'Directory block updates'),
    metric('namesForked', 'Names that diverged'),
    metric('recoveredState', 'Version that the name refers to'),
    metric('updateMs', 'Swap latency', 'ms'),
    metric('oneCopySeconds', 'Time until single-copy mode', 's'),
    metric.statesReachable('States that a failure can leave'),
  ],
  cuts: {
    target: 'D1',
    action: 'crash',
    restartMs: RESTART_MS,
    untilMs: LAST_LOOK_MS,
    outcome: 'recoveredState',
    set: { crashAtMs: 0, crashAgainMs: 0, editors: 1 },
  },
  figures: [
    referenceValue('oneCopySeconds', 30, 's', {
      source: 'Amoeba 5, soapsvr: a partner that cannot be reached for about 30 s',
      tag: '[SRC]',
      calibrated: true,
      when: { partner: 'dies' },
      tolerancePercent: 10,
      headline: true,
    }),
    referenceValue.derived('lostUpdates', 3, '', {
      source: 'Four editors change the same version, and all but the last update are lost',
      when: { comparison: 'off', editors: 4 },
    }),
    referenceValue.derived('swapsRefused', 6, '', {
      source: 'Of four that save together one gets through, then one of three, then one of two',
      when: { editors: 4 },
    }),
  ],
  sweeps: [
    {
      id: 'editors',
      title: 'When several people edit the same file',
      x: { switch: 'editors', values: [1, 2, 3, 4] },
      lines: [{ switch: 'comparison', values: ['on', 'off'] }],
      metrics: ['lostUpdates', 'swapsRefused', 'updateMs'],
      seeds: 1,
      note: 'Exact counts of our own. No measurement is known of updates that a directory of the time refused.',
    },
  ],
  view: { stage },
  ...lesson,
})
