import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { gatewayFirewall } from './document.ts'

export const entry: LibraryEntry = {
  position: 60,
  lecture: { id: 'internetworks', position: 2 },
  document: gatewayFirewall,
  terms: [
    'firewall',
    'gateway',
    'proxy',
    'application gateway',
    'broadcast storm',
    'ingress filtering',
    'egress filtering',
    'default deny',
  ],
  code: ['gateways/model/proxy.ts', 'gateways/model/bridge.ts'],
  moment: { step: 'denied', says: 'A call to an unpublished service ends at the gateway.' },
  claims: [
    {
      section: 'future',
      position: 3,
      text: 'Gateways will keep intruders out of a local network.',
      step: 'denied',
    },
    {
      section: 'future',
      position: 4,
      text: 'Gateways will also keep a local accident from spreading.',
      step: 'storm',
    },
  ],
  mutants: [
    mutant.withoutFaults('outbound filter', 'no-broadcast-outside', {
      parameters: { outward: 'off' },
    }),
    mutant('inbound filter', 'published-only', { parameters: { inward: 'off' }, faults: [] }),
    mutant('binding to one boot of the proxy', 'at-most-once-end-to-end', {
      kernel: { binding: 'unchecked' },
      faults: ['95ms:reboot:G1'],
    }),
    mutant('keepalive', 'site-calls-finish', {
      args: { 'gateway-proxy': { omit: 'keepalive' } },
      faults: ['700ms:crash:G2'],
      untilMs: 25_000,
    }),
  ],
}
