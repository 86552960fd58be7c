/** Keeps the current link in the address bar. An action that leads elsewhere adds one history entry. */

import type { StoreApi } from 'zustand/vanilla'
import { linkFingerprint, runsDiffer } from '../../../share/same-run.ts'
import type { AppState, FindScenario, Store } from '../app-state.ts'
import { leaveTo } from '../inside/entering.ts'
import { rememberUnwritten, takeUnwritten } from '../memory.ts'
import { openedPage } from '../story/pages.ts'
import {
  currentEntry,
  depthAmong,
  type OuterEntry,
  storedExits,
  withExits,
} from './history-entry.ts'
import { type LinkResult, linkOf, readLink } from './link.ts'
import { hasLinkChanged, hasMoved, hasOnlyTimePassed } from './link-changes.ts'
import {
  coursePageIn,
  EDITOR_LINK,
  labQueryIn,
  markedLinkIn,
  PROTOCOL_LINK,
  SYLLABUS_LINK,
} from './plain-links.ts'
import { revisit, revisitLevel } from './revisiting.ts'

/** Browsers refuse more than a hundred replacements in half a minute. */
const WRITE_INTERVAL_MS = 600
const RETRY_MS = 2000
const ACTION_EVENTS = ['keydown', 'pointerdown', 'click', 'change']

const urlOf = (link: string): string => `${location.pathname}${location.search}${link}`

/** Browser tests read the address only when this attribute has gone. */
function markPending(isPending: boolean): void {
  globalThis.document?.body?.toggleAttribute('data-address-pending', isPending)
}

export class Address {
  private readonly store: StoreApi<Store>
  private readonly find: FindScenario
  private timer: ReturnType<typeof setTimeout> | undefined
  /** The id of the history entry that the store shows; null while a link is loading. */
  private entry: number | null | undefined
  /** The `outer` entries of that entry, which the browser no longer tells once it has moved. */
  private outer: readonly OuterEntry[] = []
  /** The state in which the user left a level, until the browser has gone back to the entry for it. */
  private returning: Store | null = null
  /** The unwritten links that storage has refused. */
  private readonly unstored = new Map<number | undefined, string>()
  /** Whether the user has done anything since the last write. */
  private hasActed = false
  /** Whether the address must be written when playback stops. */
  private isDue = false
  /** Changes caused by opening a link are not written back. */
  private opening = false
  /** The state before the user's latest action, until that action has had its history entry. */
  private beforeAction: Store | null = null
  /** The fingerprint in the opened link, which is compared with that of the run. */
  private linkFingerprint: string | null = null
  /** Whether that link is to an earlier revision of its scenario. */
  private isRevised = false

  constructor(store: StoreApi<Store>, find: FindScenario) {
    this.store = store
    this.find = find
  }

  start(): void {
    this.openHash()
    // One history move may fire both events.
    let opened = ''
    addEventListener('popstate', () => {
      this.openHash()
      opened = location.hash
    })
    addEventListener('hashchange', () => {
      if (location.hash !== opened) this.openHash()
      opened = ''
    })
    this.store.subscribe((state, before) => this.onStateChange(state, before))
    const onAction = (): void => {
      this.beforeAction = this.store.getState()
      this.hasActed = true
    }
    for (const type of ACTION_EVENTS) addEventListener(type, onAction, true)
    if (this.store.getState().embed) addEventListener('click', (event) => this.followInPlace(event))
    addEventListener('pagehide', () => {
      // A reload uses the address from when it began, which may have been replaced since.
      if (this.entry && currentEntry().own) rememberUnwritten(this.entry, location.hash)
      this.keepPending()
    })
  }

  /** A frame shares its history with the page that embeds it, so its links must add no entry. */
  private followInPlace(event: MouseEvent): void {
    const { target, defaultPrevented, ctrlKey, metaKey, shiftKey } = event
    const link = target instanceof Element && target.closest('a[href^="#"]:not([target])')
    if (!link || defaultPrevented || ctrlKey || metaKey || shiftKey) return
    event.preventDefault()
    location.replace(urlOf(link.getAttribute('href') ?? ''))
  }

  private get isPending(): boolean {
    return this.timer !== undefined || this.isDue
  }

