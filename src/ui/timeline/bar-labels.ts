/** Labels bars. A label has one place, and says only what is known at the cursor. */
import { roughLength } from '../../analysis/numbers.ts'
import type { Look } from '../../analysis/timeline/track.ts'
import { NONE } from '../../trace/record.ts'
import { type Box, centreOf, overlap, type Point } from '../picture/sketch.ts'
import { textWidth } from '../picture/text.ts'
import { TONES } from '../picture/tones.ts'
import { type Bar, boxAt } from './bars.ts'
import type { Now } from './layers.ts'
import { costOf, findPlace, formsOf, LABEL_HEIGHT, type Plot, writeLabel } from './plot.ts'

/** Equal labels that are closer than this are written once. */
const REPEAT_GAP = 120
const PADDING = 4
const TICK = 4
const HANDLE = 6

/** A running timer counts down. */
function formsAt(bar: Bar, { prefix, time }: Now): readonly string[] {
  const forms = formsOf(bar.lookAt(prefix))
  if (bar.due === undefined || bar.end < prefix) return forms
  const left = `${roughLength(Math.max(0, bar.due - time))} left`
  return [...forms.map((form) => `${form} · ${left}`), left, ...forms]
}

/** Writes each label at the start of its bar, and returns the bars that are too short for that. */
export function labelInside(plot: Plot, bars: readonly Bar[]): Bar[] {
  return bars.filter((bar, i) => {
    const { box, level } = bar
    const size = Math.min(14, box.height - 3)
    const fitting = (now: Now, room: number): string | undefined =>
      formsAt(bar, now).find((form) => textWidth(form, size - 1) <= room)
    const last = size >= 11 && box.width > 12 && fitting(plot.moment, box.width - 2 * PADDING)
    if (!last) return true
    const width = Math.min(box.width - 2 * PADDING, textWidth(last, size))
    const [, y] = centreOf(box)
    const spare = box.width - width - 2 * PADDING
    const places = [Math.min(4, spare / 2), Math.min(28, spare / 2), spare / 2, spare].map(
      (offset): Box => ({
        x: box.x + PADDING + offset,
        y: y - size / 2 + 1,
        width,
        height: size - 2,
      }),
    )
    const isUncovered = (each: Box): boolean =>
      !bars.some((later, n) => n > i && overlap(later.box, each))
    const uncovered = places.filter(isUncovered)
    const clear = uncovered.filter((each) => costOf(plot, each, []) === 0)
    const place = plot.sketch.firstFree([...clear, ...uncovered, ...places])
    if (!place) return true
    plot.layers.during(bar.life, (sketch, now) => {
      const room = box.x + boxAt(plot, bar, now).width - place.x - PADDING + 0.01
      const text = fitting(now, room)
      if (!text) return
      const { fill, ink } = TONES[bar.lookAt(now.prefix).tone]
      const covered = Math.min(room, textWidth(text, size))
      // Lines that cross the bar pass behind its label.
      if (level === undefined)
        sketch.rect(
          { x: place.x - 1, y: y - size / 2, width: covered + 2, height: size },
          { fill },
          0,
        )
      sketch.text([place.x, y], text, { size, room, bold: true, ink })
    })
    return false
  })
}

/** Marks on one tick share a label, because labels above and below it would suggest an order of their own. */
export function inOrder(marks: readonly Bar[]): Bar[] {
  const ticks: Bar[][] = []
  for (const mark of marks) {
    const last = ticks.at(-1)
    if (last?.[0] && !mark.isSummary && Math.abs(mark.box.x - last[0].box.x) < TICK) last.push(mark)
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

/** Labels marks and short bars from above or below, or from the side if the other bars of their `row` are given. */
export function labelBeside(plot: Plot, bars: readonly Bar[], row?: readonly Bar[]): void {
  const written: Bar[] = []
  for (const bar of bars.filter(({ isMinor }) => !isMinor).slice(-40)) {
    const { box, label, matches } = bar
    if (written.some((each) => each.label === label && Math.abs(each.box.x - box.x) < REPEAT_GAP))
      continue
    const [x, y] = centreOf(box)
    const away = (box.height + LABEL_HEIGHT) / 2 + 1
    // In a sandbox, the handle of the user's call lies below its mark.
    const isCall = !!plot.moment.show.sandbox && bar.tone === 'request'
    const isClear = (middle: number, width: number): boolean =>
      middle - width / 2 >= plot.left &&
      middle + width / 2 <= plot.sketch.width - 3 &&
      !row?.some((each) => overlap(each.box, { ...box, x: middle - width / 2, width }))
    const places = (width: number): Point[] =>
      row
        ? [1, -1]
            .map((side): Point => [x + side * ((box.width + width) / 2 + 1), y])
            .filter(([middle]) => isClear(middle, width))
        : [0, width / 2, -width / 2].flatMap((dx): Point[] => [
            [x + dx, y - away],
            [x + (isCall ? width / 2 + HANDLE : dx), y + away],
          ])
    const place = findPlace(plot, bar, places)
    if (!place) continue
    written.push(bar)
    plot.layers.during(bar.life, (sketch, { prefix }) =>
      writeLabel(sketch, place, { ...bar.lookAt(prefix), matches }),
    )
  }
}
