import {
  byHandParameter,
  choiceParameter,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('backoff', 'Random backoff', {
    description:
      'Off: after a collision every station waits one slot. On: it waits a random number of slots, from a range that doubles.',
    values: { off: 'off', on: 'on' },
    fix: 'on',
  }),
  numberParameter('cableMetres', 'Cable length', [50, 2500, 10_000], {
    description: 'The standard allows 2,500 m between two stations.',
    unit: 'm',
    step: 50,
  }),
  numberParameter('frameBytes', 'Frame size', [8, 64, 1518], {
    description: 'From the first byte of the address to the last of the checksum.',
    unit: 'bytes',
  }),
  choiceParameter('padding', 'Padding', {
    description: 'Fills a frame of fewer than 64 bytes up to 64.',
    values: { off: 'off', on: 'on' },
    fix: 'on',
  }),
  numberParameter('stations', 'Stations', [2, 2, 6], {
    description: 'Spread evenly from one end of the cable to the other.',
  }),
  choiceParameter('start', 'Start times', {
    description: 'At the last moment: just before each could hear the first station.',
    values: { together: 'at once', 'last-moment': 'at the last moment', random: 'at random' },
    default: 'last-moment',
  }),
  numberParameter('frames', 'Frames per station', [1, 1, 200], {
    description: 'Each station has this many frames to send.',
  }),
  choiceParameter('network', 'Network', {
    description:
      'The kind of Ethernet sets the bit rate, and with it how long a frame occupies the cable.',
    values: { eth10: '10 Mb/s', eth3: '2.94 Mb/s' },
  }),
  byHandParameter(),
]
