/** Converts what an old link says of its lesson. The page loads this, with its tables, only if `mayBeReleasedPage` holds. */
import { linkToPage } from '../links/page-links.ts'
import type { LinkState } from '../links/state.ts'
import { mayBeReleasedPage } from './old-links.ts'
import { releasedPage } from './released-pages.ts'

export function upgradeLink(link: LinkState): LinkState {
  const page = mayBeReleasedPage(link) && releasedPage(link)
  return page ? linkToPage(link, page) : link
}
