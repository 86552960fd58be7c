/** The transfers that Cheriton and Zwaenepoel (1983) timed, on each of their machines and networks. */

import { step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  choiceParameter,
  is,
  isNot,
  metric,
  numberParameter,
  parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'

const processor = parameter('clock', { 8: 'sun8', 10: 'sun10' })
const SERVER = { host: parameter('place', { local: 'W', remote: 'F' }) }
const PAGES = [isNot('operation', 'exchange'), isNot('operation', 'load')]
const kilobytes = parameter('transferKB')
const pageBytes = parameter('pageBytes')

export const document = scenarioDocument({
  id: 'v-transfers',
  revision: 1,
  title: 'V’s data transfers, as measured in 1983',
  section: 'Communication',
  minutes: 1,
  asks: 'How long does one request take, and how much processor time does it use?',
  from: 'Cheriton and Zwaenepoel 1983, sections 5, 6 and 8; a document of the lab.',
  switches: [
    choiceParameter('operation', 'Operation', {
      description: 'What the client asks for.',
      values: {
        load: 'load a program',
        read: 'read a page',
        write: 'write a page',
        exchange: 'exchange a message',
      },
    }),
    numberParameter('transferKB', 'Program size', [1, 64, 64], {
      description: 'How large the program is.',
      unit: 'KB',
    }),
    numberParameter('unitKB', 'Transfer size', [1, 64, 64], {
      description: 'How much of the program the server moves with one MoveTo.',
      unit: 'KB',
    }),
    numberParameter('pageBytes', 'Page size', [64, 512, 1024], {
      description: 'How large the page is.',
      unit: 'bytes',
      step: 64,
    }),
    choiceParameter('segments', 'Piggybacking', {
      description: 'Whether a page travels in the request or the reply.',
    }),
    choiceParameter('place', 'Server location', {
      description: 'A local request uses no network.',
      values: { remote: 'another machine', local: 'same machine' },
    }),
    choiceParameter('clock', 'Processor clock', {
      description: 'Both machines are SUN workstations of this clock.',
      values: { '8': '8 MHz', '10': '10 MHz' },
      default: '10',
    }),
    choiceParameter('network', 'Network', {
      description: 'The machines keep the copy costs of the 3 Mb/s interface on both networks.',
      values: { eth3: '3 Mb/s', eth10: '10 Mb/s' },
    }),
  ],
  network: { preset: parameter('network'), metres: 200 },
  kernel: { dialect: 'v', options: { segments: parameter('segments') } },
  hosts: [
    { name: 'W', role: 'diskless', metre: 50, processor, buffers: 8 },
    { name: 'F', role: 'file-server', metre: 150, processor },
  ],
  processes: [
    {
      ...SERVER,
      name: 'programs',
      program: 'program-server',
      args: { kilobytes, unitKilobytes: parameter('unitKB') },
      when: [is('operation', 'load')],
    },
    process('W.loader', 'program-loader', {
      args: { server: { process: 'programs' }, kilobytes },
      when: [is('operation', 'load')],
    }),
    {
      ...SERVER,
      name: 'pages',
      program: 'page-server',
      args: { pageBytes, segments: parameter('segments') },
      when: PAGES,
    },
    process('W.user', 'page-client', {
      args: {
        server: { process: 'pages' },
        pageBytes,
        direction: parameter('operation', {
          load: 'read',
          read: 'read',
          write: 'write',
          exchange: 'read',
        }),
      },
      when: PAGES,
    }),
    { ...SERVER, name: 'server', program: 'server', when: [is('operation', 'exchange')] },
    process('W.client', 'client', {
      args: { server: { process: 'server' } },
      when: [is('operation', 'exchange')],
    }),
  ],
  until: { quiescent: true },
  checks: ['same-bytes', 'requests-finish'],
  metrics: [
    metric('exchangeMs', 'Elapsed time', 'ms'),
    metric('clientCpuMs', 'Client processor time', 'ms'),
    metric('serverCpuMs', 'Server processor time', 'ms'),
  ],
  story: [
    step('done', 'One request', {
      at: { kind: 'sendClose' },
      text: 'The request takes **{metric:exchangeMs}**. It uses {metric:clientCpuMs} of the client’s processor time.',
    }),
  ],
  predictions: [],
})
