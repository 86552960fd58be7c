/**
 * A lesson's practice, as its author writes it and as the page gets it; see “Practice” in docs/writing-a-scenario.md.
 * The author chooses the situations. Their instants, answers and reasons come from the runs.
 */
import type { RecordPredicate } from '../../../simulation/trace/predicate.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import type { Evidence } from '../../../simulation/trace/run-rules.ts'
import type { Fact, Prediction, ScenarioDocument, StoryStep } from '../document.ts'
import type { CaseCondition } from '../schema/case-schema.ts'
import type { RuleRun } from '../schema/rule-schema.ts'

/** `from` is where the history begins. All of it is drawn at once, because the title speaks of the present. */
export type PracticePicture = Pick<StoryStep, 'from' | 'figures' | 'highlight' | 'show' | 'waits'>

/** A situation may replace what its question says here. Texts may contain a case's placeholders, such as `{machine}`. */
export interface Presentation {
  /** The caption. It states what the picture cannot show, such as the variant of the protocol. */
  readonly given: string
  readonly picture?: PracticePicture
  /** What differs in the picture of the answer. `to` is where that rests, if the computed place is too early or too late. */
  readonly reveal?: PracticePicture & { readonly to?: StoryStep['at'] }
}

export interface Citation {
  /** The id of the rule that decides, which is quoted under the answer, or null for none. A situation's replaces its choice's. */
  readonly rule?: string | null
}

interface Situation extends RuleRun, Partial<Presentation>, Citation {
  /** It is unique in the lesson. */
  readonly id: string
  /** Takes the place of the choice's `because`, and of a written case that speaks of other runs too. */
  readonly because?: string
}

export interface Choice<Test> extends Citation {
  readonly text: string
  /** It is the answer if all of these hold. */
  readonly when: readonly Test[]
  /** Follows the run's own reason, where that is missing or does not say enough. */
  readonly because?: string
}

export interface ActionSituation extends Situation {
  readonly machine: string
  /** The event that the machine is about to handle: the arrival of a drawn message, or a record such as a timer's. */
  readonly at: { readonly receives: string; readonly nth?: number } | RecordPredicate
  /** Takes the place of the machine's own reasons, where those answer another question. */
  readonly reason?: string
}

/** Something that the machine does in response to the event, or with `not` fails to do. */
export type Action = Evidence | { readonly follows: string } | { readonly not: Action }

/** “What does it do?” */
export interface ActionQuestion extends Presentation {
  readonly kind: 'action'
  /** The event, such as `{message} is about to reach {machine}`. */
  readonly title: string
  readonly question: string
  /** How long the machine takes to respond. A Python handler takes no time. */
  readonly withinMs?: number
  readonly choices: readonly Choice<Action>[]
  readonly situations: readonly ActionSituation[]
}

export interface EndingSituation extends Situation {
  /** One of the faults that the “What if?” map tries in the situation's run. */
  readonly fault: Intervention
}

/** “How does it end?” */
export interface EndingQuestion extends Presentation {
  readonly kind: 'ending'
  readonly question: string
  readonly choices: readonly Choice<CaseCondition>[]
  readonly situations: readonly EndingSituation[]
}

export interface StateSituation extends Situation {
  /** Takes the place of the question's, so that a round's review can tell its situations apart. */
  readonly title?: string
  readonly atMs: number
  readonly because: string
  /** The name of the continuation that the answer plays. */
  readonly plays?: string
}

/** Something that happens after the pause in at least one continuation, or a fact about the whole run of one. */
export type Possibility = Evidence | Fact | { readonly not: Possibility }

/** “What holds now, and what can still happen?” */
export interface StateQuestion extends Presentation {
  readonly kind: 'state'
  readonly title: string
  readonly question: string
  /** How long the run is watched after the pause. */
  readonly withinMs: number
  /** Each is tried, with its times counted from the pause. Without any, the run goes on as it is. */
  readonly continuations?: Readonly<Record<string, readonly Intervention[]>>
  readonly choices: readonly Choice<Possibility>[]
  readonly situations: readonly StateSituation[]
}

export type Practice = readonly (ActionQuestion | EndingQuestion | StateQuestion)[]

/** One question of a lesson's pool, with all that a round needs of it. The three parts share an id. */
export interface PoolQuestion {
  /** The id of its situation. */
  readonly name: string
  readonly run: NonNullable<ScenarioDocument['runs']>[number]
  readonly step: StoryStep
  readonly prediction: Prediction
  /** Equal for the situations of one question that have the same answer. */
  readonly group: string
}

export type Pool = readonly PoolQuestion[]

export const follows = (rule: string): Action => ({ follows: rule })
export const not = <Test>(test: Test): { readonly not: Test } => ({ not: test })
