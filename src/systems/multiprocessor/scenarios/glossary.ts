import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['computer-room'], {
  'Cache line':
    'The block of adjacent bytes that a processor cache fetches and invalidates as a unit.',
  'Write-back cache': {
    aliases: ['write-back'],
    definition:
      'A processor’s cache that keeps a modified line, and updates memory only when the line is evicted or another processor needs it.',
    local: true,
  },
  Snooping: {
    aliases: ['snoop', 'MSI'],
    definition:
      'Keeping caches coherent by having each watch the bus. Under MSI a copy is modified, shared or invalid.',
  },
  'False sharing':
    'Coherence traffic between processors that write different variables in the same cache line.',
})
