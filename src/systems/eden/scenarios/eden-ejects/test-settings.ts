import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { deliveries: 30 },
  otherAnswers: [{ prediction: 'recovered', parameters: { checkpoint: 'each' }, answer: /^All/ }],
  outage: [
    outage(['0ms:crash:K'], {
      lettersRecovered: null,
      lettersLost: null,
      incarnations: null,
      reactivationMs: null,
      checkpoints: 0,
    }),
    {
      parameters: { checkpoint: 'each' },
      faults: ['2s:wreck:K/disk'],
      expected: {
        lettersRecovered: 0,
        lettersLost: 3,
        incarnations: 1,
        reactivationMs: null,
        checkpoints: 3,
      },
    },
    {
      parameters: { checkpoint: 'never' },
      faults: ['2999ms:crash:K'],
      expected: {
        lettersRecovered: 0,
        lettersLost: 3,
        incarnations: 1,
        reactivationMs: null,
        checkpoints: 0,
      },
    },
    outage(['2999ms:crash:K'], {
      lettersRecovered: 0,
      lettersLost: 1,
      incarnations: 1,
      reactivationMs: null,
      checkpoints: 1,
    }),
    {
      parameters: { failure: 'none' },
      faults: ['5s:crash:H1'],
      expected: {
        lettersRecovered: 0,
        lettersLost: 1,
        incarnations: 1,
        reactivationMs: null,
        checkpoints: 1,
      },
    },
    {
      parameters: { checkpoint: 'each' },
      faults: ['2s:decay:K/disk=0', '2500ms:crash:K'],
      expected: {
        lettersRecovered: 0,
        lettersLost: 1,
        incarnations: 1,
        reactivationMs: null,
        checkpoints: 3,
      },
    },
  ],
  causes: [
    lowers('lettersLost', 'a checkpoint before each reply loses nothing', {
      with: { parameters: { checkpoint: 'each' } },
      without: { parameters: { checkpoint: 'every' } },
    }),
    raises('lettersRecovered', 'the state comes from the checkpoint', {
      without: { parameters: { checkpoint: 'never' } },
    }),
    lowers('incarnations', 'naming the replaced activation decides the race', {
      factor: 2,
      without: { overrides: { args: { 'eden-checksite': { omit: 'epoch-test' } } } },
    }),
    raises('incarnations', 'a partition is mistaken for a crash', {
      factor: 2,
      with: { parameters: { failure: 'partition' } },
      without: { parameters: { failure: 'crash' } },
    }),
  ],
}
