/** The signals on a cable, in words. */
import type { SpaceTime } from '../../../../analysis/lesson/figure.ts'
import { metresWords, moment } from '../../../../analysis/wording/numbers.ts'
import { groupBy } from '../../../../base/group-by.ts'
import type { Point } from '../sketch.ts'
import { type Block, list, named } from './blocks.ts'

type Signal = SpaceTime['signals'][number]

interface Region extends Pick<Signal, 'label' | 'tone'> {
  readonly corners: readonly Point[]
  /** Its earliest corner. */
  readonly start: Point
  readonly end: number
}

const cornersOf = (polygon: Signal['polygon']): Point[] =>
  polygon.flatMap((time, i): Point[] => (i % 2 ? [] : [[time, polygon[i + 1] ?? 0]]))

function regionOf({ polygon, label, tone }: Signal): Region {
  const corners = cornersOf(polygon).sort(([a], [b]) => a - b)
  return { label, tone, corners, start: corners[0] ?? [0, 0], end: corners.at(-1)?.[0] ?? 0 }
}

/** A collision is drawn in pieces, one for each pair of overlapping signals, and a jam continues the signal before it. */
function continues({ label, tone, start: [time, metre] }: Region, earlier: Region): boolean {
  if (tone !== earlier.tone) return false
  if (tone === 'loss') return label === earlier.label && time <= earlier.end
  return !label && earlier.corners.some(([t, m]) => Math.hypot(t - time, m - metre) < 0.01)
}

/** The times at which a polygon's edges pass a place on the cable. */
function timesAt({ polygon }: Signal, metre: number): number[] {
  const corners = cornersOf(polygon)
  return corners.flatMap(([time, place], i) => {
    const [nextTime, nextPlace] = corners[(i + 1) % corners.length] as Point
    const part = (metre - place) / (nextPlace - place)
    return part >= 0 && part <= 1 ? time + part * (nextTime - time) : []
  })
}

/** When each sender stops, and when its signal reaches the other stations. Their order decides who detects a collision. */
function passagesOf({ signals, stations, from, to }: SpaceTime): { time: number; text: string }[] {
  return [...groupBy(signals, ({ transmission }) => transmission?.record).values()]
    .flatMap((parts) => {
      const sender = parts[0]?.transmission?.sender
      if (!sender) return []
      return stations.map(({ label, metre }) => {
        const times = parts.flatMap((part) => timesAt(part, metre))
        return label === sender
          ? { time: Math.max(...times), text: `${sender} stops sending` }
          : { time: Math.min(...times), text: `the signal from ${sender} reaches ${label}` }
      })
    })
    .filter(({ time }) => time >= from && time <= to)
}

export function spaceTimeWords(figure: SpaceTime): Block[] {
  const { from, to: now, stations, signals, marks, cuts = [] } = figure
  const place = (metre: number): string =>
    stations.find((each) => Math.abs(each.metre - metre) < 0.01)?.label ?? metresWords(metre)
  const regions = signals
    .map(regionOf)
    .filter(({ start: [time], end }) => time < now && end > from)
    // A collision without a label is named by a mark.
    .filter(({ label, tone }) => label || tone !== 'loss')
    .sort((a, b) => a.start[0] - b.start[0])
    .filter((region, i, all) => !all.slice(0, i).some((earlier) => continues(region, earlier)))
    .map(({ label, start: [time, metre] }) => ({
      time,
      text: `${label ? `“${label}”` : 'a signal'} spreads from ${place(metre)}`,
    }))
  const lines = [
    ...regions,
    ...passagesOf(figure),
    ...marks
      .filter(({ time }) => time >= from && time <= now)
      .map(({ time, metre, label }) => ({ time, text: `${place(metre)}: ${label}` })),
    ...cuts.map((cut) => ({ time: cut.from, text: `cable cut at ${place(cut.metre)}` })),
  ].toSorted((a, b) => a.time - b.time)
  return [
    ...named(
      'Stations along the cable',
      stations.map(({ label }) => label),
    ),
    ...list([...new Set(lines.map(({ time, text }) => `At ${moment(time)}: ${text}`))], true),
  ]
}
