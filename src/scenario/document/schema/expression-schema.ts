/** Fields that hold expressions. Their syntax is checked here, and their names in bind-expressions.ts. */
import * as v from 'valibot'
import { parseAssignments, parseExpression } from '../../../simulation/trace/expression/parse.ts'
import { ExpressionError } from '../../../simulation/trace/expression/syntax.ts'
import { valuePlaceholders } from '../../../simulation/trace/placeholder.ts'
import {
  hasKey,
  kebab,
  label,
  milliseconds,
  objectOf,
  optional,
  required,
  type Schema,
  sentence,
  text,
  variant,
} from './base-schemas.ts'

const SOURCE_MAX = 500

export function syntaxProblem(parse: (source: string) => unknown, source: string): string | null {
  try {
    parse(source)
    return null
  } catch (error) {
    if (error instanceof ExpressionError) return error.message
    throw error
  }
}

function parsed(parse: (source: string) => unknown, max = SOURCE_MAX): Schema<string> {
  return v.pipe(
    text(max),
    v.check(
      (source) => source.length > max || syntaxProblem(parse, source) === null,
      ({ input }) => `has a syntax error: ${syntaxProblem(parse, input)}`,
    ),
  )
}

export const expression = parsed(parseExpression)
export const assignments = parsed(parseAssignments)
export const messageFields = parsed((source) => parseAssignments(source, true))
/** Text with `{value:…}` placeholders. */
export const line = parsed((source) => valuePlaceholders(source).map(parseExpression), 120)

const described = {
  id: required(kebab, 'The name of the check.'),
  label: optional(label, 'The name that the page shows; by default the id.'),
  says: optional(sentence, 'The invariant in one sentence; by default the expression.'),
}
export const assertion = variant(
  [
    [
      hasKey('eventually'),
      objectOf({
        ...described,
        eventually: required(expression, 'An expression that must be true when the run ends.'),
        withinMs: optional(
          milliseconds,
          'The time needed to recover. If the time limit comes sooner after the last fault, the result is `run-too-short` instead of a violation.',
        ),
      }),
    ],
  ],
  objectOf({
    ...described,
    always: required(expression, 'An expression that must be true after every step of a script.'),
  }),
)
