import type { OwnScenario } from '../../share/state.ts'

interface Version {
  /** The link of what was last on screen. It is absent until a stored scenario has opened, and empty if none of it is stored yet. */
  readonly shown?: string
  /** The stored link that an edit may replace. It differs from `shown` if the library's lesson has been revised since. */
  readonly stored?: string | undefined
}

/** Each opening of a scenario makes a new key, whereas its actions and bookmarks keep the one that they have. */
export const versions = new WeakMap<OwnScenario, Version>()
