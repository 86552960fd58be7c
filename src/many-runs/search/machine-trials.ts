/** Check's runs of a scenario with kernels: ordinary runs under the faults that it tolerates. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { RunOptions } from '../../scenario/runner/run.ts'
import { episodesOf } from '../../simulation/trace/actions.ts'
import type { Episode, Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { Failing, Trials } from './check.ts'
import { drawTolerated } from './random/draw.ts'
import { type Messages, watchMessages, whenSent } from './random/draw-per-message.ts'
import { EMPTY_TALLY, type Tally } from './results/check.ts'
import { notTolerated } from './results/faults-not-tried.ts'
import { runSeed, swarmInputs } from './swarm.ts'

/** One run in so many aims its faults at named messages. It costs a second run, which lists them. */
const AIMED_EVERY = 3

const byTime = (a: Intervention, b: Intervention): number => a.time - b.time

export class MachineTrials implements Trials {
  readonly tried: readonly string[]
  readonly faultsNotTried: readonly string[]
  /** A scenario may tolerate only so many losses. */
  readonly canLose = false
  latest: Tally = EMPTY_TALLY
  private readonly document: ScenarioDocument
  private readonly start: RunInputs

  constructor(document: ScenarioDocument, start: RunInputs) {
    this.document = document
    this.start = start
    this.tried = document.tolerates?.map(({ fault }) => fault) ?? []
    this.faultsNotTried = notTolerated(document)
  }

  explore(seed: number): Failing | null {
    const { document, start, tried } = this
    const aimed =
      seed % AIMED_EVERY === 0 && tried.length > 0
        ? drawTolerated(seed, document.tolerates ?? [], this.messagesOf(seed, []))
        : []
    const episodes =
      aimed.length > 0
        ? aimed
        : episodesOf(swarmInputs(document, seed, start.parameters).interventions)
    const failure = this.replay(seed, episodes)
    return failure === null ? null : { failure, episodes }
  }

  replay(seed: number, episodes: readonly Episode[]): string | null {
    const inputs = { ...this.start, seed, interventions: episodes.flat().sort(byTime) }
    const { failures, alarms, exercised } = runSeed(this.document, inputs)
    this.latest = { ...EMPTY_TALLY, hasWorked: exercised.length > 0 }
    return (failures[0] ?? alarms[0])?.check ?? null
  }

  finish(seed: number, episodes: readonly Episode[]): Intervention[] {
    const placed = episodes.flat().sort(byTime)
    const timed = whenSent(placed, this.messagesOf(seed, placed)).sort(byTime)
    return this.replay(seed, [timed]) === this.replay(seed, episodes) ? timed : placed
  }

  private messagesOf(seed: number, interventions: readonly Intervention[]): Messages {
    let messages: Messages | undefined
    const observer: RunOptions['observer'] = (context) => {
      messages = watchMessages(context)
    }
    runSeed(this.document, { ...this.start, seed, interventions }, { checks: false, observer })
    return messages as Messages
  }
}
