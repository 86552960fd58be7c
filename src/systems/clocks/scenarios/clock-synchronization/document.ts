import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'
import { byHand } from './sandbox.ts'

export const document = protocolDocument({
  id: 'clock-synchronization',
  revision: 1,
  title: 'Clock synchronization',
  subtitle: 'Cristian’s algorithm and NTP',
  section: 'Time and coordination',
  minutes: 6,
  asks: 'How accurately can a machine set its clock over a network?',
  from: 'Cristian 1989: Probabilistic Clock Synchronization; Mills 1991: Internet Time Synchronization.',
  view: { figure: 'errors', figuresByHand: ['exchange'] },
  protocol,
  protocolDisplay,
  switches: parameters,
  effects,
  byHand,
  ...lesson,
})
