/** Which reference values are reliable enough to fail `sim lab`. */
import { type Certainty, certaintyOf, codeOf } from '../../analysis/wording/provenance.ts'

/** Values of the `certainty` field in JSON and CSV output. */
const CERTAINTY_TEXT: Readonly<Record<Certainty, string>> = {
  read: 'read in its source',
  consistent: 'recalled, and consistent by arithmetic',
  recalled: 'recalled, not re-read',
  simulated: 'derived by another simulator, not measured',
  ours: 'derived here, not published',
}

export function formatCertainty(tag: string): string {
  return CERTAINTY_TEXT[certaintyOf(tag)]
}

/** Exact counts, values read in a source other than a textbook, and recalled values that cross-check. */
export function canEnforce(tag: string, exact: boolean): boolean {
  const certainty = certaintyOf(tag)
  return exact || (certainty === 'read' && codeOf(tag) !== 'TXT') || certainty === 'consistent'
}
