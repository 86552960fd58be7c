/** Executes lab requests, collecting metrics without a trace. */

import type { ScenarioDocument } from '../document/document.ts'
import { BadInput } from '../engine/assert.ts'
import type { RunRequest, RunResults } from '../lab/run-request.ts'
import { distinct, keyOf, runInputsOf } from '../lab/run-request.ts'
import { failedResult, type RunResult, resultOfRun } from '../lab/run-result.ts'
import { runScenario } from './run.ts'

export function runRequest(request: RunRequest, document: ScenarioDocument): RunResult {
  const { checks = false } = request
  try {
    const inputs = runInputsOf(request, document)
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
