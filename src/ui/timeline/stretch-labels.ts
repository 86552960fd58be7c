/** Labels the stretches of a declared bar. The latest one comes first, because a step often ends just as it begins. */
import type { Stretch } from '../../analysis/lesson/declared-bar.ts'
import { clamp } from '../../base/arithmetic.ts'
import { type Box, centreOf, growBox, type Sketch } from '../picture/sketch.ts'
import { textWidth } from '../picture/text.ts'
import { inkOf, TONES } from '../picture/tones.ts'

const PADDING = 5
const SMALLEST_TYPE = 11

export interface PlacedStretch extends Stretch {
  readonly box: Box
}

/** How far a label may reach beyond its bar. */
export interface Room {
  readonly left: number
  readonly right: number
}

export interface Labelling {
  /** The bar's name, unless its row has it. */
  readonly name: string | undefined
  /** What the latest stretch says if none of its words fit after the name. */
  readonly lastResorts: readonly string[]
  /** The forms of a group's name. If the latest stretch has no room for one, the widest has it. */
  readonly groupNames: readonly string[]
  /** Without any, every label stays inside its stretch. */
  readonly room: Room | undefined
}

interface Label {
  readonly text: string
  readonly x: number
  readonly width: number
  readonly isOutside?: boolean
}

const sizeIn = ({ height }: Box): number => clamp(height - 3, SMALLEST_TYPE, 13)
const endOf = ({ x, width }: Box): number => x + width

function between(
  forms: readonly string[],
  size: number,
  from: number,
  to: number,
): Label | undefined {
  if (to - from <= 2 * PADDING) return undefined
  const text = forms.find((form) => textWidth(form, size) <= to - from - 2 * PADDING)
  return text ? { text, x: from + PADDING, width: textWidth(text, size) } : undefined
}

const briefLabel = ({ box, words }: PlacedStretch): Label | undefined =>
  between(words.slice(-1), sizeIn(box), box.x, endOf(box))

/** Where a label that ends at `x` can begin without covering a border or the words of a stretch. */
function freeFrom(stretches: readonly PlacedStretch[], x: number): number {
  const last = stretches.findLast(({ box }) => box.x < x - PADDING)
  const label = last && briefLabel(last)
  return label ? label.x + label.width + PADDING : (last?.box.x ?? 0)
}

const firstClause = (text: string): string => text.split(/[;:] |, which /)[0] ?? text

/** Where a claim about the stretch at `x` began to hold, which may be in an earlier stretch. */
function startOf(claim: string, earlier: readonly PlacedStretch[], x: number): number {
  const lastWithout = earlier.findLastIndex(
    ({ words }) => !words.some((text) => text === claim || firstClause(text) === claim),
  )
  return earlier[lastWithout + 1]?.box.x ?? x
}

/** It stands inside its stretch, or after it, or else before it with an arrow. An arrow dates its words, so it points only at news. */
function latestLabel(
  { box, words }: PlacedStretch,
  earlier: readonly PlacedStretch[],
  { name, lastResorts, room }: Labelling,
): Label | undefined {
  const size = sizeIn(box)
  const place = (
    own: readonly string[],
    named: (text: string) => string,
    lead: string,
  ): Label | undefined => {
    const forms = own.map(named)
    const inside = between(forms, size, box.x, endOf(box))
    if (inside || !room) return inside
    const after = (texts: readonly string[], from = endOf(box)): Label | undefined =>
      between(texts, size, from, room.right)
    const before = (texts: readonly string[], from: number, to: number): Label | undefined => {
      const pointers = texts.map((text) => named(`${lead}${text} →`))
      const label = between(pointers, size, from, to)
      return label && { ...label, x: to - PADDING - label.width }
    }
    const isNews = (text: string): boolean =>
      box.x - startOf(firstClause(text), earlier, box.x) <= 2 * PADDING
    const fromItsStart = (text = ''): Label | undefined => {
      const start = startOf(text, earlier, box.x)
      return after(forms.slice(-1), start) ?? before(own.slice(-1), room.left, start)
    }
    // After a bar that still grows, a long form would give way to a short one as soon as that fits inside.
    const following = name ? forms : forms.slice(-1)
    const hasRoomAfter = after(forms.slice(0, 1)) !== undefined
    const outside =
      (hasRoomAfter
        ? undefined
        : before(
            own.slice(0, -1).filter(isNews),
            Math.max((room.left + box.x) / 2, freeFrom(earlier, box.x)),
            box.x,
          )) ??
      after(following) ??
      after(following, box.x) ??
      fromItsStart(own.at(-1))
    return outside && { ...outside, isOutside: true }
  }
  return (
    place(words, (text) => (name ? `${name} · ${text}` : text), earlier[0] ? 'then ' : '') ??
    place(lastResorts, (text) => text, '')
  )
}

