import type { RandomStream } from '../../../simulation/engine/random.ts'

export function pick<T>(random: RandomStream, items: readonly T[]): T | undefined {
  return items[random.below(Math.max(1, items.length))]
}

/** A uniform integer from `from` up to `to`. */
export function within(random: RandomStream, from: number, to: number): number {
  // Two draws, because the range may exceed 2^32.
  const share = (random.bits() + random.bits() / 0x100000000) / 0x100000000
  return Math.floor(from + Math.max(0, to - from) * share)
}
