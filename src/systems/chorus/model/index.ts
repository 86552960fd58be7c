import type { ProgramDefinition } from '../../../kernel/api.ts'
import { client } from './client.ts'
import { nucleus, operator } from './nucleus.ts'

const group = { type: 'process', says: 'the multicast group of all sites' } as const
const call = {
  type: 'word',
  words: ['send', 'rpc'],
  default: 'send',
  says: 'asynchronous send or RPC',
} as const
const addressing = {
  type: 'word',
  words: ['port', 'broadcast', 'functional', 'associative', 'exclusive'],
  default: 'port',
  says: 'the port, or a mode of the port group',
} as const

export const programs: readonly ProgramDefinition[] = [
  {
    name: 'chorus-nucleus',
    create: nucleus,
    args: {
      group,
      call,
      sites: { type: 'processes', says: 'all nuclei; the port moves from the first to the second' },
      client: { type: 'process', says: 'the client' },
      serviceMs: { type: 'number', default: 25, says: 'the actor’s time per message' },
      migration: {
        type: 'word',
        words: ['taken', 'left'],
        default: 'taken',
        says: 'what happens to a migrating port’s queue',
      },
      omit: {
        type: 'word',
        words: ['nothing', 'detach', 'queue', 'site-test'],
        default: 'nothing',
        says: 'a protocol step to leave out',
      },
    },
  },
  {
    name: 'chorus-operator',
    create: operator,
    args: {
      addressing,
      site: { type: 'process', says: 'the nucleus at which the port is created' },
      migrateAtMs: { type: 'number', default: 0, says: 'when the port migrates; 0 for never' },
      removeAtMs: {
        type: 'number',
        default: 0,
        says: 'when the site leaves the port group; 0 for never',
      },
    },
  },
  {
    name: 'chorus-client',
    create: client,
    args: {
      group,
      call,
      addressing,
      messages: { type: 'number', default: 6, says: 'messages to send, at most 250' },
      sendsPerSecond: { type: 'number', default: 100, says: 'their rate' },
    },
  },
]
