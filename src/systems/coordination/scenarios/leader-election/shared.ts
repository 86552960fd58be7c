/** The runs that the lesson and its rules both use. */
import { fault } from '../../../../scenario/document/authoring/shorthand.ts'

export const LEADER_CRASHES = fault(60, 'crash', 'P5')
/** With this seed P1 starts the first election, and P2 the one after the crash. */
export const BULLY = { seed: 44, interventions: [LEADER_CRASHES] }
/** P2 is the only initiator. */
export const RING = { seed: 1, overrides: { algorithm: 'ring' } }
