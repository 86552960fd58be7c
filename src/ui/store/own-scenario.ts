/** What the first load needs to know of a user's own scenario. `ui/authoring/own-scenario` has the rest. */
import type { OwnScenario } from '../../sharing/links/state.ts'
import type { AppState } from './app-state.ts'
import { readPreference, recallOfLecture } from './memory.ts'
import { placeOf } from './modes/mode.ts'
import { newId } from './new-id.ts'

/** The keys of the browser's storage, and of the tab's, which holds what the browser's has refused. */
export const SCENARIO_KEYS = { stored: 'scenarios', unsaved: 'unsaved-scenarios' } as const

export const hasStoredScenarios = (): boolean =>
  (readPreference(SCENARIO_KEYS.stored) ?? recallOfLecture(SCENARIO_KEYS.unsaved)) !== null

export const UNTITLED = 'Untitled scenario'

export const newScenario = (): OwnScenario => ({ id: newId(), title: '', instructions: '' })

/** Each edit makes another object. This maps it to the one with which its scenario was opened. */
const openings = new WeakMap<OwnScenario, OwnScenario>()

export const openingOf = (own: OwnScenario): OwnScenario => openings.get(own) ?? own

/** Marks `edited` as a version of the scenario `own`. */
export function asVersionOf(own: OwnScenario, edited: OwnScenario): OwnScenario {
  openings.set(edited, openingOf(own))
  return edited
}

/** Whether both come from one opening of a scenario, or neither is a scenario. */
export const isSameScenario = (a: OwnScenario | null, b: OwnScenario | null): boolean =>
  (a && openingOf(a)) === (b && openingOf(b))

export const shownTitle = ({ title }: Pick<OwnScenario, 'title'>): string =>
  title.trim() || UNTITLED

/** The title of the user's own scenario, or else of the lesson. */
export const titleHere = ({
  ownScenario,
  document,
}: Pick<AppState, 'ownScenario' | 'document'>): string | undefined =>
  ownScenario ? shownTitle(ownScenario) : document?.title

/** A Sandbox in a lecture, or among a teacher's steps, is kept with those. */
export const offersTitle = ({ mode, lecture, annotation, ownScenario }: AppState): boolean =>
  (mode.kind === 'shell' || (ownScenario !== null && placeOf({ mode }) === 'sandbox')) &&
  !lecture &&
  !annotation
