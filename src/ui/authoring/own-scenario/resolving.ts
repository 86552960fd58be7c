/** Resolves a text in the lesson that its `system` line names. */

import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { parseText } from '../../../scenario/text/parse.ts'
import { problemAt, type TextProblem } from '../../../scenario/text/parsed-text.ts'
import { systemProblem } from '../../../scenario/text/text-file.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { askText } from '../../../worker/client-text.ts'
import { findScenario, gallery } from '../../site/loading/library.ts'
import { notLoaded } from '../../store/load-failure.ts'
import type { Written } from './showing.ts'

export type Resolved =
  | ({ readonly ok: true } & Written)
  | { readonly ok: false; readonly problems: readonly TextProblem[] }

export const SANDBOXES = gallery.flatMap(({ id, title, hasSandbox }) =>
  hasSandbox ? { id, title } : [],
)

/**
 * `shown` is the scenario that the text replaces, whose system it keeps if it names none. The promise rejects with a sentence
 * for the user if the lesson or the worker does not load.
 */
export async function resolveInPage(
  text: string,
  shown?: { readonly document: ScenarioDocument; readonly inputs: RunInputs },
  signal?: AbortSignal,
): Promise<Resolved> {
  const { system } = parseText(text)
  const id = system?.text.toLowerCase() ?? shown?.document.id
  if (id === undefined)
    return { ok: false, problems: [problemAt(1, 'a line such as “system lost-reply” is missing')] }
  const problem = systemProblem(text, gallery)
  if (problem) return { ok: false, problems: [problem] }
  const present = id === shown?.document.id ? shown : undefined
  const document = await Promise.resolve(present?.document ?? findScenario(id)).catch(
    () => undefined,
  )
  if (!document) throw new Error(notLoaded(id).sentence)
  const answer = await askText('resolve', [document, text, present?.inputs], signal)
  return answer.ok ? { ok: true, document, text, resolution: answer.resolved } : answer
}
