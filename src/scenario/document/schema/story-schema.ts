/** The teaching parts of a scenario document; see docs/scenario-format.md. None of them affects a run. */
import * as v from 'valibot'
import { nearest } from '../../../base/nearest.ts'
import { Field } from '../../../simulation/trace/fields.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { kindNumber } from '../../../simulation/trace/named-record.ts'
import type { RecordPredicate } from '../../../simulation/trace/predicate.ts'
import { LAYERS } from '../../../simulation/trace/record.ts'
import { RULE_PARTS } from '../../../simulation/trace/run-rules.ts'
import { LIMITS } from '../limits.ts'
import { quoteValue } from '../refusal.ts'
import {
  actionFields,
  anyNumber,
  camel,
  checkId,
  comparator,
  hasKey,
  identity,
  intervention,
  isType,
  kebab,
  LARGEST,
  label,
  list,
  milliseconds,
  named,
  number,
  objectOf,
  oneOf,
  optional,
  parameterKey,
  parameterValue,
  required,
  type Schema,
  sentence,
  table,
  text,
  variant,
  wholeNumber,
  withAmount,
  yesOrNo,
} from './base-schemas.ts'

/** Each line is a paragraph. */
export const prose = text(900)
export const noteText = text(LIMITS.noteCharacters)
export const condition = objectOf({
  switch: required(parameterKey, 'The parameter’s key.'),
  is: required(comparator, 'The comparison. Choices allow only `=` and `!=`.'),
  value: required(parameterValue, 'What the parameter is compared with.'),
})

function noKind(name: string): string {
  const [, field] = /^change:(.*)/.exec(name) ?? []
  const near =
    field === undefined
      ? nearest(name, Object.keys(Kind))
      : nearest(field, Object.keys(Field), 'change:')
  return `must be a kind of record, or change: and a field, not ${quoteValue(name)}${near}`
}
const recordKind: Schema<string> = v.pipe(
  v.string('must be text in quotes'),
  v.check(
    (name) => kindNumber(name) !== undefined,
    ({ input }) => noKind(input),
  ),
)
export const wordOrNumber = variant([[isType('number'), anyNumber]], text(60, 0))
const fieldCondition = variant(
  [
    [isType('number'), anyNumber],
    [isType('boolean'), v.boolean()],
  ],
  text(60, 0),
)
export const recordFields = (entity: Schema<string>) => ({
  kind: required(recordKind, 'A kind of record, or `change:` and the name of a field.'),
  entity: optional(entity, 'The record’s entity. `*` matches any text.'),
  where: optional(
    table(camel, fieldCondition, 8),
    'Values that the record’s fields must have. `*` matches any text.',
  ),
})
export const ordinal: Schema<number> = v.pipe(
  wholeNumber(-1_000_000, 1_000_000),
  v.check((n) => n !== 0, 'must not be 0: counting begins at 1, or at -1 from the end'),
)
export const predicateOf = (entity: Schema<string>): Schema<RecordPredicate> =>
  objectOf({
    ...recordFields(entity),
    nth: optional(ordinal, 'Which match to take: 1, the default, is the first, and -1 the last.'),
    after: optional(
      objectOf(recordFields(entity)),
      'Only records after the first match of this `kind`, `entity` and `where` count.',
    ),
  })
export const predicate = predicateOf(identity)
export const phase = objectOf({
  name: required(text(40), 'The heading of its column in the report.'),
  begins: required(
    objectOf(recordFields(identity)),
    'The `kind`, `entity` and `where` of the record that begins it.',
  ),
})
export const test = variant(
  [
    [hasKey('from'), objectOf({ from: anyNumber, to: anyNumber })],
    [hasKey('metric'), objectOf({ is: comparator, metric: camel })],
  ],
  objectOf({ is: comparator, value: wordOrNumber, within: v.exactOptional(number(0, LARGEST)) }),
)
export const instant = variant([[hasKey('ms'), objectOf({ ms: milliseconds })]], predicate)

/** Something that is true or false of a finished run. */
export const fact = variant(
  [
    [hasKey('occurs'), objectOf({ occurs: predicate })],
    [hasKey('never'), objectOf({ never: predicate })],
    [hasKey('switch'), condition],
  ],
  objectOf({ metric: camel, is: comparator, value: wordOrNumber }),
)

/** A run that steps, questions and comparisons refer to. The user's parameters and faults do not affect it. */
export const namedRun = objectOf({
  id: required(kebab, 'The name by which steps and questions refer to it.'),
  title: required(label, 'The heading over its picture in a comparison.'),
  overrides: optional(
    table(parameterKey, parameterValue),
    'Parameters that differ from the defaults.',
  ),
  seed: optional(wholeNumber(0, Number.MAX_SAFE_INTEGER), 'Its seed.'),
  interventions: optional(list(intervention, LIMITS.actions), 'Its faults.'),
  horizonNs: optional(wholeNumber(0, LIMITS.horizonNs), 'Its horizon, as for the whole scenario.'),
})