function write(
  sketch: Sketch,
  { box, tone }: PlacedStretch,
  { text, x, width, isOutside }: Label,
): void {
  const [size, y] = [sizeIn(box), centreOf(box)[1]]
  const { fill } = TONES[tone]
  const ink = isOutside ? inkOf(tone) : TONES[tone].ink
  const height = Math.min(size + 2, box.height - 2)
  if (isOutside || x + width > endOf(box))
    sketch.rect(
      { x: x - 2, y: y - height / 2, width: width + 4, height },
      { fill: isOutside ? 'surface' : fill },
      2,
    )
  sketch.text([x, y], text, { size, bold: true, ink })
}

/** Whether a text has room inside a stretch. */
export const holds = (box: Box, text: string): boolean =>
  between([text], sizeIn(box), box.x, endOf(box)) !== undefined

/** Returns where the bar or its label ends. */
export function labelStretches(
  sketch: Sketch,
  stretches: readonly PlacedStretch[],
  labelling: Labelling,
): number {
  const latest = stretches.at(-1)
  if (!latest || latest.box.height < SMALLEST_TYPE - 1) return 0
  const last = latestLabel(latest, stretches.slice(0, -1), labelling)
  const limit = Math.min(latest.box.x, last?.x ?? latest.box.x)
  const { groupNames } = labelling
  const widest = groupNames.some((name) => last?.text.startsWith(name))
    ? undefined
    : stretches.reduce((a, b) => (b.box.width > a.box.width ? b : a))
  const withName = ({ words, lastingWords = words }: Stretch): string[] => [
    ...lastingWords.flatMap((text) => groupNames.map((name) => `${name} · ${text}`)),
    ...groupNames,
    ...words,
  ]
  let taken = 0
  let previous = ''
  for (const [i, stretch] of stretches.slice(0, -1).entries()) {
    const { box, words, tone } = stretch
    if (box.x < taken) continue
    // Short stretches share the words that are true of them all, up to one that has room to say more.
    const different = stretches.find(
      (each, n) =>
        n > i &&
        (each.words.at(-1) !== words.at(-1) ||
          each.tone !== tone ||
          between(
            each.words.slice(0, -1),
            sizeIn(box),
            each.box.x,
            Math.min(limit, endOf(each.box)),
          )),
    )
    const label =
      between(
        stretch === widest ? withName(stretch) : words,
        sizeIn(box),
        box.x,
        Math.min(limit, endOf(box)),
      ) ?? between(words.slice(-1), sizeIn(box), box.x, Math.min(limit, different?.box.x ?? limit))
    // “committed at D” is said once and has no inner borders, although each acknowledgement begins a stretch.
    const isSaid = label?.text === previous
    previous = label?.text ?? ''
    if (isSaid)
      sketch.rect({ ...growBox(box, -1), x: box.x - 2, width: 4 }, { fill: TONES[tone].fill }, 0)
    if (!label || isSaid) continue
    write(sketch, stretch, label)
    taken = label.x + label.width
  }
  const isSaid = last?.text === previous && stretches.at(-2)?.tone === latest.tone
  if (last && !isSaid) write(sketch, latest, last)
  return Math.max(endOf(latest.box), last ? last.x + last.width : 0)
}
