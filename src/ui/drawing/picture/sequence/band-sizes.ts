/** The room that the parts of a diagram take in its bands, in px. */

export const CLEARANCE = 3
/** Half the width of an arrowhead. */
export const HEAD = 4
/** Half the width of the sign of a failure. */
export const SIGN = 10
export const BRACKET = 9
/** The room for the sign that events are left out. */
export const BREAK = 20
/** The least and the greatest width of a ribbon during which nothing else is drawn. */
export const RIBBON = [8, 28] as const
export const WIDEST_WAIT = 120
/** Bars that overlap in time do so by at least this much. */
export const OVERLAP = 12
/** On the map, the room for a crash after a forced write but before the message that reports it. */
export const AFTER_WRITE = 26
/** A forced write is at least this many times as long as an arrow advances. */
export const WRITE_SLANTS = 4
