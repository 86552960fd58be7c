import { protocolDocument } from '../../../../scenario/document/protocol.ts'
import protocolDisplay from './display.py?raw'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import protocol from './protocol.py?raw'

export const document = protocolDocument({
  id: 'global-names',
  revision: 1,
  title: 'A global name space',
  subtitle: 'Delegation and caching in DNS',
  section: 'Scale',
  minutes: 6,
  asks: 'How is a name resolved when no server can know all names?',
  from: 'S2 Future: a global addressing scheme, and a name space for services and objects. Mockapetris 1987: RFC 1034.',
  protocol,
  protocolDisplay,
  switches: parameters,
  effects,
  ...lesson,
})
