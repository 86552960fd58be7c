import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import display from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'
import { byHand } from './sandbox.ts'
import sandboxDisplay from './sandbox-display.py?raw'

export const document = protocolDocument({
  id: 'raft-log',
  revision: 3,
  title: 'Raft: log replication',
  subtitle: 'Commitment, repair and leader changes',
  section: 'Consensus',
  minutes: 9,
  asks: 'When is a log entry safe from every future leader?',
  from: 'Ongaro and Ousterhout 2014: In Search of an Understandable Consensus Algorithm, sections 5.3, 5.4 and 8.',
  protocol,
  protocolDisplay: `${display}\n\n${sandboxDisplay}`,
  switches: parameters,
  effects,
  view: { figuresByHand: ['sequence'] },
  byHand,
  ...lesson,
})
