/** Machines in a row, with labelled outlines around some of them. */
import type { Sets } from '../../../../analysis/lesson/figure.ts'
import { type Box, boxAround, centreOf, type Point } from '../sketch.ts'
import { widest } from '../text.ts'
import { seriesTone } from '../tones.ts'
import {
  captionBox,
  captionWidth,
  drawBox,
  drawCaption,
  LINE,
  levelsOf,
  lineColour,
  matchesFor,
  TEXT,
} from './boxes.ts'
import type { Canvas } from './parts.ts'

const BOX = 38
const MARGIN = 8

/** The first and last index of each stretch of neighbours. */
function stretchesOf(isMember: readonly boolean[]): Point[] {
  return isMember.flatMap((is, i): Point[] =>
    is && !isMember[i - 1] ? [[i, [...isMember, false].indexOf(false, i) - 1]] : [],
  )
}

export function drawSets(canvas: Canvas, { members, sets }: Sets): void {
  const { sketch, box } = canvas
  const hasValues = members.some(({ text }) => text !== undefined)
  const width = Math.max(
    24,
    widest(
      members.flatMap(({ label, text = '' }) => [label, text]),
      TEXT,
    ) + 10,
  )
  const pitch = Math.min((box.width - MARGIN) / Math.max(1, members.length), width + 60)
  const x = (i: number): number => box.x + box.width / 2 + (i - (members.length - 1) / 2) * pitch
  const outlines = outlinesOf(canvas, { members, sets }, x)
  const levels = levelsOf(outlines.map(({ extent }) => extent))
  const deepest = Math.max(1, ...levels)
  const half = (BOX + (hasValues ? LINE + 4 : 0)) / 2
  // Outlines take turns to reach up and down, each beyond the labels of those within it.
  const reach = (level: number): number => half + 22 + (level >> 1) * (LINE + 12)
  const least = width + 16 + 8 * deepest
  const needed = Math.max(
    members.length * least + MARGIN,
    ...sets.map(({ label }) => captionWidth(label)),
  )
  if (canvas.lacks(needed, 2 * (reach(deepest) + LINE + 12))) return
  const y = box.y + box.height / 2
  const boxWidth = Math.min(pitch - (least - width), width + 22)
  const labels = outlines.map((outline, i) => {
    const level = levels[i] ?? 0
    const side = level % 2 ? 1 : -1
    // A set that contains the sets before it goes round their labels instead of cutting through them.
    const encloses = level === 1 && enclosesAll(outline, outlines, levels, (i) => x(i) - pitch / 2)
    const near = encloses ? reach(0) + LINE + 10 : half + 11 + 2 * (level & ~1)
    const far = reach(level)
    const pad = pitch / 2 - 2 - 4 * (deepest - level)
    const paint = { stroke: lineColour(outline.tone), weight: 3, dashed: side > 0 }
    const middles = outline.stretches.map(([from, to]) => x((from + to) / 2))
    const edge = y + side * far
    const isSplit = middles.length > 1
    sketch.keyed(`${outline.id} ring`, () => {
      for (const [from, to] of outline.stretches) {
        const ring = {
          x: x(from) - pad,
          y: y - (side < 0 ? far : near),
          width: x(to) - x(from) + 2 * pad,
          height: near + far,
        }
        sketch.rect(ring, paint, Math.min(24, pad))
      }
      // One line joins the parts of a set whose members are not neighbours.
      if (isSplit)
        sketch.path(middles.map((each) => `M${each} ${edge}v${side * 14}H${middles[0]}`).join(''), {
          ...paint,
          weight: 2,
          dashed: false,
        })
    })
    return { ...outline, place: { ...outline.place, y: edge + side * 14 - 10 } }
  })
  for (const label of labels) drawCaption(canvas, label.id, label.place, label)
  drawMembers(canvas, members, (i) => boxAround([x(i), y - half + BOX / 2], boxWidth, BOX))
  sketch.drawn.push({ type: 'sets', members, sets })
}

type Outline = ReturnType<typeof outlinesOf>[number]

/** Whether every innermost outline that meets this one lies within it, label included. */
function enclosesAll(
  { extent, stretches }: Outline,
  outlines: readonly Outline[],
  levels: readonly number[],
  leftOf: (member: number) => number,
): boolean {
  return outlines
    .filter(({ extent: [from, to] }, i) => levels[i] === 0 && from < extent[1] && extent[0] < to)
    .every(({ extent: [from, to] }) =>
      stretches.some(([a, b]) => leftOf(a) < from && to < leftOf(b + 1)),
    )
}

function outlinesOf(
  canvas: Canvas,
  { members, sets }: Omit<Sets, 'type'>,
  x: (member: number) => number,
) {
  return sets.flatMap((set, i) => {
    const stretches = stretchesOf(members.map(({ label }) => set.members.includes(label)))
    const [first, last] = [stretches[0]?.[0], stretches.at(-1)?.[1]]
    if (first === undefined || last === undefined) return []
    const place = captionBox(canvas, [x((first + last) / 2), 0], set.label)
    const extent: Point = [
      Math.min(x(first) - 1, place.x),
      Math.max(x(last) + 1, place.x + place.width),
    ]
    return [
      {
        text: set.label,
        tone: set.tone ?? seriesTone(i),
        id: `set ${i}`,
        stretches,
        place,
        extent,
      },
    ]
  })
}

function drawMembers(
  canvas: Canvas,
  members: Sets['members'],
  placeOf: (member: number) => Box,
): void {
  const { sketch, highlights } = canvas
  const hasValues = members.some(({ text }) => text !== undefined)
  members.forEach(({ label, text = hasValues ? '' : label, tone }, i) => {
    const matches = [
      ...new Set([...highlights.ofName(label), ...matchesFor(canvas, { text }, label)]),
    ]
    drawBox(canvas, `member ${label}`, placeOf(i), { text, tone }, matches)
    canvas.live.place(label, placeOf(i), text)
    if (hasValues)
      sketch.text(centreOf({ ...placeOf(i), height: 2 * BOX + 34 }), label, {
        size: TEXT,
        bold: true,
        anchor: 'middle',
      })
  })
}
