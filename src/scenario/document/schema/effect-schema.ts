/** An effect says why the result moves when the user changes one parameter. It affects no run. */
import {
  camel,
  checkId,
  hasKey,
  list,
  objectOf,
  oneOf,
  optional,
  parameterKey,
  parameterValue,
  required,
  sentence,
  variant,
  yesOrNo,
} from './base-schemas.ts'
import { fact } from './story-schema.ts'

const movement = oneOf(['rises', 'falls', 'differs', 'stays', 'follows', 'opposes'])

/** Something that is true or false of a run and its baseline. */
export const comparison = variant(
  [
    [hasKey('movement'), objectOf({ metric: camel, movement })],
    [hasKey('check'), objectOf({ check: checkId, fails: yesOrNo })],
    [hasKey('before'), objectOf({ before: fact })],
  ],
  fact,
)

export const effect = objectOf({
  switch: required(parameterKey, 'The key of the parameter that the user changes.'),
  to: optional(list(parameterValue, 24, 1), 'The new value must be one of these.'),
  direction: optional(oneOf(['up', 'down']), 'The new value must be higher, or lower.'),
  when: required(list(comparison, 8, 1), 'The comparisons that must all hold.'),
  text: required(sentence, 'Why the result moves.'),
})
