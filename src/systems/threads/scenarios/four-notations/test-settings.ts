import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { items: 60 },
  otherAnswers: [
    { prediction: 'if', parameters: { consumers: 1 }, answer: /waits/ },
    {
      prediction: 'semaphores',
      parameters: { notation: 'modula', waitingTest: 'if' },
      answer: /^(Once|Repeatedly)/,
    },
  ],
  outage: [
    {
      faults: ['15ms:crash:M'],
      expected: {
        underflows: { notHealth: 'a count of races' },
        contextSwitches: { notHealth: 'work done' },
        waitMs: null,
        bufferUsers: { notHealth: 'the program’s structure' },
        speedupRatio: null,
      },
    },
    {
      parameters: { notation: 'implicit' },
      faults: ['3ms:crash:M'],
      expected: {
        underflows: 0,
        contextSwitches: { notHealth: 'work done' },
        waitMs: null,
        bufferUsers: 0,
        speedupRatio: null,
      },
    },
  ],
  causes: [
    {
      claim: 'testing again after Wait prevents the underflow',
      metric: 'underflows',
      effect: 'lowers',
      with: {},
      without: { parameters: { waitingTest: 'if' } },
    },
    {
      claim: 'the underflow needs an overtaking consumer',
      metric: 'underflows',
      effect: 'raises',
      with: { parameters: { waitingTest: 'if' } },
      without: { parameters: { consumers: 1 } },
    },
    {
      claim: 'counting semaphores need no second test',
      metric: 'underflows',
      effect: 'lowers',
      with: { parameters: { notation: 'algol68', waitingTest: 'if' } },
      without: { parameters: { notation: 'modula' } },
    },
    {
      claim: 'the rendezvous leaves the buffer to one task',
      metric: 'bufferUsers',
      effect: 'lowers',
      factor: 3,
      with: { parameters: { notation: 'ada' } },
      without: { parameters: { notation: 'modula' } },
    },
    {
      claim: 'forks outweigh a fine grain',
      metric: 'speedupRatio',
      effect: 'lowers',
      factor: 2,
      with: { parameters: { notation: 'implicit', grain: 4 } },
      without: { parameters: { grain: 64 } },
    },
  ],
}
