/** A run with everything in hand, for tests: the whole trace, the setup and the summary. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { FORMAT } from '../../scenario/document/format.ts'
import { defaultInputs, type RunOptions, runScenario } from '../../scenario/runner/run.ts'
import type { Chunk, RecordingLevel } from '../../simulation/trace/record.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { RunSetup, RunSummary } from '../../simulation/trace/setup.ts'
import { Trace } from '../../simulation/trace/trace.ts'

export interface Trial {
  readonly trace: Trace
  readonly setup: RunSetup
  readonly summary: RunSummary
}

/** A run as a worker sends it. */
export interface Recording extends Omit<Trial, 'trace'> {
  readonly chunks: readonly Chunk[]
}

export function recordRun(
  document: ScenarioDocument,
  inputs: Partial<RunInputs> = {},
  level: RecordingLevel = 'everything',
  options: Partial<RunOptions> = {},
): Recording {
  const chunks: Chunk[] = []
  let setup: RunSetup | undefined
  const full = { ...defaultInputs(document), ...inputs }
  const summary = runScenario(
    document,
    full,
    { level, ...options },
    {
      setup: (given) => {
        setup = given
      },
      chunk: (chunk) => chunks.push(chunk),
    },
  )
  return { chunks, setup: setup as RunSetup, summary }
}

export function trialOf({ chunks, setup, summary }: Recording): Trial {
  const trace = new Trace()
  for (const chunk of chunks) trace.append(chunk)
  return { trace, setup, summary }
}

export const trial = (...args: Parameters<typeof recordRun>): Trial => trialOf(recordRun(...args))

type Host = Partial<ScenarioDocument['hosts'][number]> & {
  readonly name: string
  readonly metre: number
}
type Process = Partial<ScenarioDocument['processes'][number]> & {
  readonly name: string
  readonly host: string
  readonly program: string
}

export interface Room {
  readonly network?: Partial<ScenarioDocument['network']>
  readonly options?: Record<string, string | number>
  readonly hosts: readonly Host[]
  readonly groups?: ScenarioDocument['groups']
  readonly processes: readonly Process[]
  readonly timeMs?: number
  readonly checks?: readonly string[]
  readonly metrics?: readonly string[]
}

/** A document with nothing in it but machines and parts. */
export function room(parts: Room): ScenarioDocument {
  return {
    format: FORMAT,
    id: 'trial',
    revision: 1,
    title: 'Trial',
    section: 'Communication',
    minutes: 1,
    asks: 'What happens?',
    from: 'a test',
    switches: [],
    network: { preset: 'eth3', metres: 500, ...parts.network },
    kernel: { dialect: 'v', options: parts.options ?? {} },
    hosts: parts.hosts.map((host) => ({ role: 'workstation', processor: 'sun10', ...host })),
    ...(parts.groups ? { groups: parts.groups } : {}),
    processes: parts.processes,
    until: parts.timeMs === undefined ? { quiescent: true } : { timeMs: parts.timeMs },
    checks: parts.checks ?? [],
    metrics: (parts.metrics ?? []).map((name) => ({ name, kind: 'run', label: name })),
    story: [],
    predictions: [],
  }
}

/** A client on A and a server on S, `exchanges` times. */
export function exchange(exchanges: number, parts: Partial<Room> = {}): ScenarioDocument {
  return room({
    hosts: [
      { name: 'A', metre: 100 },
      { name: 'S', metre: 150, role: 'server' },
    ],
    processes: [
      { name: 'server', host: 'S', program: 'server', restarts: true },
      {
        name: 'client',
        host: 'A',
        program: 'client',
        args: { server: { process: 'server' }, exchanges },
      },
    ],
    ...parts,
  })
}

/** Records of a kind, in words that a test can read: `0.709830 A.client/send1/SEND.1`. */
export function records(trace: Trace, kind: number, entity?: RegExp): readonly number[] {
  const found: number[] = []
  for (let i = 0; i < trace.length; i++) {
    if (trace.kind(i) === kind && (!entity || entity.test(trace.nameOf(trace.entity(i)))))
      found.push(i)
  }
  return found
}
