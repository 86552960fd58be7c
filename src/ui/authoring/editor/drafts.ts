/** The editor's drafts. Each has its own storage key, so tabs that edit different drafts never collide. */

import { create } from 'zustand'
import type { Exercise } from '../../../scenario/document/document.ts'
import { isProtocol, protocolFile } from '../../../scenario/document/loading/input-file.ts'
import type { Store } from '../../store/app-state.ts'
import { askForPersistentStorage } from '../../store/own-work/persistent-storage.ts'
import { protocolOfFile } from './answer-file.ts'

export interface Draft {
  readonly id: string
  readonly name: string
  readonly text: string
  /** Milliseconds since the epoch. */
  readonly changedAt: number
  /** Present if the text is a Python protocol. It keeps the display code and the exercise that it came with. */
  readonly protocol?: { readonly display?: string; readonly exercise?: Exercise }
}

interface Drafts {
  readonly current: Draft | null
  /** Drafts that storage refused. They last only as long as this page. */
  readonly unsaved: readonly Draft[]
  /** Counts the drafts opened, so that the editor can tell a new text from an edit. */
  readonly opened: number
}

const PREFIX = 'one-machine.draft.'
/** In session storage, so that each tab reloads its own draft. */
const CURRENT = 'one-machine.current-draft'
const PROTOCOL = 'one-machine.protocol-draft'

export const useDrafts = create<Drafts>(() => ({ current: null, unsaved: [], opened: 0 }))

/** Storage may be forbidden or full, and another program may have written the key. */
function attempt<T>(work: () => T): T | null {
  try {
    return work()
  } catch {
    return null
  }
}

function stored(id: string): Draft | null {
  return attempt(() => {
    const { name, text, changedAt, protocol } = JSON.parse(localStorage.getItem(PREFIX + id) ?? '')
    if (typeof name !== 'string' || typeof text !== 'string') return null
    const draft = { id, name, text, changedAt: Number(changedAt) || 0 }
    if (!protocol) return draft
    const { display, exercise } = protocol
    // The exercise is validated when the draft is loaded.
    return {
      ...draft,
      protocol: { ...(typeof display === 'string' && { display }), ...(exercise && { exercise }) },
    }
  })
}

/** Most recently changed first. */
export function listDrafts(): readonly Draft[] {
  const { unsaved } = useDrafts.getState()
  const keys = attempt(() =>
    Array.from({ length: localStorage.length }, (_, i) => localStorage.key(i) ?? ''),
  )
  const saved = (keys ?? [])
    .flatMap((key) => (key.startsWith(PREFIX) ? (stored(key.slice(PREFIX.length)) ?? []) : []))
    .filter(({ id }) => !unsaved.some((draft) => draft.id === id))
  return [...unsaved, ...saved].sort((a, b) => b.changedAt - a.changedAt)
}

/** The text of each draft as this tab last read or wrote it in storage. */
const known = new Map<string, string>()

function write({ id, ...content }: Draft): boolean {
  return (
    attempt(() => {
      localStorage.setItem(PREFIX + id, JSON.stringify(content))
      known.set(id, content.text)
      return true
    }) ?? false
  )
}

function isChangedElsewhere(id: string): boolean {
  const text = stored(id)?.text
  return text !== undefined && text !== known.get(id)
}

const withoutNumber = (name: string): string => name.replace(/ \(\d+\)$/, '')

function freeName(name: string): string {
  const taken = new Set(listDrafts().map((draft) => draft.name))
  let free = name
  for (let n = 2; taken.has(free); n++) free = `${withoutNumber(name)} (${n})`
  return free
}

function fresh({ name, text, protocol }: Pick<Draft, 'name' | 'text' | 'protocol'>): Draft {
  // randomUUID is missing on plain HTTP.
  const id = crypto.getRandomValues(new Uint32Array(2)).join('-')
  return { id, name: freeName(name), text, changedAt: Date.now(), ...(protocol && { protocol }) }
}

function select(draft: Draft, opened = useDrafts.getState().opened): void {
  attempt(() => sessionStorage.setItem(CURRENT, draft.id))
  useDrafts.setState({ current: draft, opened })
}

function save(draft: Draft, replaced = draft.id): void {
  const others = useDrafts.getState().unsaved.filter(({ id }) => id !== replaced)
  const isStored = write(draft)
  useDrafts.setState({ unsaved: isStored ? others : [draft, ...others] })
  if (!isStored) globalThis.addEventListener?.('beforeunload', confirmLeaving)
}

function confirmLeaving(event: Event): void {
  if (useDrafts.getState().unsaved.length > 0) event.preventDefault()
}

export function openDraft(draft: Draft): void {
  const { current, unsaved, opened } = useDrafts.getState()
  if (!unsaved.includes(draft)) known.set(draft.id, draft.text)
  const isOpen = current?.id === draft.id && current.text === draft.text
  select(draft, isOpen ? opened : opened + 1)
}

