/** Where the labelled rounds of a session are on its cable. Each keeps its label and its trails until it has ended. */

import { partitionsAt } from '../../../../analysis/lesson/cable.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { withValue } from '../../../../analysis/lesson/session-values.ts'
import { type LabelledRound, labelledRounds } from '../../../../analysis/sandbox/labelled-rounds.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { NS_PER_MS } from '../../../../base/time-units.ts'
import type { Moment } from '../moment.ts'
import { asOneFrame, type Flight, flightsAt, flightsOf, withOneSign } from './flights.ts'
import type { StageLayout } from './layout.ts'
import { lengthOf } from './routes.ts'

const MOST_ROUNDS = 32
const MOST_NAMED = 5
/** The sign of a failure fades in this time, which takes about a second to watch. */
const FADE_NS = 200 * NS_PER_MS

function textOf({ model, show }: Moment, { label: usual, messages }: LabelledRound): string {
  const [first] = messages
  const valued = show.hasValues && first && !first.dashed ? withValue(model, first) : first
  const label = valued && valued !== first ? valued.label : usual
  const names = new Set(messages.flatMap(({ arrivals }) => arrivals.map(({ to }) => to.name)))
  return `${label} → ${names.size > MOST_NAMED ? `${names.size} machines` : [...names].join(', ')}`
}

function opacityOf({ model, prefix, time }: Moment, { arrival, fate, to }: Flight): number {
  const isRepaired =
    fate === 'cut off'
      ? partitionsAt(model, prefix).length === 0
      : model.outages.some(
          ({ host, end }) => host === to.node.host && arrival < end && end < prefix,
        )
  return isRepaired ? 0 : clamp(1 - (time - model.trace.time(arrival)) / FADE_NS, 0, 1)
}

/** The copy that travels furthest comes first, and so carries the label of a multicast. */
function copiesOf(moment: Moment, layout: StageLayout, item: Item): Flight[] {
  const copies = flightsOf(moment, layout, item).sort(
    (a, b) => lengthOf(b.route) - lengthOf(a.route),
  )
  // A lost copy ends early, and the others would then fall back.
  return item.arrivals.some(({ lost }) => lost) ? copies : asOneFrame(copies)
}

function flightsOfRound(moment: Moment, layout: StageLayout, round: LabelledRound): Flight[] {
  const { model, prefix } = moment
  const isShown = ({ at }: Item): boolean =>
    at < prefix && model.traffic.overlapping(at, at + 1, 1)[0]?.at === at
  const flights = round.messages
    .filter(isShown)
    .flatMap((item) => copiesOf(moment, layout, item))
    .map((flight) => (flight.fate ? { ...flight, opacity: opacityOf(moment, flight) } : flight))
  if (round.end < prefix) return withOneSign(flights).filter(({ opacity = 0 }) => opacity > 0)
  return flights.map((flight, i) => ({
    ...flight,
    roundLabel: i === 0 ? textOf(moment, round) : '',
  }))
}

/** A paused picture has the quiet messages too, because there is time to read them. */
export function roundFlightsAt(moment: Moment, layout: StageLayout): Flight[] {
  const { model, prefix, time, show, playback } = moment
  if (playback === 'hurried') return []
  const labelled = labelledRounds(model, show)
    .overlapping(
      Math.max(moment.played ?? 0, model.trace.firstAt(time - FADE_NS)),
      prefix,
      MOST_ROUNDS,
    )
    .flatMap((round) => flightsOfRound(moment, layout, round))
  if (playback === 'paced') return labelled
  const isDrawn = ({ item }: Flight): boolean => labelled.some((each) => each.item.at === item.at)
  return [...labelled, ...flightsAt(moment, layout).filter((flight) => !isDrawn(flight))]
}
