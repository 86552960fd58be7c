/** A rolling hash of a run's records. It is the same at every recording level, so users can compare runs by it. */
export class Fingerprint {
  private hash = 0x2545f491

  mix(value: number): void {
    const rotated = (this.hash << 5) | (this.hash >>> 27)
    this.hash = Math.imul(rotated ^ value, 0x9e3779b1)
  }

  /** Mixes in a time, which may need more than 32 bits. */
  mixTime(time: number): void {
    this.mix(time | 0)
    if (time >= 0x80000000) this.mix(Math.floor(time / 0x100000000))
  }

  /** Returns a function that restores the present state. */
  save(): () => void {
    const { hash } = this
    return () => {
      this.hash = hash
    }
  }

  /** Four hexadecimal digits. */
  toString(): string {
    const folded = (this.hash ^ (this.hash >>> 16)) & 0xffff
    return folded.toString(16).padStart(4, '0')
  }
}
