/** Draws the sets of a `sets` figure, such as two majorities, around their machines on the stage. */

import { nowAt, type Sets } from '../../../../analysis/lesson/figure.ts'
import { Highlights } from '../../../../analysis/lesson/highlights.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import type { Moment } from '../moment.ts'
import { boxAround, centreOf, growBox, type Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { inkOf, TONES } from '../tones.ts'
import { outlineOf } from './groups.ts'
import { TYPE } from './kit.ts'
import type { PlacedMachine, StageLayout } from './layout.ts'
import { boxOf, clusters } from './outlines.ts'
import { HEADING, SET_PADDING, SETS_MAX, union, withHeading } from './slots.ts'

function setsAt({ model, prefix, time, show }: Moment, name: string): Sets['sets'] {
  const figure = model.figures.get(name)?.(nowAt(prefix, time))
  if (figure?.type !== 'sets') return []
  const shown = show.messages && new Highlights(show.messages, model)
  return figure.sets.filter(({ label }) => !shown || shown.of(label).length > 0).slice(-SETS_MAX)
}

/** Each further set lies around the previous one, so that their names have separate lines. */
function outlineAt(layout: StageLayout, members: readonly PlacedMachine[], level: number) {
  const side = members[0]?.slot.side ?? 'below'
  const pockets = clusters(layout, members).map((part) =>
    growBox(union(part.map(boxOf)), (level + 1) * SET_PADDING),
  )
  const row = withHeading(union(pockets), side, level * (HEADING - SET_PADDING))
  return { ...outlineOf(pockets, row, side), hasGap: pockets.length > 1 }
}

export function drawSets(sketch: Sketch, moment: Moment, layout: StageLayout): void {
  const sets = layout.plan.machines.flatMap((machines) =>
    (machines.sets ? setsAt(moment, machines.sets) : []).flatMap((set, level) => {
      const own = [...layout.machines.values()].filter(
        ({ node, slot }) => slot.set === machines && set.members.includes(node.name),
      )
      return own.length > 0 ? { ...set, ...outlineAt(layout, own, level), level } : []
    }),
  )
  for (const { path, tone = 'plain' } of sets)
    sketch.path(path, { fill: TONES[tone].stroke, opacity: 0.1 })
  for (const { path, box, label, level, tone = 'plain' } of sets) {
    const matches = moment.highlights.of(label)
    const weight = matches.length > 0 ? 3.5 : 2
    sketch.path(path, { stroke: TONES[tone].stroke, weight, dashed: level > 0 })
    if (matches.length > 0) sketch.highlights.push({ matches, box })
  }
  for (const { band, hasGap, label, members, tone = 'plain' } of sets) {
    const width = Math.min(sketch.width - 8, textWidth(label, TYPE) + 14)
    const [x, y] = centreOf(band)
    // In the middle of a gap, the name would seem to belong to the machine that the set leaves out.
    const wanted = hasGap ? Math.min(x, band.x + width / 2) : x
    const centre = [clamp(wanted, width / 2 + 4, sketch.width - width / 2 - 4), y] as const
    // The name hides the edge of any other set that passes behind it.
    sketch.rect(boxAround(centre, width, band.height), { fill: inkOf(tone) }, 6)
    const style = { size: TYPE, bold: true, ink: 'on-ink', room: width }
    sketch.text(centre, label, { ...style, anchor: 'middle' })
    sketch.say(`${label} (${members.join(', ')})`)
  }
}
