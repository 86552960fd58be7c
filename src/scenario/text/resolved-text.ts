/** What a text has resolved to. It is plain data, which is stored beside the text, so that opening a scenario resolves nothing. */
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'

export interface ResolvedLine {
  /** When it takes effect. For a wait, that is its end, and for a line that does not occur, the instant of the line above. */
  readonly ns: number
  /** The indexes of its interventions in the run's inputs. `release` has that of the hold which it ends. */
  readonly made: readonly number[]
  /** Present if its message or event does not occur: a sentence that names those that do. */
  readonly missing?: string | undefined
  /** Its message or event is missing only because it has happened before the line above. */
  readonly isPast?: true | undefined
}

export interface ResolvedRun {
  readonly inputs: RunInputs
  /** One for each of the text's `steps`, so removing its comments shifts nothing. */
  readonly lines: readonly ResolvedLine[]
  /** The instant of the final picture. */
  readonly endNs: number
}

export interface ResolvedText {
  readonly main: ResolvedRun
  /** Present if the text has a `compare` line. */
  readonly compared?: ResolvedRun | undefined
}
