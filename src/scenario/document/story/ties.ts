/** Finds a caption's tied sentences and keywords in its text. See "Ties" in docs/pictures.md. */
import { boldParts } from '../../../base/marked-text.ts'
import type { StoryStep } from '../document.ts'

export type Voice = Pick<StoryStep, 'ties' | 'keywords'>
export type Tie = NonNullable<StoryStep['ties']>[number]

const unmarked = (text: string): string => text.replaceAll('**', '')

/** Each sentence with the white space after it, so that together they are the text. Bold text is never divided. */
export function sentencesIn(text: string): string[] {
  const isBold = boldParts(text).flatMap((part, i) =>
    Array.from({ length: part.length + (i % 2) * '****'.length }, (_, at) => i % 2 === 1 && at > 0),
  )
  const starts = [
    ...text.matchAll(
      /[.?!](?:[*)”’"'“‘«»‹›]|\s»(?=\s))*\s+(?=\S)|[。？！][」』）”’]*\s*(?=[^\s」』）”’])|\n\s*\n\s*(?=\S)/g,
    ),
  ]
    .map((gap) => gap.index + gap[0].length)
    .filter((start) => !isBold[start])
  return [0, ...starts].map((start, i) => text.slice(start, starts[i]))
}

/**
 * The text before the first tied sentence, which may be empty, and then one passage for each tie: its sentence and the
 * untied ones after it. The list ends early at a tie whose sentence is not found.
 */
export function passagesOf(text: string, ties: readonly Pick<Tie, 'sentence'>[]): string[] {
  const passages = ['']
  for (const sentence of sentencesIn(text)) {
    const tie = ties[passages.length - 1]
    if (tie && unmarked(sentence).startsWith(unmarked(tie.sentence))) passages.push(sentence)
    else passages[passages.length - 1] += sentence
  }
  return passages.map((passage) => passage.trim())
}

/** Where a keyword occurs as whole words, counted in the text without its bold marks. */
export function keywordOffsets(text: string, keyword: string): number[] {
  const plain = boldParts(text).join('')
  const isInWord = (at: number): boolean => /\w/.test(plain[at] ?? '')
  const offsets: number[] = []
  for (let at = plain.indexOf(keyword); at >= 0; at = plain.indexOf(keyword, at + keyword.length))
    if (!isInWord(at - 1) && !isInWord(at + keyword.length)) offsets.push(at)
  return offsets
}
