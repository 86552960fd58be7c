import type { ParsedText } from '../../../scenario/text/parsed-text.ts'
import type { ResolvedRun } from '../../../scenario/text/resolved-text.ts'

/** The instant of the first line after the last `setup` line, or 0 if there is no such line. */
export function setupEndNs({ steps }: ParsedText, resolved: ResolvedRun): number {
  const first = steps.findLastIndex(({ isSetup }) => isSetup) + 1
  return first > 0 ? earliestNs(resolved, first) : 0
}

export const earliestNs = ({ lines, endNs }: ResolvedRun, first: number): number =>
  Math.min(endNs, ...lines.slice(first).flatMap(({ ns, missing }) => (missing ? [] : ns)))

/** The lines that act within the setup only because a `setup` line stands below them. */
export function plainLinesInSetup(parsed: ParsedText, resolved: ResolvedRun): string[] {
  const endNs = setupEndNs(parsed, resolved)
  return parsed.steps.flatMap(({ line, isSetup }, i) => {
    const { ns = 0, made = [] } = resolved.lines[i] ?? {}
    return !isSetup && made.length > 0 && ns < endNs ? line.text : []
  })
}
