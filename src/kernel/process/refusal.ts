/** Records why a service refused a request, in more detail than fits into a reply. */
import type { Step } from '../../engine/program.ts'
import { Kind } from '../../trace/kinds.ts'
import { Emit } from '../v/datagram-calls.ts'

/** `what` completes "refuses …", `why` is a sentence without its full stop, and `about` is a transaction or file. */
export function* tellRefusal(what: string, why: string, about = 0): Step<void> {
  yield* Emit(Kind.requestRefused, null, about, `${what}: ${why}`)
}
