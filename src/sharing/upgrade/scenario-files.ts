/**
 * A file of a user's own scenario holds the checksum of its system. Those of 1.10.0 do not, but all were made from one
 * lesson, and so have this one.
 */
export const UNMARKED_FILE_CHECKSUM = 'l0mmho'
