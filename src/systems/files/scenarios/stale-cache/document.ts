import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  isNot,
  metric,
  NOT_BY_HAND,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const FILE_KB = 4
/** A shared file, and two for each user of six. */
const FILES = 13

/** One user, who opens one file. */
const ALONE = { workstations: 1, sharedPercent: 100, savePercent: 0 }

export const staleCache = scenarioDocument({
  id: 'stale-cache',
  revision: 4,
  title: 'Client cache consistency',
  subtitle: 'My copy is old; who tells me?',
  section: 'Structure',
  minutes: 5,
  pair: 'policy',
  asks: 'How does a workstation learn that its copy of a file is out of date?',
  from: 'S2 Structure ¶6: caching file systems with a proper degree of consistency. S2 Structure ¶5: whole files on open and close.',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth10', metres: 300 },
  kernel: { dialect: 'v', options: { aliens: 32 } },
  hosts: [
    {
      name: 'F',
      role: 'file-server',
      metre: 20,
      processor: 'survey',
      buffers: 16,
      disk: { preset: 'arm', blockBytes: FILE_KB * 1024, files: FILES, filePages: 1 },
    },
    {
      name: 'W',
      count: parameter('workstations'),
      role: 'workstation',
      metre: 80,
      spacing: 30,
      processor: 'survey',
      buffers: 8,
    },
  ],
  groups: [{ name: 'caches', number: 6 }],
  processes: [
    process.restarting('W.notes', 'promises', {
      args: { group: { process: 'caches' } },
    }),
    process.restarting('F.files', 'cache-server', {
      args: {
        group: { process: 'caches' },
        restart: parameter('restart', { none: 'silent', silent: 'silent', announced: 'announced' }),
        ...bound('fanOut', 'spareCopy'),
        fileKB: FILE_KB,
      },
    }),
    process.restarting('W.user', 'cache-user', {
      args: {
        server: { process: 'files' },
        promises: { process: 'notes' },
        users: { processes: 'user' },
        ...bound('policy', 'timeoutSeconds'),
        fileKB: FILE_KB,
        ...bound('opens', 'opensPerMinute', 'sharedPercent', 'savePercent', 'byHand'),
      },
    }),
  ],
  interventions: [
    { timeMs: 4000, action: 'reboot', target: 'F', when: [isNot('restart', 'none'), NOT_BY_HAND] },
  ],
  until: { quiescent: true },
  checks: [
    'current-at-open',
    'stale-within-timeout',
    'table-covers-belief',
    'one-close',
    'same-bytes',
    'file-requests-finish',
  ],
  promisedWhen: {
    'current-at-open': [
      isNot('policy', 'none'),
      isNot('policy', 'time-out'),
      isNot('restart', 'silent'),
    ],
    'table-covers-belief': [isNot('restart', 'silent')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 5 },
    { fault: 'duplicate' },
    { fault: 'delay', longestMs: 400 },
    { fault: 'pause', longestMs: 400, at: ['W'] },
    { fault: 'corrupt' },
    { fault: 'crash', at: ['W'] },
    { fault: 'reboot', at: ['W'] },
  ],
  swept: {
    policy: ['callback', 'callback', 'check-on-open', 'time-out'],
    fanOut: ['sequential', 'parallel'],
  },
  phases: [
    { name: 'opening', begins: { kind: 'fileOpening' } },
    { name: 'opened', begins: { kind: 'fileOpened' } },
    { name: 'saving', begins: { kind: 'fileSaving' } },
    { name: 'invalidating', begins: { kind: 'promiseBroken' } },
    { name: 'saved', begins: { kind: 'fileSaved' } },
  ],
  metrics: [
    metric('staleReads', 'Stale reads'),
    metric('validationFrames', 'Validation frames'),
    metric('callbacksBroken', 'Invalidations'),
    metric('openMs', 'Mean open time', 'ms'),
    metric('filesOpened', 'Opens'),
    metric('storeMs', 'Mean store time', 'ms'),
    metric('worstOpen', 'Worst result of an open'),
  ],
  figures: [
    referenceValue.derived('validationFrames', 198, '', {
      source: 'A request and a reply for each of a hundred opens but the first',
      when: { ...ALONE, policy: 'check-on-open', opens: 98 },
    }),
    referenceValue.derived('validationFrames', 0, '', {
      source: 'Thirty opens within a minute of the first',
      when: { ...ALONE, policy: 'time-out', timeoutSeconds: 60, opens: 30 },
    }),
  ],
  view: { stage },
  ...lesson,
})
