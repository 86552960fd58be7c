/** What the page notes in a history entry. A level that the user enters has an entry of its own, behind those of the levels above it. */

import type { AppState, Exit, Opening } from '../app-state.ts'
import { pathOf } from '../inside/level-here.ts'

/** An entry from which the user has looked inside something, with the level that it shows itself. */
export interface OuterEntry {
  readonly id: number | undefined
  readonly inside: string | null
}

/** The state of a history entry. It survives a reload, but is not part of a link. */
export interface Entry {
  readonly id?: number
  /** This page wrote the address. */
  readonly own?: boolean
  /** The teacher's copy, if the address has only the students'. A reload, Back and Forward open this. */
  readonly teachersLink?: string | undefined
  /** The entries just before this one through which the user has reached its level, outermost first. */
  readonly outer?: readonly OuterEntry[]
  /** The views to which leaving its level returns. A link holds only the instant of the outermost. */
  readonly exits?: readonly Exit[]
  /** The values that return after those set during Present. To anyone who is sent the link, all its values stay. */
  readonly earlierValues?: AppState['earlierValues']
}

export const currentEntry = (): Entry => history.state ?? {}

/** The link that the current entry stands for. */
export const entryLink = (): string => currentEntry().teachersLink ?? location.hash

/** The exits as plain data. Like a link, they open paused. */
export const storedExits = ({ exits }: AppState): Exit[] =>
  exits.map(({ playback, ...exit }) => ({
    ...exit,
    ...(playback && { playback: { cursor: playback.cursor, playing: false, approach: null } }),
  }))

/** The opening of the current entry's link, with that entry's exits. */
export function withExits(opening: Opening): Opening {
  const [{ viewpoint }, { exits }] = [opening, currentEntry()]
  return viewpoint?.inside && exits?.length
    ? { ...opening, viewpoint: { ...viewpoint, exits } }
    : opening
}

/** How many of these entries show something that contains the open level. */
export function depthAmong(entries: readonly OuterEntry[], state: AppState): number {
  if (state.inside === null) return 0
  const above = [null, ...pathOf(state, state.inside).map(({ name }) => name)].slice(0, -1)
  return above.filter((name) => entries.some(({ inside }) => inside === name)).length
}
