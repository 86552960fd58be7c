import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { rpcStubs } from './document.ts'

export const entry: LibraryEntry = {
  position: 14,
  lecture: { id: 'rpc', position: 3 },
  document: rpcStubs,
  terms: [
    'stub',
    'marshalling',
    'marshaling',
    'remote procedure call',
    'serialization',
    'byte order',
    'endianness',
    'copy-restore',
    'parameter passing',
    'call by reference',
    'IDL',
    'interface definition language',
    'XDR',
    'skeleton',
    'binding',
    'access transparency',
  ],
  moment: { step: 'restore', says: 'Two stubs turn a procedure call into a pair of messages.' },
  code: ['rpc/model/stubs/stubs.ts', 'rpc/model/stubs/marshal.ts', 'rpc/model/stubs/swap-add.ts'],
  claims: [
    {
      section: 'communication',
      position: 14,
      text: 'A remote procedure call hides a request and its reply behind an ordinary call, whose arguments travel in a message.',
      step: 'unmarshal',
    },
  ],
  mutants: [
    mutant.withoutFaults('byte-order conversion', 'round-trip', {
      parameters: { conversion: 'off' },
    }),
    mutant('the exporter id', 'binding-current', {
      parameters: { bindingCheck: 'off' },
      faults: ['20ms:reboot:S'],
    }),
    mutant('call identifiers', 'executed-at-most-once', {
      kernel: { duplicateTable: 'off' },
      faults: ['0ns:lose:A.caller/send2/RESULT.1'],
    }),
    mutant.withoutFaults('waiting while probes are answered', 'probes-keep-call', {
      parameters: { calleeMs: 3000 },
      kernel: { liveness: 'bare-timeout' },
    }),
    mutant('the caller’s timer', 'rpc-returns', {
      kernel: { callTimer: 'off' },
      faults: ['20ms:crash:S'],
    }),
  ],
}
