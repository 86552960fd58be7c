/** The messages between the page and a worker. */

import type { FaultPoint } from '../explanation/fault-points.ts'
import type { AttemptQuestion, Verdict } from '../many-runs/search/results/challenge.ts'
import type { Counterexample, Tally } from '../many-runs/search/results/check.ts'
import type { FaultOutcome, MapJob } from '../many-runs/what-if/results/windows.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import type { Challenge } from '../scenario/document/schema/challenge-schema.ts'
import type { Chunk, RecordingLevel } from '../simulation/trace/record.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'
import type { RunSetup, RunSummary } from '../simulation/trace/setup.ts'

export type ToWorker =
  | {
      readonly type: 'run'
      readonly runId: number
      readonly inputs: RunInputs
      readonly document: ScenarioDocument
      readonly level: RecordingLevel
      /** Runs the checks even at the level `nothing`. */
      readonly checks?: boolean | undefined
      /** Also computes the metrics that need a sweep around this run. */
      readonly derived?: boolean
      /** Refuses the run if it passes the limit of records. */
      readonly isLimited?: boolean | undefined
      /** The worker stays within a few chunks of those that the page has acknowledged. */
      readonly paced?: boolean
      /** A resumable run of the same document and level, whose chunks the page still has. */
      readonly after?: number | undefined
    }
  | TrailRequest
  /** Acknowledges one chunk of a paced run. */
  | { readonly type: 'taken'; readonly runId: number }
  /** Cancels a run. */
  | { readonly type: 'give-up'; readonly runId: number }
  | ({ readonly type: 'judge' } & AttemptQuestion)
  | SearchRequest
  | CheckRequest

/** Asks an idle worker to simulate a recorded run up to an instant and to wait there, so that a later run can begin from it. */
export interface TrailRequest {
  readonly type: 'trail'
  readonly inputs: RunInputs
  readonly document: ScenarioDocument
  /** In ascending order. Each gets a simulation of its own, so a protocol, whose runs share an interpreter, can have only one. */
  readonly instantsNs: readonly number[]
}

export type FromWorker =
  | { readonly type: 'ready' }
  | { readonly type: 'setup'; readonly runId: number; readonly setup: RunSetup }
  /** In place of `setup`: this run begins with the full chunks of the one named by `after`, or with the first `chunks` of them. */
  | { readonly type: 'resumed'; readonly runId: number; readonly chunks?: number }
  | { readonly type: 'chunk'; readonly runId: number; readonly chunk: Chunk }
  | { readonly type: 'heartbeat'; readonly runId: number; readonly simulatedNs: number }
  | {
      readonly type: 'done'
      readonly runId: number
      readonly summary: RunSummary
      readonly resumable?: boolean
    }
  | { readonly type: 'given-up'; readonly runId: number }
  /** Bad input or a failed assertion, with its place in the document. */
  | {
      readonly type: 'failed'
      readonly runId: number
      readonly sentence: string
      readonly place: string | null
    }

/** Tries one slice of the faults of a “What if?” map. Each worker of a pool takes one slice. */
export interface MapRequest {
  readonly job: MapJob
  /** Where to begin. Null asks for the round that the lesson's cases cover. */
  readonly fromNs: number | null
  /** The indexes of the points that have their outcomes already. */
  readonly tried: readonly number[]
  /** The index of this worker's slice, from 0, of `slices` in all. */
  readonly slice: number
  readonly slices: number
}
export type FromMap =
  /** All points of the run, and how many of them this request tries. */
  | { readonly type: 'map-points'; readonly points: readonly FaultPoint[]; readonly wanted: number }
  | { readonly type: 'map-outcome'; readonly index: number; readonly outcome: FaultOutcome }
  | { readonly type: 'map-done' }
  | { readonly type: 'map-failed'; readonly sentence: string }

/** Searches one slice of the attempts at a challenge. */
export interface SearchRequest {
  readonly type: 'search'
  readonly document: ScenarioDocument
  readonly challenge: Challenge
  readonly slice: number
  readonly slices: number
}
export type FromSearch =
  /** One more attempt has failed, of `attempts` in all. */
  | { readonly type: 'attempted'; readonly attempts: number }
  | { readonly type: 'search-done'; readonly solution: RunInputs | null }
  | { readonly type: 'search-failed'; readonly sentence: string }

/** Makes every `slices`th run of Check. */
export interface CheckRequest {
  readonly type: 'check'
  readonly document: ScenarioDocument
  readonly inputs: RunInputs
  readonly runs: number
  /** A counterexample from before an edit. The first slice begins near it. */
  readonly near?: RunInputs | undefined
  readonly slice: number
  readonly slices: number
}
export type FromCheck =
  /** This slice's runs before `next` have passed. */
  | {
      readonly type: 'checked'
      readonly next: number
      readonly tried: readonly string[]
      readonly tally: Tally
    }
  | { readonly type: 'check-too-slow'; readonly index: number }
  | { readonly type: 'check-found'; readonly found: Counterexample }
  | { readonly type: 'check-failed'; readonly index: number; readonly sentence: string }

type FromJudge =
  | { readonly type: 'judged'; readonly verdict: Verdict }
  | { readonly type: 'judge-failed'; readonly sentence: string }

export type FromSimulator = FromWorker | FromJudge | FromMap | FromSearch | FromCheck
