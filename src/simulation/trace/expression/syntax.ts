/** The syntax tree of the expressions in scripts, assertions and metrics; see docs/script.md. */

/** True is 1 and false is 0. */
export type Value = number | string | readonly Value[]

export const COMPARISONS = ['==', '!=', '<', '<=', '>', '>=', 'in'] as const
export type Operator = (typeof COMPARISONS)[number] | '+' | '-' | '*' | '/' | '%' | 'and' | 'or'

/** The fewest and the most arguments of each function. */
export const FUNCTIONS = {
  min: [1, 16],
  max: [1, 16],
  sum: [1, 1],
  len: [1, 1],
  count: [1, 1],
  all: [1, 1],
  any: [1, 1],
  abs: [1, 1],
  floor: [1, 1],
  range: [1, 1],
  live: [1, 1],
} as const
export type FunctionName = keyof typeof FUNCTIONS

/** `for name in source if filter`. */
export interface Clause {
  readonly name: string
  readonly source: Expression
  readonly filter: Expression | null
}

/** `at` is an offset in the source text. */
export type Expression = { readonly at: number } & (
  | { readonly type: 'literal'; readonly value: number | string }
  | { readonly type: 'name'; readonly name: string }
  | { readonly type: 'member'; readonly of: Expression; readonly name: string }
  | { readonly type: 'index'; readonly of: Expression; readonly index: Expression }
  | { readonly type: 'not' | 'negate'; readonly of: Expression }
  | {
      readonly type: 'binary'
      readonly operator: Operator
      readonly left: Expression
      readonly right: Expression
    }
  | {
      readonly type: 'choice'
      readonly condition: Expression
      readonly yes: Expression
      readonly no: Expression
    }
  | { readonly type: 'call'; readonly name: FunctionName; readonly items: readonly Expression[] }
  | { readonly type: 'list'; readonly items: readonly Expression[] }
  | { readonly type: 'comprehension'; readonly of: Expression; readonly clauses: readonly Clause[] }
)

/** `name = value`, or `name[index] = value`. */
export interface Assignment {
  readonly at: number
  readonly name: string
  readonly index: Expression | null
  readonly value: Expression
}

export class ExpressionError extends Error {
  readonly at: number
  constructor(problem: string, at: number) {
    super(`${problem} (character ${at + 1})`)
    this.at = at
  }
}

/** Text as it is, and lists as JSON. */
export function formatValue(value: Value): string {
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}

const isValue = (data: unknown): data is Value =>
  Array.isArray(data) ? data.every(isValue) : typeof data === 'number' || typeof data === 'string'

/** Reverses `formatValue`, except for text that reads as a number or a list. */
export function readValue(text: string): Value {
  if (!/^[-\d[]/.test(text)) return text
  try {
    const data: unknown = JSON.parse(text)
    return isValue(data) ? data : text
  } catch {
    return text
  }
}
