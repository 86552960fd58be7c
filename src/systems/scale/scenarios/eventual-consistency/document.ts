import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'
import { byHand } from './sandbox.ts'

export const document = protocolDocument({
  id: 'eventual-consistency',
  revision: 1,
  title: 'Eventual consistency',
  subtitle: 'Anti-entropy, version vectors and a CRDT',
  section: 'Scale',
  minutes: 9,
  asks: 'If every replica accepts writes, what do they agree on afterwards?',
  from: 'Demers et al. 1987: Epidemic Algorithms. DeCandia et al. 2007: Dynamo. Shapiro et al. 2011: Conflict-free Replicated Data Types.',
  protocol,
  protocolDisplay,
  switches: parameters,
  effects,
  byHand,
  ...lesson,
})
