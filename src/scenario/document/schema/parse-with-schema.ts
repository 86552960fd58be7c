/** Parses with a schema, and reports each error as a sentence with its place. */

import * as v from 'valibot'
import { describePath } from '../loading/plain.ts'
import { Refusal, UNKNOWN_FIELD } from '../refusal.ts'
import { type Path, repairHint, withValue } from '../validate/repair-hints.ts'
import { ONE_OF, type Schema } from './base-schemas.ts'

type Issue = v.BaseIssue<unknown>

/** Each error costs several more parses for its hint. */
const ERRORS_MAX = 20

/** Throws a refusal for the first error, which holds the others. */
export function parseWithSchema<T>(schema: Schema<T>, input: unknown): T {
  const result = v.safeParse(schema, input, { abortPipeEarly: true })
  if (result.success) return result.output
  const refusals = (other: unknown) =>
    (v.safeParse(schema, other).issues ?? []).map((each) => ({
      path: pathOf(each),
      isUnknown: isUnknown(each),
    }))
  const issues = result.issues.slice(0, ERRORS_MAX)
  // An unknown key beside a missing one is usually a misspelling of it, so the two are one error.
  const misspellings = issues.map((issue) =>
    isMissing(issue)
      ? result.issues.find((other) => isUnknown(other) && holderOf(other) === holderOf(issue))
      : undefined,
  )
  const [first, ...others] = issues.flatMap((issue, i) => {
    if (misspellings.includes(issue)) return []
    const { place, problem } = describeIssue(input, issue, misspellings[i])
    // A value that is only out of range has the right form.
    const hint = issue.kind === 'schema' ? repairHint(input, pathOf(issue), refusals) : ''
    const values = isMissing(issue) && !misspellings[i] ? valuesHint(schema, input, issue) : ''
    return new Refusal(place, problem + (hint || values))
  }) as [Refusal, ...Refusal[]]
  throw new Refusal(first.place, first.problem, others)
}

const pathOf = (issue: Issue): Path => (issue.path ?? []).map((item) => item.key as string | number)
const holderOf = (issue: Issue): string => pathOf(issue).slice(0, -1).join()
const isUnknown = ({ expected }: Issue): boolean => expected === 'never'
const isMissing = ({ type, received }: Issue): boolean =>
  (type === 'strict_object' || type === 'loose_object') && received === 'undefined'

/** Lists the values of a missing field that has a fixed set of them, as the error for a wrong value does. */
function valuesHint(schema: Schema<unknown>, input: unknown, issue: Issue): string {
  const path = pathOf(issue)
  const wrong = v
    .safeParse(schema, withValue(input, path, null))
    .issues?.find((each) => pathOf(each).join() === path.join())
  return wrong?.message.startsWith(ONE_OF) ? `; it ${wrong.message}` : ''
}

/** Names the object first, and then the missing or unknown key. */
function describeIssue(input: unknown, issue: Issue, misspelling: Issue | undefined): Refusal {
  const path = pathOf(issue)
  const key = path.at(-1)
  const above = describePath(input, path.slice(0, -1))
  if (isUnknown(issue)) return new Refusal(above, `${key} ${UNKNOWN_FIELD}`)
  const beside = misspelling ? `; ${pathOf(misspelling).at(-1)} ${UNKNOWN_FIELD}` : ''
  const problem = isMissing(issue) ? `is missing${beside}` : issue.message
  return typeof key === 'string'
    ? new Refusal(above, `${key} ${problem}`)
    : new Refusal(describePath(input, path), problem)
}
