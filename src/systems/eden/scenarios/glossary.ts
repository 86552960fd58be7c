import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['eden-ejects'], {
  Eject: 'An Eden object: state and code, named by a capability and activated when invoked.',
  Checksite: 'The machine that stores an Eden object’s checkpoint.',
  'Passive representation': 'An object’s state as saved on disk by its last checkpoint.',
})
