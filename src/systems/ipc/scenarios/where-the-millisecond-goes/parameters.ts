import {
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  numberParameter('protocolMicros', 'Protocol', [50, 250, 4000], {
    description: 'Time in the message-passing routines of both kernels, for one message.',
    unit: 'µs',
    step: 10,
  }),
  numberParameter('schedulingMicros', 'Scheduling', [20, 250, 2500], {
    description:
      'Time to get the receiving process to run: 250 µs for a light-weight process; for a heavy-weight one we assume 2,500 µs.',
    unit: 'µs',
    step: 10,
  }),
  numberParameter('hardwareMicros', 'Hardware', [0, 200, 400], {
    description:
      'Time in both interfaces and on the cable. This cable needs 100.8 µs for 100 bytes; less than that would need a faster one.',
    unit: 'µs',
    step: 10,
  }),
  numberParameter('mips', 'Processor', [0.5, 1, 20], {
    description: 'Converts the protocol’s time into a number of instructions. It changes no time.',
    unit: 'MIPS',
    step: 0.5,
  }),
]
