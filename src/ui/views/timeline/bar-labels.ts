/** Labels bars. A label says only what is known at the cursor. */

import { levelNamed } from '../../../analysis/inside/levels.ts'
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import type { Look } from '../../../analysis/timeline/track.ts'
import { roughLength } from '../../../analysis/wording/numbers.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { type Box, centreOf, growBox, overlap, type Point } from '../../drawing/picture/sketch.ts'
import { textWidth } from '../../drawing/picture/text.ts'
import { inkOf, TONES } from '../../drawing/picture/tones.ts'
import { levelOfBar } from './bar-target.ts'
import { type Bar, boxAt } from './bars.ts'
import type { Now } from './layers.ts'
import { costOf, findPlace, formsOf, LABEL_HEIGHT, type Plot, writeLabel } from './plot.ts'

/** Equal labels that are closer than this are written once, such as “timeout” over five ticks. */
const REPEAT_GAP = 120
const PADDING = 4
const TICK = 4
const HANDLE = 6
const NEAR_START = 28
const SMALLEST_TYPE = 11
/** A label beside a bar stays this far from the next, so that it is clear which one it names. */
const CLEARANCE = 8

/** A running timer counts down. */
function formsAt(bar: Bar, { prefix, time }: Now): readonly string[] {
  const forms = formsOf(bar.lookAt(prefix))
  if (bar.due === undefined || bar.end < prefix) return forms
  const left = `${roughLength(Math.max(0, bar.due - time))} left`
  return [...forms.map((form) => `${form} · ${left}`), left, ...forms]
}

/**
 * Writes the longest form of each label that fits inside its bar, and returns the bars that are too short for any. A
 * label stands near the bar’s start unless an arrow or a later bar covers that place.
 * A label of 60 px in a bar of 208 px may stand 8, 32, 74 or 144 px from the start, and takes the first of these that
 * is clear.
 */
export function labelInside(plot: Plot, bars: readonly Bar[]): Bar[] {
  return bars.filter((bar, i) => {
    const { box, level } = bar
    // Even a short program must say whose it is.
    const padding = bar.worksFor && box.width < NEAR_START + PADDING ? 1 : PADDING
    const size = clamp(box.height - 3, SMALLEST_TYPE, 14)
    const fitting = (now: Now, room: number): string | undefined =>
      formsAt(bar, now).find((form) => textWidth(form, Math.max(SMALLEST_TYPE, size - 1)) <= room)
    const last =
      box.height >= size - 1 && box.width > 12 && fitting(plot.moment, box.width - 2 * padding)
    if (!last) return true
    const width = Math.min(box.width - 2 * padding, textWidth(last, size))
    const [, y] = centreOf(box)
    const spare = box.width - width - 2 * padding
    const places = [Math.min(4, spare / 2), Math.min(NEAR_START, spare / 2), spare / 2, spare].map(
      (offset): Box => ({
        x: box.x + padding + offset,
        y: y - size / 2 + 2,
        width,
        height: size - 4,
      }),
    )
    const isUncovered = (each: Box): boolean =>
      !bars.some((later, n) => n > i && overlap(later.box, each))
    const uncovered = places.filter(isUncovered)
    const clear = uncovered.filter((each) => costOf(plot, each, []) === 0)
    const place = plot.sketch.firstFree([...clear, ...uncovered, ...places])
    if (!place) return true
    // A growing bar waits until it has room for “log COMMIT”, because “log” would only flash by. A timer must count down at once.
    const start = { ...plot.moment, prefix: bar.at + 1 }
    const first = bar.due === undefined && fitting(start, box.x + box.width - padding - place.x)
    const least = first ? textWidth(first, Math.max(SMALLEST_TYPE, size - 1)) : 0
    plot.layers.during(bar.life, (sketch, now) => {
      const reached = box.x + boxAt(plot, bar, now).width - padding
      // A label cannot wait for a distant place, so it travels there with the bar's end.
      const x =
        place.x > box.x + padding + NEAR_START
          ? clamp(reached - width, box.x + padding, place.x)
          : place.x
      const room = reached - x + 0.01
      const text = fitting(now, room)
      const waits = room < least && bar.lookAt(now.prefix).label === bar.lookAt(start.prefix).label
      if (!text || waits) return
      const { fill, ink } = TONES[bar.lookAt(now.prefix).tone]
      const covered = Math.min(room, textWidth(text, size))
      const backing = Math.min(size, box.height - 2)
      // Lines that cross the bar pass behind its label.
      if (level === undefined)
        sketch.rect(
          { x: x - 1, y: y - backing / 2, width: covered + 2, height: backing },
          { fill },
          0,
        )
      sketch.text([x, y], text, { size, room, bold: true, ink })
    })
    return false
  })
}

