import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 2300 },
  otherAnswers: [
    {
      prediction: 'unlimited',
      parameters: { cpuMsPerCompile: 200, ioMsPerCompile: 60 },
      answer: /^Less/,
    },
    {
      prediction: 'crash',
      parameters: { files: 4, cpuMsPerCompile: 200, biggestFactor: 1, ioMsPerCompile: 60 },
      answer: /^Neither/,
    },
  ],
  outage: [
    {
      faults: ['8s:crash:F'],
      expected: {
        makespanSeconds: null,
        speedupRatio: null,
        fileServerSeconds: null,
        fileServerBusyPercent: null,
        processorsIdlePercent: null,
        idleWhileSharedPercent: null,
        againstAsking: null,
        programState: null,
        jobsMadeAgain: null,
        remakeSeconds: null,
        jobsPerMinute: null,
        speedupByPath: null,
        speedupByServer: null,
        criticalPathSeconds: { notHealth: 'a property of the makefile' },
        workSeconds: { notHealth: 'a property of the makefile' },
        jobsOnOneMachine: { notHealth: 'placement' },
        targetsRebuilt: { notHealth: 'work done' },
      },
    },
  ],
  causes: [
    {
      claim: 'starting the long job last leaves workers idle',
      metric: 'processorsIdlePercent',
      effect: 'raises',
      factor: 2,
      with: {},
      without: { parameters: { order: 'longest-first' } },
    },
    {
      claim: 'the critical path limits 24 processors',
      metric: 'makespanSeconds',
      effect: 'raises',
      factor: 1.5,
      with: { parameters: { processors: 24, ioMsPerCompile: 60 } },
      without: { parameters: { biggestFactor: 1 } },
    },
    {
      claim: 'file I/O adds the rest',
      metric: 'speedupByPath',
      effect: 'raises',
      factor: 1.3,
      with: { parameters: { processors: 24 } },
      without: { parameters: { ioMsPerCompile: 60 } },
    },
    {
      claim: 'the missing dependency changes the output',
      metric: 'programState',
      effect: 'changes',
      with: { parameters: { graph: 'missing' } },
      without: { parameters: { graph: 'complete' } },
    },
    {
      claim: 'hearing of completions only at a poll doubles up jobs',
      metric: 'idleWhileSharedPercent',
      effect: 'raises',
      with: { parameters: { placement: 'run-server' } },
      without: { overrides: { args: { 'run-poller': { everySeconds: 0.01 } } } },
    },
  ],
}
