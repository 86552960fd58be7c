/** Parses with a schema, and reports an error as a sentence with its place. */

import * as v from 'valibot'
import { describePath } from '../loading/plain.ts'
import { Refusal, UNKNOWN_FIELD } from '../refusal.ts'
import { type Path, repairHint } from '../validate/repair-hints.ts'
import type { Schema } from './base-schemas.ts'

/** Throws a refusal for the first error. */
export function parseWithSchema<T>(schema: Schema<T>, input: unknown): T {
  const result = v.safeParse(schema, input, { abortEarly: true })
  if (result.success) return result.output
  const issue = result.issues[0]
  const path = pathOf(issue)
  const { place, problem } = describeIssue(input, path, issue, () =>
    unknownSiblings(schema, input, path),
  )
  const refusals = (other: unknown) =>
    (v.safeParse(schema, other).issues ?? []).map((each) => ({
      path: pathOf(each),
      isUnknown: each.expected === 'never',
    }))
  // A value that is only out of range has the right form.
  const hint = issue.kind === 'schema' ? repairHint(input, path, refusals) : ''
  throw new Refusal(place, problem + hint)
}

function pathOf(issue: v.BaseIssue<unknown>): Path {
  return (issue.path ?? []).map((item) => item.key as string | number)
}

/** An unknown key beside a missing one is usually a misspelling of it. */
function unknownSiblings<T>(schema: Schema<T>, input: unknown, missing: Path): string {
  const above = missing.slice(0, -1).join()
  const strange = v
    .safeParse(schema, input)
    .issues?.filter(({ expected }) => expected === 'never')
    .map(pathOf)
    .find((path) => path.slice(0, -1).join() === above)
  return strange === undefined ? '' : `; ${strange.at(-1)} ${UNKNOWN_FIELD}`
}

function describeIssue(
  input: unknown,
  path: Path,
  issue: v.BaseIssue<unknown>,
  beside: () => string,
) {
  // Names the object first, and then the missing or unknown key.
  const last = path[path.length - 1]
  if (issue.expected === 'never')
    return new Refusal(describePath(input, path.slice(0, -1)), `${last} ${UNKNOWN_FIELD}`)
  const missing = issue.type === 'strict_object' || issue.type === 'loose_object'
  const problem =
    missing && issue.received === 'undefined' ? `is missing${beside()}` : issue.message
  const key = typeof last === 'string' ? last : undefined
  if (key === undefined) return new Refusal(describePath(input, path), problem)
  const above = describePath(input, path.slice(0, -1))
  return new Refusal(above, `${key} ${problem}`)
}
