import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  is,
  metric,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const shared = bound('encryption', 'challenge')
const server = { process: 'server' }
const clientSecret = 'known-to-a-and-k'
const serverSecret = 'known-to-s-and-k'

export const secureRpc = scenarioDocument({
  id: 'secure-rpc',
  revision: 2,
  title: 'Secure RPC',
  subtitle: 'Eve on the cable',
  section: 'Communication',
  minutes: 5,
  pair: 'sequenceCheck',
  asks: 'How can a server trust a call when anyone can hear and repeat every packet?',
  from: 'Birrell 1985, Secure Communication Using Remote Procedure Calls (recalled).',
  switches: parameters,
  effects,
  network: { preset: 'eth3', metres: 200 },
  hosts: [
    { name: 'K', role: 'server', metre: 25, processor: 'rpc84' },
    { name: 'A', role: 'workstation', metre: 75, processor: 'rpc84' },
    { name: 'S', role: 'server', metre: 125, processor: 'rpc84' },
    { name: 'Eve', role: 'workstation', metre: 175, processor: 'rpc84' },
  ],
  processes: [
    process('K.authority', 'key-authority', {
      restarts: true,
      args: { client: { process: 'client' }, server, clientSecret, serverSecret },
    }),
    process('S.server', 'secure-server', {
      restarts: true,
      args: { ...shared, ...bound('sequenceCheck'), secret: serverSecret },
    }),
    process('Eve.attacker', 'eavesdropper', { args: { server, ...bound('attack') } }),
    process('A.client', 'secure-client', {
      startMs: 1,
      args: {
        ...shared,
        ...bound('calls'),
        server,
        authority: { process: 'authority' },
        secret: clientSecret,
      },
    }),
  ],
  until: { quiescent: true },
  checks: ['only-key-holders', 'keys-stay-secret', 'rpc-returns'],
  promisedWhen: {
    'only-key-holders': [is('encryption', 'on'), is('challenge', 'on'), is('sequenceCheck', 'on')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 20 },
    { fault: 'duplicate', highestRatePercent: 20 },
    { fault: 'reboot' },
  ],
  metrics: [
    metric('firstCallPackets', 'Packets of the first call', ''),
    metric('packetsPerCall', 'Packets of the last call', ''),
    metric('replaysExecuted', 'Replays executed', ''),
    metric('forgeriesAccepted', 'Forgeries accepted', ''),
    metric('setupMs', 'Time to share the key', 'ms'),
    metric('rpcFailures', 'Failed calls', ''),
  ],
  figures: [
    referenceValue('firstCallPackets', 4, '', {
      source: 'Birrell 1985: one extra round trip',
      tag: 'M',
      category: 'test',
      tolerancePercent: 0,
    }),
    referenceValue('packetsPerCall', 2, '', {
      source: 'Birrell 1985: no extra packets after the first call',
      tag: 'M',
      category: 'test',
      tolerancePercent: 0,
    }),
  ],
  view: { stage },
  ...lesson,
})
