import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'
import { byHand } from './sandbox.ts'

export const document = protocolDocument({
  id: 'paxos',
  revision: 2,
  byHand,
  title: 'Paxos',
  subtitle: 'Choosing one value with majorities',
  section: 'Consensus',
  minutes: 8,
  asks: 'How can machines agree on one value when any of them may fail?',
  from: 'Lamport 2001: Paxos Made Simple.',
  protocol,
  protocolDisplay,
  switches: parameters,
  effects,
  ...lesson,
})
