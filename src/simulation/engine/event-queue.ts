/**
 * A binary heap in typed arrays, ordered by (time, sequence). No two events compare equal, so the order of a run does
 * not depend on the heap's history. The caller stores the payloads, by slot.
 *
 * Most events schedule another, so `pop` leaves a hole at the root for the next `push` to fill. That takes one pass
 * through the heap instead of two.
 */
export class EventQueue {
  size = 0
  private times = new Float64Array(64)
  private sequences = new Float64Array(64)
  private slots = new Int32Array(64)
  private sequence = 0
  /** 1 while the root is empty, otherwise 0. */
  private hole = 0

  push(time: number, slot: number): void {
    const sequence = this.sequence++
    if (this.hole === 1) {
      this.hole = 0
      this.size++
      this.sink(this.size, time, sequence, slot)
      return
    }
    if (this.size === this.times.length) this.grow()
    let i = this.size++
    const { times, sequences, slots } = this
    while (i > 0) {
      const parent = (i - 1) >>> 1
      const parentTime = times[parent] as number
      // The new event has the highest sequence, so it stays below events with the same time.
      if (parentTime <= time) break
      times[i] = parentTime
      sequences[i] = sequences[parent] as number
      slots[i] = slots[parent] as number
      i = parent
    }
    times[i] = time
    sequences[i] = sequence
    slots[i] = slot
  }

  /** The queue must not be empty. */
  peekTime(): number {
    if (this.hole === 1) this.fill()
    return this.times[0] as number
  }

  peekSlot(): number {
    if (this.hole === 1) this.fill()
    return this.slots[0] as number
  }

  /** Removes the earliest event and returns its slot. The queue must not be empty. */
  pop(): number {
    if (this.hole === 1) this.fill()
    this.hole = 1
    this.size--
    return this.slots[0] as number
  }

  /** Fills the hole at the root with the last event. */
  private fill(): void {
    this.hole = 0
    const last = this.size
    this.sink(
      last,
      this.times[last] as number,
      this.sequences[last] as number,
      this.slots[last] as number,
    )
  }

  /** Puts an event at the root of a heap of `size` events and sifts it down. */
  private sink(size: number, time: number, sequence: number, slot: number): void {
    const { times, sequences, slots } = this
    let i = 0
    for (;;) {
      let child = 2 * i + 1
      if (child >= size) break
      let childTime = times[child] as number
      const right = child + 1
      if (right < size) {
        const rightTime = times[right] as number
        if (
          rightTime < childTime ||
          (rightTime === childTime && (sequences[right] as number) < (sequences[child] as number))
        ) {
          child = right
          childTime = rightTime
        }
      }
      if (time < childTime || (time === childTime && sequence < (sequences[child] as number))) break
      times[i] = childTime
      sequences[i] = sequences[child] as number
      slots[i] = slots[child] as number
      i = child
    }
    times[i] = time
    sequences[i] = sequence
    slots[i] = slot
  }

  private grow(): void {
    const size = this.times.length * 2
    const times = new Float64Array(size)
    const sequences = new Float64Array(size)
    const slots = new Int32Array(size)
    times.set(this.times)
    sequences.set(this.sequences)
    slots.set(this.slots)
    this.times = times
    this.sequences = sequences
    this.slots = slots
  }
}
