/** The parts of a downward figure that are in use. It only ever grows downwards, so whatever is in the way pushes a thing down. */

import { type Box, overlap, type Point } from '../sketch.ts'
import { stretchesIn } from '../stage/routes.ts'

interface Taken extends Box {
  /** It is kept clear for the arrows of this sending, which may therefore end in it. */
  readonly keptFor?: object | undefined
}

/** Nothing is placed further than this above the latest event. */
const REACH = 80

export class TakenRoom {
  /** Labels, boxes and signs, which no arrow may cross. */
  private readonly solid: Box[] = []
  /** Only these can still be in the way, so the work for an event does not grow with the story. */
  private recent: Taken[] = []
  private horizon = 0

  /** `y` is that of the latest event. */
  advance(y: number): void {
    this.horizon = Math.max(this.horizon, y - REACH)
    this.recent = this.recent.filter((box) => box.y + box.height > this.horizon)
  }

  /** The first y from `least` on at which the boxes, whose own y counts from there, touch nothing. */
  firstFree(least: number, boxes: readonly Box[], sending?: object): number {
    const others = this.recent.filter(({ keptFor }) => !sending || keptFor !== sending)
    let y = Math.max(least, ...boxes.map((box) => this.horizon - box.y))
    for (let isMoved = true; isMoved;) {
      isMoved = false
      for (const box of boxes)
        for (const other of others)
          if (overlap({ ...box, y: y + box.y }, other)) {
            y = Math.ceil(other.y + other.height - box.y)
            isMoved = true
          }
    }
    return y
  }

  fill(box: Box): void {
    this.solid.push(box)
    this.recent.push(box)
  }

  /** Other arrows may cross it, but nothing is placed there. */
  keep(box: Box, keptFor?: object): void {
    this.recent.push({ ...box, keptFor })
  }

  isCrossed(line: readonly [Point, Point]): boolean {
    const [[, top]] = line
    return this.solid.some((box) => box.y + box.height > top && stretchesIn(line, box).length > 0)
  }
}
