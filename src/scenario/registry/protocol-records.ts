/** Replaces generated/records.ts in the simulator of a Python lesson, which writes no other system's records. */

export { records as RECORDS } from '../../systems/protocol/records.ts'

export const DATAGRAMS = {}
