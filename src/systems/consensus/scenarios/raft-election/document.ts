import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'
import { byHand } from './sandbox.ts'

export const document = protocolDocument({
  id: 'raft-election',
  revision: 1,
  title: 'Raft: leader election',
  subtitle: 'Terms, votes and random timeouts',
  section: 'Consensus',
  minutes: 6,
  asks: 'How do servers elect one leader when any of them may crash or be cut off?',
  from: 'Ongaro and Ousterhout 2014: In Search of an Understandable Consensus Algorithm, sections 5.1 and 5.2.',
  protocol,
  protocolDisplay,
  switches: parameters,
  effects,
  byHand,
  view: { states: ['roles'] },
  ...lesson,
})
