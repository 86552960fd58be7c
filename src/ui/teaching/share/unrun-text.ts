/** Students get nothing of a scenario whose text is ahead of its run, because they would get an older one. */
import { useEffect, useState } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { resolveInPage } from '../../authoring/own-scenario/resolving.ts'
import { hasRun } from '../../authoring/own-scenario/scenario-text.ts'
import { withEditing } from '../../authoring/scenario-text/parts.tsx'
import type { AppState, Store } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'

const OLDER = 'The picture shows the scenario as it last ran.'
const NOT_YET = `The latest edit of the text has not run yet. ${OLDER} Wait for it in the Sandbox.`

/** A lecture or a challenge is made from the picture, and its text cannot be corrected there. */
export const hasUnrunText = ({ document, ownScenario, lecture, annotation }: AppState): boolean =>
  !!document &&
  ownScenario?.text !== undefined &&
  !(lecture || annotation || hasRun(document, ownScenario))

/** It names the first wrong line. The editor may not be loaded, so the text is resolved here. */
export async function whyUnrun(store: StoreApi<Store>): Promise<string> {
  const { document, inputs, ownScenario } = store.getState()
  const shown = document && inputs ? { document, inputs } : undefined
  const answer = await resolveInPage(ownScenario?.text ?? '', shown).catch((error: Error) => error)
  if (answer instanceof Error) return `${NOT_YET} ${answer.message}`
  if (!answer.ok) return `${answer.problems[0]?.sentence} Correct or remove it first. ${OLDER}`
  withEditing(store, ({ followerOf }) => followerOf(store))
  return NOT_YET
}

export function useWhyUnrun(): string {
  const [store, text] = [useAppStore(), useApp((s) => s.ownScenario?.text)]
  const [found, setFound] = useState<{ text: string | undefined; why: string }>()
  useEffect(() => {
    whyUnrun(store).then((why) => setFound({ text, why }))
  }, [store, text])
  return found && found.text === text ? found.why : 'The text is being checked…'
}
