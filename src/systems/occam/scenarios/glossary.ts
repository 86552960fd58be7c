import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['occam-channels'], {
  Transputer:
    'A 1980s processor with four serial links and a hardware scheduler, designed to run Occam.',
  'Synchronous channel': {
    aliases: ['unbuffered channel'],
    definition:
      'A channel without a buffer: whichever of sender and receiver comes first waits for the other.',
  },
  PAR: {
    definition:
      'The Occam construct that runs processes concurrently. SEQ runs them in order, and ALT takes whichever input is ready.',
    local: true,
  },
})
