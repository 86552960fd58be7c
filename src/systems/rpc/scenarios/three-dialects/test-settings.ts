import { lowers, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { requests: 20 },
  otherAnswers: [
    { prediction: 'packets', parameters: { requests: 5 }, answer: /^Two/ },
    { prediction: 'crash', parameters: { dialect: 'all' }, answer: /saved reply/ },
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
    lowers('serverHoldMs', 'an explicit ACK frees the saved reply early', {
      factor: 10,
      with: { parameters: { dialect: 'amoeba' } },
      without: { parameters: { dialect: 'v' } },
    }),
    lowers('packetsPerCall', 'the next call saves the ACK', {
      factor: 2,
      with: { parameters: { dialect: 'birrell-nelson', requests: 5 } },
      without: { parameters: { thinkMs: 2000 } },
    }),
    lowers('locateFrames', 'the port cache saves locating', {
      factor: 2,
      with: { parameters: { dialect: 'amoeba' } },
      without: { parameters: { portCache: 'off' } },
    }),
    lowers('rpcFailures', 'addressing a port hides a move', {
      with: { parameters: { dialect: 'amoeba', moveAfter: 1 } },
      without: { parameters: { dialect: 'v' } },
    }),
  ],
}
