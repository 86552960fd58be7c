/** The requirements by which a sequence diagram is true at its edges, and about the time that it folds away. */
import { shortTime } from '../../analysis/wording/numbers.ts'
import { ribbonsOf } from '../../ui/drawing/picture/sequence/transfers.ts'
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

/** The pauses between the drawn events of a range that has been played, and from the last of them to its end. */
function pausesOf({ range, layout, drawn, prefix }: Diagram): { ns: number; isLast: boolean }[] {
  const { grid, axis, window, scroll, breaks = [] } = layout
  if (!range || axis || window || scroll || breaks.length > 0 || prefix < range.prefix) return []
  if (drawn.some(({ source }) => source.repeats)) return []
  const items = drawn.map(({ item }) => item)
  const records = items
    .flatMap(({ at, end, arrivals, outerFrame }) => [
      at,
      end,
      ...arrivals.flatMap(({ at, taken = at }) => [at, taken]),
      ...(outerFrame ? [outerFrame.sent < at ? outerFrame.sent : outerFrame.at] : []),
    ])
    .filter((at) => range.first <= at && at < prefix)
    .sort((a, b) => a - b)
  const transits = items.flatMap(({ at, arrivals }) =>
    arrivals.map((each) => grid.timeOf(each.at) - grid.timeOf(at)),
  )
  return records.flatMap((since, i) => {
    const next = records[i + 1]
    const ns = (next === undefined ? range.to : grid.timeOf(next)) - grid.timeOf(since)
    const isWork = items.some(
      ({ tone, at, end }) => tone === 'strong' && at <= since && since < end,
    )
    return isWork || ns < Math.max(20e6, 10 * Math.max(...transits))
      ? []
      : { ns, isLast: next === undefined }
  })
}

/** If a range that does not name its waits ends long after its last event, a band stands between that event and the cursor. */
function cursorFollowsLastWait(diagram: Diagram): string[] {
  const { range, layout, sketch, texts } = diagram
  const pause = pausesOf(diagram).find(({ isLast }) => isLast)?.ns ?? 0
  if (!range || range.waits || 2 * pause <= range.to - range.from) return []
  const band = layout.waits?.at(-1)
  const isShown =
    band && band.x + band.width <= sketch.playhead + 0.5 && texts.includes(shortTime(pause))
  return isShown ? [] : [`the cursor hides a wait of ${shortTime(pause)}`]
}

/** Beside the band of a wait, a wait of a tenth of a second has one too, if it is half as long. */
function similarWaitsHaveBands(diagram: Diagram): string[] {
  const bands = diagram.layout.waits ?? []
  const pauses = pausesOf(diagram).map(({ ns }) => ({
    ns,
    band: bands.find(({ text }) => text === shortTime(ns)),
  }))
  const shortest = Math.min(...pauses.flatMap(({ ns, band }) => (band && !band.isMinor ? ns : [])))
  return pauses
    .filter(({ ns, band }) => !band && ns >= 99e6 && 2 * ns >= shortest)
    .map(
      ({ ns }) => `a wait of ${shortTime(ns)} has no band, but one of ${shortTime(shortest)} has`,
    )
}

/** A ribbon reaches into the band of a wait only if its frames travel during all of that wait. */
function ribbonsKeepOutOfWaits({ layout, prefix }: Diagram): string[] {
  if (layout.scroll) return []
  return ribbonsOf(layout, prefix).flatMap(({ slot: { item }, corners }) => {
    const xs = corners.map(([x]) => x)
    const first = Math.min(item.at, item.outerFrame?.sent ?? item.at)
    const last = Math.max(item.end, item.outerFrame?.at ?? item.end)
    return (layout.waits ?? [])
      .filter(({ x, width }) => Math.min(...xs) < x + width - 0.5 && Math.max(...xs) > x + 0.5)
      .filter(({ since, at }) => since < first || at > last)
      .map(({ text }) => `the ribbon of ${item.label} runs into the wait of ${text}`)
  })
}

/** Where events are spaced by their order, the picture itself warns against reading a length as a duration. */
function lengthsAreNotReadAsDurations({ layout, texts }: Diagram): string[] {
  const isSaid = texts.includes('Time is not to scale')
  if (layout.axis) return isSaid ? ['a time axis is said not to be to scale'] : []
  return isSaid ? [] : ['nothing says that time is not to scale']
}

export const EDGE_REQUIREMENTS = {
  lengthsAreNotReadAsDurations,
  earlierBarsAreOpen,
  cursorFollowsLastWait,
  similarWaitsHaveBands,
  ribbonsKeepOutOfWaits,
}
