import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'
import { byHand } from './sandbox.ts'

export const document = protocolDocument({
  id: 'causal-multicast',
  revision: 1,
  byHand,
  title: 'Causal multicast',
  subtitle: 'Vector clocks and the hold-back queue',
  section: 'Time and coordination',
  minutes: 6,
  asks: 'How can a group keep a reply from overtaking its question?',
  from: 'Birman, Schiper and Stephenson 1991: Lightweight Causal and Atomic Group Multicast.',
  view: { figure: 'sequence' },
  protocol,
  protocolDisplay,
  switches: parameters,
  effects,
  ...lesson,
})
