/** The place in a page of text from which the reader has come. Only those pages write its marker, as in `?text=step-lost#s=…`. */
import { scenarioIn } from '../../store/links/plain-links.ts'
import { recallPassage, rememberPassage } from '../../store/memory.ts'

const MARKER = 'text'

/** The live page's `link`, with the anchor to which its reader returns. */
export const markedLink = (link: string, anchor: string): string => `?${MARKER}=${anchor}${link}`

export const textAddress = (id: string, anchor?: string): string =>
  `lessons/${id}/${anchor ? `#${anchor}` : ''}`

let passage: string | null = null
let awaitsPlay = false

/** Takes the marker out of the address, so that no reload plays again and no shared link has it. */
export function takeMarker(): void {
  const url = new URL(location.href)
  const anchor = url.searchParams.get(MARKER)
  awaitsPlay = /^[\w-]+$/.test(anchor ?? '') && scenarioIn(url.hash) !== ''
  // Only an entry that the page has opened before has a state, as after a reload.
  const kept = history.state ? recallPassage() : null
  passage = awaitsPlay ? textAddress(scenarioIn(url.hash), anchor ?? '') : kept
  rememberPassage(passage)
  if (anchor === null) return
  url.searchParams.delete(MARKER)
  try {
    history.replaceState(history.state, '', url)
  } catch {
    // A sandboxed frame may not change its query.
  }
}

/** The address of the passage, if it belongs to this lesson. */
export const passageIn = (id: string): string | null =>
  passage?.startsWith(textAddress(id)) ? passage : null

/** True once, if the marked link's lesson is this one. */
export function takeRequestToPlay(id: string): boolean {
  const isRequested = awaitsPlay && passageIn(id) !== null
  awaitsPlay = false
  return isRequested
}
