/** What a Sandbox has for a scenario or a replay. Only those load its controls. */
import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { part } from '../../site/loading/part.tsx'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { isClocked } from '../../store/modes/mode.ts'
import { isEmptySandbox } from '../../store/modes/operations.ts'
import { actionsOf, isReplayed, replay, startOfReplay } from '../../store/modes/replay.ts'
import { whenReady } from '../../store/runs/when-ready.ts'

const InstructionText = part(() => import('./replay-controls.tsx').then((its) => its.Instructions))

export const ReplayButtons = part(() =>
  import('./replay-controls.tsx').then((its) => its.ReplayButtons),
)

const CaptionText = part(() => import('./replay-caption.tsx').then((its) => its.ReplayCaption))

/** In a narrow window, the top bar has it. */
export function ReplayCaption(): ReactElement | null {
  const isNarrow = useIsNarrow()
  return useApp(hasReplayButtons) && !isNarrow ? <CaptionText /> : null
}

const KeepingNote = part(() => import('./keeping-note.tsx').then((its) => its.KeepingNote))

export const Keeping = (): ReactElement | null =>
  useApp((s) => s.ownScenario?.id !== undefined) ? <KeepingNote /> : null

/** An author who is still adding actions has other buttons in their place. */
export const hasReplayButtons = (state: AppState): boolean =>
  isReplayed(state) &&
  !isEmptySandbox(state) &&
  (!state.ownScenario?.id ||
    state.presenting ||
    (isClocked(state.mode) && state.mode.isReplayed === true))

/** A projected column has room for them only before the first action. */
const showsInstructions = (state: AppState): boolean =>
  Boolean(state.ownScenario?.instructions.trim()) &&
  isReplayed(state) &&
  (!state.presenting ||
    actionsOf(state).length === 0 ||
    state.cursor.time <= startOfReplay(state).time)

export const Instructions = (): ReactElement | null =>
  useApp(showsInstructions) ? <InstructionText /> : null

/** A narrow window has room for one text above its picture: the instructions, and from the first action on the caption. */
export function TopCaption(): ReactElement | null {
  const hasBegun = useApp((s) => s.cursor.time > startOfReplay(s).time)
  if (!useApp(hasReplayButtons)) return <Instructions />
  return <div className="top-caption">{hasBegun ? <CaptionText /> : <InstructionText />}</div>
}

export function ReplayButton(): ReactElement | null {
  const store = useAppStore()
  const isEmpty = useApp(isEmptySandbox)
  if (!useApp((s) => isClocked(s.mode))) return null
  return (
    <Button
      look="line"
      className="needs-work"
      aria-disabled={isEmpty}
      onClick={() => isEmpty || whenReady(store, () => replay(store))}
    >
      Replay
    </Button>
  )
}
