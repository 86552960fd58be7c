/** The terminal, in a scenario that has a shell. */

import { type ReactNode, useState, useSyncExternalStore } from 'react'
import { loadTerminal } from '../../../scenario/registry/views.ts'
import { isWindow, PHONE_WINDOW, watchWindow } from '../../drawing/controls/use-narrow.ts'
import { part } from '../../site/loading/part.tsx'
import type { AppState } from '../../store/app-state.ts'
import { isAmongOtherUsers } from '../../store/changes/other-users.ts'
import { useApp } from '../../store/context.ts'
import { isAtTakeaway } from '../../store/modes/mode.ts'
import {
  hasSideTerminals,
  hasTerminalTab,
  LARGE_WINDOW,
  offersShell,
} from '../../store/modes/shell.ts'
import { hasClock } from '../../store/playback/sandbox-clock.ts'
import { stepHere } from '../../store/story/steps.ts'
import { useOpening } from './suggestions.tsx'

const Terminal = part(async () => (await loadTerminal()).Terminal)

export const hasShell = (state: AppState): boolean => state.run !== null && offersShell(state)

/** Whether the user is typing, or the step suggests a command. The opening's has its own button. */
export function useNeedsTerminals(): boolean {
  const isInUse = useApp((s) => s.mode.kind === 'shell')
  const suggestsCommand = useApp(
    (s) =>
      !isAtTakeaway(s) &&
      !!stepHere(s)?.suggestions?.some((each) => 'text' in each && each.action === 'type'),
  )
  const opening = useOpening()
  return isInUse || (suggestsCommand && !opening)
}

const isLarge = (): boolean => isWindow(LARGE_WINDOW)

export function useSideTerminals(): boolean {
  useSyncExternalStore(watchWindow, isLarge, isLarge)
  return useApp((s) => hasSideTerminals(s))
}

const isPhone = (): boolean => isWindow(PHONE_WINDOW)

export function useTerminalTab(): boolean {
  // The third argument lets a test render the column to a string.
  useSyncExternalStore(watchWindow, isPhone, isPhone)
  return useApp((s) => hasTerminalTab(s))
}

/** A phone has room for the chart or for the other users' rows, and opens on the rows. */
export function useUsersTab(
  isPhone: boolean,
  showsTerminal: boolean,
): { isShown: boolean; show(isShown: boolean): void } | undefined {
  const [isWanted, show] = useState(true)
  const isOffered = useApp(
    (s) => isPhone && isAmongOtherUsers(s) && hasClock(s) && s.inside === null,
  )
  const isTimeline = useApp((s) => s.tab === 'timeline')
  return isOffered ? { isShown: isWanted && isTimeline && !showsTerminal, show } : undefined
}

export function SystemPanels({ hidden = false }: { readonly hidden?: boolean }): ReactNode {
  return (
    useApp(hasShell) && (
      <div className="system-panel" hidden={hidden}>
        <Terminal />
      </div>
    )
  )
}
