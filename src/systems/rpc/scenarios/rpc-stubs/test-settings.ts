import { changes, lowers, outage, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { calls: 10 },
  otherAnswers: [
    { prediction: 'alias', parameters: { aliased: 'no' }, answer: /is 0/ },
    { prediction: 'reboot', parameters: { bindingCheck: 'off' }, answer: /^Execute/ },
  ],
  outage: [
    outage(['20ms:crash:S'], {
      callMs: null,
      packetsPerCall: null,
      executions: 0,
      staleBindingsRefused: 0,
      marshalMs: { notHealth: 'work done' },
      remoteResultState: { text: 'no-answer' },
      rpcFailures: 1,
    }),
    outage(['20ms:reboot:S'], {
      callMs: null,
      packetsPerCall: null,
      executions: 0,
      staleBindingsRefused: 1,
      marshalMs: { notHealth: 'work done' },
      remoteResultState: { text: 'stale-binding' },
      rpcFailures: 1,
    }),
  ],
  causes: [
    changes('remoteResultState', 'byte-order conversion preserves the values', {
      without: { parameters: { conversion: 'off' } },
    }),
    changes('remoteResultState', 'copy-restore imitates passing by reference', {
      without: { parameters: { passing: 'copy' } },
    }),
    changes('remoteResultState', 'aliasing makes the remote call differ', {
      with: { parameters: { aliased: 'yes' } },
      without: { parameters: { aliased: 'no' } },
    }),
    lowers('executions', 'the exporter id stops a call after a reboot', {
      with: { faults: ['20ms:reboot:S'] },
      without: { parameters: { bindingCheck: 'off' } },
    }),
  ],
}
