/** Marks as a spreadsheet, and as the results of a Gradescope autograder. */

import { count } from '../../analysis/wording/numbers.ts'
import { csv } from '../lab/csv.ts'
import type { AttemptPolicy } from './attempts.ts'
import type { Mark } from './mark.ts'

const COLUMNS = [
  'name',
  'id',
  'met',
  'verdict',
  'faultsUsed',
  'reason',
  'definitionChanged',
  'identicalGroup',
  'link',
  'attempt',
  'attempts',
  'changes',
  'review',
] as const satisfies readonly (keyof Mark)[]

const NOT_MARKED =
  'Not marked: too slow. This score is not final; ask your teacher to mark the answer.'
const isTooSlow = ({ verdict }: Mark): boolean => verdict === 'not marked: too slow'

export function summaryOf(marks: readonly Mark[], policy: AttemptPolicy): string {
  const reviews = marks.filter(({ review }) => review).length
  const slow = marks.filter(isTooSlow).length
  return [
    `${marks.filter(({ met }) => met).length} of ${marks.length} solved.`,
    ...(slow > 0 ? [`${slow} not marked: too slow.`] : []),
    ...(marks.some(({ attempts }) => attempts > 1)
      ? [`Each student’s ${policy} attempt counts.`]
      : []),
    ...(reviews > 0 ? [`Review ${count(reviews, 'row')}.`] : []),
  ].join(' ')
}

export function marksCsv(marks: readonly Mark[]): string {
  const rows = marks
    // One line for each student.
    .map((mark) => ({ ...mark, changes: mark.changes.replaceAll('\n', ' ⏎ ') }))
    .map((mark) => COLUMNS.map((column) => mark[column]))
  // Excel reads UTF-8 only after a byte order mark.
  return `\ufeff${csv(COLUMNS, rows)}`
}

/**
 * Gradescope marks one submission at a time. Its links share the points, so that handing in more gains nothing.
 * The untouched task is no attempt, and takes no share.
 * The format: https://gradescope-autograders.readthedocs.io/en/latest/specs/
 */
export function gradescopeResults(marks: readonly Mark[], points: number, output: string): object {
  const attempts = marks.filter((mark) => mark.attempts > 0)
  const links =
    attempts.length > 0 ? attempts : marks.filter(({ verdict }) => verdict !== 'no link')
  const share = points / Math.max(1, links.length)
  return {
    score: (points * links.filter(({ met }) => met).length) / Math.max(1, links.length),
    // The format needs a score, so the text must say that it is none.
    output: links.some(isTooSlow) ? `${NOT_MARKED} ${output}` : output,
    output_format: 'text',
    tests: links.map(({ name, met, reason, review, link }) => ({
      name,
      name_format: 'text',
      score: met ? share : 0,
      max_score: share,
      status: met ? 'passed' : 'failed',
      output: `${reason} ${review}`.trim() + (link && !met ? `\nOpen this run: ${link}` : ''),
      output_format: 'text',
    })),
  }
}
