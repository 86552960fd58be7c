/** Stored preferences. Storage may be forbidden, as in a sandbox. */

const PRESENTING = 'one-machine.presenting'

/** Kept per tab, because some slide remotes send the reload key. */
export const wasPresenting = (): boolean => readFromTab(PRESENTING) === 'on'

export function rememberPresenting(presenting: boolean): void {
  keepInTab(PRESENTING, presenting ? 'on' : null)
}

function readFromTab(key: string): string | null {
  try {
    return sessionStorage.getItem(key)
  } catch {
    return null
  }
}

/** Stores a value for this tab, or removes it for null. False if storage is full or forbidden. */
function keepInTab(key: string, value: string | null): boolean {
  try {
    // An older value must not outlast a newer one that does not fit.
    sessionStorage.removeItem(key)
    if (value !== null) sessionStorage.setItem(key, value)
    return true
  } catch {
    return false
  }
}

const UNWRITTEN = 'one-machine.unwritten'

/** Keeps the link of a history entry that was left before its address could be written. False if it cannot. */
export const rememberUnwritten = (entry: number, link: string): boolean =>
  keepInTab(`${UNWRITTEN}.${entry}`, link)

export function takeUnwritten(entry: number | undefined): string | null {
  try {
    const link = sessionStorage.getItem(`${UNWRITTEN}.${entry}`)
    sessionStorage.removeItem(`${UNWRITTEN}.${entry}`)
    return link
  } catch {
    return null
  }
}

const SANDBOX = 'one-machine.sandbox'

/** Keeps the link of a scenario's Sandbox for this tab, or removes it for null. False if it cannot. */
export const rememberSandbox = (scenario: string, link: string | null): boolean =>
  keepInTab(`${SANDBOX}.${scenario}`, link)

export const recallSandbox = (scenario: string): string | null =>
  readFromTab(`${SANDBOX}.${scenario}`)

const PASSAGE = 'one-machine.passage'

/** Keeps the way back to a page of text for this tab, or removes it for null. False if it cannot. */
export const rememberPassage = (address: string | null): boolean => keepInTab(PASSAGE, address)

export const recallPassage = (): string | null => readFromTab(PASSAGE)

const MAKEFILE = 'one-machine.makefile'

/** Keeps what was typed into “Your own makefile” for this tab, or removes it for null. False if it cannot. */
export const rememberMakefile = (value: string | null): boolean => keepInTab(MAKEFILE, value)

export const recallMakefile = (): string | null => readFromTab(MAKEFILE)

const PRACTICE = 'one-machine.practice'

/** Keeps a round's answers or a lesson's seen questions for this tab, or removes them for null. False if it cannot. */
export const rememberPractice = (name: string, value: string | null): boolean =>
  keepInTab(`${PRACTICE}.${name}`, value)

export const recallPractice = (name: string): string | null => readFromTab(`${PRACTICE}.${name}`)

const LECTURE = 'one-machine.lecture'

/** Keeps a lecturer's unsaved edits, their Undo or a page's live work for this tab, or removes it for null. False if it cannot. */
export const rememberOfLecture = (name: string, value: string | null): boolean =>
  keepInTab(`${LECTURE}.${name}`, value)

export const recallOfLecture = (name: string): string | null => readFromTab(`${LECTURE}.${name}`)

/** The browser's zoom, with the pixel ratio and the window's width at which it was noted. */
export interface Zoomed {
  readonly zoom: number
  readonly ratio: number
  /** The window's width in CSS px. */
  readonly width: number
}

const ZOOM = 'one-machine.zoom'

/** Kept for the site, because a browser opens the site's next tab with the same zoom. */
export function rememberZoom({ zoom, ratio, width }: Zoomed): void {
  try {
    if (zoom === 1) localStorage.removeItem(ZOOM)
    else localStorage.setItem(ZOOM, [zoom, ratio, width].join())
  } catch {
    // After a reload, the picture fits its box again.
  }
}

export function recallZoom(): Zoomed | null {
  try {
    const [zoom, ratio, width] = localStorage.getItem(ZOOM)?.split(',').map(Number) ?? []
    return zoom && ratio && width ? { zoom, ratio, width } : null
  } catch {
    return null
  }
}

export function readPreference(key: string): string | null {
  try {
    return localStorage.getItem(`one-machine.${key}`)
  } catch {
    return null
  }
}

export function writePreference(key: string, value: string): void {
  try {
    localStorage.setItem(`one-machine.${key}`, value)
  } catch {
    // The page works without.
  }
}

/** The keys of the stored preferences that begin with `prefix`. */
export function preferenceKeys(prefix: string): string[] {
  try {
    const keys = Array.from({ length: localStorage.length }, (_, i) => localStorage.key(i) ?? '')
    return keys.flatMap((key) =>
      key.startsWith(`one-machine.${prefix}`) ? key.slice('one-machine.'.length) : [],
    )
  } catch {
    return []
  }
}