/** What matters in a picture. Names and labels may contain `*`. */
export const subject = objectOf({
  machines: optional(list(label, 16, 1), 'The machines that keep their cards and lanes.'),
  lanes: optional(list(label, 16, 1), 'Those of them that keep their lanes.'),
  messages: optional(
    list(label, 24, 1),
    'The messages, marks and bars that the sequence diagram draws.',
  ),
  topic: optional(
    label,
    'Keeps only one command or transaction of the shell, such as `command 2`.',
  ),
  cards: optional(yesOrNo, '`false` hides the machines.'),
  network: optional(yesOrNo, '`false` hides the network.'),
  rules: optional(oneOf(RULE_PARTS), 'The part of the protocol’s rules that is open.'),
  axis: optional(
    oneOf(['events', 'time']),
    'Whether the sequence diagram spaces events evenly or to scale.',
  ),
})

export const levelName = named(
  /^(?:command|transaction|message|frame):.{1,380}$/,
  'command:, transaction:, message: or frame:, followed by a name',
)
const figureName = named(
  /^(?:plot:)?[a-z0-9]+(?:-[a-z0-9]+)*$/,
  'the name of a figure, or plot: and the id of a sweep',
)
export const namedWait = objectOf({
  lane: required(label, 'The lane of the machine that waits.'),
  from: required(predicate, 'The event at which the wait begins.'),
  to: required(predicate, 'The event that ends it.'),
})
export const composition = {
  from: optional(instant, 'The first event of the range that is drawn and played.'),
  historyFrom: optional(
    instant,
    'An earlier event at which the range begins. What precedes `from` is drawn at once.',
  ),
  figures: optional(
    list(figureName, 3, 1),
    'What to draw side by side: `sequence`, `topology`, `protocol-rules`, a system’s figure, or `plot:` and the id of a plot.',
  ),
  highlight: optional(
    list(label, LIMITS.highlights),
    'The labels to highlight, as they are drawn. `*` matches any text.',
  ),
  show: optional(subject, 'What the picture keeps.'),
  waits: optional(
    list(namedWait, 4),
    'The waits that the sequence diagram draws as bars in its range. Without this list, it shades every long pause.',
  ),
}
/** A second run, on the same scale. It takes the first one's figures and subject unless it has its own. */
export const secondRun = objectOf({
  run: optional(kebab, 'The id of a named run.'),
  at: required(instant, 'The last event that is drawn.'),
  ...composition,
  place: optional(oneOf(['below', 'right']), 'Where it is drawn.'),
})
export const picture = {
  ...composition,
  figure: optional(kebab, 'The same as `figures` with one name.'),
  inside: optional(
    levelName,
    'The command, transaction, message or frame that the picture looks inside, as a link’s `inside` names it.',
  ),
  compare: optional(secondRun, 'A second run, drawn on the same scale.'),
  invariants: optional(
    list(checkId, 4),
    'The checks that this picture teaches. By default, those of the lesson that it shows failing.',
  ),
}

/** Each page chooses for itself, because an answer or a takeaway may share its picture with a step. */
export const onPhone = optional(
  oneOf(['machines', 'figures'] as const),
  'The only part of the picture that an upright phone draws until Views is pressed.',
)

export const tie = objectOf({
  sentence: required(prose, 'The first words of a sentence of the text.'),
  at: required(instant, 'The event at which the sentence appears.'),
  highlight: optional(
    list(label, LIMITS.highlights),
    'The labels to highlight from then until the next tie.',
  ),
})
const voice = {
  ties: optional(
    list(tie, LIMITS.ties, 1),
    'The sentences that wait for their events, in the order of the text.',
  ),
  keywords: optional(
    table(label, label, 8),
    'Words of the text, each with the label of the thing whose colour it takes.',
  ),
}

/** Describes a run that the user has changed. The first whose facts all hold is shown. */
export const outcome = objectOf({
  when: required(list(fact, 8), 'The facts that must all hold of the run.'),
  title: required(label, 'The heading.'),
  text: required(prose, 'The explanation.'),
  witness: optional(
    predicate,
    'The event that makes the heading true, at which playback stops. Without it in the run, the outcome is not chosen.',
  ),
  onlySuggested: optional(yesOrNo, 'Whether it describes only the runs of suggestions.'),
  figures: composition.figures,
  highlight: composition.highlight,
  show: composition.show,
  lesson: optional(kebab, 'The id of a scenario that explains more.'),
})

