/** What every kind of assignment provides, and what it may use. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { LinkState } from '../../sharing/links/state.ts'
import type { AttemptQuestion, Verdict } from '../search/results/challenge.ts'
import type { CheckResult } from '../search/results/check.ts'

/** The page does this work in a worker, and the command line directly. */
export interface Simulator {
  findScenario(id: string): ScenarioDocument | Promise<ScenarioDocument> | undefined
  judgeAttempt(question: AttemptQuestion): Promise<Verdict>
  /** Runs Check in full, with the document's defaults. */
  check(document: ScenarioDocument, work: Work): Promise<CheckResult>
}

export interface OpenedLink {
  readonly state: LinkState
  /** Null if the link's scenario cannot be built. */
  readonly document: ScenarioDocument | null
}

export interface Judgement {
  readonly met: boolean
  /** The answer exceeded its budget of steps, so the teacher must look at it. */
  readonly isTooSlow?: boolean
  /** It solves the run that an earlier version showed to its student. */
  readonly deservesCredit?: boolean
  /** Another reason why the teacher must look at it. */
  readonly doubt?: string | undefined
  readonly faultsUsed: number | null
  readonly reason: string
  /** Equal for identical solutions; null if the student has added nothing. */
  readonly solution: string | null
  /** The student's work in the teacher's assignment. */
  readonly run: LinkState | null
}

export interface Work {
  readonly simulator: Simulator
  readonly signal?: AbortSignal | undefined
  /** For a judge that takes long: the part of its work that is done, from 0 to 1. */
  progress(fraction: number): void
}

export interface Assignment {
  readonly title: string
  /** Whether the student's link defines the task as the teacher's does. */
  isUnchanged(student: OpenedLink): boolean
  /** Takes only the student's work from the link, and everything else from the teacher's. */
  judge(student: LinkState, work: Work): Promise<Judgement>
}

/** Null if the teacher's link is of another kind. */
export type AssignmentKind = (state: LinkState, document: ScenarioDocument) => Assignment | null

export const sentenceOf = (error: unknown): string =>
  (error instanceof Error ? error.message : 'The run failed').replace(/\.?$/, '.')