  /** An entry that has been left cannot be written, so its link is kept until the user returns. */
  private keepPending(): void {
    if (!this.isPending || !this.entry) return
    const link = linkOf(this.store.getState())
    if (!rememberUnwritten(this.entry, link)) this.unstored.set(this.entry, link)
  }

  private onStateChange(state: Store, before: Store): void {
    // The reader may have left the link's run before it arrived.
    if (state.inputs !== before.inputs || state.screen !== 'scenario') this.linkFingerprint = null
    if (this.linkFingerprint !== null && state.run?.summary && state.run.inputs === state.inputs)
      this.compareFingerprint(state)
    if (this.opening || this.returning) return
    if (this.isDue && !state.playing) this.scheduleWrite()
    if (!hasLinkChanged(state, before)) return
    // Each address that is written appears in the browser's list of visited pages.
    if (state.playing && !this.hasActed && hasOnlyTimePassed(state, before)) {
      this.isDue = true
      return
    }
    // Typing adds no history entries, but Back returns to the lesson that was copied.
    if (state.edits !== before.edits && (before.authored || !before.document)) {
      this.beforeAction = null
      return this.scheduleWrite()
    }
    const isOtherPage = state.screen !== before.screen || state.document !== before.document
    const isSameRun = state.inputs === before.inputs && state.mode.kind === before.mode.kind
    const staysInside = this.outer.length > 0 && state.inside !== null
    if (!isOtherPage && (staysInside || (isSameRun && state.inside !== before.inside)))
      return this.onLevelChange(state, before)
    if (!isOtherPage && !hasMoved(state, before)) return this.scheduleWrite()
    // What follows from an action, such as its run arriving and playing, stays in that action's entry.
    const left = isOtherPage ? before : this.beforeAction
    if (!left) return this.scheduleWrite()
    this.push(left)
  }

  /** Only the way down adds an entry, so Back leaves a level, whatever the user has done there. */
  private onLevelChange(state: Store, before: Store): void {
    if (state.inside === before.inside || !this.beforeAction)
      return hasMoved(state, before) && this.hasActed ? this.write('replace') : this.scheduleWrite()
    // A frame's entries are mixed with its host's, so going back from a level could move the host.
    if (globalThis.parent !== globalThis.self) return this.write('replace')
    const entries = [...this.outer, { id: currentEntry().id, inside: before.inside }]
    const depth = depthAmong(entries, state)
    if (depth === entries.length) return this.push(before, entries)
    if (depth === this.outer.length) return this.write('replace')
    if (this.isPending) this.write('replace', before)
    this.returning = state
    history.go(depth - this.outer.length)
    // A browser does not report that it has nowhere to go.
    this.writeAfter(RETRY_MS)
  }

  /** Back returns to `left`, the last state of the entry that is being left. */
  private push(left: Store, outer: readonly OuterEntry[] = []): void {
    if (this.isPending) this.write('replace', left)
    const { entry } = this
    this.write('push', this.store.getState(), outer)
    if (this.entry !== entry) this.beforeAction = null
  }

