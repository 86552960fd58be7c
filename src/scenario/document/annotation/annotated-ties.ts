/** The ties of a teacher's step. They count its sentences, so that rewording one keeps its tie. */
import type { AnnotatedStep, AnnotatedTie } from '../schema/annotation-schema.ts'
import { sentencesIn, type Tie } from '../story/ties.ts'
import { labelsOf } from './labels.ts'

const trimmedSentences = (text: string): string[] =>
  sentencesIn(text.trim()).map((sentence) => sentence.trim())

/** Those whose sentences exist, in the order of the text. */
const ordered = ({ text, ties = [] }: AnnotatedStep): AnnotatedTie[] =>
  trimmedSentences(text).flatMap((_, i) => ties.find(({ sentence }) => sentence === i) ?? [])

export function tiesOfStep(step: AnnotatedStep): Tie[] {
  const sentences = trimmedSentences(step.text)
  return ordered(step).map(({ sentence, time, highlight }) => ({
    sentence: sentences[sentence] ?? '',
    at: { ms: time / 1e6 },
    highlight: labelsOf(highlight),
  }))
}

/** Replaces the caption. A tie follows its sentence when others are added or removed, and goes when that is deleted. */
export function withCaption(step: AnnotatedStep, text: string): AnnotatedStep {
  if (!step.ties) return { ...step, text }
  const [before, after] = [trimmedSentences(step.text), trimmedSentences(text)]
  if (before.length === after.length) return { ...step, text }
  const ties = step.ties.flatMap((tie) => {
    const old = before[tie.sentence] ?? ''
    // While the teacher types, a sentence may be joined to its neighbour, or parted from it again.
    const core = old.replace(/[.?!]$/, '')
    const sentence = after.includes(old)
      ? after.indexOf(old)
      : after.findLastIndex(
          (each) => !before.includes(each) && (each.includes(core) || old.includes(each)),
        )
    return sentence < 0 ? [] : { ...tie, sentence }
  })
  return { ...step, text, ties }
}

/** Null if every tied sentence can appear in its turn. */
export function tieProblem(step: AnnotatedStep): string | null {
  const ties = ordered(step)
  for (const [i, { sentence, time }] of ties.entries()) {
    if (time > step.time) return `Sentence ${sentence + 1} is tied to an event after the step.`
    if (time < (ties[i - 1]?.time ?? 0))
      return `Sentence ${sentence + 1} is tied to an earlier event than a sentence before it.`
  }
  return null
}
