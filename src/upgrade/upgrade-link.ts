/** Converts what an old link says of its lesson. The page loads this, with its tables, only if `mayBeOld` holds. */
import type { ScenarioDocument } from '../document/document.ts'
import { linkToPage } from '../share/page-links.ts'
import type { LinkState } from '../share/state.ts'
import { mayBeReleasedPage } from './old-links.ts'
import { releasedPage } from './released-pages.ts'

/** `lesson` is the scenario that the link opens, without its annotation. */
export function upgradeLink(link: LinkState, _lesson: ScenarioDocument): LinkState {
  const page = mayBeReleasedPage(link) && releasedPage(link)
  return page ? linkToPage(link, page) : link
}
