/** Labels the Wire's signals. A signal crosses every row, so only its label tells who sends it to whom. */

import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { outcomes } from '../../../analysis/lesson/packets.ts'
import { carriedArrow } from '../../../analysis/timeline/run-tracks.ts'
import type { Look } from '../../../analysis/timeline/track.ts'
import type { WireSignal } from '../../../analysis/wire/signals.ts'
import { count, moment as timeText } from '../../../analysis/wording/numbers.ts'
import { type Box, boxAround, type Point } from '../../drawing/picture/sketch.ts'
import { LABEL_HEIGHT, type Plot, placeLabel } from './plot.ts'

export const MOST_LABELLED = 40
const MOST_NAMES = 3
/** In px. A sender's equal signals share a label if they begin within this distance of the first. */
const BURST_WIDTH = 90

export interface DrawnSignal extends WireSignal, Pick<Look, 'label' | 'tone'> {
  readonly forms: readonly string[]
  readonly path: string
  readonly matches: readonly string[]
  readonly isLabelled: boolean
}

/** The middle of a tap's row, and how far above and below it a label still belongs to that row. */
export interface TapRoom {
  readonly y: number
  readonly above: number
  readonly below: number
}

/** A frame has the receivers of its arrow, or else the machines that take it. */
function receiversOf(model: LessonModel, { open, frame, host }: WireSignal): string[] {
  const arrow = carriedArrow(model, open)
  const receivers =
    arrow?.node.host === host.entity
      ? arrow.arrivals.map(({ to }) => to.host)
      : outcomes(model, frame).flatMap(({ to, lost }) => (lost ? [] : to))
  return model.setup.hosts
    .filter(({ entity }) => entity !== host.entity && receivers.includes(entity))
    .map(({ name }) => name)
}

const namesOf = (names: readonly string[]): string =>
  names.length > MOST_NAMES ? count(names.length, 'machine') : names.join(', ')

type Burst = [DrawnSignal, ...DrawnSignal[]]

/**
 * Groups a sender’s equal signals, so that they share a label. Of three DATA frames at 0, 50 and 100 px, the first two
 * share one, and the third is over 90 px from the first.
 */
function burstsOf({ x }: Plot, signals: readonly DrawnSignal[]): Burst[] {
  const bursts: Burst[] = []
  for (const signal of signals) {
    const last = bursts.findLast(([{ host }]) => host === signal.host)
    if (last?.[0].label === signal.label && x(signal.from) - x(last[0].from) < BURST_WIDTH)
      last.push(signal)
    else bursts.push([signal])
  }
  return bursts
}

function labelBurst(
  plot: Plot,
  burst: Burst,
  receivers: readonly string[],
  { y, above, below }: TapRoom,
): Box | undefined {
  const { x, past } = plot
  const [{ host, label, forms: short, tone, matches: ofName, from }] = burst
  const start = x(Math.max(from, past.from))
  const end = x(Math.min(past.to, Math.max(...burst.map(({ to }) => to))))
  // Without their count, separate frames to several machines would read as one multicast.
  const times = burst.length > 1 && receivers.length > 1 ? ` × ${burst.length}` : ''
  const named = short.map(
    (form) =>
      `${host.name} → ${namesOf(receivers)}: ${form.replace(`${host.name}’s `, '')}${times}`,
  )
  const lines = [1, -1, 2, -2]
    .map((line) => line * (LABEL_HEIGHT + 1))
    .filter((offset) => -above < offset && offset < below)
  const forms = receivers.length > 0 ? [...named, ...short] : short
  // A label that is typed with its machines also matches where there is room for only its name.
  const matches = [
    ...new Set([...ofName, ...named.flatMap((form) => plot.moment.highlights.of(form))]),
  ]
  return placeLabel(plot, { label, forms, tone, matches }, (width) => {
    const beside = [end + width / 2 + 3, start - width / 2 - 3]
    const on = (offset: number, places: number[]): Point[] =>
      places.map((place) => [place, y + offset])
    const near = lines.flatMap((offset) => on(offset, [(start + end) / 2, ...beside]))
    return end - start > width
      ? [...near, ...on(0, [end - width / 2, ...beside])]
      : [...on(0, beside), ...near]
  })
}

export function labelSignals(
  plot: Plot,
  model: LessonModel,
  signals: readonly DrawnSignal[],
  roomOf: (signal: WireSignal) => TapRoom,
): void {
  const { sketch, x, past } = plot
  const latest = (all: readonly DrawnSignal[]): DrawnSignal[] =>
    all.slice(all.length > MOST_LABELLED ? -MOST_LABELLED / 4 : 0)
  const labelled = latest(signals.filter(({ isLabelled }) => isLabelled))
  const selectable = new Set([...labelled, ...latest(signals)])
  const receivers = new Map([...selectable].map((each) => [each, receiversOf(model, each)]))
  const boxes = new Map<DrawnSignal, Box | undefined>()
  const bursts = burstsOf(plot, labelled)
  for (const burst of new Set([...bursts.filter(([{ matches }]) => matches[0]), ...bursts])) {
    const names = new Set(burst.flatMap((signal) => receivers.get(signal) ?? []))
    boxes.set(burst[0], labelBurst(plot, burst, [...names], roomOf(burst[0])))
  }
  for (const [signal, names] of receivers) {
    const { host, from, open, frame, label, path } = signal
    const to = names.length > 0 ? ` to ${namesOf(names)}` : ''
    sketch.targets.push({
      type: 'message',
      entity: model.trace.nameOf(frame),
      record: open,
      label,
      description: `${host.name} transmits ${label}${to} at ${timeText(from)}.`,
      box: boxes.get(signal) ?? boxAround([x(Math.max(from, past.from)), roomOf(signal).y], 12, 12),
      path,
    })
  }
}
