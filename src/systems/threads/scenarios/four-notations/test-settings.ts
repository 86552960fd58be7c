import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { items: 60 },
  otherAnswers: [
    { prediction: 'if', parameters: { consumers: 1 }, answer: /waits/ },
    {
      prediction: 'semaphores',
      parameters: { notation: 'modula', waitingTest: 'if' },
      answer: /^Yes/,
    },
  ],
  outage: [
    outage(['15ms:crash:M'], {
      underflows: { notHealth: 'a count of races' },
      contextSwitches: { notHealth: 'work done' },
      waitMs: null,
      bufferUsers: { notHealth: 'the program’s structure' },
      speedupRatio: null,
    }),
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
    lowers('underflows', 'testing again after Wait prevents the underflow', {
      without: { parameters: { waitingTest: 'if' } },
    }),
    raises('underflows', 'the underflow needs an overtaking consumer', {
      with: { parameters: { waitingTest: 'if' } },
      without: { parameters: { consumers: 1 } },
    }),
    lowers('underflows', 'counting semaphores need no second test', {
      with: { parameters: { notation: 'algol68', waitingTest: 'if' } },
      without: { parameters: { notation: 'modula' } },
    }),
    lowers('bufferUsers', 'the rendezvous leaves the buffer to one task', {
      factor: 3,
      with: { parameters: { notation: 'ada' } },
      without: { parameters: { notation: 'modula' } },
    }),
    lowers('speedupRatio', 'forks outweigh a fine grain', {
      factor: 2,
      with: { parameters: { notation: 'implicit', grain: 4 } },
      without: { parameters: { grain: 64 } },
    }),
  ],
}
