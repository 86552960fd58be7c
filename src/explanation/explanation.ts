/**
 * What `explain` takes and returns. The files of this folder use these terms:
 *
 * - The **change** is what the user has added: faults, calls or new values. Each fault or call is an **entry**.
 * - The **baseline** is the run without the change. What the baseline lacks is **new**.
 * - An operation's **fate** is its state and its result.
 * - The **subject** is the operation that the result is about, and the **witness** is the record that makes the headline true.
 * - A **point** is a sentence of the list, with its event: a fault, the first message that it stops, or a new decision.
 * - An **account** is a verdict, a headline and a list of points.
 * - An **outcome** is a result that a lesson's author has written for one experiment.
 * - A **case** is one that the author has written for all faults in a window of the “What if?” map.
 */

import type { LessonModel } from '../analysis/lesson/model.ts'
import type { Seating } from '../analysis/lesson/picture-mode.ts'
import type { Subject } from '../analysis/lesson/subject.ts'
import type { SelectedStretch } from '../analysis/lesson/why-subject.ts'
import type { StepCode } from '../analysis/protocol/code-trace.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import type { WrittenCase } from '../scenario/document/schema/case-schema.ts'
import type { Challenge } from '../scenario/document/schema/challenge-schema.ts'
import type { Cursor } from '../simulation/trace/cursor.ts'
import type { RecordIndex } from '../simulation/trace/record.ts'
import type { Intervention, RunInputs } from '../simulation/trace/run-inputs.ts'
import type { RunSummary } from '../simulation/trace/setup.ts'

export interface ExplainedRun {
  readonly model: LessonModel
  readonly inputs: RunInputs
  readonly summary: RunSummary
  /** The document's own interventions, then those of `inputs`. The trace numbers them in this order. */
  readonly interventions?: readonly Intervention[] | undefined
  /** How many of these are the document's own. */
  readonly given?: number | undefined
}

export interface ExplanationPicture {
  /** Just before the first event that is drawn. */
  readonly first?: Cursor | undefined
  /** Where the motion starts, if the range begins earlier. */
  readonly played?: Cursor | undefined
  /** Where playback stops. */
  readonly to: Cursor
  /** The diagram is laid out up to here, so that nothing moves from step to step. */
  readonly until?: Cursor | undefined
  readonly figures?: readonly string[] | undefined
  readonly show?: Subject | undefined
  readonly highlight?: readonly string[] | undefined
  /** The names of a protocol's variables that matter, the most telling first. */
  readonly variables?: readonly string[] | undefined
  /** The causes that a counterexample's picture draws and numbers. A long one has several pictures. */
  readonly causes?: readonly Cause[] | undefined
}

export interface StartingPicture extends ExplanationPicture {
  readonly seating?: Seating | undefined
}

/** A run without one of the user's faults. Its trace is not kept, since it may be as long as the run's own. */
export interface Omission {
  readonly inputs: RunInputs
  /** Absent until the run has ended; null if it could not be simulated. */
  readonly summary?: RunSummary | null | undefined
}

export interface Experiment {
  readonly document: ScenarioDocument
  readonly run: ExplainedRun
  /** The run before the change, which is the difference between their inputs. */
  readonly baseline?: ExplainedRun | null | undefined
  /** The picture of the step at which the change was made. Its cursors lie in the baseline. */
  readonly picture?: StartingPicture | null | undefined
  /** The runs that `omissionsOf` asks for. Without them, every fault is named. */
  readonly omissions?: readonly Omission[] | undefined
  /** Whether a protocol's code is in view, so that a violation is told by its handlers and their lines. */
  readonly showsCode?: boolean | undefined
  /** The challenge that the run is an attempt at. */
  readonly challenge?: Challenge | null | undefined
  /** Explains this record in one step, instead of the run's result. */
  readonly subject?: RecordIndex | undefined
  /** The name of the selected entity. If several machines change at the subject's record, it says which is meant. */
  readonly selected?: string | undefined
  /** If a stretch of a declared bar is selected, its words are explained, and not only the record that begins it. */
  readonly stretch?: SelectedStretch | undefined
}

export type Verdict = 'violation' | 'changed' | 'tolerated' | 'no effect'

export type StepKind = 'change' | 'effect' | 'decision' | 'result'

