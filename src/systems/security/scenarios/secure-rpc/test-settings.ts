import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { calls: 30 },
  otherAnswers: [
    { prediction: 'packets', parameters: { calls: 1 }, answer: /^Four/ },
    { prediction: 'reboot', parameters: { challenge: 'on' }, answer: /^Neither/ },
  ],
  outage: [
    {
      faults: ['0ms:crash:S'],
      expected: {
        firstCallPackets: null,
        packetsPerCall: null,
        setupMs: null,
        replaysExecuted: 0,
        forgeriesAccepted: 0,
        rpcFailures: 3,
      },
    },
    {
      faults: ['20ms:crash:S'],
      expected: {
        packetsPerCall: null,
        replaysExecuted: 0,
        forgeriesAccepted: 0,
        firstCallPackets: 4,
        setupMs: { notHealth: 'set-up had finished' },
        rpcFailures: 1,
      },
    },
  ],
  causes: [
    {
      claim: 'sequence numbers stop a replay',
      metric: 'replaysExecuted',
      effect: 'lowers',
      with: {},
      without: { parameters: { sequenceCheck: 'off' } },
    },
    {
      claim: 'the challenge stops a replay after a reboot',
      metric: 'replaysExecuted',
      effect: 'lowers',
      with: { faults: ['200ms:reboot:S'] },
      without: { parameters: { challenge: 'off' } },
    },
    {
      claim: 'the challenge works because Eve has no key',
      metric: 'replaysExecuted',
      effect: 'lowers',
      with: { faults: ['200ms:reboot:S'] },
      without: { parameters: { encryption: 'off' } },
    },
    {
      claim: 'encryption exposes tampering',
      metric: 'forgeriesAccepted',
      effect: 'lowers',
      with: { parameters: { attack: 'tamper' } },
      without: { parameters: { encryption: 'off' } },
    },
    {
      claim: 'encryption authenticates the server',
      metric: 'forgeriesAccepted',
      effect: 'lowers',
      with: { parameters: { attack: 'impersonate' } },
      without: { parameters: { encryption: 'off' } },
    },
    {
      claim: 'the challenge costs a round trip',
      metric: 'firstCallPackets',
      effect: 'raises',
      factor: 2,
      with: {},
      without: { parameters: { challenge: 'off' } },
    },
  ],
}
