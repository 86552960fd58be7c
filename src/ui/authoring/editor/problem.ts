/** An error or a warning, with its position in the draft. */
import type { RunSummary } from '../../../simulation/trace/setup.ts'
import { locate } from './locate.ts'
import type { Range } from './outline.ts'

export interface Problem extends Range {
  readonly severity: 'error' | 'warning'
  readonly message: string
  readonly line: number
}

/** `sentence` may begin with `place`, which the position then replaces. */
export function problemAt(
  text: string,
  place: string,
  sentence: string,
  severity: Problem['severity'] = 'error',
): Problem {
  const message = sentence.startsWith(`${place}: `) ? sentence.slice(place.length + 2) : sentence
  const range = locate(text, place, message)
  const line = text.slice(0, range.from).split('\n').length
  // "must be…" needs its subject.
  const lacksSubject = /^(?:must|is|reads) /.test(message)
  // A missing field has no position of its own, and a line may hold several objects.
  const shown = /^\w+ is missing/.test(message) ? sentence : message
  return { ...range, severity, line, message: lacksSubject ? `${place} ${message}` : shown }
}

/** Scripts that failed during the run. Copies of a process fail alike, so each position is reported once. */
export function scriptFailures(
  text: string,
  { violations }: RunSummary,
  severity: Problem['severity'],
): readonly Problem[] {
  const all = violations
    .filter(({ check }) => check === 'scripts-run')
    .map(({ says }) => {
      // It quotes the expression at fault, or else names only the process.
      const process = says.includes('“') ? undefined : /^[\w-]+\.([\w-]+)/.exec(says)?.[1]
      return problemAt(text, process ? `processes "${process}"` : 'processes', says, severity)
    })
  return all.filter(({ from }, i) => all.findIndex((other) => other.from === from) === i)
}
