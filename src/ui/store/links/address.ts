/**
 * Keeps the store and the address bar in step. An action that leads elsewhere adds one history entry.
 * In both tables, the first row that applies decides.
 *
 * | The store's link changes, because     | The history                                                      |
 * |---------------------------------------|------------------------------------------------------------------|
 * | a link is being opened                | stays as it is, as it does while the browser is going back       |
 * | playback moves the cursor             | has its entry rewritten when playback stops                      |
 * | the user types in their own document  | has its entry rewritten soon                                     |
 * | another screen or document opens      | gets a new entry                                                 |
 * | the user enters a level               | gets a new entry; in a frame, the entry is rewritten             |
 * | the user leaves a level               | goes back to the outer entry, or has its entry rewritten if none |
 * | anything else happens in such a level | has its entry rewritten                                          |
 * | another run, step, tab or mode opens  | gets a new entry, unless the user's action has had one already   |
 * | anything else changes                 | has its entry rewritten soon                                     |
 *
 * | The browser moves to                  | The store                                                        |
 * |---------------------------------------|------------------------------------------------------------------|
 * | an outer entry of the open level      | leaves the level and keeps its run, and the entry is rewritten   |
 * | the link that the store has already   | stays as it is                                                   |
 * | a plain link, such as the editor's    | opens that screen                                                |
 * | a link that cannot be read            | opens the gallery with a notice                                  |
 * | a level below the entry that it left  | enters the level and keeps its run, and the entry is rewritten   |
 * | any other link                        | opens it, and compares the fingerprints when its run arrives     |
 *
 * Suppose that the user looks inside a command, crashes a machine there, and presses Backspace. The first action adds an
 * entry, and the second rewrites it. The third goes back to the outer entry, whose link then gains the crash.
 */

import type { StoreApi } from 'zustand/vanilla'
import type { FindScenario, Store } from '../app-state.ts'
import { valuesBeforeSlider } from '../changes/passing-values.ts'
import { leaveTo } from '../inside/entering.ts'
import { AddressWriter, urlOf } from './address-writer.ts'
import { compareWithLink } from './fingerprint-notice.ts'
import { currentEntry, depthAmong, entryLink, type OuterEntry, withExits } from './history-entry.ts'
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

const ACTION_EVENTS = ['keydown', 'pointerdown', 'click', 'change']

/** A frame shares its history with the page that embeds it, so its links must add no entry. */
function followInPlace(event: MouseEvent): void {
  const { target, defaultPrevented, ctrlKey, metaKey, shiftKey } = event
  const link = target instanceof Element && target.closest('a[href^="#"]:not([target])')
  if (!link || defaultPrevented || ctrlKey || metaKey || shiftKey) return
  event.preventDefault()
  location.replace(urlOf(link.getAttribute('href') ?? ''))
}

export class Address {
  private readonly store: StoreApi<Store>
  private readonly find: FindScenario
  private readonly writer: AddressWriter
  /** Changes caused by opening a link are not written back. */
  private isOpening = false
  /** The state before the user's latest action, until that action has had its history entry. */
  private beforeAction: Store | null = null

  constructor(store: StoreApi<Store>, find: FindScenario) {
    this.store = store
    this.find = find
    this.writer = new AddressWriter(store)
  }

  start(): void {
    this.onHistoryMove()
    // One history move may fire both events.
    let opened = ''
    addEventListener('popstate', () => {
      this.onHistoryMove()
      opened = location.hash
    })
    addEventListener('hashchange', () => {
      if (location.hash !== opened) this.onHistoryMove()
      opened = ''
    })
    this.store.subscribe((state, before) => this.onStateChange(state, before))
    const onAction = (): void => {
      this.beforeAction = this.store.getState()
      this.writer.hasActed = true
    }
    for (const type of ACTION_EVENTS) addEventListener(type, onAction, true)
    if (this.store.getState().embed) addEventListener('click', followInPlace)
    addEventListener('pagehide', () => this.writer.leavePage())
  }

