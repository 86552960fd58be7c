import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    { prediction: 'lost', parameters: { comparison: 'on' }, answer: /^Both/ },
    { prediction: 'after-crash', parameters: { crashAtMs: 4114 }, answer: /old/ },
  ],
  outage: [
    outage(['6s:wreck:D1/disk', '6s:wreck:D2/disk'], {
      lostUpdates: 4,
      editsKept: { text: 'none' },
      swapsRefused: { notHealth: 'It covers what succeeded before the fault.' },
      rollForwards: { notHealth: 'It covers what succeeded before the fault.' },
      namesForked: 0,
      recoveredState: { text: 'nothing' },
      updateMs: { notHealth: 'It covers what succeeded before the fault.' },
      oneCopySeconds: null,
    }),
  ],
  causes: [
    lowers('lostUpdates', 'the comparison prevents lost updates', {
      without: { parameters: { comparison: 'off' } },
    }),
    raises('namesForked', 'a partition, unlike a crash, forks the name', {
      with: { parameters: { partner: 'cut-off' } },
      without: { parameters: { partner: 'dies' } },
    }),
  ],
}
