/** A forced write is a mark that lasts: its box reaches from the write's start to its completion. */
import { writeEndOf } from '../../../../analysis/lesson/lane-events.ts'
import type { Trace } from '../../../../simulation/trace/trace.ts'
import type { Box } from '../sketch.ts'
import type { Slot } from './grid.ts'
import type { Layout } from './layout.ts'
import { xAmong } from './phases.ts'

/** The box is never narrower than its label, and otherwise stops at the playhead. It is undefined for any other item. */
export function writeBoxOf(
  trace: Trace,
  layout: Layout,
  { item, box }: Slot,
  playhead = Infinity,
): Box | undefined {
  const end = item.type === 'mark' && !layout.axis ? writeEndOf(trace, item.at) : undefined
  if (!box || end === undefined) return undefined
  const { grid, width } = layout
  const right = Math.min(playhead, xAmong(layout, grid, end) ?? grid.left + width)
  return { ...box, width: Math.max(box.width, right - box.x) }
}
