import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  faultWhen,
  is,
  metric,
  NOT_BY_HAND,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { type PlacedFault, scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const dies = (value: string, target: string): PlacedFault =>
  faultWhen('crash', target, 1500, [is('dies', value), NOT_BY_HAND])

const RESTARTS_BY_HAND = { restarts: true, restartsWhen: [is('byHand', 'on')] }

export const nameLookup = scenarioDocument({
  id: 'name-lookup',
  revision: 3,
  title: 'Name resolution by multicast',
  subtitle: 'Lookups, caches and stale hints',
  section: 'Process groups',
  minutes: 5,
  pair: 'scheme',
  asks: 'How does a client find a file without a name server, and what if the file moves?',
  from: 'S1: a group of file servers. S2 Future ¶3: the name space for services and objects. S2 Introduction ¶5: explicit placement.',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth10', metres: 500, lossPercent: parameter('lossPercent') },
  kernel: { dialect: 'v', options: { aliens: 32, alienRetentionMs: 2000 } },
  hosts: [
    {
      name: 'C',
      role: 'workstation',
      metre: 20,
      spacing: 20,
      count: parameter('clients'),
      processor: 'sun10',
    },
    { name: 'N', role: 'server', metre: 160, processor: 'sun10' },
    { name: 'O', role: 'workstation', metre: 180, processor: 'sun10' },
    {
      name: 'F',
      role: 'file-server',
      metre: 200,
      spacing: 15,
      count: parameter('servers'),
      processor: 'sun10',
    },
  ],
  groups: [{ name: 'managers', number: 5 }],
  processes: [
    process('N.names', 'name-server', RESTARTS_BY_HAND),
    process('F.manager', 'name-manager', {
      args: {
        scheme: parameter('scheme'),
        group: { process: 'managers' },
        managers: { processes: 'manager' },
        ...bound('handOver', 'hintCheck', 'byHand'),
      },
      ...RESTARTS_BY_HAND,
      startMs: 5,
    }),
    process('O.mover', 'name-mover', {
      args: {
        managers: { processes: 'manager' },
        byHand: parameter('byHand'),
        lookup: parameter('scheme'),
        everySeconds: parameter('moveEverySeconds'),
        opens: parameter('opens'),
        opensPerSecond: parameter('lookupsPerSecond'),
      },
      startMs: 100,
    }),
    process('C.client', 'name-client', {
      args: {
        scheme: parameter('scheme'),
        group: { process: 'managers' },
        clients: { processes: 'client' },
        ...bound('hints', 'variety', 'opens', 'byHand'),
        opensPerSecond: parameter('lookupsPerSecond'),
      },
      startMs: 100,
    }),
  ],
  interventions: [dies('name-server', 'N'), dies('owner', 'F1')],
  until: { quiescent: true },
  checks: ['owner-answers', 'hint-checked', 'found-while-up', 'lookups-finish'],
  promisedWhen: {
    'owner-answers': [is('handOver', 'struck')],
    'hint-checked': [is('hintCheck', 'by-use'), is('handOver', 'struck')],
    'found-while-up': [is('scheme', 'multicast')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 10 },
    ...tolerated('crash', 'delay', 'duplicate', 'cut'),
  ],
  phases: [
    { name: 'lookup started', begins: { kind: 'nameSought' } },
    { name: 'owner replies', begins: { kind: 'nameAnswered' } },
    { name: 'name opened', begins: { kind: 'nameOpened' } },
    { name: 'ownership changes', begins: { kind: 'nameHeld' } },
  ],
  metrics: [
    metric('lookupFrames', 'Lookup frames'),
    metric('hintHits', 'Cache hits'),
    metric('staleHintExtraFrames', 'Extra frames for a stale hint (maximum)'),
    metric('opensFailed', 'Failed opens'),
    metric('openMs', 'Mean open latency', 'ms'),
  ],
  figures: [
    referenceValue('lookupFrames', 2, '', {
      source: 'One multicast and the owner’s reply',
      tag: 'D',
      when: { clients: 1, moveEverySeconds: 0, dies: 'nobody' },
      tolerancePercent: 0,
      note: 'Exact. The reports on V that we have give no figure for names.',
    }),
    referenceValue.derived('lookupFrames', 20, '', {
      source: 'Two frames for each of ten opens without a cache',
      when: { clients: 1, moveEverySeconds: 0, dies: 'nobody', hints: 'off' },
    }),
  ],
  view: { stage },
  ...lesson,
})
