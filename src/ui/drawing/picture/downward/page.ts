/** How far down a figure has come while it is laid out: on each lane, and as a whole. */

import type { Tone } from '../../../../analysis/lesson/figure.ts'
import type { Item, LessonNode } from '../../../../analysis/lesson/model.ts'
import type { Box } from '../sketch.ts'
import type { Columns } from './columns.ts'
import { TakenRoom } from './taken-room.ts'

export interface Label {
  /** A `mark` and the head of a `bar` are boxes on a lane. The words of an `arrow` stand at its start or at its end. */
  readonly kind: 'mark' | 'bar' | 'arrow' | 'rule' | 'wait'
  readonly lines: readonly string[]
  readonly tone: Tone
  readonly box: Box
  /** By default, the lines are centred. */
  readonly anchor?: 'start' | 'end'
  readonly item?: Item
}

const BEFORE_RULE = 8

export class Page {
  readonly columns: Columns
  readonly room = new TakenRoom()
  readonly labels: Label[] = []
  /** The y of the latest event. No later one stands higher. */
  now = 0
  /** The y of the lowest thing. */
  bottom = 0
  private readonly ends = new Map<LessonNode, number>()
  /** The y below the latest thing that lies across all lanes. */
  closedAt = 0

  constructor(columns: Columns) {
    this.columns = columns
    this.room.keep({ x: 0, y: -1, width: columns.width, height: 3 })
  }

  /** The y below which the next event of a lane must stand. */
  endOf(node: LessonNode): number {
    return Math.max(this.closedAt, this.ends.get(node) ?? 0)
  }

  reach(node: LessonNode, y: number): void {
    this.ends.set(node, Math.max(y, this.endOf(node)))
    this.grow(y)
  }

  grow(y: number): void {
    this.bottom = Math.max(this.bottom, y)
  }

  advance(y: number): void {
    this.now = Math.max(this.now, y)
    this.room.advance(this.now)
  }

  write(label: Label): void {
    this.labels.push(label)
    this.room.fill(label.box)
    this.grow(label.box.y + label.box.height)
  }

  /** Takes the whole width below all that has been placed, and moves every lane past it. */
  closeOff(height: number): Box {
    const box = { x: 0, y: this.bottom + BEFORE_RULE, width: this.columns.width, height }
    this.room.keep(box)
    this.closedAt = box.y + height
    this.grow(this.closedAt)
    this.advance(this.closedAt)
    return box
  }
}
