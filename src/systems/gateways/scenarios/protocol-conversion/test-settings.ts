import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { fileKB: 640 },
  otherAnswers: [
    { prediction: 'speed', parameters: { wanKbps: 128 }, answer: /twice/ },
    { prediction: 'reboot', parameters: { onReset: 'fail' }, answer: /^Once/ },
  ],
  outage: [
    {
      faults: ['200ms:crash:G2'],
      expected: {
        transferMs: null,
        duplicateExecutions: 0,
        wanBusyPercent: 'lower',
        retransmissions: 'higher',
        executions: 1,
      },
    },
  ],
  causes: [
    {
      claim: 'repeating a call on a new circuit executes it twice',
      metric: 'executions',
      effect: 'raises',
      with: { parameters: { fileKB: 1, onReset: 'retry' }, faults: ['93ms:reboot:G2'] },
      without: { parameters: { onReset: 'fail' } },
    },
    {
      claim: 'local acknowledgements speed up the transfer',
      metric: 'transferMs',
      effect: 'lowers',
      factor: 3,
      with: {},
      without: { parameters: { gateway: 'bridge' } },
    },
    {
      claim: 'the round trip makes a bridge slow',
      metric: 'transferMs',
      effect: 'raises',
      factor: 3,
      with: { parameters: { gateway: 'bridge' } },
      without: { parameters: { wanDelayMs: 1 } },
    },
    {
      claim: 'a small window limits the rate',
      metric: 'transferMs',
      effect: 'raises',
      factor: 2,
      with: { parameters: { windowPackets: 2 } },
      without: { parameters: { windowPackets: 16 } },
    },
    {
      claim: 'a round trip above the timeout causes retransmissions',
      metric: 'retransmissions',
      effect: 'raises',
      factor: 1.5,
      with: { parameters: { gateway: 'bridge', wanDelayMs: 75 } },
      without: { parameters: { wanDelayMs: 25 } },
    },
    {
      claim: 'copies that queue on a slow line make the call fail',
      metric: 'transferMs',
      effect: 'changes',
      with: { parameters: { gateway: 'bridge', wanKbps: 56 } },
      without: { parameters: { gateway: 'convert' } },
    },
  ],
}
