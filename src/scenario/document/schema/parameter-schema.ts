/** A document's parameters, and the terms and constraints over them. */
import * as v from 'valibot'
import {
  anyNumber,
  camel,
  choiceWord,
  comparator,
  has,
  hasKey,
  isType,
  kebab,
  label,
  list,
  objectOf,
  oneOf,
  optional,
  parameterKey,
  refused,
  required,
  type Schema,
  sentence,
  text,
  variant,
  yesOrNo,
} from './base-schemas.ts'
import { condition } from './story-schema.ts'

const parameterBase = {
  key: required(
    parameterKey,
    'The parameter’s name in links, in conditions and on the command line.',
  ),
  label: required(label, 'The name that the page shows.'),
  says: optional(sentence, 'One sentence on what the parameter changes.'),
  usedWhen: optional(
    list(condition, 8, 1),
    'The parameter has an effect only if these conditions hold. Otherwise a scenario’s heading omits it.',
  ),
  added: optional(
    list(camel, 8),
    'For a parameter added after a release: the new arguments and options bound to it. At its default it is left out of the fingerprint.',
  ),
}
export const choiceParameterSchema = objectOf({
  ...parameterBase,
  kind: required(v.literal('choice'), 'The parameter selects one of `values`.'),
  values: required(
    list(objectOf({ value: choiceWord, label }), 24, 2),
    'The choices, each written `{ "value": "on", "label": "enabled" }`.',
  ),
  default: required(choiceWord, 'One of the values.'),
  numbers: optional(
    objectOf({ min: anyNumber, max: anyNumber, length: optional(anyNumber, 'The most numbers.') }),
    'In a protocol, the value may instead list up to 24 whole numbers from `min` to `max`, as in `1,8,14`. With `length`, it lists at most that many, which keep their order and may repeat.',
  ),
  fix: optional(kebab, 'For the `pair` parameter: the value that selects the correct variant.'),
})
export const numberParameterSchema = objectOf({
  ...parameterBase,
  kind: required(v.literal('number'), 'The parameter is a number in a range.'),
  min: required(anyNumber, 'The smallest value.'),
  max: required(anyNumber, 'The largest value.'),
  step: optional(
    v.pipe(anyNumber, v.gtValue(0, 'must be more than 0')),
    'The slider’s increment.',
    1,
  ),
  default: required(anyNumber, 'A value within the range.'),
  unit: optional(text(24, 0), 'The unit shown after the number.', ''),
  typed: optional(
    yesOrNo,
    'The page has a text field instead of a slider, for a value that must be exact.',
  ),
})
export const field = (input: unknown, key: string): unknown =>
  has(input, key) ? (input as Record<string, unknown>)[key] : undefined
/** Reached only with a missing or unknown kind, which it reports. */
export const unknownParameter = v.looseObject({
  kind: oneOf(['choice', 'number']),
}) as Schema<unknown> as Schema<never>
export const parameterSchema = variant(
  [
    [(input) => field(input, 'kind') === 'choice', choiceParameterSchema],
    [(input) => field(input, 'kind') === 'number', numberParameterSchema],
  ],
  unknownParameter,
)

/** Recursive, so it cannot be inferred. */
export type Term =
  | number
  | { readonly switch: string }
  | { readonly sum: readonly Term[] }
  | { readonly product: readonly Term[] }
const terms: Schema<readonly Term[]> = list(
  v.lazy(() => term),
  8,
  1,
)
export const sum = objectOf({ sum: terms })
export const product = objectOf({ product: terms })
export const term: Schema<Term> = variant(
  [
    [isType('number'), anyNumber],
    [hasKey('sum'), sum],
    [hasKey('product'), product],
    [isType('string'), refused(() => 'must be a number')],
  ],
  objectOf({ switch: parameterKey }),
)
export const constraint = objectOf({
  left: required(term, 'The left operand.'),
  is: required(comparator, 'The comparison.'),
  right: required(term, 'The right operand.'),
  says: required(sentence, 'The message shown if the comparison fails.'),
})

const comparison = objectOf({ left: term, is: comparator, right: term })
export const premise = variant([[hasKey('left'), comparison]], condition)
