import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

const shared = bound('conversion', 'passing', 'argumentBytes')

export const rpcStubs = scenarioDocument({
  id: 'rpc-stubs',
  revision: 2,
  title: 'RPC stubs and marshalling',
  subtitle: 'A procedure call in a packet',
  section: 'Communication',
  minutes: 5,
  pair: 'conversion',
  asks: 'How does a call become a message, and where does it differ from a local call?',
  from: 'Birrell and Nelson 1984, Implementing Remote Procedure Calls.',
  switches: parameters,
  effects,
  network: { preset: 'eth3', metres: 200 },
  kernel: { dialect: 'birrell-nelson' },
  hosts: [
    { name: 'A', role: 'workstation', metre: 50, processor: 'rpc84' },
    { name: 'S', role: 'server', metre: 150, processor: 'rpc84' },
  ],
  processes: [
    process('S.callee', 'stub-callee', {
      restarts: true,
      args: {
        ...shared,
        ...bound('calleeMs', 'bindingCheck'),
        byteOrder: 'big',
        integer: parameter('exported', { same: 'int32', changed: 'int16' }),
      },
    }),
    process('A.caller', 'stub-caller', {
      startMs: 1,
      args: {
        ...shared,
        ...bound('aliased', 'calls'),
        byteOrder: 'little',
        callee: { process: 'callee' },
      },
    }),
  ],
  until: { quiescent: true },
  checks: [
    'round-trip',
    'binding-current',
    'executed-at-most-once',
    'probes-keep-call',
    'rpc-returns',
  ],
  promisedWhen: {
    'round-trip': [is('conversion', 'on')],
    'binding-current': [is('bindingCheck', 'on')],
    'executed-at-most-once': [is('bindingCheck', 'on')],
  },
  tolerates: [
    { fault: 'lose', highestRatePercent: 20 },
    { fault: 'duplicate', highestRatePercent: 20 },
    { fault: 'reboot' },
  ],
  swept: { argumentBytes: [4, 64, 2000], calleeMs: [0, 2000] },
  metrics: [
    metric('callMs', 'Call time, without the client stub', 'ms'),
    metric('remoteResultState', 'Result of the first call', ''),
    metric('packetsPerCall', 'Packets per call, also after it returns', ''),
    metric('executions', 'Most executions of one call', ''),
    metric('staleBindingsRefused', 'Stale bindings refused', ''),
    metric('rpcFailures', 'Failed calls', ''),
    metric('marshalMs', 'Total time in stubs', 'ms'),
  ],
  figures: [
    referenceValue('packetsPerCall', 2, '', {
      source: 'Birrell and Nelson 1984, section 3.2: short calls in succession',
      tag: 'F',
      category: 'test',
      tolerancePercent: 0,
      when: { calls: 3 },
    }),
    referenceValue('rpcFailures', 0, '', {
      source: 'A caller waits for as long as its probes are answered',
      tag: 'D',
      category: 'test',
      tolerancePercent: 0,
      when: { calleeMs: 5000 },
    }),
  ],
  ...lesson,
})
