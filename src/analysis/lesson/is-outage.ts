import { Kind } from '../../simulation/trace/kinds.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Item } from './model.ts'

/** Whether an item draws a crash, a restart or a pause. */
export const isOutage = (trace: Trace, { at, type, label }: Item): boolean =>
  type !== 'message' &&
  ([Kind.crash, Kind.reboot, Kind.nodePaused].some((kind) => kind === trace.kind(at)) ||
    (trace.kind(at) === Kind.burstOpen && label === 'paused'))
