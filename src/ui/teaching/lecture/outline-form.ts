/** Whether the outline is shown, and where. The lesson's screen needs only this file until it is. */
import { useSyncExternalStore } from 'react'
import { create } from 'zustand'
import { isNarrowWindow, isWindow, watchWindow } from '../../drawing/controls/use-narrow.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'
import { draftOf } from '../../store/scenario.ts'

export type OutlineForm = 'closed' | 'column' | 'dialog'

/** In a smaller window, a third column would leave too little of the picture. */
export const hasRoomForOutline = (): boolean => isWindow('(min-width: 70em)') && !isNarrowWindow()

export const useRoomForOutline = (): boolean =>
  useSyncExternalStore(watchWindow, hasRoomForOutline, hasRoomForOutline)

/** The class never sees it. */
export const offersOutline = (state: AppState): boolean =>
  state.screen === 'scenario' && !state.presenting && !state.embed && !draftOf(state)

export function useOutlineForm(): OutlineForm {
  const hasRoom = useRoomForOutline()
  // The author of a lecture finds it open after a reload.
  const isOpen = useApp(
    (s) => offersOutline(s) && (s.showsOutline ?? (hasRoom && s.lecture?.id !== undefined)),
  )
  return isOpen ? (hasRoom ? 'column' : 'dialog') : 'closed'
}

/** Whether the lecturer has asked for a page's fields in a window that has no room for the outline beside them. */
export const useRewording = create<boolean>(() => false)

export function useShowsFields(): boolean {
  const [hasRoom, form, isRewording] = [useRoomForOutline(), useOutlineForm(), useRewording()]
  return useApp(offersOutline) && (hasRoom ? form === 'column' : isRewording)
}
