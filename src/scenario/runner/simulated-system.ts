/** The machines of one run, as the runner needs them: kernels on a network, or the nodes of a Python protocol. */

import type { DeliveryNote } from '../../simulation/trace/deliveries.ts'
import type { Dependencies } from '../../simulation/trace/dependencies.ts'
import type { Checker, FoldContext, Metric } from '../../simulation/trace/fold.ts'
import type { Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { RunSetup, RunSummary } from '../../simulation/trace/setup.ts'
import type { StageState } from '../../simulation/trace/stage-plan.ts'
import type { TimerSpan } from '../../simulation/trace/timers.ts'
import type { CheckEntities } from './folding.ts'

export interface SimulatedSystem {
  readonly setup: RunSetup
  readonly checkers: readonly Checker[]
  /** Of the checkers, by id. */
  readonly entities: CheckEntities
  readonly metrics: readonly Metric[]
  readonly interventions: {
    readonly all: readonly Intervention[]
    /** Those that found nothing to act on, by their place in `all`. */
    readonly missing: ReadonlySet<number>
    place(list: readonly Intervention[], untilNs?: number): void
  }
  /** Complete when the run has ended. */
  readonly dependencies?: Dependencies | undefined
  readonly stageStates?: readonly StageState[]
  readonly timers?: readonly TimerSpan[] | undefined
  deliveries?(): readonly DeliveryNote[]
  readonly untilNs: number | null
  /** Where a protocol's run ends with other interventions or another horizon. */
  untilNsWith?(inputs: RunInputs): number
  /** Boots the machines. */
  begin(context: FoldContext): void
  /** Called when the engine has stopped. Returns the reason to record. */
  end?(reason: number): number
  /** What it adds to the run's summary. */
  summary(so: Pick<RunSummary, 'metrics' | 'limits'>, wasCutShort: boolean): Partial<RunSummary>
}
