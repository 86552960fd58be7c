import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['circuit-or-messages'], {
  'Virtual circuit':
    'A connection that is set up before use, delivers data reliably and in order, and is closed afterwards.',
  'Byte stream':
    'A sequence of bytes that does not record where one write ended and the next began.',
  Framing: {
    definition:
      'Marking where each message in a byte stream ends, for example with a length prefix.',
    local: true,
  },
  'Half-open':
    'A connection that one end still holds although the other has lost it, usually in a crash.',
})
