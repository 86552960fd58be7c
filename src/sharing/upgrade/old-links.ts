/** Tells from a link alone whether an earlier release may have made it. The page loads this file for every link, so keep it small. */
import { mayNamePage } from '../links/page-links.ts'
import type { LinkState } from '../links/state.ts'

/** Up to 1.3.0, a link to a page held the page's run, its fingerprint and its instant. See released-pages.ts. */
export const mayBeReleasedPage = (link: LinkState): boolean =>
  (link.fingerprint ?? link.step) !== undefined &&
  !(link.isExact || link.practice) &&
  mayNamePage(link)
