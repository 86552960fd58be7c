/** What the command line says of the valid lines of a scenario's text. */
import { lineResults } from '../many-runs/text/results/line-results.ts'
import { remarksOn, type TextRun } from '../many-runs/text/results/remarks.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { parseText } from '../scenario/text/parse.ts'
import type { ParsedText } from '../scenario/text/parsed-text.ts'

interface Warning {
  readonly line: number
  /** Counted from 1. It is given if the sentence is true of only one of two runs. */
  readonly run?: number | undefined
  readonly sentence: string
}

function idleLines({ steps }: ParsedText, runs: readonly TextRun[]): Warning[] {
  const results = runs.map(({ run, resolved }) => lineResults(run, run.model, resolved, steps)())
  return steps.flatMap(({ line: { number: line } }, i) => {
    const notes = results.map((all) => (all[i]?.isIdle ? all[i].note : undefined))
    const distinct = [...new Set(notes)]
    return distinct.flatMap((sentence, n) =>
      sentence ? { line, run: distinct.length > 1 ? n + 1 : undefined, sentence } : [],
    )
  })
}

/** The editor shows these by the comment's colour. */
const endedByComments = ({ title, captions }: ParsedText): Warning[] =>
  [...(title ? [title] : []), ...captions]
    .filter(({ line }) => line.comment)
    .map((each) => ({
      line: each.line.number,
      sentence: `The ${each === title ? 'title' : 'caption'} ends at “#”, which begins a comment. Write “\\#” for the sign itself.`,
    }))

/** The sentences are in the order of their lines. */
export function warningsOf(
  document: ScenarioDocument,
  text: string,
  runs: readonly [TextRun, ...TextRun[]],
): string[] {
  const parsed = parseText(text)
  const all: Warning[] = [
    ...idleLines(parsed, runs),
    ...remarksOn(document, text, runs),
    ...endedByComments(parsed),
  ]
  return all
    .sort((a, b) => a.line - b.line)
    .map(({ line, run, sentence }) => `Line ${line}${run ? ` (run ${run})` : ''}: ${sentence}`)
}
