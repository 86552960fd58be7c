/** The Timeline is laid out once, as it looks at the end. The cursor then only uncovers its layers. */
import type { Span } from '../../../analysis/timeline/track.ts'
import type { RecordIndex } from '../../../simulation/trace/record.ts'
import type { Moment } from '../../drawing/picture/moment.ts'
import { Sketch } from '../../drawing/picture/sketch.ts'

export type Now = Pick<Moment, 'prefix' | 'time'>
export type Drawing = Pick<Sketch, 'width' | 'shapes' | 'highlights' | 'targets'>
type Draw = (sketch: Sketch, now: Now) => void

interface Layer extends Span {
  readonly drawing: Drawing
  /** Draws it while it is under way. */
  readonly draw: Draw | undefined
}

/** Many small things share a path, this many at a time. */
const BATCH = 48
const ALWAYS: Span = { at: -1, end: -1 }

export class Layers {
  background = Number.POSITIVE_INFINITY
  private readonly all: Layer[] = []
  private readonly sketch: Sketch
  private readonly end: Now
  private taken = [0, 0, 0]

  /** Whatever is drawn on `sketch` outside these methods is always visible. */
  constructor(sketch: Sketch, end: Now) {
    this.sketch = sketch
    this.end = end
  }

  private cut({ at, end }: Span, draw?: Draw): void {
    const { width, shapes, highlights, targets } = this.sketch
    const drawing = {
      width,
      shapes: shapes.slice(this.taken[0]),
      highlights: highlights.slice(this.taken[1]),
      targets: targets.slice(this.taken[2]),
    }
    this.taken = [shapes.length, highlights.length, targets.length]
    if (draw || drawing.shapes.length + drawing.targets.length > 0)
      this.all.push({ at, end, drawing, draw })
  }

  /** Ends the layers that stay in place when the scale changes. */
  endBackground(): void {
    this.cut(ALWAYS)
    this.background = this.all.length
  }

  /** What `draw` adds to the sketch appears with the record. */
  from(at: RecordIndex, draw: () => void): void {
    this.cut(ALWAYS)
    draw()
    this.cut({ at, end: at })
  }

  /** Something that changes during a span. `draw` must not choose places. */
  during(span: Span, draw: Draw): void {
    this.cut(ALWAYS)
    draw(this.sketch, this.end)
    this.cut(span, draw)
  }

  batches<T extends Span>(
    spans: readonly T[],
    draw: (sketch: Sketch, now: Now, begun: T[]) => void,
  ): void {
    for (let i = 0; i < spans.length; i += BATCH) {
      const batch = spans.slice(i, i + BATCH)
      const at = Math.min(...batch.map((each) => each.at))
      const end = Math.max(...batch.map((each) => each.end))
      this.during({ at, end }, (sketch, now) =>
        draw(
          sketch,
          now,
          batch.filter((each) => hasBegun(each, now)),
        ),
      )
    }
  }

  /** Each layer keeps its index, and a finished one its identity. */
  reveal(now: Now): (Drawing | undefined)[] {
    this.cut(ALWAYS)
    return this.all.map((layer) => {
      const { end, drawing, draw } = layer
      if (!hasBegun(layer, now)) return undefined
      if (!draw || end < Math.min(now.prefix, this.end.prefix)) return drawing
      const sketch = new Sketch(this.sketch.width, this.sketch.height)
      draw(sketch, now)
      return sketch
    })
  }
}

/** What begins at record 0 holds from the start. */
export const hasBegun = ({ at }: Pick<Span, 'at'>, { prefix }: Now): boolean =>
  at < Math.max(1, prefix)
