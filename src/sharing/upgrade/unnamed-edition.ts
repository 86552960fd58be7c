/** The links of 1.0.0 and 1.1.0 to an edited lesson hold the whole code, and do not say which edition it came from. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'

/** Releases 1.0.0 and 1.1.0 each published one edition of a lesson, so the code came from one of the first two. */
const UNNAMED_EDITIONS = 2

/** The edition that shares the largest part of its lines with the code; of equals, the later. */
export function nearestEdition(
  all: readonly ScenarioDocument[],
  code: string,
): ScenarioDocument | undefined {
  const editions = all.slice(0, UNNAMED_EDITIONS)
  const own = new Set(code.split('\n'))
  const likeness = editions.map(({ protocol = '' }) => {
    const lines = [...new Set(protocol.split('\n'))]
    return lines.filter((line) => own.has(line)).length / (lines.length + own.size)
  })
  return editions[likeness.lastIndexOf(Math.max(...likeness))]
}
