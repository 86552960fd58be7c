/**
 * Most highlights name a thing of the model, such as the message `YES`. A teacher may instead type the words that a
 * drawing has composed, such as `P1 → C: YES`. A highlight that has found nothing else outlines the label with its words.
 */
import { withoutIsolates } from '../../../base/text-direction.ts'
import type { PictureRun, PictureStep } from './moment.ts'
import { growBox, type Sketch } from './sketch.ts'

const plain = (text: string): string => withoutIsolates(text).replace(/\s+/g, ' ').trim()

/** A step's highlights are typed as one line, so `C → P1, P2: PREPARE` arrives in two parts. */
function patternsFor(label: string, patterns: readonly string[]): readonly string[] {
  const words = plain(label)
  for (const [first, pattern] of patterns.entries()) {
    if (!words.startsWith(plain(pattern))) continue
    for (let end = first + 1; end <= patterns.length; end++) {
      const parts = patterns.slice(first, end)
      if (plain(parts.join(', ')) === words) return parts
    }
  }
  return []
}

/** `sketches` are those of one run. While its step is still playing, a highlight's own thing may be yet to come. */
export function highlightLabels(
  sketches: readonly Sketch[],
  { model: { trace }, cursor }: PictureRun,
  step: PictureStep | undefined,
): void {
  const patterns = step?.highlight ?? []
  if (!step || patterns.length === 0 || trace.prefix(cursor) !== trace.prefix(step.to)) return
  const matched = sketches.flatMap(({ highlights }) => highlights.flatMap(({ matches }) => matches))
  const unmatched = patterns.filter((pattern) => !matched.includes(pattern))
  if (unmatched.length === 0) return
  for (const sketch of sketches)
    for (const shape of sketch.shapes.filter((each) => each.type === 'text')) {
      const matches = [shape.full, shape.text, shape.alias ?? shape.full].flatMap((label) =>
        patternsFor(label, patterns),
      )
      if (matches.some((each) => unmatched.includes(each)))
        sketch.highlight(growBox(shape.box, 0.5), [...new Set(matches)])
    }
}
