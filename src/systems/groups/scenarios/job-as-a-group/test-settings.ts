import { lowers, outage, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    { prediction: 'missed', parameters: { destroy: 'all-reliable' }, answer: /retransmission/ },
  ],
  outage: [
    outage(['60ms:crash:W1'], {
      nodesExpanded: 'lower',
      speedupRatio: null,
      searchMs: null,
      boundFrames: { notHealth: 'work done' },
      processesAlive: 0,
      jobState: { text: 'ended' },
      stopMs: null,
    }),
    outage(['0ms:lose:O.operator/end*/DESTROY.1@W1'], {
      nodesExpanded: { notHealth: 'the search is over' },
      speedupRatio: { notHealth: 'the search is over' },
      searchMs: { notHealth: 'the search is over' },
      boundFrames: { notHealth: 'work done' },
      processesAlive: 2,
      jobState: { text: 'orphaned' },
      stopMs: null,
    }),
  ],
  causes: [
    lowers('nodesExpanded', 'shared bounds prune the search', {
      without: { parameters: { share: 'never' } },
    }),
    lowers('processesAlive', 'the list makes DESTROY reliable', {
      with: {
        parameters: { destroy: 'all-reliable' },
        faults: ['0ms:lose:O.operator/end*/DESTROY.1@W1'],
      },
      without: { parameters: { destroy: '1-reliable' } },
    }),
  ],
}
