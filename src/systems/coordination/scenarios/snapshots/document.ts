import { protocolDocument } from '../../../../document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'

export const document = protocolDocument({
  id: 'snapshots',
  revision: 2,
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
  byHand: {
    unused: ['initiators', 'transfers'],
    buttons: [
      {
        label: '{machine} transfers money',
        calls: ['B1:transfer B2 10', 'B2:transfer B3 10', 'B3:transfer B1 10'],
      },
      { label: 'Start the snapshot', calls: ['B1:snapshot'] },
    ],
    questions: ['Where does the snapshot count money that is on its way?'],
  },
  ...lesson,
})
