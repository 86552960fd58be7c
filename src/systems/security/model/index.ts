import type { ArgumentSpec, ProgramDefinition } from '../../../kernel/api.ts'
import { fileServer } from './capabilities/server.ts'
import { friend, intruder, owner } from './capabilities/users.ts'
import { client } from './secure-rpc/client.ts'
import { eavesdropper } from './secure-rpc/eavesdropper.ts'
import { authority, server } from './secure-rpc/servers.ts'

const word = (says: string, first: string, ...others: string[]): ArgumentSpec => ({
  type: 'word',
  words: [first, ...others],
  default: first,
  says,
})
const flag = (says: string): ArgumentSpec => word(says, 'on', 'off')
const number = (says: string, usual: number): ArgumentSpec => ({
  type: 'number',
  default: usual,
  says,
})
const peer = (says: string): ArgumentSpec => ({ type: 'process', says })
const secret: ArgumentSpec = { type: 'word', says: 'text from which a private key is derived' }

const SECURE = {
  secret,
  encryption: flag('seals calls and results'),
  challenge: flag('challenges an unknown conversation'),
}
const transfer = word('how capabilities cross the network', 'clear', 'encrypted')
const USER = { transfer, server: peer('the capability-server, to choose a key') }

export const programs: readonly ProgramDefinition[] = [
  {
    name: 'secure-client',
    args: {
      ...SECURE,
      server: peer('the secure-server'),
      authority: peer('the key-authority'),
      calls: number('number of payments', 3),
      timer: flag('retransmits'),
    },
    create: client,
  },
  {
    name: 'secure-server',
    args: { ...SECURE, sequenceCheck: flag('rejects old sequence numbers') },
    create: server,
  },
  {
    name: 'key-authority',
    args: {
      client: peer('the secure-client'),
      server: peer('the secure-server'),
      clientSecret: secret,
      serverSecret: secret,
      sealKeys: flag('encrypts its reply'),
    },
    create: authority,
  },
  {
    name: 'eavesdropper',
    args: {
      server: peer('whose calls it records'),
      attack: word('what it tries', 'replay', 'tamper', 'impersonate', 'none'),
    },
    create: eavesdropper,
  },
  {
    name: 'capability-server',
    args: {
      transfer,
      getPort: { type: 'number', says: 'the secret port G' },
      checkField: flag('verifies checks'),
      checkBits: number('width of the check', 48),
    },
    create: fileServer,
  },
  {
    name: 'capability-owner',
    args: {
      ...USER,
      putPort: { type: 'number', says: 'the public port F(G)' },
      friend: peer('the capability-friend'),
      intruder: peer('the capability-intruder'),
    },
    create: owner,
  },
  {
    name: 'capability-friend',
    args: { ...USER, reads: number('number of reads', 1) },
    create: friend,
  },
  {
    name: 'capability-intruder',
    args: {
      ...USER,
      attack: word('what it tries', 'flip', 'guess', 'impersonate', 'copy', 'none'),
      guessesMax: number('guesses before it gives up', 256),
    },
    create: intruder,
  },
]
