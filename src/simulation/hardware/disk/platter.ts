/**
 * A disk's contents: each block's bytes and the checksum that was last written with it. A block is good if the two
 * match. Timing is in disk.ts.
 */
import { contentHash } from '../../engine/content-hash.ts'

interface Stored {
  readonly bytes: Uint8Array
  /** The stored checksum, or null if it is known to match the bytes. */
  readonly check: number | null
  /** The hash of the bytes, computed on demand. */
  hash: number | null
}

/** Why a block is bad. Only the trace knows this; the disk sees just a wrong checksum. */
export type Damage = 'torn' | 'decayed' | 'blank'

export class Platter {
  private readonly blockBytes: number
  private readonly stored = new Map<number, Stored>()
  private readonly damaged = new Map<number, Damage>()
  /** The content of every block that was never written. */
  private readonly untouched: Stored

  /** Every block starts as zeros, but only a formatted disk has valid checksums. */
  constructor(blockBytes: number, formatted: boolean) {
    this.blockBytes = blockBytes
    const bytes = new Uint8Array(blockBytes)
    const check = contentHash(bytes)
    this.untouched = { bytes, check: formatted ? null : ~check, hash: check }
  }

  private at(block: number): Stored {
    return this.stored.get(block) ?? this.untouched
  }

  /** Returns the bytes without verifying the checksum. */
  bytesOf(block: number): Uint8Array {
    return this.at(block).bytes
  }

  isGood(block: number): boolean {
    const { check } = this.at(block)
    return check === null || this.hashOf(block) === check
  }

  hashOf(block: number): number {
    const its = this.at(block)
    its.hash ??= contentHash(its.bytes)
    return its.hash
  }

  /** The stored checksum, which damage leaves unchanged. */
  private checkOf(block: number): number {
    return this.at(block).check ?? this.hashOf(block)
  }

  damageOf(block: number): Damage | null {
    return this.isGood(block) ? null : (this.damaged.get(block) ?? 'blank')
  }

  /** The blocks that have ever been written or damaged. */
  get used(): readonly number[] {
    return [...this.stored.keys()]
  }

  write(block: number, bytes: Uint8Array): void {
    this.stored.set(block, { bytes, check: null, hash: null })
  }

  /**
   * Applies an interrupted write: the first `passed` bytes are new, and with `underHead` the next one is corrupt. The
   * checksum is written last, so it is still the old one.
   */
  tear(block: number, bytes: Uint8Array, passed: number, underHead: boolean): void {
    const before = this.at(block)
    const mixed = before.bytes.slice()
    mixed.set(bytes.subarray(0, passed))
    if (underHead) spoil(mixed, passed)
    this.stored.set(block, { bytes: mixed, check: this.checkOf(block), hash: null })
    this.damaged.set(block, 'torn')
  }

  /** Corrupts one byte of a block. */
  decay(block: number, byte: number): void {
    const { bytes } = this.at(block)
    const check = this.checkOf(block)
    const worse = bytes.slice()
    spoil(worse, byte % this.blockBytes)
    this.stored.set(block, { bytes: worse, check, hash: null })
    this.damaged.set(block, 'decayed')
  }
}

/** Increments instead of flipping, so that a second hit on the same byte does not repair it. */
function spoil(bytes: Uint8Array, at: number): void {
  bytes[at] = ((bytes[at] as number) + 1) % 256
}
