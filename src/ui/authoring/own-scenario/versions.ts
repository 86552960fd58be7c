import type { OwnScenario } from '../../../sharing/links/state.ts'
import { openingOf } from '../../store/own-scenario.ts'
import type { StoredScenario } from './stored-scenarios.ts'

interface Version {
  /** The link of what was last on screen. It is absent until a stored scenario has opened, and empty if none of it is stored yet. */
  readonly shown?: string
  /** The stored version that an edit may replace. It differs from `shown` if its link had to be converted. */
  readonly stored?: StoredScenario | undefined
}

const byOpening = new WeakMap<OwnScenario, Version>()

/** Each opening of a scenario has its own entry, which its edits and bookmarks share. */
export const versions = {
  get: (own: OwnScenario): Version | undefined => byOpening.get(openingOf(own)),
  set: (own: OwnScenario, version: Version): void => void byOpening.set(openingOf(own), version),
}