/** A numbered sentence. Only in a counterexample and in the answer to “Why?” is it claimed to lead to the result. */
export interface Cause {
  readonly number: number
  readonly kind: StepKind
  /** The record at which it happens. */
  readonly at: RecordIndex
  readonly atNs?: number
  /** The record by which all that it tells has happened, such as the arrival of a message that it sends. */
  readonly end?: RecordIndex
  /** May contain `**bold**` text. */
  readonly sentence: string
  /** If it tells a decision, the rule that the deciding code stated. */
  readonly reason?: string | undefined
  /** Its number goes beside the first of these that is drawn. */
  readonly records: readonly RecordIndex[]
  /** The message that carries a decision out. It takes the number where the diagram has no place for the decision itself. */
  readonly sending?: RecordIndex | undefined
  /** The label of its mark or bar, since one record may have several. */
  readonly label?: string | undefined
  /** If none of the records is drawn, its number goes beside this machine. */
  readonly machine?: string | undefined
  readonly isFault: boolean
  /** The fault or call that it tells. */
  readonly intervention?: Pick<Intervention, 'time' | 'action'> | undefined
  /** A fault that the baseline has too: the lesson's own, or an earlier one of the user's. */
  readonly isGiven?: boolean | undefined
  /** Whether the user's change makes a given fault strike a message that it spares in the baseline. */
  readonly isRedirected?: boolean | undefined
  /** A decision of the kernel or a transport, which is set in quieter type. */
  readonly isQuiet?: boolean | undefined
  /** An earlier link of a long counterexample, which is listed only on request. */
  readonly isFolded?: boolean | undefined
  /** The other decisions of the same machine under the same rule. */
  readonly repeats?: readonly Pick<Cause, 'at' | 'sentence'>[] | undefined
}

export interface ExplanationStep extends StepCode {
  readonly kind: StepKind
  readonly title: string
  /** A blank line separates paragraphs. Placeholders are already filled. */
  readonly text: string
  readonly picture: ExplanationPicture
  /** When the result comes about, if the picture goes on to the end of the user's other operations. */
  readonly atNs?: number | undefined
  /** Those that have happened by the end of this step, in order. The result has all, even later ones. */
  readonly causes: readonly Cause[]
  /** A decision that settles the result. No author has chosen it, so only the command line prints it. */
  readonly ground?: string | undefined
  /** The rule that sets the subject's duration, if no author has tied it to the headline. Only the command line prints it. */
  readonly timing?: string | undefined
  /** Only the end of the run decides this result, and `lines` are those of the invariant. */
  readonly isAtEnd?: boolean | undefined
}

export interface ComparisonRow {
  readonly label: string
  /** Empty for an operation that the user asked for. */
  readonly before: string
  readonly after: string
  /** Its operation's index in the run. */
  readonly operation?: number
  /** The name of its metric. */
  readonly metric?: string
}

/** What else has gone wrong in the run, besides what the headline tells. */
export interface Harm {
  /** A violation that the baseline has too, or the fate of an operation. */
  readonly kind: 'violation' | 'operation'
  readonly sentence: string
  /** What the check reports in the baseline, if the change has made the violation go further. */
  readonly usual?: string | undefined
  /** How many operations have this fate. */
  readonly count: number
  /** Set if it precedes the user's change (`earlier`) or the headline's operation (`past`), or follows the instant at which the picture rests. */
  readonly when?: 'earlier' | 'past' | 'later' | undefined
}

export interface NextMove {
  readonly label: string
  readonly intervention: Intervention
  /** The fault whose place it takes. */
  readonly replaces?: Intervention
}

export interface Explanation {
  /** The headline, which is also the title of the last step. */
  readonly title: string
  /** Null for an answer to “Why this event?”. */
  readonly verdict: Verdict | null
  /** An index into the run's operations. */
  readonly subject: number | null
  /** The records on which the subject's fate rests. */
  readonly grounds?: readonly RecordIndex[] | undefined
  /** The headline needs no further reason, as in “W4 crashes before its job 5”. */
  readonly namesItsReason?: boolean
  /** Names a new failure of an invariant. */
  readonly label?: 'Violation' | 'Goal not met' | undefined
  readonly steps: readonly ExplanationStep[]
  /** The record that makes the headline true. */
  readonly witness: RecordIndex
  /** The ids of the invariants that the result reports as failed, even if only the end of the run decides them. */
  readonly failed: readonly string[]
  /** If the first of these is a goal: a lost message of the list, as a clause. */
  readonly loss?: string | undefined
  readonly comparison: readonly ComparisonRow[]
  readonly harms: readonly Harm[]
  /** The end of the run, if that comes while the subject is still waiting. */
  readonly unsettledNs?: number | undefined
  readonly next: readonly NextMove[]
  /** The case that is true of the run. */
  readonly case?: WrittenCase | undefined
  /** The plain account's words, if the case's have taken their place. */
  readonly plain?: Pick<ExplanationStep, 'title' | 'text'> | undefined
  /** The id of a scenario that explains more. */
  readonly lesson?: string | undefined
}

/** An explanation that has only its steps. */
export function fromSteps(
  steps: readonly ExplanationStep[],
  witness: RecordIndex,
  verdict: Verdict | null,
): Explanation {
  const { title } = steps.at(-1) as ExplanationStep
  const lists = { failed: [], comparison: [], harms: [], next: [] }
  return { title, verdict, subject: null, steps, witness, ...lists }
}

/** Whether an answer to “Why?” has a decision, a fault or a violation, and does not only replay the picture. */
export function givesReason(answer: Explanation | null | undefined): boolean {
  const causes = answer?.steps.at(-1)?.causes ?? []
  return !!answer?.failed.length || causes.some(({ kind }) => kind !== 'effect')
}
