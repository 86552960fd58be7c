/** Asks questions of the runs of a text's first lines, and simulates only those whose answers are not remembered. */
import { shortTime } from '../../analysis/wording/numbers.ts'
import { NS_PER_SECOND } from '../../base/time-units.ts'
import type { ExplainedRun } from '../../explanation/explanation.ts'
import { runsShell } from '../../scenario/document/by-hand.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { furthestHorizonNs } from '../../scenario/document/horizon.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { hasOtherUsers } from '../../simulation/trace/other-users.ts'
import type { Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { BeforeRun, TextMemory } from './memory.ts'

/** Other users never rest, so their run is cut off this many seconds after the last line, and later if that is too soon. */
const SECONDS_AHEAD = [1, 4, 16, 64, 256]

/** The lines that have been placed. */
export interface Past {
  /** In the order of their times. */
  readonly actions: readonly Intervention[]
  /** The instant of the latest line, which may be a wait. */
  readonly latestNs: number
}

export class TextRuns {
  readonly document: ScenarioDocument
  /** The inputs without any line. */
  readonly empty: RunInputs
  /** It is known once the line after the setup has been placed. Later lines then name transactions as the figure does. */
  setupEndNs = 0
  private readonly memory: TextMemory
  private readonly beforeRun: BeforeRun | undefined

  constructor(
    document: ScenarioDocument,
    empty: RunInputs,
    memory: TextMemory,
    beforeRun?: BeforeRun,
  ) {
    this.document = document
    this.empty = empty
    this.memory = memory
    this.beforeRun = beforeRun
  }

  inputsOf({ actions, latestNs }: Past, secondsAhead = 1): RunInputs {
    const { document, empty } = this
    const inputs = { ...empty, interventions: [...empty.interventions, ...actions] }
    const hasOthers = hasOtherUsers(empty.parameters)
    if (!hasOthers && (runsShell(document) || latestNs === 0)) return inputs
    const ns = hasOthers
      ? (Math.ceil(latestNs / NS_PER_SECOND) + secondsAhead) * NS_PER_SECOND
      : latestNs
    return { ...inputs, horizonNs: Math.min(ns, furthestHorizonNs(document)) }
  }

  /** `needsMore` says whether a run that is cut off among other users must be longer. */
  async runOf(
    past: Past,
    needsMore?: (run: ExplainedRun, secondsAhead: number) => boolean,
  ): Promise<ExplainedRun> {
    for (let i = 0; ; i++) {
      const seconds = SECONDS_AHEAD[i] as number
      const run = await this.memory.runOf(
        this.document,
        this.inputsOf(past, seconds),
        this.beforeRun,
        this.setupEndNs,
      )
      const { endReason, simulatedNs } = run.summary
      if (simulatedNs < past.latestNs && !['time', 'quiescent'].includes(endReason))
        throw new BadInput(
          `the run reaches a limit of the simulator after ${shortTime(simulatedNs)}, before this line`,
        )
      const isCutOff = run.model.setup.otherUsers && endReason === 'time'
      if (!isCutOff || i === SECONDS_AHEAD.length - 1 || !needsMore?.(run, seconds)) return run
    }
  }

  /** `question` holds all that `read` depends on, besides the run. */
  ask<Answer>(
    past: Past,
    question: unknown,
    read: (run: ExplainedRun) => Answer,
    needsMore?: (answer: Answer, run: ExplainedRun, secondsAhead: number) => boolean,
  ): Promise<Answer> {
    return this.memory.recall([this.inputsOf(past), this.setupEndNs, question], async () =>
      read(await this.runOf(past, (run, seconds) => needsMore?.(read(run), run, seconds) ?? false)),
    )
  }
}
