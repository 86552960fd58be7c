import { protocolDocument } from '../../../../document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'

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
  byHand: {
    unused: ['polling'],
    buttons: [
      { label: 'C1 synchronizes', calls: ['C1:synchronize 0 10 10'] },
      { label: 'C2 has a slow way back', calls: ['C2:synchronize 0 5 25'] },
    ],
    questions: ['How wrong is a clock if the reply takes longer than the request?'],
  },
  ...lesson,
})