/** Marks on one tick share a label, such as “deliver A1, deliver B1”, because labels above and below it would suggest an order of their own. */
export function inOrder(marks: readonly Bar[]): Bar[] {
  const ticks: Bar[][] = []
  for (const mark of marks) {
    const last = ticks.at(-1)
    if (last?.[0] && Math.abs(mark.box.x - last[0].box.x) < TICK) last.push(mark)
    else ticks.push([mark])
  }
  return ticks.map((tick): Bar => {
    const first = tick[0] as Bar
    const lookAt = (prefix: number): Look => {
      const looks = tick.filter(({ at }) => at < prefix).map((mark) => mark.lookAt(prefix))
      const labels = [...new Set(looks.map(({ label }) => label))]
      const forms = labels.map((_, i) => labels.slice(0, labels.length - i).join(', '))
      const tone = looks.find((look) => look.tone === 'loss')?.tone ?? first.tone
      return {
        label: forms[0] ?? '',
        tone,
        forms: forms.map((form, i) => (i ? `${form}, …` : form)),
      }
    }
    const life = { at: first.at, end: tick.at(-1)?.at ?? 0 }
    const matches = tick.flatMap((mark) => mark.matches)
    const isMinor = tick.every((mark) => mark.isMinor)
    return tick.length > 1 ? { ...first, ...lookAt(NONE), lookAt, life, matches, isMinor } : first
  })
}

/**
 * Writes a label beside its bar, within the bar’s own height, so that it cannot seem to name the next row. It needs
 * 8 px more than its width, to stand clear of the next bar: a label of 50 px needs a gap of 61, because it also keeps
 * 3 px from its own. False if there is no room.
 */
function labelInRow(plot: Plot, bar: Bar, row: readonly Bar[]): boolean {
  const { box, matches } = bar
  const { model, show } = plot.moment
  // Beside its bar, a session's “in doubt” would stand before the vote or after the decision.
  const isPastWait =
    bar.tone === 'timer' && !bar.stages && bar.at < bar.end && bar.end < plot.moment.prefix
  if (chartKindOf(model) === 'summary' && isPastWait && matches.length === 0) return false
  const size = clamp(box.height - 2, SMALLEST_TYPE, 14)
  const [, y] = centreOf(box)
  const beside = (width: number, isLeft: boolean, drawn = box): Box => ({
    x: isLeft ? box.x - width - 3 : box.x + drawn.width + 3,
    y: y - size / 2 + 2,
    width,
    height: size - 4,
  })
  // A session's transactions follow each other closely, so a full name would run past the next ones.
  const namesOf = (look: Look): readonly string[] =>
    formsOf(look).slice(chartKindOf(model) === 'summary' && bar.stages?.length ? 1 : 0)
  const pointing = (form: string, isLeft: boolean): string =>
    !bar.isPointedAt ? form : isLeft ? `${form} →` : `← ${form}`
  // A mark within a command's bar, such as its decision, has its label there.
  const isAround = (each: Bar): boolean =>
    chartKindOf(model) === 'summary' &&
    !!plot.axis.isElastic &&
    each.tone === 'muted' &&
    each.at < bar.at &&
    bar.end <= each.end
  const obstacles = [...row.flatMap((each) => (isAround(each) ? [] : each.box)), ...plot.signs]
  const placesOf = (forms: readonly string[]): Box[] =>
    [!bar.isPointedAt, !!bar.isPointedAt].flatMap((isLeft) =>
      forms.flatMap((form) => {
        const width = textWidth(pointing(form, isLeft), size)
        const room = beside(width + CLEARANCE, isLeft)
        const isFree = room.x >= plot.left && !obstacles.some((each) => overlap(each, room))
        return (isFree && plot.sketch.firstFree([beside(width, isLeft)])) || []
      }),
    )
  // The left comes first, because a label on the right reaches beyond the playhead.
  const places = [namesOf(bar).slice(0, -1), namesOf(bar).slice(-1)].flatMap(placesOf)
  const place = places.find((each) => costOf(plot, each, []) === 0) ?? places[0]
  if (!place) return false
  plot.layers.during(bar.life, (sketch, now) => {
    const look = bar.lookAt(now.prefix)
    const text = namesOf(look)
      .map((form) => pointing(form, place.x < box.x))
      .find((form) => textWidth(form, size) <= place.width)
    if (!text) return
    const own = beside(textWidth(text, size), place.x < box.x, boxAt(plot, bar, now))
    sketch.rect(growBox(own, 2), { fill: 'surface' })
    sketch.highlight(growBox(own, 2), matches)
    sketch.text([own.x, y], text, { size, bold: true, ink: inkOf(look.tone) })
    // A short transaction is hard to hit, so its name opens it too.
    if (bar.stages && model.topics.has(bar.first) && !show.topic)
      sketch.targets.push({
        type: 'event',
        entity: model.trace.nameOf(model.trace.entity(bar.first)),
        record: bar.first,
        label: text,
        description: `Open ${text}`,
        box: place,
        level: levelOfBar(plot, bar),
      })
  })
  return true
}