  private scheduleWrite(): void {
    if (this.timer === undefined) this.writeAfter(WRITE_INTERVAL_MS)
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

  private write(how: 'push' | 'replace', state = this.store.getState(), outer = this.outer): void {
    this.cancelPending()
    // The browser has moved to an entry that the store does not show yet.
    if (how === 'replace' && this.entry !== currentEntry().id) return
    const url = urlOf(linkOf(state))
    // A page restored from the browser's cache has newer state than it kept.
    if (how === 'replace') takeUnwritten(currentEntry().id)
    // Playback to the next step starts from the instant that the address has already.
    if (url === urlOf(location.hash) && !(how === 'push' && state.approach)) return
    const noted = { own: true, exits: storedExits(state) }
    const previous: unknown = history.state
    try {
      // A frame shares its history with the page that embeds it.
      if (how === 'push' && !state.embed)
        history.pushState({ ...noted, id: Math.random(), outer }, '', url)
      else history.replaceState({ ...currentEntry(), ...noted }, '', url)
    } catch {
      // After too many writes, WebKit throws for a while, whereas Chromium silently ignores them.
    }
    if (history.state === previous) this.writeAfter(RETRY_MS)
    this.noteEntry()
  }

  private noteEntry(): void {
    const { id, outer = [] } = currentEntry()
    this.entry = id
    this.outer = outer
  }

  /** Gives a new entry its id, and restores the unwritten link of an old one. */
  private enter(): void {
    const { id } = currentEntry()
    const link = takeUnwritten(id) ?? this.unstored.get(id) ?? null
    this.unstored.delete(id)
    try {
      if (!id) history.replaceState({ ...currentEntry(), id: Math.random() }, '')
      else if (link !== null)
        history.replaceState({ ...currentEntry(), own: true }, '', urlOf(link))
    } catch {
      // The address opens as it is.
    }
    this.noteEntry()
  }

  /** The browser has gone back to an outer entry. The run stays, with any faults that were added inside. */
  private arriveOutside({ inside }: OuterEntry, returning: Store | null): void {
    if (!returning) this.withoutWriting(() => leaveTo(this.store, inside))
    this.write('replace', returning ?? this.store.getState())
    if (!returning) return
    // The action that left the level may have done more, such as typing a line.
    this.beforeAction = returning
    this.onStateChange(this.store.getState(), returning)
  }

  private openHash(): void {
    const { entry, outer, returning } = this
    if (!returning) this.keepPending()
    this.cancelPending()
    this.beforeAction = null
    this.enter()
    const reached = outer.find(({ id }) => id === this.entry)
    // The level's own link may not have opened yet.
    if (reached && entry !== null && this.store.getState().screen === 'scenario')
      return this.arriveOutside(reached, returning)
    const goesInside = this.outer.some(({ id }) => id === entry)
    const { hash } = location
    const { getState } = this.store
    if (hash.length < 2) {
      if (getState().screen !== 'gallery') this.withoutWriting(() => getState().gallery())
      return
    }
    if (hash === linkOf(getState())) return
    if (hash === EDITOR_LINK) return this.withoutWriting(() => getState().openEditor())
    if (hash === PROTOCOL_LINK) return this.withoutWriting(() => getState().openProtocol())
    if (hash === SYLLABUS_LINK) return this.withoutWriting(() => getState().openSyllabus())
    const coursePage = coursePageIn(hash)
    if (coursePage !== null) return this.withoutWriting(() => getState().openCourse(coursePage))
    const marked = markedLinkIn(hash)
    if (marked !== null) return this.withoutWriting(() => getState().openMarking(marked))
    const lab = labQueryIn(hash)
    if (lab !== null) return this.withoutWriting(() => getState().openLab(lab))
    const read = readLink(hash, this.find, currentEntry().own ? 'ourselves' : 'anybody')
    if (!(read instanceof Promise)) return this.openLink(read, goesInside)
    this.entry = null
    read.then((loaded) => {
      // The user may have navigated away meanwhile.
      if (location.hash !== hash) return
      this.entry = currentEntry().id
      this.openLink(loaded, goesInside)
    })
  }

  private openLink(read: LinkResult, goesInside: boolean): void {
    const { getState } = this.store
    if (!read.ok) {
      this.withoutWriting(() => getState().gallery())
      getState().notify(read)
      return
    }
    if (goesInside && this.withoutWriting(() => revisitLevel(this.store, read.opening)))
      return this.write('replace')
    const opening = withExits(read.opening)
    this.withoutWriting(() => revisit(this.store, opening))
    this.linkFingerprint =
      openedPage(opening) || opening.answer ? null : (opening.fingerprint ?? null)
    this.isRevised = read.note !== null
    const sentence = `${read.note ?? ''} ${read.ignored}`.trim()
    if (sentence) getState().notify({ sentence })
  }

  private withoutWriting<Result>(action: () => Result): Result {
    this.opening = true
    try {
      return action()
    } finally {
      this.opening = false
    }
  }

  /** Shows a notice if this version's run differs from the one that the link was made from. */
  private compareFingerprint(state: AppState): void {
    const ours = linkFingerprint(state.run?.summary?.fingerprint ?? '')
    const theirs = this.linkFingerprint ?? ''
    this.linkFingerprint = null
    const { document, authored } = state.base ?? state
    const mayBeEdited = !this.isRevised && !authored && document?.protocol !== undefined
    if (theirs === '' || !runsDiffer(ours, theirs, mayBeEdited)) return
    this.store.getState().notify({
      sentence: `This version simulates the link differently: the run checksum is ${ours}, the link’s is ${theirs}.`,
    })
  }
}
