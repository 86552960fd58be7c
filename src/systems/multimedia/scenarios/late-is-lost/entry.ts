import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { lateIsLost } from './document.ts'

const WAITING = {
  fix: 'skipping late frames',
  args: { 'media-player': { lateFrames: 'awaited' } },
  faults: ['0ns:lose:A.camera/frame3/DATA.1'],
  untilMs: 5000,
}

export const entry: LibraryEntry = {
  position: 63,
  lecture: { id: 'internetworks', position: 4 },
  document: lateIsLost,
  terms: [
    'multimedia',
    'playout buffer',
    'jitter',
    'real-time scheduling',
    'continuous media',
    'quality of service',
    'QoS',
    'video compression',
    'key frame',
    'RTP',
    'VoIP',
    'head-of-line blocking',
  ],
  moment: { step: 'missed', says: 'A frame misses its playout time and is skipped.' },
  code: ['multimedia/model/camera.ts', 'multimedia/model/player.ts'],
  claims: [
    {
      section: 'future',
      position: 12,
      text: 'Compression, fast networks and better kernels already let a distributed system carry video and voice in real time.',
      step: 'priority',
      basis:
        'This step shows the kernel’s part. Earlier steps show the network’s delays and compression.',
    },
  ],
  mutants: [
    { ...WAITING, check: 'on-time-or-never', parameters: { delivery: 'reliable' } },
    { ...WAITING, check: 'playout-advances' },
    mutant.withoutFaults('the token holding timer', 'token-gap', {
      parameters: { network: 'fddi', bulk: 4, frames: 30 },
      network: { tokenHolding: 'unlimited' },
    }),
    mutant.withoutFaults('the decoder’s priority', 'real-time-first', {
      parameters: { compilation: 'on' },
      args: { 'media-player': { priority: 0 } },
    }),
  ],
}
