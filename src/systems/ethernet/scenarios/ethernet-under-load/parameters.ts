import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  numberParameter('stations', 'Stations', [2, 24, 256], {
    description: 'This many stations compete for the cable.',
  }),
  numberParameter('frameBytes', 'Frame size', [64, 1518, 4000], {
    description:
      'From the first byte of the address to the last of the checksum. Above 1,518 bytes it is not a standard frame.',
    unit: 'bytes',
  }),
  numberParameter('longFrames', 'Long frames among short ones', [0, 0, 8], {
    description: 'How many frames in eight have 1,536 bytes, as in the mixes measured in 1988.',
    unit: 'of 8',
  }),
  choiceParameter('arrivals', 'Load', {
    description:
      'Saturated: every station always has a frame. Poisson: frames arrive at random, at the offered load.',
    values: { endless: 'saturated', poisson: 'Poisson arrivals' },
  }),
  numberParameter('offeredLoadPercent', 'Offered load', [5, 50, 400], {
    description: 'Total demand as a share of capacity, with Poisson arrivals.',
    unit: '%',
    step: 5,
  }),
  numberParameter('turnaroundMicros', 'Host’s turnaround', [0, 200, 500], {
    description: 'From the end of one frame until the station has the next one ready.',
    unit: 'µs',
    step: 10,
  }),
  choiceParameter('access', 'Access', {
    description:
      'The oracle of the 1976 paper tells each station how many want the cable. It cannot be built.',
    values: { backoff: 'backoff', oracle: 'oracle, 1/Q' },
  }),
  choiceParameter('taps', 'Station placement', {
    description:
      'The placement sets the distances between stations, and so how soon each hears another’s transmission.',
    values: {
      clusters: 'four clusters',
      even: 'evenly',
      'one-far': 'one far from all others',
      together: 'on one spot',
    },
  }),
  choiceParameter('network', 'Network', {
    description:
      'The stations use either 10 Mb/s Ethernet, the experimental Ethernet or the idealized network of the 1976 analysis.',
    values: { eth10: '10 Mb/s', eth3: '2.94 Mb/s', 'paper-1976': 'as computed in 1976' },
  }),
  numberParameter('cableMetres', 'Cable length', [10, 910, 2500], {
    description:
      'On a longer cable a signal takes longer to reach the other stations, so collisions waste more time.',
    unit: 'm',
    step: 10,
  }),
  numberParameter('runMs', 'Run duration', [20, 400, 100_000], {
    description: 'The run lasts this long, and a longer one gives steadier averages.',
    unit: 'ms',
    step: 10,
  }),
]
