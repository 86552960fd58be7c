/** What the user has typed but not sent. It is kept outside the fields, which go when a pane, a level or another place takes their room. */
import { useEffect } from 'react'
import { create } from 'zustand'
import type { AppState } from '../../../ui/store/app-state.ts'
import { useApp, useAppStore } from '../../../ui/store/context.ts'

export interface TextDraft {
  /** The text of the session when the user began to change it. */
  readonly original: string
  readonly text: string
}

interface Drafts {
  /** The line at each prompt, by session and by the terminal's place, which a new name does not change. */
  readonly lines: Readonly<Record<string, string>>
  /** The session that is being edited as text. */
  readonly textOpenIn: string | null
  /** By session. There is none until the user has changed the text. */
  readonly texts: Readonly<Record<string, TextDraft | undefined>>
}

export const useDrafts = create<Drafts>(() => ({
  lines: {},
  textOpenIn: null,
  texts: {},
}))

/** All scenarios are made from one lesson. One from somebody's link has no id, and is known by its words. */
const sessionKey = ({ document, ownScenario: own }: AppState): string =>
  JSON.stringify([document?.id, own && (own.id ?? [own.title, own.instructions])])

/** A session gets another key when it is given a title, or is kept as a copy. Its drafts go with it. */
function followRenaming(now: AppState, before: AppState): void {
  const isRenamed = now.ownScenario !== before.ownScenario && now.inputs === before.inputs
  if (!isRenamed || !now.ownScenario) return
  const renamed = (key: string): string => key.replace(sessionKey(before), () => sessionKey(now))
  const moved = <T>(drafts: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(Object.entries(drafts).map(([key, draft]) => [renamed(key), draft]))
  useDrafts.setState(({ lines, texts, textOpenIn }) => ({
    lines: moved(lines),
    texts: moved(texts),
    textOpenIn: textOpenIn && renamed(textOpenIn),
  }))
}

/** The key of the drafts of the session on screen. */
export function useSessionKey(): string {
  const store = useAppStore()
  // Each subscriber needs a function of its own.
  useEffect(() => store.subscribe((now, before) => followRenaming(now, before)), [store])
  return useApp(sessionKey)
}
