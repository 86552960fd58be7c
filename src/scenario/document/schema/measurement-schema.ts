/** What a document measures and tests: metrics, reference values, plots, crash points and tolerated faults. */
import * as v from 'valibot'
import { AGGREGATES } from '../../../simulation/trace/script.ts'
import { LIMITS } from '../limits.ts'
import {
  ACTIONS,
  anyNumber,
  bound,
  camel,
  hostName,
  identity,
  kebab,
  label,
  list,
  milliseconds,
  number,
  objectOf,
  oneOf,
  optional,
  parameterKey,
  parameterValue,
  required,
  sentence,
  table,
  text,
  wholeNumber,
  yesOrNo,
} from './base-schemas.ts'
import { expression } from './expression-schema.ts'
import { condition } from './story-schema.ts'

export const tolerance = objectOf({
  fault: required(kebab, 'The fault’s action, such as `crash`.'),
  highestRatePercent: optional(number(0, 100), 'The highest percentage of frames that it affects.'),
  longestMs: optional(milliseconds, 'Its longest duration.'),
  most: optional(wholeNumber(1, LIMITS.interventions), 'How often it may occur in one run.'),
  at: optional(
    list(hostName, 64, 1),
    'The machines that it may affect or isolate; all by default.',
  ),
  without: optional(
    list(kebab, 16, 1),
    'Faults listed earlier that may not occur in the same run.',
  ),
})
export const metric = objectOf({
  name: required(camel, 'A built-in metric, or the name of one that this entry defines.'),
  kind: optional(
    oneOf(['run', 'pair', 'sweep']),
    'Whether it is measured in one run, is a ratio of two, or is computed from many.',
    'run',
  ),
  pair: optional(
    objectOf({ metric: camel, against: table(parameterKey, parameterValue) }),
    '`{ "metric", "against" }`: that metric in this run, divided by its value with the parameters `against`.',
  ),
  label: required(label, 'The name that the page shows.'),
  unit: optional(text(24, 0), 'The unit shown after the number.'),
  words: optional(table(kebab, label), 'What tables and cards show for values that are names.'),
  value: optional(expression, 'An expression over the variables of scripts.'),
  when: optional(expression, '`value` is sampled only while this expression is true.'),
  aggregate: optional(
    oneOf(AGGREGATES),
    'The sample to report; by default `first` with `when`, and otherwise `last`.',
  ),
  finds: optional(
    objectOf({
      switch: parameterKey,
      metric: camel,
      above: anyNumber,
      overrides: v.exactOptional(table(parameterKey, parameterValue)),
    }),
    '`{ "switch", "metric", "above", "overrides" }`: the smallest value of the parameter at which the metric exceeds `above`.',
  ),
  cuts: optional(
    oneOf(['instants', 'states', 'broken-states', 'broken-runs']),
    'What to count over all crash points.',
  ),
})
export const figure = objectOf({
  metric: required(camel, 'The metric that it is compared with.'),
  value: required(anyNumber, 'The reference value.'),
  to: optional(anyNumber, 'The upper end of a range that starts at `value`.'),
  unit: required(text(24, 0), 'The unit of the value.'),
  source: required(text(200), 'Where the value comes from.'),
  tag: required(
    text(12),
    'A code for how the value was obtained, such as `F` for read in the source or `M` for recalled.',
  ),
  category: optional(
    oneOf(['prediction', 'calibration', 'analytic', 'illustration', 'test']),
    'What agreement with it shows. By default it is inferred.',
  ),
  calibrated: optional(yesOrNo, 'Whether the model was fitted to it.'),
  when: optional(table(parameterKey, parameterValue), 'The parameters of the run to compare.'),
  tolerancePercent: optional(number(0, 1000), 'The allowed error.'),
  headline: optional(yesOrNo, 'Whether the gallery’s card shows it.'),
  note: optional(sentence, 'A remark shown beside it.'),
})
export const sweepAxis = objectOf({
  switch: required(parameterKey, 'The parameter’s key.'),
  values: required(list(parameterValue, LIMITS.sweepValues, 2), 'The values to try.'),
  names: optional(list(label, LIMITS.sweepValues), 'A short name for each value.'),
})
export const sweep = objectOf({
  id: required(kebab, 'The plot’s name, as in `sim sweep --plot`.'),
  title: required(label, 'The heading.'),
  x: required(sweepAxis, 'The parameter on the x axis.'),
  lines: optional(
    list(sweepAxis, 2),
    'Further parameters. Each combination of their values is a line.',
  ),
  metrics: required(list(camel, 4, 1), 'The metrics, each in its own chart.'),
  seeds: required(
    wholeNumber(1, LIMITS.seeds),
    'Each point is the mean over this many seeds, from 1.',
  ),
  set: optional(table(parameterKey, parameterValue), 'The parameters of all its runs.'),
  bounds: optional(
    list(
      objectOf({
        name: label,
        metric: v.exactOptional(camel),
        set: v.exactOptional(table(parameterKey, parameterValue)),
      }),
      4,
    ),
    'Theoretical bounds, each `{ "name", "metric", "set" }`. The metric follows the x axis unless `set` fixes that parameter. Without a metric, the bound is y = x.',
  ),
  note: optional(sentence, 'What to compare the plot with.'),
})

export const crashPoints = objectOf({
  target: required(
    bound(identity),
    'A machine or a part of one. It is tried wherever the machine changes state.',
  ),
  action: required(bound(oneOf(ACTIONS)), 'An action that takes no amount, such as `crash`.'),
  restartMs: optional(
    bound(milliseconds),
    'The time until the machine reboots. By default it stays down.',
  ),
  fromMs: optional(bound(milliseconds), 'Earlier instants are not tried.'),
  untilMs: optional(bound(milliseconds), 'Later instants are not tried.'),
  outcome: required(camel, 'The metric that tells the states after recovery apart.'),
  states: optional(
    table(kebab, label),
    'Labels for the values of that metric. Files may have them, but they are not shown.',
  ),
  set: optional(table(parameterKey, parameterValue), 'The parameters of all these runs.'),
  over: optional(
    objectOf({ switch: parameterKey, when: v.exactOptional(list(condition, 8)) }),
    '`{ "switch", "when" }`: tries every crash point with each value of this parameter.',
  ),
})
