/**
 * Show me: searches for a run that meets a challenge. It first tries the author's solution, and single faults.
 * Then it alternates between a few
 * random faults within the budget, and Check's way: many faults, shrunk until they fit the budget.
 */
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { Challenge } from '../../scenario/document/schema/challenge-schema.ts'
import { protocolOf } from '../../scenario/runner/protocol-run.ts'
import { runScenario } from '../../scenario/runner/run.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import { allowedPowers } from '../../simulation/protocol/powers.ts'
import type { ActionName } from '../../simulation/trace/kinds.ts'
import type { Episode, Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import { judgeAttempt } from './attempt.ts'
import { crashPoints, EVENTS_MAX } from './crash-points.ts'
import { ProtocolTrials } from './protocol-trials.ts'
import {
  drawPerMessage,
  type Messages,
  watchMessages,
  whenSent,
} from './random/draw-per-message.ts'
import { drawEpisodes } from './random/draw-wide.ts'
import { type Targets, watchTargets } from './random/targets.ts'
import {
  budgetProblems,
  FRAME_ACTIONS,
  permits,
  startOf,
  type Verdict,
} from './results/challenge.ts'
import { fewestFaults, roundFaults } from './shrink.ts'

const SINGLE_FAULTS_MAX = 1000
/** Of each of the two kinds. */
const RANDOM_ATTEMPTS = 1000
/** Random attempts that share a seed, and so a run without faults. */
const BATCH = 20
/** Drawing is cheap, and most draws use an action that the challenge forbids. */
const DRAWS_MAX = 500
/** A protocol's runs are so much faster that an attempt makes several. */
const PROTOCOL_RUNS = 16

type Observed = Targets & Messages

export class ChallengeSearch {
  /** Attempts are numbered from 0, and each depends only on its number, so workers can divide them. */
  readonly attempts: number
  private readonly document: ScenarioDocument
  private readonly challenge: Challenge
  private readonly start: RunInputs
  private readonly protocol: ProtocolTrials | null = null
  private readonly singles: readonly Intervention[]
  /** The kinds of random attempt. With one fault to spend, the single faults have covered each message. */
  private readonly kinds: number
  private readonly targets = new Map<number, Observed>()

  constructor(document: ScenarioDocument, challenge: Challenge) {
    this.document = document
    this.challenge = challenge
    this.start = startOf(document, challenge)
    if (document.protocol !== undefined) {
      const bind = bindDocument(document, this.start.parameters)
      if (!bind.ok) throw new BadInput(bind.sentence, bind.place)
      const powers = allowedPowers(protocolOf(bind.bound), (action, target) =>
        permits(challenge.budget, { time: 0, action, target }),
      )
      this.protocol = new ProtocolTrials(bind.bound, powers, challenge.violates ?? [])
    }
    this.singles = this.singleFaults()
    this.kinds = challenge.budget.faults > (this.protocol ? 0 : 1) ? 2 : 1
    this.attempts = this.singles.length + this.kinds * RANDOM_ATTEMPTS
  }

  /** The solution that this attempt finds, without unnecessary faults; otherwise null. */
  attempt(index: number): RunInputs | null {
    const { solution } = this.challenge
    const given = index === 0 && solution && { ...this.start, interventions: solution }
    if (given && this.solves(given)) return given
    const single = this.singles[index]
    if (single) return this.solution(this.start.seed, [[single]])
    const n = Math.floor((index - this.singles.length) / this.kinds)
    if (this.challenge.budget.faults === 0) return this.solution(n + 1, [])
    // Every other batch keeps the seed that the student sees.
    const batch = Math.floor(n / BATCH)
    const seed = this.challenge.seed ?? (batch % 2 === 0 ? this.start.seed : batch + 1)
    const isFew = (index - this.singles.length) % this.kinds === 0
    const episodes = isFew ? this.drawFew(seed, n) : this.drawMany(seed, n)
    return episodes && this.solution(seed, episodes)
  }

  solves(inputs: RunInputs): boolean {
    return this.verdict(inputs)?.met ?? false
  }

  private verdict(inputs: RunInputs): Verdict | null {
    try {
      const { document, challenge } = this
      return judgeAttempt({ document, challenge, inputs }, EVENTS_MAX)
    } catch (error) {
      // A scenario may refuse a fault.
      if (error instanceof BadInput) return null
      throw error
    }
  }

  private inputsOf(seed: number, episodes: readonly Episode[]): RunInputs {
    return { ...this.start, seed, interventions: episodes.flat().sort((a, b) => a.time - b.time) }
  }

  /** Whether these faults reach the goal, however many they are. */
  private reaches(seed: number, episodes: readonly Episode[]): boolean {
    const { budget, metWhen, violates } = this.challenge
    if (!episodes.flat().every((fault) => permits(budget, fault))) return false
    if (this.protocol && violates) {
      try {
        if (this.protocol.replay(seed, episodes) === null) return false
      } catch (error) {
        if (error instanceof BadInput) return false
        throw error
      }
      if (!metWhen) return true
    }
    return this.verdict(this.inputsOf(seed, episodes))?.goalReached ?? false
  }

  private solution(seed: number, episodes: readonly Episode[]): RunInputs | null {
    const reaches = (some: readonly Episode[]): boolean => this.reaches(seed, some)
    if (!reaches(episodes)) return null
    const few = fewestFaults(episodes, reaches, true)
    if (!this.isAllowed(few.flat())) return null
    // The instant of a fault on any message is what chooses the message.
    const choosesByTime = few.flat().some(({ target }) => target.startsWith('*'))
    const inputs = this.inputsOf(seed, choosesByTime ? few : roundFaults(few, reaches))
    const timed = this.inputsOf(seed, [whenSent(inputs.interventions, this.observe(inputs))])
    return [timed, inputs].find((each) => this.solves(each)) ?? null
  }

  private isAllowed(faults: readonly Intervention[]): boolean {
    return budgetProblems(this.challenge, faults).length === 0
  }

  private observe(inputs: RunInputs): Observed {
    let read: (() => Observed) | undefined
    runScenario(this.document, inputs, {
      level: 'nothing',
      checks: false,
      derived: false,
      limits: { eventsMax: EVENTS_MAX },
      observer: (context) => {
        const [targets, messages] = [watchTargets(context, []), watchMessages(context)]
        read = () => ({ ...targets(), ...messages })
      },
    })
    return (read as () => Observed)()
  }

  private targetsOf(seed: number): Observed {
    const targets = this.targets.get(seed) ?? this.observe({ ...this.start, seed })
    this.targets.set(seed, targets)
    return targets
  }

  /** Shuffled, so that a long run is sampled evenly. */
  private singleFaults(): readonly Intervention[] {
    const { setup, transmissions, sentNs, arrivals } = this.targetsOf(this.start.seed)
    const onMachines = setup.hosts.flatMap(({ name: target }) => {
      const allowed: ActionName[] = (['crash', 'reboot'] as const).filter((action) =>
        this.isAllowed([{ time: 0, action, target }]),
      )
      if (this.challenge.budget.actions.includes('isolate')) allowed.push('isolate')
      if (allowed.length === 0) return []
      return crashPoints(this.document, this.start, target).flatMap((instant) =>
        allowed.map((action) => ({ ...instant, action, target })),
      )
    })
    const messages = this.protocol
      ? [...sentNs.keys(), ...arrivals.map(({ name, receiver }) => `${name}@${receiver}`)].map(
          (target) => ({ time: 0, target }),
        )
      : transmissions.map((time) => ({ time, target: '*' }))
    const onFrames = FRAME_ACTIONS.filter(
      (action) => action !== 'delay' && this.isAllowed([{ time: 0, action, target: '*' }]),
    ).flatMap((action) => messages.map(({ time, target }) => ({ time, action, target })))
    const random = new RandomStream(1, 'challenge')
    return [...onMachines, ...onFrames]
      .map((fault) => ({ fault, rank: random.below(1e9) }))
      .sort((a, b) => a.rank - b.rank)
      .slice(0, SINGLE_FAULTS_MAX)
      .map(({ fault }) => fault)
  }

  private drawFew(seed: number, n: number): readonly Episode[] {
    const targets = this.targetsOf(seed)
    const episodes: Episode[] = []
    for (let i = 0; i < DRAWS_MAX && episodes.length < this.challenge.budget.faults; i++) {
      const [episode = []] = drawEpisodes(n * DRAWS_MAX + i, targets)
      const fitting = [episode, episode.slice(0, 1)].find(
        (each) => each.length > 0 && this.isAllowed([...episodes.flat(), ...each]),
      )
      if (fitting) episodes.push(fitting)
    }
    return episodes
  }

  private drawMany(seed: number, n: number): readonly Episode[] | null {
    const { protocol, challenge } = this
    if (!protocol)
      return drawPerMessage(n, this.targetsOf(seed), (fault) => permits(challenge.budget, fault))
    for (let i = 0; i < PROTOCOL_RUNS; i++) {
      const found = protocol.explore(seed, n * PROTOCOL_RUNS + i)
      if (found) return found.episodes
    }
    return null
  }
}
