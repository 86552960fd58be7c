/** The scenarios that this browser keeps. Each is stored as a lecture of one part, which is its link. */
import { BEGIN } from '../../analysis/cursors.ts'
import { changedParameters } from '../../document/parameters.ts'
import type { LectureContents } from '../../share/lecture.ts'
import { linkOfPart } from '../../share/lecture-pages.ts'
import { encodeLink } from '../../share/link.ts'
import { USUAL_VIEW } from '../../share/state.ts'
import { BrowserStore } from '../lecture/browser-store.ts'
import type { AppState } from '../store/app-state.ts'
import { SCENARIO_KEYS } from '../store/own-scenario.ts'
import '../store/links/own-document.ts'

export const SCENARIOS = new BrowserStore(SCENARIO_KEYS.stored, SCENARIO_KEYS.unsaved)

export const storedLink = (stored: LectureContents | undefined): string | undefined =>
  stored?.lessons.map(linkOfPart)[0]

/** It has neither an id nor an instant, so two versions of a scenario are equal if their links are. */
export function linkToStore({
  document,
  authored,
  inputs,
  ownScenario,
}: Pick<AppState, 'document' | 'authored' | 'inputs' | 'ownScenario'>): string {
  if (!document || !inputs || !ownScenario) return ''
  const { horizonNs, parameters, ...run } = inputs
  return encodeLink({
    inputs: { ...run, parameters: changedParameters(document, parameters) },
    ...(authored && { document }),
    ownScenario: { title: ownScenario.title, instructions: ownScenario.instructions },
    cursor: BEGIN,
    selection: null,
    view: { ...USUAL_VIEW, tab: 'timeline' },
  })
}
