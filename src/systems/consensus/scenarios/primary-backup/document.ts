import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'
import { byHand } from './sandbox.ts'

export const document = protocolDocument({
  id: 'primary-backup',
  revision: 2,
  byHand,
  title: 'Primary-backup replication',
  subtitle: 'Views, split brain and fencing',
  section: 'Consensus',
  minutes: 9,
  asks: 'What stops a replaced primary from answering clients?',
  from: 'The view service of the labs of MIT 6.824 and DSLabs.',
  protocol,
  protocolDisplay,
  switches: parameters,
  effects,
  ...lesson,
})
