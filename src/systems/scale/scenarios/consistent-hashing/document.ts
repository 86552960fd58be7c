import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'
import { byHand } from './sandbox.ts'

export const document = protocolDocument({
  id: 'consistent-hashing',
  revision: 1,
  title: 'Consistent hashing',
  subtitle: 'The ring, virtual nodes and Chord',
  section: 'Scale',
  minutes: 7,
  asks: 'How do you find a key’s server when servers come and go?',
  from: 'Karger et al. 1997: Consistent Hashing and Random Trees. Stoica et al. 2003: Chord.',
  view: { figuresByHand: ['lookup', 'tables'] },
  protocol,
  protocolDisplay,
  switches: parameters,
  effects,
  byHand,
  ...lesson,
})
