/** A challenge: a goal for a run, and the faults that may be used to reach it. See docs/scenario-format.md. */
import * as v from 'valibot'
import { LIMITS } from '../limits.ts'
import {
  ACTIONS,
  camel,
  checkId,
  comparator,
  hasKey,
  hostName,
  intervention,
  kebab,
  list,
  objectOf,
  oneOf,
  optional,
  parameterKey,
  parameterValue,
  required,
  sentence,
  table,
  variant,
  wholeNumber,
  yesOrNo,
} from './base-schemas.ts'
import { predicate, prose, wordOrNumber } from './story-schema.ts'

const says = v.exactOptional(sentence)
/** A fact, with the sentence that the verdict ticks or crosses. */
export const goalFact = variant(
  [
    [hasKey('occurs'), objectOf({ occurs: predicate, says })],
    [hasKey('never'), objectOf({ never: predicate, says })],
    [
      hasKey('switch'),
      objectOf({ switch: parameterKey, is: comparator, value: parameterValue, says }),
    ],
  ],
  objectOf({ metric: camel, is: comparator, value: wordOrNumber, says }),
)

export const challenge = objectOf({
  id: required(kebab, 'Its name in links and for `--challenge`.'),
  goal: required(sentence, 'The task, as the student reads it.'),
  hint: optional(sentence, 'A hint for the student.'),
  showMe: optional(yesOrNo, '`false` hides “Show me”, for assessed work.'),
  set: optional(
    table(parameterKey, parameterValue),
    'The parameters of every attempt. The others must keep their defaults.',
  ),
  seed: optional(
    wholeNumber(0, Number.MAX_SAFE_INTEGER),
    'The seed of every attempt. Without it, any seed is allowed.',
  ),
  budget: required(
    objectOf({
      faults: wholeNumber(0, LIMITS.interventions),
      actions: list(oneOf(ACTIONS), ACTIONS.length),
      /** The machines that may be affected; by default all. */
      at: v.exactOptional(list(hostName, 64, 1)),
    }),
    '`faults` is the most that may be injected, `actions` lists the kinds allowed, and the optional `at` the machines that may fail.',
  ),
  metWhen: optional(
    list(goalFact, 8, 1),
    'Facts that must all hold of the finished run. Each may have `says`, a sentence that the verdict ticks or crosses.',
  ),
  violates: optional(list(checkId, 4, 1), 'Checks that the run must all violate.'),
  violationSays: optional(sentence, 'The verdict’s sentence for `violates`.'),
  orAssumptionFails: optional(
    yesOrNo,
    'With `true`, a check in `violates` also counts if its assumption failed.',
  ),
  explanation: optional(
    prose,
    'It is shown once the challenge is solved, so it must be true of every solution.',
  ),
  outcome: optional(
    sentence,
    'The title of an outcome that may describe an attempt, although it has `onlySuggested`.',
  ),
  solution: optional(
    list(intervention, LIMITS.interventions, 1),
    'Faults that “Show me” tries before it searches, written as in a named run.',
  ),
})

export type Challenge = v.InferOutput<typeof challenge>

export const challenges = list(challenge, 8)
