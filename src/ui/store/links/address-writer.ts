/**
 * Writes the store's link into the browser's history, now or later. The writer is in one of four states.
 *
 * | State     | Begins with          | Ends when                                                  |
 * |-----------|----------------------|------------------------------------------------------------|
 * | idle      | `write` or `enter`   | the link changes                                           |
 * | scheduled | `scheduleWrite`      | its timer writes; a refused write is scheduled again       |
 * | due       | `writeAfterPlayback` | playback stops, which schedules the write                  |
 * | returning | `goBack`             | the browser arrives, or else its timer rewrites this entry |
 */

import type { StoreApi } from 'zustand/vanilla'
import type { Store } from '../app-state.ts'
import { rememberUnwritten, takeUnwritten } from '../memory.ts'
import {
  type EntryLinks,
  entryLinksOf,
  formatEntryLinks,
  linksOfAddress,
  parseEntryLinks,
} from './entry-links.ts'
import { currentEntry, type Entry, type OuterEntry, storedExits } from './history-entry.ts'
import { needsUpdate } from './needs-update.ts'

/** Browsers refuse more than a hundred replacements in half a minute. */
const WRITE_INTERVAL_MS = 600
const RETRY_MS = 2000

export const urlOf = (link: string): string => `${location.pathname}${location.search}${link}`

/** Browser tests read the address only when this attribute has gone. */
function markPending(isPending: boolean): void {
  globalThis.document?.body?.toggleAttribute('data-address-pending', isPending)
}

const isWritten = ({ address, teachersLink }: EntryLinks): boolean =>
  address === location.hash && teachersLink === currentEntry().teachersLink

/** Returns whether the browser has taken the entry. Without a `link`, the address stays. */
function tryWriting(entry: Entry, link: string | undefined, isNew: boolean): boolean {
  const previous: unknown = history.state
  const url = link === undefined ? undefined : urlOf(link)
  try {
    if (isNew) history.pushState(entry, '', url)
    else history.replaceState(entry, '', url)
  } catch {
    // After too many writes, WebKit throws for a while. Its state is then a new object all the same.
    return false
  }
  // Chromium silently ignores such writes.
  return history.state !== previous
}

const FULL_ADDRESS =
  'This browser cannot keep your own copy in its history, so the address bar holds it, with everything that is private. Give students only the link from Share.'

export class AddressWriter {
  /** The id of the history entry that the store shows; null while a link is loading. */
  entry: number | null | undefined
  /** The `outer` entries of that entry, which the browser no longer tells once it has moved. */
  outer: readonly OuterEntry[] = []
  /** The state in which the user left a level, until the browser has gone back to the entry for it. */
  returning: Store | null = null
  /** Whether the user has done anything since the last write. */
  hasActed = false
  /** Whether the address must be written when playback stops. */
  private isDue = false
  /** Whether the page has written the entry's link itself. */
  private isOwn = false
  private hasWarned = false
  private timer: ReturnType<typeof setTimeout> | undefined
  /** The unwritten links that storage has refused. */
  private readonly unstored = new Map<number | undefined, string>()
  private readonly store: StoreApi<Store>

  constructor(store: StoreApi<Store>) {
    this.store = store
  }

  write(how: 'push' | 'replace', state = this.store.getState(), outer = this.outer): void {
    this.cancelPending()
    // The browser has moved to an entry that the store does not show yet.
    if (how === 'replace' && this.entry !== currentEntry().id) return
    if (how === 'replace' && this.keepsLink(state)) return
    const links = entryLinksOf(state)
    // A page restored from the browser's cache has newer state than it kept.
    if (how === 'replace') takeUnwritten(currentEntry().id)
    // Playback to the next step starts from the instant that the address has already.
    if (isWritten(links) && !(how === 'push' && state.approach)) return
    const noted = { own: true, exits: storedExits(state), earlierValues: state.earlierValues }
    // A frame shares its history with the page that embeds it.
    const isNew = how === 'push' && !state.embed
    const entry = isNew ? { ...noted, id: Math.random(), outer } : { ...currentEntry(), ...noted }
    if (!this.record(entry, links, isNew)) this.writeAfter(RETRY_MS)
    this.noteEntry()
  }

