import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'
import { byHand } from './sandbox.ts'

export const document = protocolDocument({
  id: 'leader-election',
  revision: 2,
  byHand,
  title: 'Leader election',
  subtitle: 'The bully and the ring',
  section: 'Time and coordination',
  minutes: 8,
  asks: 'How do processes choose a new leader, and can they end up with two?',
  from: 'Garcia-Molina 1982: Elections in a Distributed Computing System. Chang and Roberts 1979.',
  protocol,
  protocolDisplay,
  switches: parameters,
  effects,
  ...lesson,
})