  private onStateChange(state: Store, before: Store): void {
    if (this.isOpening || this.writer.returning) return
    if (!state.playing) this.writer.scheduleIfDue()
    if (!hasLinkChanged(state, before)) return
    // Each address that is written appears in the browser's list of visited pages.
    if (state.playing && !this.writer.hasActed && hasOnlyTimePassed(state, before))
      return this.writer.writeAfterPlayback()
    // Typing adds no history entries, but Back returns to the lesson that was copied.
    if (state.edits !== before.edits && (before.authored || !before.document)) {
      this.beforeAction = null
      return this.writer.scheduleWrite()
    }
    const isOtherPage = state.screen !== before.screen || state.document !== before.document
    const isSameRun = state.inputs === before.inputs && state.mode.kind === before.mode.kind
    const staysInside = this.writer.outer.length > 0 && state.inside !== null
    if (!isOtherPage && (staysInside || (isSameRun && state.inside !== before.inside)))
      return this.onLevelChange(state, before)
    if (!isOtherPage && !hasMoved(state, before)) return this.writer.scheduleWrite()
    // What follows from an action, such as its run arriving and playing, stays in that action's entry.
    const left = isOtherPage ? before : this.beforeAction
    if (!left) return this.writer.scheduleWrite()
    this.push(left)
  }

  /** Only the way down adds an entry, so Back leaves a level, whatever the user has done there. */
  private onLevelChange(state: Store, before: Store): void {
    if (state.inside === before.inside || !this.beforeAction)
      return hasMoved(state, before) && this.writer.hasActed
        ? this.writer.write('replace')
        : this.writer.scheduleWrite()
    // A frame's entries are mixed with its host's, so going back from a level could move the host.
    if (globalThis.parent !== globalThis.self) return this.writer.write('replace')
    const entries = [...this.writer.outer, { id: currentEntry().id, inside: before.inside }]
    const depth = depthAmong(entries, state)
    if (depth === entries.length) return this.push(before, entries)
    if (depth === this.writer.outer.length) return this.writer.write('replace')
    this.writer.goBack(depth, state, before)
  }

  private push(left: Store, outer: readonly OuterEntry[] = []): void {
    if (this.writer.push(left, outer)) this.beforeAction = null
  }

  /** The browser has gone back to an outer entry. The run stays, with any faults that were added inside. */
  private arriveOutside({ inside }: OuterEntry, returning: Store | null): void {
    if (!returning) this.withoutWriting(() => leaveTo(this.store, inside))
    this.writer.write('replace', returning ?? this.store.getState())
    if (!returning) return
    // The action that left the level may have done more, such as typing a line.
    this.beforeAction = returning
    this.onStateChange(this.store.getState(), returning)
  }

  private onHistoryMove(): void {
    const { entry, outer, returning } = this.writer
    this.beforeAction = null
    this.writer.enter()
    const reached = outer.find(({ id }) => id === this.writer.entry)
    // The level's own link may not have opened yet.
    if (reached && entry !== null && this.store.getState().screen === 'scenario')
      return this.arriveOutside(reached, returning)
    this.openHash(this.writer.outer.some(({ id }) => id === entry))
  }

  /** `goesInside` says that Forward has led to a level of the run on screen. */
  private openHash(goesInside: boolean): void {
    const hash = entryLink()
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
    this.writer.entry = null
    read.then((loaded) => {
      // The user may have navigated away meanwhile.
      if (entryLink() !== hash) return
      this.writer.entry = currentEntry().id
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
    const { lecture, annotation, ownScenario } = read.opening
    if (lecture || annotation || ownScenario) this.writer.hideTeachersLink()
    if (goesInside && this.withoutWriting(() => revisitLevel(this.store, read.opening)))
      return this.writer.write('replace')
    const opening = withExits(read.opening)
    this.withoutWriting(() => revisit(this.store, opening))
    this.store.setState({
      earlierValues: currentEntry().earlierValues ?? valuesBeforeSlider(opening),
    })
    const sentence = `${read.note ?? ''} ${read.ignored}`.trim()
    if (sentence) getState().notify({ sentence })
    compareWithLink(this.store, read)
  }

  private withoutWriting<Result>(action: () => Result): Result {
    this.isOpening = true
    try {
      return action()
    } finally {
      this.isOpening = false
    }
  }
}
