/** What the first load needs to know of a user's own scenario. `ui/authoring/own-scenario` has the rest. */
import type { OwnScenario } from '../../sharing/links/state.ts'
import type { AppState } from './app-state.ts'
import { newId } from './new-id.ts'

/** The keys of the browser's storage, and of the tab's, which holds what the browser's has refused. */
export const SCENARIO_KEYS = { stored: 'scenarios', unsaved: 'unsaved-scenarios' } as const

export const UNTITLED = 'Untitled scenario'

export const newScenario = (): OwnScenario => ({ id: newId(), title: '', instructions: '' })

export const shownTitle = ({ title }: Pick<OwnScenario, 'title'>): string =>
  title.trim() || UNTITLED

/** The title of the user's own scenario, or else of the lesson. */
export const titleHere = ({
  ownScenario,
  document,
}: Pick<AppState, 'ownScenario' | 'document'>): string | undefined =>
  ownScenario ? shownTitle(ownScenario) : document?.title

/** A Sandbox in a lecture, or among a teacher's steps, is kept with those. */
export const offersTitle = ({ mode, lecture, annotation }: AppState): boolean =>
  mode.kind === 'shell' && !lecture && !annotation
