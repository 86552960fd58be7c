/** Labels the stretches of a declared bar. The latest one comes first, because a step often ends just as it begins. */
import type { Stretch } from '../../../analysis/lesson/declared-bar.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { type Box, centreOf, growBox, type Sketch } from '../../drawing/picture/sketch.ts'
import { textWidth } from '../../drawing/picture/text.ts'
import { inkOf, TONES } from '../../drawing/picture/tones.ts'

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

/** Where a label that ends at `x` can begin without covering a border or the words of a stretch, such as “voting”. */
function freeFrom(stretches: readonly PlacedStretch[], x: number): number {
  const last = stretches.findLast(({ box }) => box.x < x - PADDING)
  const label = last && briefLabel(last)
  return label ? label.x + label.width + PADDING : (last?.box.x ?? 0)
}

const firstClause = (text: string): string => text.split(/[;:] |, which /)[0] ?? text

/** Where a claim about the stretch at `x` began to hold. “committed at C” dates from the commit, although P2 has heard of it since. */
function startOf(claim: string, earlier: readonly PlacedStretch[], x: number): number {
  const lastWithout = earlier.findLastIndex(
    ({ words }) => !words.some((text) => text === claim || firstClause(text) === claim),
  )
  return earlier[lastWithout + 1]?.box.x ?? x
}

/**
 * It stands inside its stretch, or after it, or else before it with an arrow. An arrow dates its words, so it points only at news:
 * “then blocked →” may point at C's crash, but “committed at C →” not at the later time when P2 hears of it.
 */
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
    // After a bar that still grows, “blocked: C is down” would give way to “blocked” as soon as that fits inside.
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

/** The longest of a stretch's words that it has room for, or else the shortest. */
const shownWords = ({ box, words }: PlacedStretch): string | undefined =>
  words.find((text) => holds(box, text)) ?? words.at(-1)

const lookAlike = (a: PlacedStretch, b: PlacedStretch): boolean =>
  a.tone === b.tone && a.isProvisional === b.isProvisional && shownWords(a) === shownWords(b)

/** One stretch without the border between the two, and with the words that are true of both. */
function join(sketch: Sketch, first: PlacedStretch, second: PlacedStretch): PlacedStretch {
  const { box, tone, words } = second
  sketch.rect({ ...growBox(box, -1), x: box.x - 2, width: 4 }, { fill: TONES[tone].fill }, 0)
  return {
    ...first,
    box: { ...first.box, width: endOf(box) - first.box.x },
    words: first.words.filter((text) => words.includes(text)),
    lastingWords: first.lastingWords?.filter((text) => second.lastingWords?.includes(text)),
  }
}

/**
 * Joins neighbouring stretches that would look the same. So “committed at D” is said once, although each participant
 * that hears of it begins a stretch.
 */
function joinAlike(
  sketch: Sketch,
  stretches: readonly PlacedStretch[],
  labelling: Labelling,
): PlacedStretch[] {
  const [earlier, latest] = [stretches.slice(0, -1), stretches.at(-1) as PlacedStretch]
  const text = latestLabel(latest, earlier, labelling)?.text ?? ''
  // Outside its own box, the latest stretch may have room to say more.
  const saysMore = latest.words.some(
    (each) => !earlier.at(-1)?.words.includes(each) && text.includes(each),
  )
  const joined: PlacedStretch[] = []
  for (const [i, stretch] of stretches.entries()) {
    const previous = stretches[i - 1]
    const isSame = previous && lookAlike(previous, stretch) && !(stretch === latest && saysMore)
    joined.push(isSame ? join(sketch, joined.pop() as PlacedStretch, stretch) : stretch)
  }
  return joined
}

/** Returns where the bar or its label ends. */
export function labelStretches(
  sketch: Sketch,
  all: readonly PlacedStretch[],
  labelling: Labelling,
): number {
  if ((all.at(-1)?.box.height ?? 0) < SMALLEST_TYPE - 1) return 0
  const stretches = joinAlike(sketch, all, labelling)
  const latest = stretches.at(-1) as PlacedStretch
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
  for (const stretch of stretches.slice(0, -1)) {
    const { box, words } = stretch
    const forms = stretch === widest ? withName(stretch) : words
    const label = between(forms, sizeIn(box), box.x, Math.min(limit, endOf(box)))
    if (label) write(sketch, stretch, label)
  }
  if (last) write(sketch, latest, last)
  return Math.max(endOf(latest.box), last ? last.x + last.width : 0)
}
