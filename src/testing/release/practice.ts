/** The practice questions that links may name. A released one keeps its id, its run and its instant. */
import type { LibraryEntry } from '../../scenario/document/library-entry.ts'
import { runKey } from '../../scenario/document/story/pictures.ts'
import { answeringRun, cachedPool } from '../library/practice-problems.ts'
import type { Values } from './baseline-file.ts'
import { digestOfText } from './digest.ts'

export async function practiceValues(entry: LibraryEntry): Promise<Values> {
  const { document } = entry
  const lines = (await cachedPool(entry)).map((question) => {
    const { name, step, prediction } = question
    const key = digestOfText(runKey(document, answeringRun(entry, question)))
    const answer = prediction.choices.findIndex(({ correct }) => correct) + 1
    return [name, `${step.id}: run ${key} at ${step.at.ms} ms, choice ${answer}`]
  })
  return Object.fromEntries(lines)
}
