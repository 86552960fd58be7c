import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'
import { byHand } from './sandbox.ts'

export const document = protocolDocument({
  id: 'snapshots',
  revision: 3,
  title: 'Global snapshots',
  subtitle: 'The Chandy–Lamport algorithm',
  section: 'Time and coordination',
  minutes: 7,
  asks: 'How can we record the state of a system without stopping it?',
  from: 'Chandy and Lamport 1985: Distributed Snapshots.',
  protocol,
  protocolDisplay,
  switches: parameters,
  effects,
  byHand,
  ...lesson,
})
