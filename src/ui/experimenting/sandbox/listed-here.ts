/** The rows of the list of actions for the run on screen. */
import { useMemo } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'
import { actionsOf } from '../../store/modes/replay.ts'
import { type Listed, listedOf } from './listed-actions.ts'
import { type PressRow, rowsHere, runHere } from './press-rows.ts'
import { linesHere } from './scenario-lines.ts'

const NO_PRESSES: readonly PressRow[] = []

/** A shell's operations are its typed lines, which have rows already. */
const pressesHere = (state: AppState): readonly PressRow[] =>
  state.mode.kind === 'shell' ? NO_PRESSES : rowsHere(state)

export const listedHere = (state: AppState): Listed[] =>
  listedOf(lessonModelOf(runHere(state)), actionsOf(state), linesHere(state), pressesHere(state))

export function useListed(): readonly Listed[] {
  const model = useApp((s) => lessonModelOf(runHere(s)))
  const actions = useApp(useShallow(actionsOf))
  const [lines, presses] = [useApp(linesHere), useApp(pressesHere)]
  return useMemo(() => listedOf(model, actions, lines, presses), [model, actions, lines, presses])
}
