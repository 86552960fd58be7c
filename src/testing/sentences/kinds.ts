/** Sorts the sentences of runs into kinds, which differ in more than machines and numbers. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { decisionSentence, machineName } from '../../analysis/lesson/work.ts'

const EXAMPLES = 2

/** Each sentence begins with what it is: a reason, or the state of an operation. */
export function sentencesOf(model: LessonModel): string[] {
  const { operations, decisions } = model.work()
  return [
    ...operations.map(
      ({ host, label, state, result, sentence }) =>
        `${state}: ${sentence ?? `(no sentence) ${machineName(model, host)}, ${label}, ${result}`}`,
    ),
    ...decisions.map((each) => `reason: ${decisionSentence(model, each).replaceAll('**', '')}`),
  ]
}

/** Masks numbers with their units, the capitalised names of machines and messages, and lists of these. */
const kindOf = (sentence: string): string =>
  sentence
    .replace(/\w*\d+( [mµn]?s\b)?|\b[A-Z]+\b/g, '#')
    .replace(/#(([^\p{L}#]|and)*#)*[)\]]*/gu, '#')

/** The first few different examples of each kind. */
export function examplesByKind(sentences: Iterable<string>): Map<string, string[]> {
  const kinds = new Map<string, string[]>()
  for (const sentence of new Set(sentences)) {
    const kind = kindOf(sentence)
    kinds.set(kind, [...(kinds.get(kind) ?? []), sentence].slice(0, EXAMPLES))
  }
  return kinds
}
