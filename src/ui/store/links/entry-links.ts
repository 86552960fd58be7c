/** The two links of a history entry: the whole one, and the students' copy, which the address bar shows. */

import { decodeWith, encodeWith } from '../../../sharing/links/link-text.ts'
import type { Carrier } from '../../../sharing/links/payloads.ts'
import type { LinkState } from '../../../sharing/links/state.ts'
import { encodeForStudents } from '../../../sharing/links/students-link.ts'
import type { AppState } from '../app-state.ts'
import { carrierOfScreen } from './carrier.ts'
import { linkOf, linkStateOf } from './link.ts'

export interface EntryLinks {
  readonly address: string
  /** Undefined if the address holds everything. */
  readonly teachersLink: string | undefined
}

export function entryLinksOf(state: AppState): EntryLinks {
  const [{ screen, document, inputs }, carrier] = [state, carrierOfScreen()]
  if (screen !== 'scenario' || !document || !inputs || !carrier)
    return { address: linkOf(state), teachersLink: undefined }
  return linksOf(carrier, linkStateOf({ ...state, document, inputs }))
}

function linksOf(carrier: Carrier, own: LinkState): EntryLinks {
  const students = carrier.studentsCopy(carrier, own, { hasNotes: false })
  const link = encodeWith(carrier, own)
  const address = students === own ? link : encodeForStudents(carrier, students)
  return { address, teachersLink: address === link ? undefined : link }
}

/** The links for an address that has come from elsewhere. Null if it has nothing private. */
export function linksOfAddress(link: string): EntryLinks | null {
  const carrier = carrierOfScreen()
  const decoded = decodeWith(carrier, link, 'ourselves')
  if (!carrier || !decoded?.ok) return null
  const { address, teachersLink } = linksOf(carrier, decoded.state)
  return teachersLink === undefined ? null : { address, teachersLink: link }
}

/** For the tab's storage. No link has a line break. */
export const formatEntryLinks = ({ address, teachersLink }: EntryLinks): string =>
  teachersLink === undefined ? address : `${address}\n${teachersLink}`

export function parseEntryLinks(text: string): EntryLinks {
  const [address = '', teachersLink] = text.split('\n')
  return { address, teachersLink }
}
