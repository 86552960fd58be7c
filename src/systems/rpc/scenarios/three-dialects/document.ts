import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  atLeast,
  bound,
  is,
  isNot,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type {
  Condition,
  Figure,
  HostSpec,
  ProcessSpec,
} from '../../../../scenario/document/document.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const SITES = [
  { dialect: 'v', prefix: 'V', processor: 'sun10', startMs: 2 },
  { dialect: 'amoeba', prefix: 'A', processor: 'amoeba-rpc', startMs: 200 },
  { dialect: 'birrell-nelson', prefix: 'B', processor: 'rpc84', startMs: 400 },
]
const MOVES = atLeast('moveAfter', 1)

const shown = (dialect: string): Condition[] =>
  SITES.filter((site) => site.dialect !== dialect).map((site) => isNot('dialect', site.dialect))

const hosts = SITES.flatMap(({ dialect, prefix, processor }, site): HostSpec[] =>
  [[], [is('placement', 'remote')], [MOVES]].map((when, i) => ({
    name: `${prefix}${i + 1}`,
    role: i === 0 ? 'workstation' : 'server',
    metre: 10 + 60 * site + 20 * i,
    processor,
    dialect,
    when: [...shown(dialect), ...when],
  })),
)

const processes = SITES.flatMap(({ dialect, prefix, startMs }, site): ProcessSpec[] => {
  const when = shown(dialect)
  const service = site + 1
  const name = prefix.toLowerCase()
  const args = { service, ...bound('messageBytes', 'serviceMs', 'echo') }
  const server = { program: 'service-server', restarts: true }
  const host = parameter('placement', { remote: `${prefix}2`, local: `${prefix}1` })
  return [
    { ...server, name: `${name}-server`, host, args, when: [...when, is('moveAfter', 0)] },
    {
      ...server,
      name: `${name}-old`,
      host,
      args: { ...args, ...bound('moveAfter'), successor: { process: `${name}-new` } },
      when: [...when, MOVES],
    },
    {
      ...server,
      name: `${name}-new`,
      host: `${prefix}3`,
      args: { ...args, standby: 'yes' },
      when: [...when, MOVES],
    },
    process(`${prefix}1.client`, 'service-client', {
      startMs: parameter('dialect', { all: startMs, v: 2, amoeba: 2, 'birrell-nelson': 2 }),
      args: { service, ...bound('messageBytes', 'requests', 'thinkMs') },
      when,
    }),
  ]
})

const AMOEBA = 'Van Renesse, van Staveren and Tanenbaum 1988'
const cedar = (messageBytes: number, value: number): Figure =>
  referenceValue('callMs', value, 'ms', {
    source: 'Birrell and Nelson 1984, Table I, median',
    tag: 'F',
    tolerancePercent: 10,
    when: { dialect: 'birrell-nelson', network: 'eth3', echo: 'on', messageBytes },
  })

export const threeDialects = scenarioDocument({
  id: 'three-dialects',
  revision: 2,
  title: 'Request/response protocols: V, Amoeba, Birrell–Nelson',
  subtitle: 'Two packets or three, and who remembers',
  section: 'Communication',
  minutes: 5,
  asks: 'How few packets can a call take, and what must the server keep in return?',
  from: 'Cheriton and Zwaenepoel 1983; Birrell and Nelson 1984; the Amoeba 5.3 sources.',
  switches: parameters,
  effects,
  network: { preset: parameter('network'), metres: 180 },
  kernel: { dialect: 'v', options: { binding: 'checked', ...bound('portCache') } },
  hosts,
  processes,
  until: { quiescent: true },
  checks: [
    'executed-at-most-once',
    'one-outstanding',
    'refused-not-done',
    'rpc-returns',
    'replies-released',
  ],
  tolerates: [
    { fault: 'lose', highestRatePercent: 20 },
    { fault: 'duplicate', highestRatePercent: 20 },
    { fault: 'reboot' },
  ],
  swept: { messageBytes: [4, 600, 4000], serviceMs: [0, 1500], moveAfter: [0, 1] },
  metrics: [
    metric('packetsPerCall', 'Packets per call, median of all calls', ''),
    metric('callMs', 'Call time, median of all calls', 'ms'),
    metric('bulkKBps', 'Request throughput', 'KB/s'),
    metric('serverHoldMs', 'Reply saved for, median of all calls', 'ms'),
    metric('locateFrames', 'Frames to find servers', ''),
    metric('rpcFailures', 'Failed calls', ''),
    metric('executions', 'Most executions of one call', ''),
    metric('clientOutcomeState', 'What the first caller knows', ''),
  ],
  figures: [
    referenceValue('callMs', 1.4, 'ms', {
      source: `${AMOEBA}, abstract`,
      tag: '[ABS]',
      calibrated: true,
      tolerancePercent: 2,
      when: { dialect: 'amoeba' },
    }),
    referenceValue('bulkKBps', 677, 'KB/s', {
      source: `${AMOEBA}, abstract`,
      tag: '[ABS]',
      calibrated: true,
      tolerancePercent: 2,
      when: { dialect: 'amoeba', messageBytes: 30_000 },
    }),
    referenceValue('callMs', 0.8, 'ms', {
      source: AMOEBA,
      tag: '[MEM✓]',
      tolerancePercent: 10,
      when: { dialect: 'amoeba', placement: 'local' },
    }),
    referenceValue('callMs', 13.1, 'ms', {
      source: AMOEBA,
      tag: '[MEM]',
      tolerancePercent: 10,
      when: { dialect: 'amoeba', messageBytes: 8192 },
    }),
    {
      ...cedar(4, 1.097),
      source:
        'Birrell and Nelson 1984, Table I, median without arguments (our call has 4 bytes, for which the table gives 1.127 ms)',
      calibrated: true,
      tolerancePercent: 2,
    },
    cedar(8, 1.153),
    cedar(20, 1.25),
    cedar(80, 1.695),
    cedar(200, 2.926),
    referenceValue('packetsPerCall', 3, '', {
      source: 'Amoeba 5.3, flrpc.c',
      tag: '[SRC]',
      category: 'test',
      tolerancePercent: 0,
      when: { dialect: 'amoeba' },
    }),
    referenceValue('locateFrames', 4, '', {
      source: 'A service that has moved is located again',
      tag: 'D',
      category: 'test',
      tolerancePercent: 0,
      when: { dialect: 'v', moveAfter: 1, requests: 3 },
    }),
  ],
  view: { wireTab: true, stage },
  ...lesson,
})
