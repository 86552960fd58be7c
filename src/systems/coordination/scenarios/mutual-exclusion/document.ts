import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'
import { byHand } from './sandbox.ts'

const BY_ALGORITHM = {
  x: { switch: 'algorithm', values: ['central', 'ring', 'ricart-agrawala'] },
  set: { n: '5', entries: '3' },
  seeds: 1,
}

export const document = protocolDocument({
  id: 'mutual-exclusion',
  revision: 1,
  title: 'Distributed mutual exclusion',
  subtitle: 'A server, a token or everyone’s permission',
  section: 'Time and coordination',
  minutes: 8,
  asks: 'How can processes without shared memory take turns, and at what cost?',
  from: 'Ricart and Agrawala 1981: An Optimal Algorithm for Mutual Exclusion in Computer Networks.',
  protocol,
  protocolDisplay,
  switches: parameters,
  effects,
  byHand,
  sweeps: [
    {
      id: 'cost',
      title: 'Messages per entry, when five processes all compete',
      metrics: ['cost'],
      ...BY_ALGORITHM,
    },
    {
      id: 'handover',
      title: 'Synchronization delay, when five processes all compete',
      metrics: ['handover'],
      ...BY_ALGORITHM,
    },
  ],
  ...lesson,
})
