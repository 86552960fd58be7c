import type { OwnScenario } from '../../../sharing/links/state.ts'
import type { StoredScenario } from './stored-scenarios.ts'

interface Version {
  /** The link of what was last on screen. It is absent until a stored scenario has opened, and empty if none of it is stored yet. */
  readonly shown?: string
  /** The stored version that an edit may replace. It differs from `shown` if its link had to be converted. */
  readonly stored?: StoredScenario | undefined
}

/** Each opening of a scenario makes a new key, whereas its actions and bookmarks keep the one that they have. */
export const versions = new WeakMap<OwnScenario, Version>()
