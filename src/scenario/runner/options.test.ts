import { expect, test } from 'vitest'
import { type Room, room, trial } from '../../testing/runs/trial.ts'

test.each<[Partial<Room>, string]>([
  [{ options: { retransmitMS: 5 } }, 'The kernel has no option “retransmitMS”: retransmitMs, '],
  [{ options: { aliens: 5000 } }, 'The option “aliens” must be a number from 0 to 1024.'],
  [
    { network: { options: { bitErorRate: 0.1 } } },
    'The network has no option “bitErorRate”: access, randomBackoff, collisionDetection, bitErrorRate, hardwareMicros, kbps, delayMs, ttrtMs, synchronousMs, tokenHolding, lossless.',
  ],
  [
    { hosts: [{ name: 'A', metre: 0, options: { speedup: 'high' } }] },
    'The option “speedup” must be a number, 0 or more.',
  ],
])('%j is refused in a sentence', (parts, sentence) => {
  const document = room({ hosts: [{ name: 'A', metre: 0 }], processes: [], ...parts })
  expect(() => trial(document)).toThrow(sentence)
})
