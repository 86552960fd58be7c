/**
 * A lesson or challenge that a teacher has made in the page: what differs from its scenario. Links store it, so
 * fields are only added. Texts may be empty, because it is stored while it is being typed.
 */
import * as v from 'valibot'
import { RULE_PARTS } from '../../../simulation/trace/run-rules.ts'
import { TYPED_LINES_MAX } from '../../../simulation/trace/terminal.ts'
import { LIMITS } from '../limits.ts'
import {
  ACTIONS,
  camel,
  checkId,
  comparator,
  intervention,
  kebab,
  list,
  objectOf,
  oneOf,
  parameterKey,
  parameterValue,
  table,
  text,
  wholeNumber,
  yesOrNo,
} from './base-schemas.ts'
import { decider, levelName, tab } from './story-schema.ts'

export const TEXT_LIMITS = {
  title: LIMITS.titleCharacters,
  value: 60,
  choice: 120,
  sentence: 300,
  prose: 900,
  /** Labels are typed up to the length of a sentence, but a rule's id is longer than its number. */
  storedLabels: 1500,
  note: LIMITS.noteCharacters,
} as const
export const CHOICES_MAX = 6

const title = text(TEXT_LIMITS.title, 0)
const sentence = text(TEXT_LIMITS.sentence, 0)
const prose = text(TEXT_LIMITS.prose, 0)
const highlight = v.exactOptional(text(TEXT_LIMITS.storedLabels, 0))
/** Compares a metric with a number or word, as it was typed. */
const test = { is: comparator, value: text(TEXT_LIMITS.value, 0) }

const question = objectOf({
  text: sentence,
  ...decider,
  /** The index of the correct choice of a question that no run decides. */
  correct: v.exactOptional(wholeNumber(0, CHOICES_MAX - 1)),
  /** When the variable or invariant is read, ns; absent: at the end of the run. */
  until: v.exactOptional(wholeNumber(0, Number.MAX_SAFE_INTEGER)),
  choices: list(
    objectOf({ text: text(TEXT_LIMITS.choice, 0), ...test, feedback: v.exactOptional(sentence) }),
    CHOICES_MAX,
    2,
  ),
  because: prose,
})

const tie = objectOf({
  /** The index of a sentence of the caption. */
  sentence: wholeNumber(0, TEXT_LIMITS.prose),
  /** ns */
  time: wholeNumber(0, Number.MAX_SAFE_INTEGER),
  highlight,
})

/** The last event at or before one of a step's instants. The instant follows it when the run is corrected. */
const event = objectOf({
  /** The instant, and how long after the event it comes, ns. */
  time: wholeNumber(0, Number.MAX_SAFE_INTEGER),
  delay: wholeNumber(0, Number.MAX_SAFE_INTEGER),
  /** The sentence that describes the event. */
  sentence,
  /** The sender of its message, which a sentence such as “YES reaches C.” leaves out. */
  sender: v.exactOptional(sentence),
  /** How many earlier events have the same sentence, and the same sender if that is given. */
  repeats: wholeNumber(0, Number.MAX_SAFE_INTEGER),
  /** A checksum of what had happened by the instant when it was chosen or checked. */
  history: v.exactOptional(text(6)),
})

