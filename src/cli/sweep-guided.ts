/** `npm run sweep -- --guided`: the options, the cap on CPU time and the text report for one scenario. */

import {
  type GuidedReport,
  type GuidedRequest,
  limitName,
  searchGuided,
} from '../many-runs/search/guided-search.ts'
import { parseFault } from '../many-runs/search/mutants.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import type { ParameterValue } from '../simulation/trace/run-inputs.ts'
import { type Parsed, wholeNumber } from './arguments.ts'
import { setParameter } from './selection.ts'

export const GUIDED_OPTIONS = {
  'cpu-seconds': { type: 'string' },
  set: { type: 'string', multiple: true },
  at: { type: 'string', multiple: true },
  excuses: { type: 'string' },
} as const

export interface TimedRequest extends GuidedRequest {
  readonly scenario: string
  /** 0 for no cap. */
  readonly cpuSeconds: number
}

export interface TimedReport extends GuidedReport {
  readonly seedsRequested: number
  readonly cpuSeconds: number
}

export function guidedRequest(
  document: ScenarioDocument,
  from: number,
  count: number,
  values: Parsed<typeof GUIDED_OPTIONS>['values'],
): TimedRequest {
  const parameters: Record<string, ParameterValue> = {}
  for (const assignment of values.set ?? []) setParameter(parameters, assignment, document)
  return {
    ...{ scenario: document.id, from, count },
    ...(values.set && { parameters }),
    work: (values.at ?? []).map(parseFault),
    excuses: wholeNumber('--excuses', values.excuses ?? '2'),
    cpuSeconds: wholeNumber('--cpu-seconds', values['cpu-seconds'] ?? '0'),
  }
}

/** Node measures CPU time per process; one thread has used no more than that, nor more than the elapsed time. */
function startCpuTimer(): () => number {
  const [usage, uptime] = [process.cpuUsage(), process.uptime()]
  return () => {
    const { user, system } = process.cpuUsage(usage)
    return Math.min((user + system) / 1e6, process.uptime() - uptime)
  }
}

export function searchTimed(document: ScenarioDocument, request: TimedRequest): TimedReport {
  const { count, cpuSeconds } = request
  const used = startCpuTimer()
  const shouldStop = (): boolean => cpuSeconds > 0 && used() >= cpuSeconds
  const report = searchGuided(document, { ...request, shouldStop })
  return { ...report, seedsRequested: count, cpuSeconds: used() }
}

export function guidedText(report: TimedReport): string {
  const { scenario, seeds, seedsRequested, cpuSeconds, unexplained, limits, expected } = report
  const done =
    seeds < seedsRequested ? `${seeds} of ${seedsRequested} runs (CPU cap)` : `${seeds} runs`
  return [
    `${scenario}: ${done}, ${cpuSeconds.toFixed(1)} s, ${unexplained.length} unexplained`,
    ...Object.entries(limits).flatMap(([name, runs]) => [
      `  known limit ×${runs} ${name}`,
      ...report.excused
        .filter((each) => limitName(each) === name)
        .flatMap(({ says, command }) => [`    ${says}`, `      ${command}`]),
    ]),
    ...Object.entries(expected).map(([check, runs]) => `  not guaranteed ×${runs} ${check}`),
    ...unexplained.flatMap((each) => [
      `  UNEXPLAINED ×${each.seeds.length}, first in run ${each.seeds[0]}, ${each.check}: ${each.says}`,
      `    ${each.command}`,
    ]),
    '',
  ].join('\n')
}
