/** The request rate at which one file server saturates. */

import { step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  metric,
  numberParameter,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'

export const document = scenarioDocument({
  id: 'server-mix',
  revision: 3,
  title: 'How many workstations for one server?',
  section: 'Communication',
  minutes: 2,
  asks: 'Nine requests in ten are for a page, one is for a program. When is the server full?',
  from: 'Measurements of the V kernel; a document of the lab.',
  switches: [
    numberParameter('workstations', 'Workstations', [1, 6, 16], {
      description: 'Each sends its next request as soon as it has a reply.',
    }),
    numberParameter('pauseMs', 'Pause', [0, 0, 1000], {
      description: 'How long a workstation works between two requests.',
      unit: 'ms',
      step: 10,
    }),
    numberParameter('retransmitMs', 'Retransmission timer', [20, 100, 2000], {
      description:
        'How long a workstation waits before it retransmits: each copy costs the server a REPLY-PENDING.',
      unit: 'ms',
      step: 20,
    }),
    // The default is 7 ms in all, less the 3.28 ms of processor time that the kernel takes for a page.
    numberParameter('pageMicros', 'File system, a page', [0, 3720, 20_000], {
      description: 'What the server’s file system adds to the kernel’s work for a page.',
      unit: 'µs',
      step: 10,
    }),
  ],
  network: { preset: 'eth3', metres: 400 },
  kernel: { dialect: 'v', options: { aliens: 32, retransmitMs: parameter('retransmitMs') } },
  hosts: [
    { name: 'F', role: 'file-server', metre: 20, processor: 'sun10', buffers: 16 },
    {
      name: 'W',
      count: parameter('workstations'),
      role: 'diskless',
      metre: 60,
      spacing: 20,
      processor: 'sun10',
      buffers: 8,
    },
  ],
  processes: [
    process.restarting('F.server', 'mixed-server', {
      args: { pageMicros: parameter('pageMicros') },
    }),
    process('W.user', 'mixed-client', { args: { server: { process: 'server' }, rounds: 2 } }),
  ],
  until: { quiescent: true },
  checks: ['segment-bounds', 'same-bytes', 'executed-at-most-once'],
  metrics: [
    metric('exchangesPerSecond', 'Requests per second', '/s'),
    metric('serverCpuMs', 'Server processor time per request', 'ms'),
    metric('exchangeMs', 'Mean response time', 'ms'),
  ],
  figures: [
    referenceValue('exchangesPerSecond', 28, '/s', {
      source: 'Cheriton and Zwaenepoel 1983, section 7: an estimate from processor time alone',
      tag: 'F',
      category: 'analytic',
      headline: true,
      note: 'It is an upper bound: 90 % of requests at 7 ms and 10 % at 300 ms. Our server waits 326 ms for each transfer and also answers retransmissions.',
    }),
  ],
  story: [
    step('asked', 'All workstations send requests', {
      at: { kind: 'sendOpen', entity: 'W1.user/send1' },
      text: 'Each of {switch:workstations} workstations reads nine pages, then loads a program of 64 KB. The server has one process.',
    }),
    step('first-load', 'A program load blocks the server', {
      at: { kind: 'moveOpen', entity: 'W1.user/send10/move1' },
      text: 'The transfer takes as long as forty page reads, and all other requests queue behind it.',
    }),
    step('end', 'The server is saturated', {
      at: { kind: 'runEnd' },
      text: '**{metric:exchangesPerSecond}** requests a second, however many ask. Each costs {metric:serverCpuMs} of its processor on the average.',
    }),
  ],
  predictions: [],
})