const step = objectOf({
  /** Names it while others are added, moved and removed. Its index does so if it has none. */
  id: v.exactOptional(wholeNumber(0, Number.MAX_SAFE_INTEGER)),
  /** ns */
  time: wholeNumber(0, Number.MAX_SAFE_INTEGER),
  title,
  text: prose,
  note: v.exactOptional(text(TEXT_LIMITS.note, 0)),
  /** Labels in the picture, separated by commas. */
  highlight,
  /** Steps of earlier releases have none. */
  tab: v.exactOptional(tab),
  figure: v.exactOptional(kebab),
  /** A second figure. */
  beside: v.exactOptional(kebab),
  /** Where the range begins, ns. */
  from: v.exactOptional(wholeNumber(0, Number.MAX_SAFE_INTEGER)),
  /** Names and labels, separated by commas. */
  machines: v.exactOptional(sentence),
  messages: v.exactOptional(sentence),
  inside: v.exactOptional(levelName),
  /** Keeps one command or transaction, in a chart other than its Timeline. */
  topic: v.exactOptional(text(TEXT_LIMITS.title)),
  /** The part of the rules that is open. */
  rulePart: v.exactOptional(oneOf(RULE_PARTS)),
  hidesCards: v.exactOptional(yesOrNo),
  hidesNetwork: v.exactOptional(yesOrNo),
  isToScale: v.exactOptional(yesOrNo),
  /** Indexes into `runs`. */
  run: v.exactOptional(wholeNumber(0, LIMITS.storySteps)),
  compare: v.exactOptional(wholeNumber(0, LIMITS.storySteps)),
  question: v.exactOptional(question),
  ties: v.exactOptional(list(tie, LIMITS.ties)),
  /** For its own instant, the start of its range, its answer and its ties. */
  events: v.exactOptional(list(event, LIMITS.ties + 3)),
  /** A correction of its run has removed its event or changed what precedes it, or has done so for an earlier step. */
  needsCheck: v.exactOptional(v.literal(true, 'must be true')),
})

const interventions = list(intervention, LIMITS.actions + TYPED_LINES_MAX)

const challenge = objectOf({
  /** Its name in its author's browser. The students' copy has none. */
  id: v.exactOptional(kebab),
  /** For credit, students get neither “Show me” nor the explanation, and cannot edit it. */
  purpose: v.exactOptional(oneOf(['credit', 'practice'] as const)),
  /** All faults and commands of the run on which its author finished it. The students' copy has none. */
  trial: v.exactOptional(interventions),
  goal: sentence,
  hint: sentence,
  /** Challenges of earlier releases have this in place of a purpose. */
  showMe: v.exactOptional(yesOrNo),
  faults: wholeNumber(0, LIMITS.interventions),
  actions: list(oneOf(ACTIONS), ACTIONS.length),
  /** The check to violate; if absent, `metric` must pass the test. */
  violates: v.exactOptional(checkId),
  orAssumptionFails: v.exactOptional(yesOrNo),
  metric: camel,
  ...test,
  fixesSeed: v.exactOptional(yesOrNo),
  explanation: v.exactOptional(prose),
})

const run = {
  switches: table(parameterKey, parameterValue),
  seed: wholeNumber(0, Number.MAX_SAFE_INTEGER),
  interventions,
  horizonNs: v.exactOptional(wholeNumber(0, LIMITS.horizonNs)),
}

export const annotation = objectOf({
  /** Names it in every version of a lecture. The checksum of its link does so if it has none. */
  id: v.exactOptional(text(6)),
  title,
  steps: list(step, LIMITS.storySteps),
  takeaway: prose,
  /** With it this is a challenge, and the steps are not shown. */
  challenge: v.exactOptional(challenge),
  /** The run that it describes. A draft has none: it describes the run on screen. */
  run: v.exactOptional(objectOf(run)),
  /** The runs of a lesson that has several. */
  runs: v.exactOptional(list(objectOf({ title, ...run }), LIMITS.storySteps)),
  /** The index of the step whose picture the takeaway repeats. */
  takeawayStep: v.exactOptional(wholeNumber(0, LIMITS.storySteps)),
  /** Where the setup ends in the scenario that its steps were made of, ns. Their words number the transactions from there. */
  setupEndNs: v.exactOptional(wholeNumber(0, Number.MAX_SAFE_INTEGER)),
})

export type Annotation = v.InferOutput<typeof annotation>
export type AnnotatedStep = v.InferOutput<typeof step>
export type AnnotatedRun = NonNullable<Annotation['run']>
export type StepEvent = v.InferOutput<typeof event>
export type AnnotatedTie = v.InferOutput<typeof tie>
export type AnnotatedQuestion = v.InferOutput<typeof question>
export type AnnotatedChallenge = v.InferOutput<typeof challenge>
