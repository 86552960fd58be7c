/** The guided search's faults for a Python protocol, which promises its invariants only under those that it claims. */
import type { BoundScenario } from '../../scenario/document/binding/bound.ts'
import { claimedEpisodes } from '../../simulation/protocol/claimed-faults.ts'
import type { Episode } from '../../simulation/trace/run-inputs.ts'
import { ProtocolTrials } from './protocol-trials.ts'
import { type FaultKind, KINDS } from './random/draw-wide.ts'
import type { FaultKinds } from './random/extend.ts'
import { within } from './random/sampling.ts'

export class Claims {
  readonly kinds: FaultKinds
  private readonly trials: ProtocolTrials

  constructor(bound: BoundScenario) {
    this.trials = new ProtocolTrials(bound)
    const { protocol, powers } = this.trials
    const names = protocol.nodes.map(({ name }) => name)
    const onPairs = (between: string): FaultKind => {
      const pairs = names.flatMap((from) => names.map((to) => `${from}${between}${to}`))
      return { weight: 2, on: () => pairs }
    }
    const onClocks = (most: number): FaultKind => ({
      weight: 1,
      on: () => (most > 0 ? names : []),
      amount: ({ random }) => within(random, -most, most),
    })
    // The next message from one machine to another.
    const onMessages = onPairs('/*.*@')
    const { crash, reboot, pause, isolate } = KINDS
    this.kinds = {
      ...{ crash, reboot, pause, isolate, disconnect: onPairs('@') },
      ...{ lose: onMessages, duplicate: onMessages, delay: onMessages },
      ...{ hold: onMessages, stall: onMessages },
      ...{ drift: onClocks(powers.driftPpm), jump: onClocks(powers.jumpUs) },
    }
  }

  /** The schedule with a repair for each partition, or null if the protocol does not claim all of it. */
  admitted(episodes: readonly Episode[]): readonly Episode[] | null {
    const { powers, protocol } = this.trials
    const faults = episodes.flat()
    // Two delays of one message could exceed a claimed bound.
    const delayed = faults.filter(({ action }) => action === 'delay' || action === 'hold')
    const isBounded = Number.isFinite(powers.delayNs)
    if (isBounded && new Set(delayed.map(({ target }) => target)).size < delayed.length) return null
    const claimed = claimedEpisodes(faults, powers, protocol)
    return faults.every((fault) => claimed.flat().includes(fault)) ? claimed : null
  }

  /** Check's verdict. It overlooks a run that is unfinished only because a fault has ended too late. */
  fails(seed: number, episodes: readonly Episode[]): boolean {
    return this.trials.replay(seed, episodes) !== null
  }
}
