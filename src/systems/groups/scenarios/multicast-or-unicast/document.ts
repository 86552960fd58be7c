import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type HostSpec,
  type ProcessSpec,
  scenarioDocument,
} from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const BYSTANDERS_MAX = 32
/** One bystander's group hashes to the same filter bucket as the queried group. */
const split = (of: (bystanders: number) => number) =>
  parameter(
    'bystanders',
    Object.fromEntries(Array.from({ length: BYSTANDERS_MAX + 1 }, (_, n) => [n, of(n)])),
  )
const from = (least: number) =>
  parameter(
    'idsSharing16Bits',
    Object.fromEntries([0, 1, 2, 3, 4].map((n) => [n, n >= least ? 1 : 0])),
  )
const TWINS = ['T', 'U', 'V', 'W']

const machine = { processor: 'sun10', buffers: 64 }
const filtered = {
  ...machine,
  interface: parameter('filter', { exact: 'plain', hash: 'lance', none: '3c400' }),
}

const twinHosts: readonly HostSpec[] = TWINS.map((name, i) => ({
  name,
  ...filtered,
  role: 'workstation',
  metre: 400 + 10 * i,
  count: from(i + 1),
}))
const twins: readonly ProcessSpec[] = TWINS.map((host) => ({
  name: `stranger-${host.toLowerCase()}`,
  host,
  program: 'member',
  args: { group: { process: `twin-${host.toLowerCase()}` } },
}))

export const multicastOrUnicast = scenarioDocument({
  id: 'multicast-or-unicast',
  revision: 6,
  title: 'Multicast and unicast',
  subtitle: 'One frame instead of n',
  section: 'Process groups',
  minutes: 4,
  pair: 'transport',
  asks: 'What does multicast save over unicast, and what does it cost other machines?',
  from: 'S1: group interprocess communication as an abstraction of network multicast; implementation and performance.',
  switches: parameters,
  effects,
  network: { preset: parameter('network'), metres: 500 },
  kernel: {
    dialect: 'v',
    options: { groupMatch: parameter('match'), groupNack: parameter('nack') },
  },
  hosts: [
    { name: 'A', role: 'workstation', metre: 10, ...filtered },
    { name: 'M', role: 'server', metre: 20, spacing: 5, count: parameter('members'), ...filtered },
    {
      name: 'B',
      role: 'workstation',
      metre: 200,
      spacing: 5,
      count: split((n) => Math.max(0, n - 1)),
      ...filtered,
    },
    {
      name: 'H',
      role: 'workstation',
      metre: 380,
      count: split((n) => Math.min(1, n)),
      ...filtered,
    },
    ...twinHosts,
  ],
  groups: [
    { name: 'servers', number: 1 },
    { name: 'clocks', number: 2 },
    { name: 'readers', number: 64 },
    ...TWINS.map((host, i) => ({ name: `twin-${host.toLowerCase()}`, number: 1, high: i + 1 })),
  ],
  processes: [
    process('M.member', 'member', { args: { group: { process: 'servers' } } }),
    process('B.clock', 'member', { args: { group: { process: 'clocks' } } }),
    process('H.reader', 'member', { args: { group: { process: 'readers' } } }),
    ...twins,
    process('A.client', 'questioner', {
      args: {
        group: { process: 'servers' },
        members: { processes: 'member' },
        transport: parameter('transport'),
        patienceMs: 50,
        thinkMs: 40,
      },
      startMs: 5,
    }),
  ],
  until: { quiescent: true },
  checks: [
    'members-only',
    'no-nack-to-group',
    'member-at-most-once',
    'one-outstanding',
    'queries-finish',
  ],
  promisedWhen: {
    'members-only': [is('match', 'identifier')],
    'no-nack-to-group': [is('nack', 'never')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 20 },
    ...tolerated('crash', 'cut', 'delay', 'duplicate'),
  ],
  phases: [
    { name: 'query sent', begins: { kind: 'sendOpen' } },
    { name: 'received by a member', begins: { kind: 'received' } },
    { name: 'member replies', begins: { kind: 'replied' } },
    { name: 'reply received', begins: { kind: 'sendClose' } },
  ],
  metrics: [
    metric('framesPerQuery', 'Frames per query, including replies'),
    metric('bystanderCpuMs', 'CPU time per bystander', 'ms'),
    metric('softwareFiltered', 'Frames discarded in software'),
    metric('firstReplyMs', 'Time to the first reply', 'ms'),
    metric('allRepliesMs', 'Time to the last reply', 'ms'),
  ],
  figures: [
    referenceValue('framesPerQuery', 9, '', {
      source: 'One multicast query and eight replies',
      tag: 'D',
      tolerancePercent: 0,
      note: 'Exact without loss. We have no published timing for a group Send; all times come from the model.',
    }),
    referenceValue.derived('framesPerQuery', 16, '', {
      source: 'Counted: a SEND and a REPLY for each of eight members',
      when: { transport: 'unicast' },
    }),
    referenceValue.derived('softwareFiltered', 1, '', {
      source:
        'The LANCE hashes addresses into 64 buckets; one bystander’s group is chosen to collide',
      when: { filter: 'hash' },
    }),
    referenceValue.derived('softwareFiltered', 8, '', {
      source: 'An interface without a filter accepts either all multicasts or none',
      when: { filter: 'none' },
    }),
  ],
  view: { wireTab: true, stage },
  ...lesson,
})
