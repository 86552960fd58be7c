import { changes, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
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
    outage(['8s:crash:F'], {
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
    }),
  ],
  causes: [
    raises('processorsIdlePercent', 'starting the long job last leaves workers idle', {
      factor: 2,
      without: { parameters: { order: 'longest-first' } },
    }),
    raises('makespanSeconds', 'the critical path limits 24 processors', {
      factor: 1.5,
      with: { parameters: { processors: 24, ioMsPerCompile: 60 } },
      without: { parameters: { biggestFactor: 1 } },
    }),
    raises('speedupByPath', 'file I/O adds the rest', {
      factor: 1.3,
      with: { parameters: { processors: 24 } },
      without: { parameters: { ioMsPerCompile: 60 } },
    }),
    changes('programState', 'the missing dependency changes the output', {
      with: { parameters: { graph: 'missing' } },
      without: { parameters: { graph: 'complete' } },
    }),
    raises('idleWhileSharedPercent', 'hearing of completions only at a poll doubles up jobs', {
      with: { parameters: { placement: 'run-server' } },
      without: { overrides: { args: { 'run-poller': { everySeconds: 0.01 } } } },
    }),
  ],
}
