/** How much of a session with other users is simulated and analysed around the cursor, ns. */

import { NS_PER_SECOND } from '../../../base/time-units.ts'

export const AHEAD_NS = {
  /** The user waits for this much after an action, so it is short. It still holds a build, or a command's timeout. */
  afterAction: 10 * NS_PER_SECOND,
  /** Each longer run interrupts the animation while its model is built, so it adds more. */
  step: 20 * NS_PER_SECOND,
  /** Leaves the worker time to simulate a step before the cursor gets there. */
  margin: 3 * NS_PER_SECOND,
}

/** How far back the model has messages. */
export const BEHIND_NS = {
  needed: 2 * NS_PER_SECOND,
  first: 4 * NS_PER_SECOND,
  /** A user who has gone back once is likely to go further. */
  later: 30 * NS_PER_SECOND,
}
