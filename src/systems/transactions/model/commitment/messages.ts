/** The textbook's names for the messages of two-phase commit. Diagrams show the label beside each. */
import { Request } from '../protocol.ts'

export const VOTE_REQUEST = Request.prepare // PREPARE
export const VOTE_COMMIT = Request.yes // YES
export const VOTE_ABORT = Request.no // NO
export const VOTE_READ_ONLY = Request.readOnly // READ-ONLY
export const GLOBAL_COMMIT = Request.commitNow // COMMIT
export const GLOBAL_ABORT = Request.abortNow // ABORT
export const DECISION_REQUEST = Request.inquire // DECISION?
/** An ACK is the reply to a decision, and names the outcome. */
export const ACK = { committed: Request.committed, aborted: Request.aborted } as const
