import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { protocolConversion } from './document.ts'

export const entry: LibraryEntry = {
  position: 61,
  lecture: { id: 'internetworks', position: 5, afterClass: true },
  document: protocolConversion,
  terms: [
    'protocol conversion',
    'bandwidth-delay product',
    'bridge',
    'wide-area network',
    'WAN',
    'split TCP',
    'sliding window',
  ],
  code: ['gateways/model/proxy.ts', 'gateways/model/trunk.ts'],
  moment: {
    step: 'window',
    says: 'A window of packets is on its way before the first is acknowledged.',
  },
  claims: [
    {
      section: 'future',
      position: 5,
      text: 'Gateways will convert between a fast local protocol and one that suits long distances.',
      step: 'convert',
    },
  ],
  mutants: [
    mutant.withoutFaults('reporting a broken circuit', 'at-most-once-end-to-end', {
      parameters: { onReset: 'retry', failure: 'reboot' },
    }),
    mutant('reordering', 'remote-file-intact', {
      parameters: { windowPackets: 2 },
      args: { 'gateway-proxy': { omit: 'reordering' } },
      faults: ['0ns:lose:G2.agent/link1/DATA.5', '0ns:duplicate:G2.agent/link1/DATA.6'],
      untilMs: 10_000,
    }),
    mutant.withoutFaults('the agreed window', 'rate-within-window', {
      parameters: { windowPackets: 1 },
      args: { 'gateway-proxy': { windowPackets: 64 } },
    }),
    mutant('keepalive', 'site-calls-finish', {
      args: { 'gateway-proxy': { omit: 'keepalive' } },
      faults: ['200ms:crash:G2'],
      untilMs: 25_000,
    }),
  ],
}