/** A draft with the same text is reused. */
function draftWith(name: string, text: string, protocol: Draft['protocol']): Draft {
  // The editor normalises line ends, which would otherwise count as an edit.
  const plain = text.replace(/\r\n?/g, '\n')
  const same = listDrafts().find(
    (draft) =>
      draft.text === plain &&
      !draft.protocol === !protocol &&
      draft.protocol?.exercise?.goal === protocol?.exercise?.goal,
  )
  const draft = same ?? fresh({ name, text: plain, ...(protocol && { protocol }) })
  if (!same) save(draft)
  return draft
}

/** Makes `text` the current draft and keeps all others. */
export function startDraft(name: string, text: string, protocol?: Draft['protocol']): void {
  openDraft(draftWith(name, text, protocol))
}

/** Leaves the current draft as it is, and continues in another. The editor keeps its cursor and its undo history. */
export function branchDraft(text: string): void {
  const { current, unsaved } = useDrafts.getState()
  if (!current) return
  const draft = draftWith(current.name, text, current.protocol)
  if (!unsaved.includes(draft)) known.set(draft.id, draft.text)
  select(draft)
}

/** Opens this tab's JSON draft, or else the latest. False if there is none. */
export function resumeDraft(): boolean {
  const drafts = listDrafts().filter(({ protocol }) => !protocol)
  const { current } = useDrafts.getState()
  const own = current?.protocol ? null : current
  const id = own?.id ?? attempt(() => sessionStorage.getItem(CURRENT))
  const draft = drafts.find((each) => each.id === id) ?? own ?? drafts[0]
  if (draft) openDraft(draft)
  return draft !== undefined
}

/** Changes the current draft. If another tab has changed it too, this tab continues in a copy, which is returned. */
export function editDraft(change: Partial<Pick<Draft, 'name' | 'text'>>): Draft | null {
  const { current } = useDrafts.getState()
  if (!current) return null
  const edited = { ...current, ...change, changedAt: Date.now() }
  const copy = isChangedElsewhere(current.id) ? fresh(edited) : null
  save(copy ?? edited, current.id)
  select(copy ?? edited)
  askForPersistentStorage()
  return copy
}

/** Gives a draft its title as its name, unless it is named after a file. */
export function nameDraft(id: string, title: string): void {
  const { current } = useDrafts.getState()
  if (current?.id !== id || isChangedElsewhere(id)) return
  const name = withoutNumber(current.name)
  if (name === withoutNumber(title) || /\.(?:py|txt)$/i.test(name)) return
  const named = { ...current, name: freeName(title) }
  save(named)
  select(named)
}

/** A scenario's draft follows its title until the user names it, which shows in a name that is none of the `earlier` titles. */
export function followTitle(title: string, earlier: readonly string[]): void {
  const { current } = useDrafts.getState()
  if (current && earlier.map(withoutNumber).includes(withoutNumber(current.name)))
    nameDraft(current.id, title)
}

/** Also retries the unsaved drafts, for which there may now be room. */
export function deleteDraft(id: string): void {
  attempt(() => localStorage.removeItem(PREFIX + id))
  const { current, unsaved } = useDrafts.getState()
  useDrafts.setState({
    unsaved: unsaved.filter(
      (draft) => draft.id !== id && (isChangedElsewhere(draft.id) || !write(draft)),
    ),
    current: current?.id === id ? null : current,
  })
}

/** The draft in this tab's protocol screen, and its last text that loaded; null before it first does. */
interface ProtocolDraft {
  readonly id: string
  readonly loaded: string | null
}
let protocolDraft: ProtocolDraft | null = attempt(() =>
  JSON.parse(sessionStorage.getItem(PROTOCOL) ?? ''),
)

/** A link holds only code that loads, so a reload needs this to bring back a text with an error. */
export function rememberProtocolDraft(draft: ProtocolDraft | null): void {
  protocolDraft = draft
  attempt(() => sessionStorage.setItem(PROTOCOL, JSON.stringify(draft)))
}

/** The remembered draft, if it continues from the text `loaded`. */
export function protocolDraftFrom(loaded: string | null): Draft | undefined {
  if (protocolDraft?.loaded !== loaded) return undefined
  return listDrafts().find(({ id }) => id === protocolDraft?.id)
}

/** Goes to the screen that edits the current draft. */
export function showDraft({ openEditor, openProtocol, screen }: Store): void {
  const { current } = useDrafts.getState()
  if (current?.protocol) {
    rememberProtocolDraft({ id: current.id, loaded: null })
    openProtocol()
  } else if (screen !== 'editor') openEditor()
}

/** Opens a file's text as a draft, on the screen for its language. */
export function editFile(state: Store, name: string, text: string): void {
  const protocol = isProtocol(name, text) ? protocolOfFile(text) : undefined
  if (protocol === undefined) startDraft(name, text)
  else startDraft(name, protocolFile(text).protocol, protocol ?? {})
  showDraft(state)
  if (protocol === null)
    state.notify({
      sentence: `The comment that ends ${name} is damaged, so its code opens without its exercise. Open the exercise, and paste the code there.`,
    })
}

/** Undoes `deleteDraft`. */
export function restoreDraft(draft: Draft): void {
  save(stored(draft.id) ? fresh(draft) : draft)
}
