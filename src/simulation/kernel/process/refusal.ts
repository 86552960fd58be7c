/** Records why a service refused a request, in more detail than fits into a reply. */
import type { Step } from '../../engine/program.ts'
import { Emit } from './observer-calls.ts'

/** `what` completes "refuses …", `why` is a sentence without its full stop, and `about` is a transaction or file. */
export function* recordRefusal(what: string, why: string, about = 0): Step<void> {
  yield* Emit('requestRefused', { subject: about, reason: `${what}: ${why}` })
}
