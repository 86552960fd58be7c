/**
 * A chat never sees what follows a link's `#`. The whole site therefore has a copy of index.html for each lesson, with that
 * lesson's preview. A copy is only a way in: the address bar always has the site's own address, which suits any lesson.
 */
import { scenarioIn } from '../../store/links/plain-links.ts'

/** The ending keeps the copies apart from the site's other pages, and from those of its host. */
export const previewFile = (id: string): string => `${id}.lesson.html`

/** Some hosts redirect to an address without `.html`. */
const PREVIEW_PATH = /\/[\w-]+\.lesson(\.html)?$/

/**
 * Leads `url` through its lesson's copy, if it is a plain link to the site at `current`. Another site may be an earlier release,
 * which has no copies, and a host that is visited at index.html may not answer the folder's address.
 */
export function withPreview(url: string, current: string): string {
  const [link, here] = [new URL(url), new URL(current)]
  const id = scenarioIn(link.hash)
  const isThisSite = link.origin === here.origin && link.pathname === here.pathname
  if (id !== '' && isThisSite && here.pathname.endsWith('/')) link.pathname += previewFile(id)
  return link.href
}

export function leavePreviewAddress(): void {
  if (!PREVIEW_PATH.test(location.pathname)) return
  try {
    history.replaceState(history.state, '', `./${location.search}${location.hash}`)
  } catch {
    // A sandboxed frame may not change its path, and the page works at either.
  }
}
