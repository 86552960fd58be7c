/**
 * A run of a protocol, or of a shell with other users, that is simulated up to an instant and waits there. It can be
 * finished once, with any inputs that have the same past, and the result is the same as that of a run from the start.
 */

import { LATEST_NS } from '../../simulation/protocol/model.ts'
import { EndReason } from '../../simulation/trace/kinds.ts'
import type { Chunk } from '../../simulation/trace/record.ts'
import { type Intervention, type RunInputs, scriptEnd } from '../../simulation/trace/run-inputs.ts'
import type { RunSetup, RunSummary } from '../../simulation/trace/setup.ts'
import { ownInterventions } from '../document/binding/placed-faults.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { cutOffNs, horizonProblem } from '../document/horizon.ts'
import type { Registry } from './registry.ts'
import { begin, finish, type Running, type RunOptions, type RunSink, upTo } from './run-in-parts.ts'

/** Everything that is settled when a run begins. That includes how much of the scenario's own typing the user has replaced. */
function identityOf(document: ScenarioDocument, inputs: RunInputs): string {
  const { parameters, seed, interventions } = inputs
  const replacedFrom = scriptEnd(ownInterventions(document, parameters), interventions)
  return JSON.stringify([document, parameters, seed, replacedFrom])
}

export class TrailingRun {
  /** A busy shell writes 25 MB a minute, so its chunks are only counted. The reader must have them from an earlier run. */
  chunksDropped = 0
  private readonly identity: string
  private readonly running: Running
  private readonly placed: Intervention[] = []
  private readonly chunks: Chunk[] = []
  private setup!: RunSetup
  /** An error or a limit has ended the run. */
  private hasEnded = false

  constructor(
    registry: Registry,
    document: ScenarioDocument,
    inputs: RunInputs,
    options: RunOptions,
  ) {
    this.identity = identityOf(document, inputs)
    const sink: RunSink = {
      setup: (setup) => {
        this.setup = setup
      },
      chunk: (chunk) => {
        if (this.setup.otherUsers) this.chunksDropped++
        else this.chunks.push(chunk)
      },
    }
    const empty = { ...inputs, interventions: [] }
    this.running = begin(registry, document, empty, options, sink, inputs.interventions)
  }

  get nowNs(): number {
    return this.running.sim.now
  }

  /** Whether the run with these inputs passes through the present state, no later than `untilNs`. */
  leadsTo(document: ScenarioDocument, inputs: RunInputs, untilNs = this.endOf(inputs)): boolean {
    const { placed, running } = this
    const { interventions } = inputs
    const past = interventions.slice(0, placed.length)
    return (
      !this.hasEnded &&
      running.sim.now <= untilNs &&
      JSON.stringify(past) === JSON.stringify(placed) &&
      interventions.slice(placed.length).every(({ time }) => time > running.sim.now) &&
      // Later calls are refused before a run begins, and so come first in its summary.
      interventions.every(({ time }) => time <= LATEST_NS) &&
      identityOf(document, inputs) === this.identity &&
      horizonProblem(document, inputs) === null
    )
  }

  /** Simulates one batch of events, and tells whether more are left up to `untilNs`. */
  advance({ interventions }: RunInputs, untilNs: number): boolean {
    const { sim, limits } = this.running
    this.place(interventions, interventions.findLastIndex(({ time }) => time <= untilNs) + 1)
    const reason = sim.advance(
      this.setup.otherUsers ? upTo(limits, untilNs) : { ...limits, untilNs },
    )
    this.hasEnded = reason !== null && reason !== EndReason.time && reason !== EndReason.quiescent
    return reason === null
  }

  /** The sink gets the whole run from its setup on, or, if chunks have been dropped, only those that follow them. */
  *finish(inputs: RunInputs, sink: RunSink): Generator<void, RunSummary> {
    const { running } = this
    const untilNs = running.system.untilNsWith?.(inputs) ?? running.limits.untilNs
    if (this.chunksDropped === 0) sink.setup?.({ ...this.setup, until: untilNs })
    this.place(inputs.interventions, inputs.interventions.length)
    for (const chunk of this.chunks.splice(0)) {
      sink.chunk?.(chunk)
      yield
    }
    running.output.sink = sink
    return yield* finish({ ...running, limits: { ...running.limits, untilNs } }, inputs)
  }

  /** Any other run of kernels has limits that depend on its first inputs. It gets -1, so that it is never continued. */
  private endOf(inputs: RunInputs): number {
    const { system, isInteractive } = this.running
    if (isInteractive && system.setup.otherUsers) return cutOffNs(system.setup, inputs)
    return system.untilNsWith?.(inputs) ?? -1
  }

  private place(interventions: readonly Intervention[], count: number): void {
    const added = interventions.slice(this.placed.length, count)
    this.placed.push(...added)
    this.running.system.interventions.place(added)
  }
}
