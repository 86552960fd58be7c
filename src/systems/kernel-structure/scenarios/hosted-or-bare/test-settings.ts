import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { requests: 10 },
  otherAnswers: [
    { prediction: 'bare', parameters: { build: 'hosted' }, answer: /^Almost/ },
    { prediction: 'monolithic', parameters: { build: 'microkernel' }, answer: /running/ },
  ],
  outage: [
    {
      faults: ['3.5ms:crash:S'],
      expected: {
        invocationMs: null,
        contextSwitches: { notHealth: 'work done' },
        hostSharePercent: null,
        processesAlive: 0,
        slowdownRatio: null,
      },
    },
    {
      faults: ['3.5ms:destroy:S.files'],
      expected: {
        invocationMs: null,
        contextSwitches: { notHealth: 'work done' },
        hostSharePercent: null,
        processesAlive: 2,
        slowdownRatio: null,
      },
    },
  ],
  causes: [
    {
      claim: 'a service in the kernel answers sooner',
      metric: 'invocationMs',
      effect: 'lowers',
      factor: 1.1,
      with: { parameters: { build: 'monolithic' } },
      without: { parameters: { build: 'microkernel' } },
    },
    {
      claim: 'Unix’s copies, system calls and switches take most of the time',
      metric: 'invocationMs',
      effect: 'raises',
      factor: 4,
      with: {},
      without: { parameters: { layersRemoved: 3 } },
    },
    {
      claim: 'the daemons multiply the messages',
      metric: 'invocationMs',
      effect: 'raises',
      factor: 4,
      with: {},
      without: { parameters: { legsPerInvocation: 2 } },
    },
    {
      claim: 'a service in the kernel saves a context switch',
      metric: 'contextSwitches',
      effect: 'lowers',
      factor: 2,
      with: { parameters: { build: 'monolithic' } },
      without: { parameters: { build: 'microkernel' } },
    },
    {
      claim: 'a service at user level fails alone',
      metric: 'processesAlive',
      effect: 'raises',
      with: { parameters: { build: 'microkernel' }, faults: ['3.5ms:destroy:S.files'] },
      without: { parameters: { build: 'monolithic' } },
    },
  ],
}
