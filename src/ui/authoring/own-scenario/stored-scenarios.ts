/** The scenarios that this browser keeps. Each is stored in the form of a lecture, whose only part is its link. */
import { BEGIN } from '../../../analysis/cursors.ts'
import { changedParameters } from '../../../scenario/document/parameters.ts'
import { type LectureContents, lecturePart } from '../../../sharing/links/lecture.ts'
import { linkOfPart } from '../../../sharing/links/lecture-pages.ts'
import { encodeLink } from '../../../sharing/links/link.ts'
import { type OwnScenario, USUAL_VIEW } from '../../../sharing/links/state.ts'
import type { AppState } from '../../store/app-state.ts'
import { SCENARIO_KEYS, shownTitle } from '../../store/own-scenario.ts'
import { BrowserStore } from '../../store/own-work/browser-store.ts'
import { versionOfLink } from '../../store/own-work/versions.ts'
import { isLecture } from '../../teaching/lecture/stored-lecture.ts'
import '../../store/links/own-document.ts'

export type StoredScenario = LectureContents

export const storedLink = (stored: StoredScenario): string =>
  stored.lessons.map(linkOfPart)[0] ?? ''

export const storedScenario = (
  { id, title }: Pick<OwnScenario, 'id' | 'title'>,
  link: string,
): StoredScenario => ({
  ...(id !== undefined && { id }),
  title,
  lessons: [lecturePart(shownTitle({ title }), link)],
})

export const SCENARIOS = new BrowserStore<StoredScenario>({
  noun: 'scenario',
  advice: 'To be safe, use Save your own copy under Share.',
  key: SCENARIO_KEYS.stored,
  unsavedKey: SCENARIO_KEYS.unsaved,
  read: (stored) => (isLecture(stored) ? stored : null),
  versionOf: (scenario) => versionOfLink(storedLink(scenario)),
  // The title is a line of the author's text, so only the list tells copies apart.
  copyOf: (scenario, id) => ({ ...scenario, id }),
})

/** It has neither an id nor an instant, so two versions of a scenario are equal if their links are. */
export function linkToStore({
  document,
  authored,
  inputs,
  ownScenario,
}: Pick<AppState, 'document' | 'authored' | 'inputs' | 'ownScenario'>): string {
  if (!document || !inputs || !ownScenario) return ''
  const [{ horizonNs, parameters, ...run }, { id, ...own }] = [inputs, ownScenario]
  return encodeLink({
    inputs: { ...run, parameters: changedParameters(document, parameters) },
    ...(authored && { document }),
    ownScenario: own,
    cursor: BEGIN,
    selection: null,
    view: { ...USUAL_VIEW, tab: 'timeline' },
  })
}
