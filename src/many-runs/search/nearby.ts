/**
 * Searches near a failing run of a protocol. Removing faults alone soon stops, because a useless fault still shifts
 * timers and message numbers (Scott and others, “Minimizing Faulty Executions of Distributed Systems”, NSDI 2016).
 */

import { NS_PER_MS } from '../../base/time-units.ts'
import { armFromStart } from '../../simulation/protocol/rebinder.ts'
import type { Episode } from '../../simulation/trace/run-inputs.ts'
import type { Found } from './check.ts'
import type { ProtocolTrials } from './protocol-trials.ts'
import { Variations } from './variations.ts'

/** The search ends when so much work, for each entry, has found nothing shorter. Counts keep it repeatable. */
const SEARCH_BUDGET = { runs: 600, steps: 1_500_000 }
/** No search goes on beyond this. */
const MOST = { runs: 6000, steps: 12_000_000 }
/** A variation may fail this much later than the run that it varies. Beyond that, it is not run. */
const LATER = 1.2
const OTHER_SEEDS = 0.25

export const entriesOf = ({ episodes }: { readonly episodes: readonly Episode[] }): number =>
  episodes.reduce((sum, { length }) => sum + length, 0)

/** Whether one repair would end two faults, and leave the other with nothing to do. */
function overlap(episodes: readonly Episode[]): boolean {
  const periods = episodes.flatMap(([fault, repair]) =>
    fault && repair ? { from: fault.time, ...repair } : [],
  )
  return periods.some((a, i) =>
    periods.some((b, j) => j < i && a.target === b.target && a.from <= b.time && b.from <= a.time),
  )
}

/** A random walk among runs that fail alike and are no longer. `shrunk` removes the faults that a step has made useless. */
export function shorterNearby(
  trials: ProtocolTrials,
  found: Found,
  shrunk: (found: Found) => Found,
): Found {
  const variations = new Variations(trials.powers, found.seed)
  const { failure } = found
  let best = found
  let { seed } = found
  let current = trials.replayLoosely(seed, found.episodes)
  let bestNs = current.timeNs
  const { interpreter } = trials.protocol
  const lastStep = interpreter.steps + MOST.steps
  let shortened = { run: 0, step: interpreter.steps }
  // A run with many faults counts as several, because they cost time too.
  for (let i = 1; i <= MOST.runs && interpreter.steps < lastStep; i += 1 + (entriesOf(best) >> 3)) {
    const idle = Math.max(
      (i - shortened.run) / SEARCH_BUDGET.runs,
      (interpreter.steps - shortened.step) / SEARCH_BUDGET.steps,
    )
    if (idle >= entriesOf(best) - 1) break
    const episodes = variations.shorter(current.episodes)
    const otherSeed = variations.happens(OTHER_SEEDS) ? found.seed + i : seed
    if (entriesOf({ episodes }) > entriesOf(best) + 1 || overlap(episodes)) continue
    const next = trials.replayLoosely(otherSeed, episodes, LATER * bestNs)
    if (next.failure !== failure || entriesOf(next) > entriesOf(best) + 1) continue
    let candidate: Found = { failure, seed: otherSeed, episodes: armFromStart(next.episodes) }
    const isShorter = entriesOf(candidate) < entriesOf(best)
    const isBetter = isShorter || (entriesOf(candidate) === entriesOf(best) && next.timeNs < bestNs)
    if (isBetter && trials.replay(otherSeed, candidate.episodes) !== failure) continue
    seed = otherSeed
    current = next
    if (isShorter) {
      candidate = shrunk(candidate)
      current = trials.replayLoosely(seed, candidate.episodes)
      shortened = { run: i, step: interpreter.steps }
    }
    if (isBetter) [best, bestNs] = [candidate, current.timeNs]
  }
  return best
}

/** A counterexample with more entries is worth a new search, of at most so many runs and steps. */
const READABLE = 8
const AFRESH = { runs: 30_000, steps: 60_000_000 }
/** Its runs end after these shares of the time at which the long one fails, in turn. */
const HORIZONS = [0.4, 0.55, 0.7]

/** A long counterexample may have no short one near it. Runs that end early are cheap, and have room for few faults. */
export function shorterAfresh(
  trials: ProtocolTrials,
  found: Found,
  shrunk: (found: Found) => Found,
): Found {
  const { failure } = found
  if (entriesOf(found) <= READABLE || trials.isLiveness(failure)) return found
  const { timeNs } = trials.replayLoosely(found.seed, found.episodes)
  const { interpreter } = trials.protocol
  const lastStep = interpreter.steps + AFRESH.steps
  let best = found
  for (let i = 1; i <= AFRESH.runs && interpreter.steps < lastStep; i++) {
    const seed = found.seed + i
    const untilMs = Math.ceil((timeNs * (HORIZONS[i % HORIZONS.length] as number)) / NS_PER_MS)
    const other = trials.exploreUntil(seed, untilMs * NS_PER_MS)
    if (other?.failure !== failure || trials.replay(seed, other.episodes) !== failure) continue
    const short = shrunk(shorterNearby(trials, shrunk({ ...other, seed }), shrunk))
    if (entriesOf(short) < entriesOf(best)) best = short
    if (entriesOf(best) <= READABLE) break
  }
  return best
}

/** After the code has changed: a run with these faults, or with similar ones, that fails in any way. */
export function failingNearby(
  trials: ProtocolTrials,
  seed: number,
  episodes: readonly Episode[],
  runs: number,
): Found | null {
  const variations = new Variations(trials.powers, seed)
  const { interpreter } = trials.protocol
  const lastStep = interpreter.steps + MOST.steps
  for (let i = 0; i < runs && interpreter.steps < lastStep; i++) {
    const otherSeed = i > 0 && variations.happens(0.5) ? seed + i : seed
    const next = trials.replayLoosely(otherSeed, i === 0 ? episodes : variations.similar(episodes))
    const found = armFromStart(next.episodes)
    if (next.failure !== null && trials.replay(otherSeed, found) === next.failure)
      return { failure: next.failure, seed: otherSeed, episodes: found }
  }
  return null
}