  scheduleWrite(): void {
    if (this.timer === undefined) this.writeAfter(WRITE_INTERVAL_MS)
  }

  writeAfterPlayback(): void {
    this.isDue = true
  }

  scheduleIfDue(): void {
    if (this.isDue) this.scheduleWrite()
  }

  /** Adds an entry, and returns whether that succeeded. Back returns to `left`, the last state of the current one. */
  push(left: Store, outer: readonly OuterEntry[]): boolean {
    if (this.isPending) this.write('replace', left)
    const { entry } = this
    this.write('push', this.store.getState(), outer)
    return this.entry !== entry
  }

  /** Asks the browser for the outer entry at `depth`, which is to show `state`. Forward returns to `left`. */
  goBack(depth: number, state: Store, left: Store): void {
    if (this.isPending) this.write('replace', left)
    this.returning = state
    history.go(depth - this.outer.length)
    // A browser does not report that it has nowhere to go.
    this.writeAfter(RETRY_MS)
  }

  /** Follows the browser to its current entry. A new entry gets its id, and an old one its unwritten link. */
  enter(): void {
    if (!this.returning) this.keepPending()
    this.cancelPending()
    const { id } = currentEntry()
    const link = takeUnwritten(id) ?? this.unstored.get(id) ?? null
    this.unstored.delete(id)
    if (!id) tryWriting({ ...currentEntry(), id: Math.random() }, undefined, false)
    else if (link !== null)
      this.record({ ...currentEntry(), own: true }, parseEntryLinks(link), false)
    this.noteEntry()
  }

  /** A teacher's link that has been opened leaves the address bar at once, because the class may be looking. */
  hideTeachersLink(): void {
    const links = currentEntry().teachersLink ? null : linksOfAddress(location.hash)
    if (links) this.record(currentEntry(), links, false)
  }

  /** Keeps the latest link for a reload, or for a return to this page. */
  leavePage(): void {
    // A reload uses the address from when it began, which may have been replaced since.
    const { own, teachersLink } = currentEntry()
    if (this.entry && own)
      rememberUnwritten(this.entry, formatEntryLinks({ address: location.hash, teachersLink }))
    this.keepPending()
  }

  /** The address loses the teacher's copy only if the entry keeps it, because a reload must bring it back. */
  private record(entry: Entry, { address, teachersLink }: EntryLinks, isNew: boolean): boolean {
    if (tryWriting({ ...entry, teachersLink }, address, isNew)) return true
    if (!teachersLink || !tryWriting({ ...entry, teachersLink: undefined }, teachersLink, isNew))
      return false
    if (!this.hasWarned) this.store.getState().notify({ sentence: FULL_ADDRESS })
    this.hasWarned = true
    return true
  }

  private get isPending(): boolean {
    return this.timer !== undefined || this.isDue
  }

  /** A link that this version cannot open whole stays in its entry, so that an update or a reload opens it. */
  private keepsLink(state: Store): boolean {
    return !this.isOwn && needsUpdate(state)
  }

  /** An entry that has been left cannot be written, so its link is kept until the user returns. */
  private keepPending(): void {
    if (!this.isPending || !this.entry || this.keepsLink(this.store.getState())) return
    const link = formatEntryLinks(entryLinksOf(this.store.getState()))
    if (!rememberUnwritten(this.entry, link)) this.unstored.set(this.entry, link)
  }

  private writeAfter(ms: number): void {
    this.timer = setTimeout(() => this.write('replace'), ms)
    markPending(true)
  }

  private cancelPending(): void {
    clearTimeout(this.timer)
    this.timer = undefined
    this.isDue = false
    this.hasActed = false
    this.returning = null
    markPending(false)
  }

  private noteEntry(): void {
    const { id, own, outer = [] } = currentEntry()
    this.isOwn = Boolean(own)
    this.entry = id
    this.outer = outer
  }
}
