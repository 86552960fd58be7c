/** What the user has typed but not sent. It is kept outside the fields, which go when a pane, a level or another place takes their room. */
import { useEffect } from 'react'
import { create } from 'zustand'
import type { AppState } from '../../../ui/store/app-state.ts'
import { useApp, useAppStore } from '../../../ui/store/context.ts'

interface Drafts {
  /** The line at each prompt, by session and by the terminal's place, which a new name does not change. */
  readonly lines: Readonly<Record<string, string>>
}

export const useDrafts = create<Drafts>(() => ({ lines: {} }))

/** All scenarios are made from one lesson. One from somebody's link has no id, and is known by its words. */
const sessionKey = ({ document, ownScenario: own }: AppState): string =>
  JSON.stringify([document?.id, own && (own.id ?? [own.title, own.instructions])])

/** A session gets another key when it is given a title, or is kept as a copy. Its drafts go with it. */
function followRenaming(now: AppState, before: AppState): void {
  const isRenamed = now.ownScenario !== before.ownScenario && now.inputs === before.inputs
  if (!isRenamed || !now.ownScenario) return
  const renamed = (key: string): string => key.replace(sessionKey(before), () => sessionKey(now))
  useDrafts.setState(({ lines }) => ({
    lines: Object.fromEntries(Object.entries(lines).map(([key, line]) => [renamed(key), line])),
  }))
}

/** The key of the drafts of the session on screen. */
export function useSessionKey(): string {
  const store = useAppStore()
  // Each subscriber needs a function of its own.
  useEffect(() => store.subscribe((now, before) => followRenaming(now, before)), [store])
  return useApp(sessionKey)
}
