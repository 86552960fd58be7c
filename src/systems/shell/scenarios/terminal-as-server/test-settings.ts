import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  otherAnswers: [{ prediction: 'crash', parameters: { style: 'circuit' }, answer: /^It is lost/ }],
  scale: { lines: 30 },
  outage: [
    {
      parameters: { hosts: 1 },
      faults: ['2s:crash:E', '12s:crash:W'],
      expected: {
        framesPerLine: null,
        keysNotEchoed: 0,
        displayMbps: 0,
        linesLost: 2,
        echoP95Ms: { notHealth: 'echo is local until W crashes' },
      },
    },
    {
      parameters: { style: 'circuit' },
      faults: ['2s:crash:E'],
      expected: {
        echoP95Ms: null,
        displayMbps: 'lower',
        framesPerLine: 'higher',
        keysNotEchoed: 25,
        linesLost: 1,
      },
    },
  ],
  causes: [
    {
      claim: 'local echo saves frames',
      metric: 'framesPerLine',
      effect: 'lowers',
      factor: 5,
      with: {},
      without: { parameters: { style: 'circuit' } },
    },
    {
      claim: 'local echo is faster',
      metric: 'echoP95Ms',
      effect: 'lowers',
      factor: 3,
      with: {},
      without: { parameters: { style: 'circuit' } },
    },
    {
      claim: 'local echo survives a program’s crash',
      metric: 'keysNotEchoed',
      effect: 'lowers',
      with: { faults: ['2s:crash:E'] },
      without: { parameters: { style: 'circuit' } },
    },
    {
      claim: 'the terminal server keeps the line of a crashed program',
      metric: 'linesLost',
      effect: 'lowers',
      with: { faults: ['2s:crash:E'] },
      without: { parameters: { style: 'circuit' } },
    },
    {
      claim: 'the terminal server keeps a line whole when the focus moves',
      metric: 'linesLost',
      effect: 'lowers',
      with: { parameters: { handover: 'mid-line', lines: 5 } },
      without: { parameters: { style: 'circuit' } },
    },
    {
      claim: 'pushing pixels costs bandwidth',
      metric: 'displayMbps',
      effect: 'raises',
      factor: 100,
      with: { parameters: { style: 'bitmap' } },
      without: { parameters: { style: 'circuit' } },
    },
    {
      claim: 'local echo does not wait for a crashed program',
      metric: 'echoP95Ms',
      effect: 'lowers',
      factor: 3,
      with: { faults: ['2s:crash:E'] },
      without: { parameters: { style: 'circuit' }, faults: [] },
    },
  ],
}
