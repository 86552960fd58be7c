/** The arguments of this system's programs. */
import { arg } from '../../../simulation/kernel/api.ts'

const transfer = arg.oneOf(['clear', 'encrypted'], 'how capabilities cross the network', 'clear')

export const CAPABILITY_SERVER_ARGS = {
  transfer,
  getPort: arg.number('the secret port G'),
  checkField: arg.flag('verifies checks', 'on'),
  checkBits: arg.number('width of the check', 48),
  byHand: arg.flag('whether its files survive a crash, as a user’s operations need', 'off'),
}

export const USER = {
  transfer,
  server: arg.process('the capability-server, to choose a key'),
  byHand: arg.BY_HAND,
}

export const CAPABILITY_OWNER_ARGS = {
  ...USER,
  putPort: arg.number('the public port F(G)'),
  friend: arg.process('the capability-friend'),
  intruder: arg.process('the capability-intruder'),
}

export const CAPABILITY_FRIEND_ARGS = { ...USER, reads: arg.number('number of reads', 1) }

export const CAPABILITY_INTRUDER_ARGS = {
  ...USER,
  attack: arg.oneOf(['flip', 'guess', 'impersonate', 'copy', 'none'], 'what it tries', 'flip'),
  guessesMax: arg.number('guesses before it gives up', 256),
}

const secret = arg.text('text from which a private key is derived')
const SECURE = {
  secret,
  encryption: arg.flag('seals calls and results', 'on'),
  challenge: arg.flag('challenges an unknown conversation', 'on'),
}

export const SECURE_CLIENT_ARGS = {
  ...SECURE,
  server: arg.process('the secure-server'),
  authority: arg.process('the key-authority'),
  calls: arg.number('number of payments', 3),
  timer: arg.flag('retransmits', 'on'),
}

export const EAVESDROPPER_ARGS = {
  server: arg.process('whose calls it records'),
  attack: arg.oneOf(['replay', 'tamper', 'impersonate', 'none'], 'what it tries', 'replay'),
}

export const KEY_AUTHORITY_ARGS = {
  client: arg.process('the secure-client'),
  server: arg.process('the secure-server'),
  clientSecret: secret,
  serverSecret: secret,
  sealKeys: arg.flag('encrypts its reply', 'on'),
}

export const SECURE_SERVER_ARGS = {
  ...SECURE,
  sequenceCheck: arg.flag('rejects old sequence numbers', 'on'),
}
