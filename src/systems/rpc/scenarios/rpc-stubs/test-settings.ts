import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { calls: 10 },
  otherAnswers: [
    { prediction: 'alias', parameters: { aliased: 'no' }, answer: /is 0/ },
    { prediction: 'reboot', parameters: { bindingCheck: 'off' }, answer: /executes/ },
  ],
  outage: [
    {
      faults: ['20ms:crash:S'],
      expected: {
        callMs: null,
        packetsPerCall: null,
        executions: 0,
        staleBindingsRefused: 0,
        marshalMs: { notHealth: 'work done' },
        remoteResultState: { text: 'no-answer' },
        rpcFailures: 1,
      },
    },
    {
      faults: ['20ms:reboot:S'],
      expected: {
        callMs: null,
        packetsPerCall: null,
        executions: 0,
        staleBindingsRefused: 1,
        marshalMs: { notHealth: 'work done' },
        remoteResultState: { text: 'stale-binding' },
        rpcFailures: 1,
      },
    },
  ],
  causes: [
    {
      claim: 'byte-order conversion preserves the values',
      metric: 'remoteResultState',
      effect: 'changes',
      with: {},
      without: { parameters: { conversion: 'off' } },
    },
    {
      claim: 'copy-restore imitates passing by reference',
      metric: 'remoteResultState',
      effect: 'changes',
      with: {},
      without: { parameters: { passing: 'copy' } },
    },
    {
      claim: 'aliasing makes the remote call differ',
      metric: 'remoteResultState',
      effect: 'changes',
      with: { parameters: { aliased: 'yes' } },
      without: { parameters: { aliased: 'no' } },
    },
    {
      claim: 'the exporter id stops a call after a reboot',
      metric: 'executions',
      effect: 'lowers',
      with: { faults: ['20ms:reboot:S'] },
      without: { parameters: { bindingCheck: 'off' } },
    },
  ],
}
