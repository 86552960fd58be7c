import { lowers, outage, type TestSettings } from '../../../../testing/library/settings.ts'

const OVERLAP = ['P1/accept.1@A3', 'P2/prepare.1@A1', 'P2/accept.1@A1'].map(
  (id) => `0ms:lose:${id}`,
)

export const settings: TestSettings = {
  byHand: [{ faults: ['0ms:call:P1:propose X', '20ms:reboot:A2', '30ms:call:P2:propose Y'] }],
  outage: [
    outage(['0ms:crash:A1', '0ms:crash:A2'], {
      values_chosen: 0,
      undecided: 2,
      last_proposed: null,
      ballots_begun: 'higher',
      messagesSent: 'higher',
    }),
  ],
  causes: [
    lowers('values_chosen', 'majorities keep both sides of a partition from choosing', {
      with: { seed: 6, faults: ['0ms:isolate:A3,P2'] },
      without: { parameters: { quorum: '1' } },
    }),
    lowers('values_chosen', 'adopting the reported value keeps a second one from being chosen', {
      with: { seed: 6, faults: OVERLAP },
      without: { parameters: { adopt: 'off' } },
    }),
    lowers(
      'values_chosen',
      'the value of the highest ballot is the one that may have been chosen',
      {
        with: {
          seed: 6,
          faults: [...OVERLAP, '0ms:lose:P1/accept.1@A2', '0ms:lose:P1/prepare.2@A3'],
        },
        without: { parameters: { adopt: 'lowest' } },
      },
    ),
    lowers('ballots_begun', 'random backoff ends a duel', {
      factor: 10,
      with: { seed: 12 },
      without: { parameters: { backoff: 'off' } },
    }),
  ],
  otherAnswers: [{ prediction: 'rivals', parameters: { adopt: 'lowest' }, answer: /^X/ }],
}