const suggestionBase = {
  label: required(label, 'The text on the button.'),
  when: optional(list(condition, 8, 1), 'The button is offered only if these hold.'),
  notBefore: optional(
    kebab,
    'The id of a step whose terms its result uses, or whose question it answers. The short course offers it on no earlier step.',
  ),
}
/** A suggested change of parameters, or a fault. */
export const suggestion = variant(
  [
    [
      hasKey('set'),
      objectOf({
        ...suggestionBase,
        set: required(table(parameterKey, parameterValue), 'The parameters to change.'),
      }),
    ],
    // A scene starts the run again with these typed lines and faults.
    [
      hasKey('scene'),
      objectOf({
        ...suggestionBase,
        scene: required(
          list(intervention, LIMITS.interventions, 1),
          'Typed lines and faults, with which the run starts again from the defaults.',
        ),
        watch: optional(sentence, 'What to watch while the scene plays.'),
        outcome: optional(outcome, 'How the scene ends. It takes precedence over `outcomes`.'),
      }),
    ],
  ],
  withAmount(
    objectOf({
      ...suggestionBase,
      ...actionFields,
      at: optional(instant, 'When the fault is injected; by default at the instant on screen.'),
      restartMs: optional(milliseconds, 'The target reboots this much later.'),
      needs: optional(
        table(parameterKey, parameterValue),
        'Parameters that change along with it, such as one that adds its machine.',
      ),
    }),
  ),
)

export const tab = oneOf(['diagram', 'rules', 'states', 'timeline', 'wire'] as const)

export const stepSlider = objectOf({
  switch: required(parameterKey, 'A parameter that has a slider.'),
  metric: required(camel, 'The metric that is shown under it.'),
  min: optional(anyNumber, 'Where it begins; by default at the parameter’s `min`.'),
  max: optional(anyNumber, 'Where it ends; by default at the parameter’s `max`.'),
})

export const storyStep = objectOf({
  id: required(kebab, 'The step’s name in links.'),
  aliases: optional(list(kebab, 32), 'Ids of earlier steps and questions, which now lead here.'),
  run: optional(kebab, 'The id of the named run that it shows; by default the main run.'),
  at: required(instant, 'The instant up to which it plays.'),
  orAtStart: optional(
    yesOrNo,
    'Whether a run that lacks this instant shows the step at its start.',
  ),
  when: optional(list(condition, 8, 1), 'The step is shown only if these hold.'),
  assumes: optional(
    list(condition, 8, 1),
    'What the title and the caption assume of the parameters. If one of these does not hold, the run’s own events replace both.',
  ),
  title: required(label, 'The heading.'),
  text: required(prose, 'The caption. Each line is a paragraph.'),
  ...voice,
  note: optional(noteText, 'What a lecturer would add to the caption. It is shown under Notes.'),
  formerlyAt: optional(
    list(instant, 8),
    'Where the step or its answer used to rest. Links to its suggestions there keep their outcomes.',
  ),
  suggestions: optional(
    list(suggestion, 6),
    'Suggestions under the step’s caption, in place of the document’s.',
  ),
  slider: optional(
    stepSlider,
    'A slider under the caption, in place of suggestions that only set its parameter. Its value ends with the step, which must have no `ask`, `inside` or `compare`.',
  ),
  ...picture,
  onPhone,
  tab: optional(tab, 'The tab that opens with the step. By default, the user’s tab stays.'),
  try: optional(
    text(300),
    'A hint about the live page, such as what to press. It is appended to the caption, except in the lesson’s page of text.',
  ),
  look: optional(
    list(identity, 16),
    'Entities to highlight, by identifier instead of by label. `*` is the process of the matched record.',
  ),
  layer: optional(oneOf(LAYERS), 'The lowest layer in the list of events, from this step on.'),
  ask: optional(kebab, 'The id of the question that it asks.'),
})

/** What decides a question. Without any of these, its author marks the correct choice. */
export const decider = {
  metric: optional(camel, 'The metric that decides the answer.'),
  variable: optional(
    named(
      /^(?=.{1,200}$)[^./\s]+\.[^/\s]+\/.+$/,
      'a process and its variable, such as P1.node/clock',
    ),
    'The variable that decides the answer, such as `P1.node/clock`.',
  ),
  invariant: optional(kebab, 'The check that decides the answer, as `violated` or `holds`.'),
}

export const prediction = objectOf({
  id: required(kebab, 'The name by which a step asks it.'),
  question: required(sentence, 'The question.'),
  run: optional(
    kebab,
    'The named run that answers it, in place of `overrides` and `interventions`.',
  ),
  overrides: optional(table(parameterKey, parameterValue), 'The parameters of the answering run.'),
  interventions: optional(
    list(intervention, LIMITS.interventions),
    'The faults of the answering run.',
  ),
  untilMs: optional(milliseconds, 'When the answering run ends.'),
  ...decider,
  unit: optional(text(24, 0), 'The unit shown after the answer.'),
  choices: required(
    list(
      objectOf({
        text: text(120),
        test: v.exactOptional(test),
        correct: v.exactOptional(yesOrNo),
        feedback: v.exactOptional(sentence),
      }),
      6,
      2,
    ),
    'The answers, each a `text` with a `test`. If no run decides, one has `"correct": true` instead. A wrong one may have `feedback` for the student who chose it.',
  ),
  because: optional(prose, 'The explanation shown with the answer.'),
  reveal: optional(
    objectOf({ to: instant, ...picture, onPhone, ...voice }),
    '`to`, the instant up to which the answering run is played, any of a step’s picture fields, `onPhone`, and `ties` and `keywords` for `because`.',
  ),
})
