/** How much of a session with other users is simulated and analysed around the cursor. */

import { NS_PER_SECOND } from '../../../base/time-units.ts'

export const AHEAD_NS = {
  /** The user waits for this much after an action. It is played while the rest is simulated. */
  atOnce: NS_PER_SECOND,
  /** Holds the result of an action: a build, or a command's timeout. */
  afterAction: 10 * NS_PER_SECOND,
  /** Each longer run interrupts the animation while its model is built, so it adds more. */
  step: 20 * NS_PER_SECOND,
  /** Leaves the worker time to simulate a step before the cursor gets there. */
  margin: 3 * NS_PER_SECOND,
}

/** How far the worker's trailing runs stay behind the cursor, in seconds of watching. An action uses up the nearest that precedes it. */
export const SECONDS_BEHIND = {
  /** A fault on a message is dated when the message was sent, which is about a second before the click. */
  far: 3,
  /** Only among other users, where a second is slow to simulate. A typed line continues this run, so the far one is still there if another line follows at once. */
  near: 0.5,
}

/** How far back the model has messages. */
export const BEHIND_NS = {
  needed: 2 * NS_PER_SECOND,
  first: 4 * NS_PER_SECOND,
  /** A user who has gone back once is likely to go further. */
  later: 30 * NS_PER_SECOND,
}
