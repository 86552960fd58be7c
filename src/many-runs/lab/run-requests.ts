/** Executes lab requests, collecting metrics without a trace. */

import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { runScenario } from '../../scenario/runner/run.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import type { RunRequest, RunResults } from './run-request.ts'
import { distinct, keyOf, runInputsOf } from './run-request.ts'
import { failedResult, type RunResult, resultOfRun } from './run-result.ts'

export function runRequest(
  request: RunRequest,
  document: ScenarioDocument,
  inputs = runInputsOf(request, document),
): RunResult {
  const { checks = false } = request
  try {
    return resultOfRun(runScenario(document, inputs, { level: 'nothing', checks }))
  } catch (error) {
    if (error instanceof BadInput) return failedResult('refused', error.message)
    throw error
  }
}

export function runRequests(
  requests: readonly RunRequest[],
  find: (id: string) => ScenarioDocument | undefined,
  onProgress?: (done: number, all: number) => void,
): RunResults {
  const results = new Map<string, RunResult>()
  const all = distinct(requests)
  for (const [done, request] of all.entries()) {
    onProgress?.(done, all.length)
    const document = find(request.scenario)
    if (document) results.set(keyOf(request), runRequest(request, document))
  }
  return results
}
