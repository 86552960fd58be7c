/** The rules of a scenario's protocol; see “Rules” in docs/writing-a-scenario.md. None of them affects a run. */
import type * as v from 'valibot'
import { RULE_PARTS } from '../../../simulation/trace/run-rules.ts'
import { TONES } from '../../../simulation/trace/tones.ts'
import { LIMITS } from '../limits.ts'
import {
  camel,
  hasKey,
  identity,
  intervention,
  kebab,
  label,
  list,
  objectOf,
  oneOf,
  optional,
  parameterKey,
  parameterValue,
  required,
  sentence,
  table,
  text,
  variant,
  wholeNumber,
  yesOrNo,
} from './base-schemas.ts'
import { composition, condition, instant, recordFields } from './story-schema.ts'

const conditions = list(condition, 8, 1)

const ruleWords = text(600)

const codeEvidence = objectOf({
  executes: required(
    list(sentence, 8, 1),
    'Pieces of a protocol’s code, which one handler executes in this order. Each must occur once, apart from comments and indentation. The rule is followed at the first.',
  ),
  inARow: optional(yesOrNo, 'The handler executes no other line between them.'),
})

const recordEvidence = objectOf({
  ...recordFields(identity),
  by: optional(
    camel,
    'The field that names who follows the rule, such as `receiver`. By default, it is the machine of the record’s entity.',
  ),
  unless: optional(
    variant([[hasKey('executes'), codeEvidence]], objectOf(recordFields(identity))),
    'A record does not count if it leads, at the same instant, to one with this `kind`, `entity` and `where`, or if its handler `executes` this code.',
  ),
})
export const evidence = variant(
  [
    [
      hasKey('decides'),
      objectOf({
        decides: required(
          label,
          'The act of a decision that the code states. `*` matches any text.',
        ),
      }),
    ],
    [
      hasKey('message'),
      objectOf({
        message: required(label, 'The label of a message that is sent, as it is drawn.'),
      }),
    ],
    [hasKey('executes'), codeEvidence],
  ],
  recordEvidence,
)

export const ruleChange = objectOf({
  when: required(conditions, 'The change applies if these hold.'),
  strike: optional(ruleWords, 'Words that occur once in the rule’s text; by default all of it.'),
  write: optional(ruleWords, 'The words that take their place.'),
  correct: optional(
    yesOrNo,
    'It is another correct form of the protocol, so the words are replaced without a mark. A rule that is left without words is not listed.',
  ),
})

const runFields = {
  overrides: optional(
    table(parameterKey, parameterValue),
    'Parameters that differ from the defaults.',
  ),
  seed: optional(wholeNumber(0, Number.MAX_SAFE_INTEGER), 'The run’s seed.'),
  interventions: optional(list(intervention, LIMITS.interventions), 'Its faults and operations.'),
}
export const ruleRun = objectOf(runFields)

export const ruleEnding = objectOf({
  title: required(label, 'The heading, which states the result.'),
  text: required(ruleWords, 'How it came about, in at most two sentences.'),
  at: required(instant, 'The event at which the picture rests.'),
  formerlyAt: optional(
    instant,
    'An earlier event at which it used to rest. Links to that instant still show the result.',
  ),
  ...composition,
})

export const ruleNeed = objectOf({
  ...runFields,
  without: required(
    table(parameterKey, parameterValue),
    'The further parameters that take the rule away.',
  ),
  scene: optional(
    sentence,
    'One sentence that sets the scene, from which a class can predict the result. By default, the faults are listed.',
  ),
  figure: optional(
    kebab,
    'A system’s figure that shows the harm, in place of the machines. By default, it is that of the step which shows the rules. An ending’s own `figures` take precedence.',
  ),
  harm: required(ruleEnding, 'How the run ends without the rule.'),
  otherwise: required(ruleEnding, 'How the same run ends with it.'),
})

export const rule = objectOf({
  id: required(kebab, 'Its name, which stays when the numbers change.'),
  text: required(
    ruleWords,
    'Whole sentences. A message’s name stands between `**`, `{switch:…}` gives a parameter’s value, and `{rule:…}` the number of the rule with that id.',
  ),
  part: optional(
    oneOf(RULE_PARTS),
    'Where it is listed: in the normal case, which is the default, after a failure, or under “In this simulation”.',
  ),
  when: optional(conditions, 'The protocol has the rule only if these hold.'),
  evidence: required(
    list(evidence, 8, 1),
    'What shows that a machine follows it. Every match counts.',
  ),
  sends: optional(
    list(label, 8, 1),
    'The labels of the messages that it sends, as they are drawn.',
  ),
  quiet: optional(yesOrNo, 'It is routine, like a heartbeat: it moves a tag, but lights nothing.'),
  standing: optional(
    yesOrNo,
    'Part of it applies even in a run without its evidence, like “save before you send”, so it is never in italics.',
  ),
  changes: optional(list(ruleChange, 8, 1), 'How parameters change its words.'),
  example: optional(
    ruleRun,
    'A run that follows it, for **Show it happen**; by default that of the step which shows the rules.',
  ),
  need: optional(ruleNeed, 'The run that goes wrong without it, for **Why is it needed?**'),
  formerNeeds: optional(
    list(ruleNeed, 4, 1),
    'Needs that are no longer offered. Links to their runs keep their words and pictures.',
  ),
})

export const role = objectOf({
  name: required(label, 'The heading, such as `The coordinator`.'),
  machines: required(list(label, 16, 1), 'The machines that have the role. `*` matches any text.'),
  when: optional(conditions, 'The protocol has the role only if these hold.'),
  rules: required(list(rule, LIMITS.rules, 1), 'Its rules, in order.'),
})

export const ruleDetail = objectOf({
  text: required(ruleWords, 'Whole sentences, with the same marks as a rule’s.'),
  when: optional(conditions, 'It is listed only if these hold.'),
})

export const protocolRules = objectOf({
  roles: required(list(role, 8, 1), 'The roles, in order.'),
  details: optional(
    list(ruleDetail, LIMITS.rules, 1),
    'What the rules leave out, such as counts of retries. It stands under “In this simulation”, without a number.',
  ),
  tones: optional(
    table(label, oneOf(TONES), 24),
    'For each name between `**`, the tone in which the picture draws that message.',
  ),
  except: optional(conditions, 'If any of these holds, the page says that no rules are written.'),
})

export type ProtocolRules = v.InferOutput<typeof protocolRules>
export type Rule = v.InferOutput<typeof rule>
export type DeclaredEvidence = v.InferOutput<typeof evidence>
export type CodeEvidence = v.InferOutput<typeof codeEvidence>
export type RuleChange = v.InferOutput<typeof ruleChange>
export type RuleNeed = v.InferOutput<typeof ruleNeed>
export type RuleRun = v.InferOutput<typeof ruleRun>
export type RuleEnding = v.InferOutput<typeof ruleEnding>
