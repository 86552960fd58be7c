/** The rules of a run's protocol, worded for its parameters. They travel in its setup, and are no part of the run. */
import type { RecordPredicate } from './predicate.ts'
import type { Tone } from './tones.ts'

/** The name of the figure that shows them. A firewall's is called `rules`. */
export const RULES_FIGURE = 'protocol-rules'

/** A list has the normal case, then what follows a failure, and last the limits of the model. */
export const RULE_PARTS = ['normal', 'failure', 'simulation'] as const
export type RulePart = (typeof RULE_PARTS)[number]

export type RecordPattern = Omit<RecordPredicate, 'nth' | 'after'>

export interface RecordEvidence extends RecordPattern {
  /** The field that names the machine or its process, if the record's entity belongs to another. */
  readonly by?: string
  /** A record does not count if it has such an effect at the same instant. */
  readonly unless?: RecordPattern
}

/** What shows that a rule was followed: a record, the act of a stated decision, or the label of a message that is sent. */
export type Evidence = RecordEvidence | { readonly decides: string } | { readonly message: string }

/** One handler of a Python protocol executes these lines in this order. */
export interface LineEvidence {
  readonly lines: readonly number[]
  /** It executes no other line between them. */
  readonly inARow: boolean
}

export interface RunRecordEvidence extends Omit<RecordEvidence, 'unless'> {
  readonly unless?: RecordPattern | LineEvidence
}

/** In a run, pieces of code have been replaced by their lines. */
export type RunEvidence = Evidence | RunRecordEvidence | LineEvidence

export interface RulePiece {
  readonly text: string
  /** Present for a message's name. */
  readonly tone?: Tone
  /** The run's faulty variant lacks these words. */
  readonly isStruck?: true
  /** It has these in their place. */
  readonly isAdded?: true
}

export interface RunRule {
  readonly id: string
  /** From 1, through all roles of one part, and then through those of the next. */
  readonly number: number
  readonly part: RulePart
  readonly pieces: readonly RulePiece[]
  /** Some piece is struck out. */
  readonly isChanged: boolean
  /** It moves a tag, but lights nothing. */
  readonly isQuiet: boolean
  /** Part of it applies even in a run without its evidence. */
  readonly isStanding: boolean
  /** It has “Why is it needed?”. */
  readonly isNeeded: boolean
  readonly evidence: readonly RunEvidence[]
  readonly sends: readonly string[]
}

export interface RunRole {
  readonly name: string
  /** Patterns for the names of its machines. */
  readonly machines: readonly string[]
  readonly rules: readonly RunRule[]
}

export interface RunRules {
  readonly roles: readonly RunRole[]
  /** The sentences without a number under “In this simulation”. */
  readonly details?: readonly (readonly RulePiece[])[]
  /** If nobody has written rules for these parameters, the sentence that says so. There are then no roles. */
  readonly note?: string
}

/** In the order of their numbers. */
export const rulesIn = (rules: RunRules | undefined): RunRule[] =>
  rules?.roles.flatMap((role) => role.rules).sort((a, b) => a.number - b.number) ?? []

/** A step highlights the rule by this name. */
export const ruleHighlight = ({ id }: Pick<RunRule, 'id'>): string => `rule:${id}`

export const ruleLabel = ({ number }: Pick<RunRule, 'number'>): string => `Rule ${number}`

/** The rule as the run's machines follow it, without the words that are struck out. */
export const ruleText = ({ pieces }: Pick<RunRule, 'pieces'>): string =>
  pieces
    .flatMap(({ text, isStruck }) => (isStruck ? [] : text))
    .join('')
    .replace(/ +(?=[ .,])/g, '')
    .trim()

export const PART_TITLES: Readonly<Record<RulePart, string>> = {
  normal: 'The normal case',
  failure: 'After a failure',
  simulation: 'In this simulation',
}

/** A list that does not set its failures apart has more than the normal case in its first part. */
export function partTitle(
  { roles }: { readonly roles: readonly { readonly rules: readonly Pick<RunRule, 'part'>[] }[] },
  part: RulePart,
): string {
  const isDivided = roles.some(({ rules }) => rules.some((rule) => rule.part === 'failure'))
  return part === 'normal' && !isDivided ? 'The protocol' : PART_TITLES[part]
}
