import type { ProgramDefinition } from '../../../kernel/api.ts'
import { General } from './general.ts'

export const programs: readonly ProgramDefinition[] = [
  {
    name: 'general',
    args: {
      generals: { type: 'processes', says: 'all generals, the commander first' },
      algorithm: { type: 'word', words: ['om', 'sm'], says: 'oral or signed messages' },
      m: { type: 'number', says: 'traitors to tolerate' },
      order: { type: 'word', words: ['attack', 'retreat'], says: 'the commander’s order' },
      commander: {
        type: 'word',
        words: ['loyal', 'traitor'],
        default: 'loyal',
        says: 'the commander’s loyalty',
      },
      traitors: {
        type: 'number',
        default: 0,
        says: 'how many of the last lieutenants are traitors',
      },
      strategy: {
        type: 'word',
        words: ['split', 'silent', 'random', 'conspiring'],
        default: 'split',
        says: 'what traitors send',
      },
      verification: {
        type: 'word',
        words: ['on', 'off'],
        default: 'on',
        says: 'whether signatures are checked',
      },
      timeout: {
        type: 'word',
        words: ['on', 'off'],
        default: 'on',
        says: 'whether round 1 can end without an order',
      },
    },
    create: (args, self) => new General(args, self).run(),
  },
]
