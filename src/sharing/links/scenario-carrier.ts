/**
 * Reads and writes a link that adds only a user's own scenario to a library lesson. It validates no document, and so is a tenth
 * of the size of the whole carrier.
 */
import { readScenario, withStudentsScenario, writeScenario } from './own-scenario.ts'
import { formatPacked, INFLATED_MAX, OWN_INFLATED_MAX, parsePacked } from './packed.ts'
import type { Carrier } from './payloads.ts'
import { LINK, publicPart } from './public-fields.ts'
import type { OwnScenario } from './state.ts'
import type { StudentsLink } from './students-link.ts'

export const SCENARIO_CARRIER: Carrier = {
  format: (raw) =>
    formatPacked(raw.own ? { ...raw, own: writeScenario(raw.own as OwnScenario) } : raw),
  parse: (text, isOwn) => parsePacked(text, isOwn ? OWN_INFLATED_MAX : INFLATED_MAX),
  load: ({ own }) => (own ? { ownScenario: readScenario(own) } : {}),
  studentsCopy: (_carrier, link, disclosure) =>
    publicPart(withStudentsScenario(link), LINK, disclosure) as StudentsLink,
}
