import {
  crashOf,
  isolationOf,
  lossOf,
  restartOf,
  SAME_FATES,
  silenceOf,
  some,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { WhatIf } from '../../../../scenario/document/schema/case-schema.ts'

const TIMESTAMPS_RISE = metricIs('inversions', '=', 0)
const ALL_RECEIVED = metricIs('unreceived', '=', 0)
const ONE_MISSING = [
  some('P*', { result: 'never received' }),
  { occurs: { kind: 'violation', entity: 'all_received' } },
]

export const whatIf: WhatIf = {
  // Several steps rest on the last event, so the round goes on beyond it.
  rounds: ['logical', 'k', 'j'].map((run) => ({ run, to: { ms: 30 } })),
  cases: [
    {
      id: 'crashes-early',
      situation: 'A process, before its last receive event',
      label: 'message lost',
      effect: 'fails',
      title: '{machine} misses a message, but the clock condition holds',
      text: '{machine} has no more events, so their letters may pass to other events. The other processes count on, because a **Lamport clock** waits for nobody. Timestamps still rise along every path that remains.',
      domains: [crashOf('P*')],
      when: [TIMESTAMPS_RISE, ...ONE_MISSING],
    },
    {
      id: 'cut-off-early',
      situation: 'A process, before all its messages arrive',
      label: 'message lost',
      effect: 'fails',
      title: '{machine} is cut off, but the clock condition holds',
      text: 'No message crosses the partition, so the clocks on its two sides no longer catch up with each other. They need not: later events on different sides are **concurrent**. Timestamps still rise along every path that remains.',
      domains: [isolationOf('P*')],
      when: [TIMESTAMPS_RISE, ...ONE_MISSING],
    },
    {
      id: 'has-finished',
      situation: 'A process, once it has done its part',
      label: 'no change',
      effect: 'succeeds',
      title: 'Every timestamp stays the same',
      text: '{machine} has nothing more to send or receive, and no message is lost. A timestamp depends only on its event’s **past**, so a later fault cannot change it.',
      domains: [silenceOf('P*')],
      when: [SAME_FATES, ALL_RECEIVED],
    },
    {
      id: 'restarts',
      situation: 'A process, at any time',
      label: 'keeps its clock',
      effect: 'succeeds',
      title: '{machine} keeps its clock, and counts on',
      text: '{machine} keeps its clock on disk, so its timestamps still rise and the **clock condition** holds. After a restart it chooses new actions at random, so later letters may name other events than before.',
      domains: [restartOf('P*')],
      when: [TIMESTAMPS_RISE, ALL_RECEIVED],
    },
    {
      id: 'message-lost',
      situation: 'Any message',
      label: 'never received',
      effect: 'fails',
      title: 'The message is lost, but the clock condition holds',
      text: '{receiver} has no receive event for it, and so does not catch up with its timestamp. It need not, because a lost message influences nothing. Timestamps still rise along every path that remains, and none reveals the loss.',
      domains: [lossOf('Tm*')],
      when: [TIMESTAMPS_RISE, ...ONE_MISSING],
    },
  ],
}
