/** A request for one run, and the key under which its result is cached. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { changedParameters, type Values, valuesOf } from '../../scenario/document/parameters.ts'
import type { Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { RunResult } from './run-result.ts'

export interface RunConfig {
  readonly scenario: string
  /** Non-default parameters only. */
  readonly parameters: Values
  readonly interventions?: readonly Intervention[]
}

export interface RunRequest extends RunConfig {
  readonly seed: number
  /** Runs the checks, which costs time. Without them no violations are counted. */
  readonly checks?: boolean
}

/** By `keyOf`. */
export type RunResults = ReadonlyMap<string, RunResult>

export function keyOf(request: RunRequest): string {
  const { scenario, parameters, seed, interventions = [], checks = false } = request
  const overrides = Object.keys(parameters)
    .sort()
    .map((key) => [key, parameters[key]])
  return JSON.stringify([scenario, overrides, seed, interventions, checks])
}

/** Each run once. */
export function distinct(requests: readonly RunRequest[]): readonly RunRequest[] {
  return [...new Map(requests.map((request) => [keyOf(request), request])).values()]
}

export function withSeeds(run: RunConfig, seeds: readonly number[]): readonly RunRequest[] {
  return seeds.map((seed) => ({ ...run, seed }))
}

/** 1 to `count`. */
export function seedsUpTo(count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => i + 1)
}

export function runInputsOf(request: RunRequest, document: ScenarioDocument): RunInputs {
  const { scenario, parameters, seed, interventions = [] } = request
  return { scenario, revision: document.revision, parameters, seed, interventions }
}

/** Drops parameters at their default, so that equal runs have equal keys. */
export function plainRun(document: ScenarioDocument, parameters: Values): RunConfig {
  const values = valuesOf(document, parameters)
  return { scenario: document.id, parameters: changedParameters(document, values) }
}
