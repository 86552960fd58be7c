/** The rules by which a sequence diagram is true at its edges, and about the time that it folds away. */
import type { Diagram, Drawn } from './drawn-diagram.ts'

/** A bar that began before all else in a range starts at the left edge and is open there, unless a band gives the time since. */
function earlierBarsAreOpen({ range, layout, drawn, sketch }: Diagram): string[] {
  const { grid, window, scroll, waits = [] } = layout
  if (!range || window || scroll) return []
  const events = drawn.flatMap(({ item }) => (item.type === 'span' ? [] : item.at))
  const start = Math.min(
    range.from,
    ...[...events, ...waits.map(({ since }) => since)].map(grid.timeOf),
  )
  const isClosed = ({ item }: Drawn): boolean =>
    [...sketch.events].some(
      ([shape, { record, x }]) =>
        record === item.at && shape.type === 'rect' && !!shape.stroke && shape.box.x === x,
    )
  return drawn
    .filter(({ item }) => item.type === 'span' && grid.timeOf(item.at) < start)
    .filter((bar) => bar.x !== grid.left || isClosed(bar))
    .map(({ item }) => `${item.label} began earlier, but seems to begin in the diagram`)
}

export const EDGE_RULES = { earlierBarsAreOpen }
