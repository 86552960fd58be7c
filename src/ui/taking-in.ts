/** Taking in what a run has grown by, in slices, with the page drawn again on the way. */
import type { Trace } from '../trace/trace.ts'
import { invalidateInTurn } from './frame.ts'
import { type Work, workOn } from './slices.ts'

const followers = new WeakMap<Trace, Work[]>()

/**
 * `work` is taken up again whenever `trace` has grown. Page and worker then take turns chunk by chunk; left until the next
 * picture, each would have a processor for hundreds of milliseconds, and all its code compiled at once.
 */
export function keepingUp(trace: Trace, work: Work): Work {
  followers.set(trace, [...(followers.get(trace) ?? []), work])
  return work
}

export function hasGrown(trace: Trace): void {
  for (const work of followers.get(trace) ?? []) workOn(work)
}

/** A run that is still being taken in is drawn again after so long, and then ever more seldom. */
const REDRAW_MS = 300

/** `takes` has an index of `trace` take in a part of what there is, and says whether there is more. */
export function takingIn(trace: Trace, takes: Work): Work {
  let next = 0
  let pause = REDRAW_MS
  return keepingUp(trace, () => {
    const more = takes()
    const now = performance.now()
    const whole = !more && trace.isWhole
    if (whole || now > next) {
      next = now + pause
      pause *= 2
      invalidateInTurn()
    }
    return more
  })
}
