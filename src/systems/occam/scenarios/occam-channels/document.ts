import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  atLeast,
  bound,
  is,
  isNot,
  metric,
  parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Condition, ScenarioDocument } from '../../../../scenario/document/document.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

const LINK = {
  preset: 'link',
  metres: 1,
  options: { kbps: parameter('linkMbps', { 5: 5000, 10: 10_000, 20: 20_000 }) },
}
const upTo = (length: number): number[] => Array.from({ length }, (_, i) => i)
const needs = (node: number): Condition[] => [
  atLeast('side', Math.max(2, Math.ceil(Math.sqrt(node + 1)))),
]

/** The link from T1 to T2 is the main network. */
function links(
  from: number,
  targets: readonly number[],
  when: readonly Condition[],
): NonNullable<ScenarioDocument['networks']> {
  return targets
    .filter((to) => from !== 0 || to !== 1)
    .map((to) => ({
      ...LINK,
      name: `T${from + 1}-T${to + 1}`,
      attach: [{ host: `T${from + 1}` }, { host: `T${to + 1}`, metre: 1 }],
      when,
    }))
}

export const occamChannels = scenarioDocument({
  id: 'occam-channels',
  revision: 2,
  title: 'Occam channels and deadlock',
  subtitle: 'Both speak first',
  section: 'Parallelism',
  minutes: 4,
  pair: 'order',
  asks: 'What happens when every process wants to send before it receives?',
  from: 'S2 Parallelism ¶6: Occam on a network of Transputers.',
  switches: parameters,
  effects,
  network: LINK,
  networks: [2, 3, 4].flatMap((side) =>
    upTo(side * side).flatMap((i) => [
      ...links(i, [(i + 1) % (side * side)], [is('shape', 'ring'), is('side', side)]),
      ...links(
        i,
        [i - (i % side) + ((i + 1) % side), (i + side) % (side * side)],
        [is('shape', 'grid'), is('side', side)],
      ),
    ]),
  ),
  kernel: { dialect: 'v', options: { hardwareMicros: 0, schedulingMicros: 0, protocolMicros: 0 } },
  hosts: upTo(16).map((i) => ({
    name: `T${i + 1}`,
    role: 'transputer',
    metre: i % 2,
    processor: 'survey',
    network: i < 2 ? 'cable' : 'none',
    when: needs(i),
  })),
  processes: upTo(16).map((i) =>
    process(`T${i + 1}.node${i + 1}`, 'occam-node', {
      args: bound('order', 'shape', 'side', 'buffers', 'rounds', 'computeMicros'),
      when: needs(i),
    }),
  ),
  until: { quiescent: true },
  checks: ['meet-together', 'channels-progress'],
  promisedWhen: { 'channels-progress': [isNot('order', 'output-first')] },
  tolerates: [{ fault: 'duplicate' }, { fault: 'delay' }],
  metrics: [
    metric('processesDeadlocked', 'Deadlocked processes'),
    metric('exchangesDone', 'Values transferred'),
    metric('linkBusyPercent', 'Link utilisation', '%'),
    metric('makespanMs', 'Total time', 'ms'),
  ],
  ...lesson,
})
