import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { requests: 20 },
  otherAnswers: [
    { prediction: 'crash', parameters: { dialect: 'all' }, answer: /certainly executed/ },
  ],
  outage: [
    {
      parameters: { dialect: 'amoeba' },
      faults: ['0ms:crash:A2'],
      expected: {
        packetsPerCall: null,
        callMs: null,
        bulkKBps: null,
        serverHoldMs: null,
        executions: 0,
        locateFrames: 'higher',
        rpcFailures: 2,
        clientOutcomeState: { text: 'surely-not-executed' },
      },
    },
  ],
  causes: [
    {
      claim: 'an explicit ACK frees the saved reply early',
      metric: 'serverHoldMs',
      effect: 'lowers',
      factor: 10,
      with: { parameters: { dialect: 'amoeba' } },
      without: { parameters: { dialect: 'v' } },
    },
    {
      claim: 'the next call saves the ACK',
      metric: 'packetsPerCall',
      effect: 'lowers',
      factor: 2,
      with: { parameters: { dialect: 'birrell-nelson', requests: 5 } },
      without: { parameters: { thinkMs: 2000 } },
    },
    {
      claim: 'the port cache saves locating',
      metric: 'locateFrames',
      effect: 'lowers',
      factor: 2,
      with: { parameters: { dialect: 'amoeba' } },
      without: { parameters: { portCache: 'off' } },
    },
    {
      claim: 'addressing a port hides a move',
      metric: 'rpcFailures',
      effect: 'lowers',
      with: { parameters: { dialect: 'amoeba', moveAfter: 1 } },
      without: { parameters: { dialect: 'v' } },
    },
  ],
}
