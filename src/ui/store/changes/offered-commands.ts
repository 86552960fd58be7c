/** The author's commands that apply to the system on screen. */
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { holds, valuesOf } from '../../../scenario/document/parameters.ts'
import type { AppState } from '../app-state.ts'

export type SessionCommand = NonNullable<ScenarioDocument['sessionCommands']>[number]

export function commandsHere({ document, inputs }: AppState): SessionCommand[] {
  if (!document) return []
  const { sessionButton, sessionCommands = [] } = document
  const applies = ({ when = [] }: SessionCommand): boolean =>
    when.every((condition) => holds(condition, valuesOf(document, inputs?.parameters ?? {})))
  return [...(sessionButton ? [sessionButton] : []), ...sessionCommands.filter(applies)]
}
