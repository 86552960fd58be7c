/** What stands under a scenario's chart: its outcome, and one line that says what is omitted. */
import type { FigurePlan } from '../../../analysis/lesson/figure-plan.ts'
import { clamp } from '../../../base/arithmetic.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { Sketch } from './sketch.ts'
import { wrapText } from './wrap-text.ts'

const MARGIN = 12
const PADDING = 6
const NOTE_SIZE = 12
/** The outcome is read from the back row, but must leave a phone room for the chart. */
const outcomeSize = (width: number): number =>
  width < 560 ? 14 : clamp(Math.round(width / 52), 17, 32)
const lineHeight = (size: number): number => size + 4

/** The plan with all that stands in its footnote at an instant. */
export function withFullNote(plan: FigurePlan, ns: number, omissions = plan.note): FigurePlan {
  const note = [plan.faultLinesAt(ns), plan.absences, omissions].filter(Boolean).join(' ')
  return { ...plan, note }
}

/** It has room for the final outcome from the start, so that the chart above it never moves. */
export function drawEnding(width: number, plan: FigurePlan, cursor: Cursor, scale = ''): Sketch {
  const [size, room] = [outcomeSize(width), width - 2 * MARGIN]
  const [now, final] = [cursor, { time: plan.endNs, ordinal: -1 }].map(plan.outcomeAt)
  const [lines = [], finalLines = []] = [now, final].map((outcome) =>
    wrapText(outcome ? `${outcome.isHarm ? '✕ ' : ''}${outcome.text}` : '', size, room),
  )
  const count = Math.max(lines.length, finalLines.length)
  const top = count > 0 ? count * lineHeight(size) + 2 * PADDING : 0
  const notes = wrapText(`${scale} ${plan.note}`, NOTE_SIZE, room)
  const sketch = new Sketch(width, top + notes.length * lineHeight(NOTE_SIZE) + PADDING)
  if (now) {
    const box = { x: 2, y: 0, width: width - 4, height: top }
    sketch.rect(box, { fill: now.isHarm ? 'loss-tint' : 'sunken' })
    sketch.say(now.text)
    sketch.outcomeHeight = top
  }
  const ink = now?.isHarm ? 'loss-ink' : 'ink'
  for (const [i, line] of lines.entries())
    sketch.text([MARGIN, PADDING + (i + 0.5) * lineHeight(size)], line, {
      size,
      bold: true,
      ink,
      room,
    })
  if (notes.length > 0) sketch.say(notes.join(' '))
  for (const [i, line] of notes.entries()) {
    const y = top + 2 + (i + 0.5) * lineHeight(NOTE_SIZE)
    sketch.text([width - MARGIN, y], line, { size: NOTE_SIZE, ink: 'ink-2', anchor: 'end', room })
  }
  return sketch
}
