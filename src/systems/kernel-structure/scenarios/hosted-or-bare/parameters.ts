import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('build', 'Kernel structure', {
    description:
      'The file service runs either behind daemons on top of Unix, inside the kernel, or as a process on a microkernel.',
    values: {
      hosted: 'hosted on Unix',
      monolithic: 'monolithic kernel',
      microkernel: 'microkernel',
    },
  }),
  numberParameter('legsPerInvocation', 'Messages per read (hosted)', [2, 14, 14], {
    description:
      'In the hosted system, a read takes this many messages, because each daemon on the way adds two.',
    step: 2,
  }),
  numberParameter('hostSwitchMicros', 'Unix process switch', [250, 1000, 5000], {
    description:
      'In the hosted system, every message costs one Unix process switch of this length.',
    unit: 'µs',
    step: 50,
  }),
  numberParameter('copyMicrosPerKB', 'Unix copy', [0, 250, 2000], {
    description:
      'In the hosted system, every message is copied into and out of the kernel at this cost.',
    unit: 'µs/KB',
    step: 50,
  }),
  numberParameter('layersRemoved', 'Layers removed', [0, 0, 4], {
    description: 'In order: copies, system calls, process switches, daemons.',
  }),
  numberParameter('slowDaemonMs', 'Extra work in the first daemon', [0, 0, 50], {
    description:
      'In the hosted system, the first daemon spends this much extra time on every request.',
    unit: 'ms',
  }),
  numberParameter('requests', 'Reads', [1, 1, 50], {
    description: 'The client makes this many reads, one after another.',
  }),
]
