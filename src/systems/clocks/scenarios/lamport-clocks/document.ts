import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'
import { byHand } from './sandbox.ts'

export const document = protocolDocument({
  id: 'lamport-clocks',
  revision: 1,
  byHand,
  title: 'Lamport clocks',
  subtitle: 'Ordering events without physical time',
  section: 'Time and coordination',
  minutes: 6,
  asks: 'Which of two events came first, if no two clocks agree?',
  from: 'Lamport 1978: Time, Clocks, and the Ordering of Events in a Distributed System.',
  view: { figure: 'timestamps' },
  protocol,
  protocolDisplay,
  switches: parameters,
  effects,
  ...lesson,
})
