/** Encodes and decodes both kinds of link: to a library scenario, and with a document inside. */

import { fitsLink, tooManyFaults } from './interventions.ts'
import { type Author, type DecodedLink, decodeWith, encodeWith } from './link-text.ts'
import { CARRIER } from './payloads.ts'
import type { LinkState } from './state.ts'
import { encodeForStudents, type StudentsAddress, type StudentsLink } from './students-link.ts'

export { type Author, type DecodedLink, LINK_CHARS_MAX } from './link-text.ts'

/** Encodes the link whole, with anything private. No public output takes the result. */
export function encodeLink(state: LinkState): string {
  return encodeWith(CARRIER, state)
}

export const encodeStudentsLink = (link: StudentsLink | null): StudentsAddress =>
  encodeForStudents(CARRIER, link)

/** A link that anybody can open, or else the reason why there is none. */
export function offerLink(state: LinkState): { link: string | null; problem: string | null } {
  const { interventions } = state.inputs
  if (!fitsLink(interventions)) return { link: null, problem: tooManyFaults(interventions) }
  const link = encodeLink(state)
  return decodeLink(link).ok
    ? { link, problem: null }
    : { link: null, problem: 'This run does not fit in a link: its scenario is too large.' }
}

export function decodeLink(text: string, author: Author = 'anybody'): DecodedLink {
  return decodeWith(CARRIER, text, author) as DecodedLink
}
