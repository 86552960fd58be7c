import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { secureRpc } from './document.ts'

export const entry: LibraryEntry = {
  position: 16,
  lecture: { id: 'rpc', position: 5, afterClass: true },
  document: secureRpc,
  terms: [
    'authentication',
    'replay attack',
    'security',
    'challenge-response',
    'nonce',
    'session key',
    'conversation key',
    'key distribution center',
    'KDC',
    'Kerberos',
    'Needham-Schroeder',
    'encryption',
    'eavesdropping',
    'secure channel',
  ],
  moment: { step: 'challenge', says: 'A challenge proves that the first call is fresh.' },
  code: [
    'security/model/secure-rpc/client.ts',
    'security/model/secure-rpc/servers.ts',
    'security/model/secure-rpc/eavesdropper.ts',
  ],
  mutants: [
    mutant.withoutFaults('the sequence check', 'only-key-holders', {
      parameters: { sequenceCheck: 'off' },
    }),
    mutant('the challenge', 'only-key-holders', {
      parameters: { challenge: 'off' },
      faults: ['200ms:reboot:S'],
    }),
    mutant.withoutFaults('encryption of calls', 'only-key-holders', {
      parameters: { encryption: 'off', attack: 'tamper' },
    }),
    mutant.withoutFaults('encryption of results', 'only-key-holders', {
      parameters: { encryption: 'off', attack: 'impersonate' },
    }),
    mutant.withoutFaults('encryption of the key', 'keys-stay-secret', {
      args: { 'key-authority': { sealKeys: 'off' } },
    }),
    mutant('the client’s timer', 'rpc-returns', {
      args: { 'secure-client': { timer: 'off' } },
      faults: ['0ns:lose:A.client/call2/CALL.1'],
    }),
  ],
}
