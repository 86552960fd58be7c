/** What the page can ask of the text's worker, and the work that answers it. */

import { type CompleteOptions, completeText } from '../many-runs/text/completions.ts'
import { type BeforeRun, TextMemory } from '../many-runs/text/memory.ts'
import { type ResolveOptions, resolveText } from '../many-runs/text/resolve.ts'
import { rewriteText } from '../many-runs/text/rewrite.ts'
import { writeText } from '../many-runs/text/write.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import type { ResolvedText } from '../scenario/text/resolved-text.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'

type Options = Pick<ResolveOptions, 'memory' | 'beforeRun'>

const WORK = {
  resolve: (options: Options, document: ScenarioDocument, text: string, present?: RunInputs) =>
    resolveText(document, text, { ...options, present }),
  write: (
    options: Options,
    document: ScenarioDocument,
    inputs: RunInputs,
    keepsInstants: boolean,
  ) => writeText(document, inputs, { ...options, keepsInstants }),
  rewrite: (
    options: Options,
    document: ScenarioDocument,
    text: string,
    resolved: ResolvedText,
    inputs: RunInputs,
  ) => rewriteText(document, text, resolved, inputs, options),
  complete: (
    options: Options,
    document: ScenarioDocument,
    text: string,
    offset: number,
    systems: NonNullable<CompleteOptions['systems']>,
  ) => completeText(document, text, offset, { ...options, systems }),
}

export type TextWork = keyof typeof WORK
export type TextArguments<Work extends TextWork> =
  Parameters<(typeof WORK)[Work]> extends [Options, ...infer Rest] ? Rest : never
export type TextAnswer<Work extends TextWork> = Awaited<ReturnType<(typeof WORK)[Work]>>

export interface TextRequest<Work extends TextWork = TextWork> {
  readonly work: Work
  readonly args: TextArguments<Work>
}

/** Without a request, it cancels the one with this id. */
export interface ToTextWorker {
  readonly id: number
  readonly request?: TextRequest
}

export type FromTextWorker =
  | { readonly id: number; readonly answer: unknown }
  | { readonly id: number; readonly failure: string }

const memory = new TextMemory()

export function answerTo({ work, args }: TextRequest, beforeRun?: BeforeRun): Promise<unknown> {
  const answer = WORK[work] as (options: Options, ...args: unknown[]) => Promise<unknown>
  return answer({ memory, beforeRun }, ...args)
}