/** Whether two marks belong to one series, as “deliver A1” and “deliver B1” do. */
const areInSeries = (a: Bar, b: Bar): boolean =>
  a.label !== b.label && a.label.split(' ')[0] === b.label.split(' ')[0]

/** A mark whose label ends in an ellipsis once `next`, which has no label, has begun. */
function continued(bar: Bar, next: Bar): Bar {
  const withEllipsis = (look: Look): Look => ({
    ...look,
    forms: formsOf(look).map((form) => (form.endsWith('…') ? form : `${form}, …`)),
  })
  return {
    ...bar,
    ...withEllipsis(bar),
    life: { at: bar.life.at, end: Math.max(bar.life.end, next.at) },
    lookAt: (prefix) => (next.at < prefix ? withEllipsis(bar.lookAt(prefix)) : bar.lookAt(prefix)),
  }
}

/** Whether a label would seem to name another bar of its row, as “debit on disk” would above the credit's write that follows it. */
function isOverAnotherBar({ filled }: Plot, { box: own }: Bar, label: Box): boolean {
  const [[x], [middle]] = [centreOf(own), centreOf(label)]
  const spans = (box: Box, place: number, margin = 0): boolean =>
    box.x + margin < place && place < box.x + box.width - margin
  const inRow = filled.filter((box) => box !== own && overlap({ ...box, x: own.x }, own))
  return (
    Math.abs(middle - x) > CLEARANCE &&
    inRow.some((box) => spans(box, middle) && !spans(box, x, CLEARANCE))
  )
}

/**
 * Finds a place for a label above or below its bar: centred, or else to the right or left. A label of 60 px for a mark
 * at 200 px tries the centres 200, 230 and 170.
 */
function placeAround(
  plot: Plot,
  bar: Bar,
  staysAbove: boolean,
  taken: Iterable<Box>,
): Box | undefined {
  const [x, y] = centreOf(bar.box)
  const away = (bar.box.height + LABEL_HEIGHT) / 2 + 1
  // In a sandbox, the handle of the user's call lies below its mark.
  const isCall = !!plot.moment.show.sandbox && bar.tone === 'request'
  const places = (width: number): Point[] =>
    [0, width / 2, -width / 2].flatMap((dx): Point[] => {
      const above: Point = [x + dx, y - away]
      return staysAbove ? [above] : [above, [x + (isCall ? width / 2 + HANDLE : dx), y + away]]
    })
  const signs = [...plot.signs, ...[...taken].map((box) => growBox(box, -2))]
  return findPlace({ ...plot, signs }, bar, places, [], (box) => !isOverAnotherBar(plot, bar, box))
}

const repeats = (written: Iterable<Bar>, { label, box }: Bar): boolean =>
  [...written].some((each) => each.label === label && Math.abs(each.box.x - box.x) < REPEAT_GAP)

/** A series with a silent gap would read as another order, so the label before a gap says that more follow: “deliver A1, …”. */
function labelAround(plot: Plot, bars: readonly Bar[], closeRow: readonly Bar[] | undefined): void {
  const places = new Map<Bar, Box>()
  const unplaced: Bar[] = []
  const add = (bar: Bar): void => {
    // Below its row, P3's “unilateral abort” would seem to belong to the next row's machine.
    const place =
      placeAround(plot, bar, !!closeRow, places.values()) ??
      (bar.matches.length > 0 ? placeAround(plot, bar, false, places.values()) : undefined)
    if (!place && !bars.some((each) => areInSeries(each, bar))) unplaced.push(bar)
    if (place) return void places.set(bar, place)
    const previous = [...places.keys()].findLast((each) => areInSeries(each, bar))
    if (!previous || previous.matches.length > 0 || formsOf(previous)[0]?.endsWith('…')) return
    places.delete(previous)
    add(continued(previous, bar))
  }
  for (const bar of bars) if (!repeats(places.keys(), bar)) add(bar)
  for (const [{ life, lookAt, matches }, place] of places)
    plot.layers.during(life, (sketch, { prefix }) =>
      writeLabel(sketch, place, { ...lookAt(prefix), matches }),
    )
  if (closeRow) labelBeside(plot, unplaced, closeRow)
}

/** Labels marks and short bars from above or below, or from the side. `row` has all bars of their row if its neighbours are close. */
export function labelBeside(
  plot: Plot,
  bars: readonly Bar[],
  row?: readonly Bar[],
  staysInRow = !!row,
): void {
  const { model, show, time, prefix: laidOut } = plot.moment
  // A bar that a level's growing axis cuts off is not short. A label beside it would vanish when the axis grows.
  const isCutOff = ({ end }: Bar): boolean =>
    end >= laidOut && time < (levelNamed(model, show.inside)?.to ?? 0)
  const wanted = bars.filter((each) => !each.isMinor && !isCutOff(each)).slice(-40)
  const written: Bar[] = []
  if (!row || !staysInRow) labelAround(plot, wanted, row)
  else
    for (const bar of wanted)
      if (!repeats(written, bar) && labelInRow(plot, bar, row)) written.push(bar)
}
