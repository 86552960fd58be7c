/** Runs programs that a test defines inline, with optional kernel extensions. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { WHOLE } from '../../scenario/registry/simulation.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import { runToEnd } from '../../scenario/runner/run-in-parts.ts'
import type { Program } from '../../simulation/engine/program.ts'
import type { KernelExtension } from '../../simulation/kernel/extension.ts'
import type { Pid } from '../../simulation/kernel/process/pid.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import { Trace } from '../../simulation/trace/trace.ts'
import { records, type Trial } from './trial.ts'

export type InlineProgram = (pidOf: (identity: string) => Pid) => Program

interface Options {
  readonly extensions?: readonly KernelExtension[]
  readonly interventions?: readonly Intervention[]
}

/** `inline` is keyed by `Host.process`; these processes restart after a reboot. Throws if an invariant is violated. */
export function runPrograms(
  base: ScenarioDocument,
  inline: Readonly<Record<string, InlineProgram>>,
  { extensions = [], interventions = [] }: Options = {},
): Trial & { readonly notes: readonly string[] } {
  const programs = new Map(WHOLE.programs)
  const processes = Object.entries(inline).map(([program, create]) => {
    programs.set(program, { name: program, args: {}, create: (args) => create(args.pidOf) })
    const [host = '', name = ''] = program.split('.')
    return { host, name, program, restarts: true }
  })
  const document = { ...base, processes: [...base.processes, ...processes] }
  const registry = { ...WHOLE, programs, extensions: [...WHOLE.extensions, ...extensions] }
  const trace = new Trace()
  const setups: RunSetup[] = []
  const summary = runToEnd(
    registry,
    document,
    { ...defaultInputs(document), interventions },
    { level: 'everything' },
    { setup: (setup) => setups.push(setup), chunk: (chunk) => trace.append(chunk) },
  )
  if (summary.violations.length > 0) throw new Error(JSON.stringify(summary.violations))
  if (!['quiescent', 'time'].includes(summary.endReason)) throw new Error(summary.endReason)
  const notes = records(trace, Kind.note).map((i) => trace.string(trace.b(i)))
  return { trace, setup: setups[0] as RunSetup, summary, notes }
}
