/** The guided search within one setting: a scenario with fixed parameters, a fixed seed and fixed work. */
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { WHOLE } from '../../scenario/registry/simulation.ts'
import { defaultInputs, type RunOptions } from '../../scenario/runner/run.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import { hasOtherUsers } from '../../simulation/trace/other-users.ts'
import type { Episode, Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import { Claims } from './guided-claims.ts'
import { type Draw, KINDS } from './random/draw-wide.ts'
import { extend, type Mix } from './random/extend.ts'
import { Frontier } from './random/frontier.ts'
import { type RunEvents, watchEvents } from './random/run-events.ts'
import { type Targets, watchTargets } from './random/targets.ts'
import { runSeed, type SeedResult } from './swarm.ts'
import { auditOf, watchAudit } from './users-audit.ts'

/** What a run may vary within its setting, and what shrinking may leave out. */
export interface Schedule {
  readonly parameters: RunInputs['parameters']
  /** Typed lines and calls. */
  readonly work: RunInputs['interventions']
  readonly episodes: readonly Episode[]
}

export interface SettingOptions extends Pick<RunOptions, 'mutate' | 'observer'> {
  readonly favoursSilences: boolean
}

/** A schedule with so many faults is not extended. */
const FAULTS_MAX = 5
/** So many extensions are drawn until one is new, and within a Python protocol's claims. */
const DRAWS_MAX = 100
/**
 * Events beyond ten times those of the faultless run. With more, a run is not extended, or not shrunk, or counts as
 * endless.
 */
const EXTRA_EVENTS = { extended: 10_000, shrunk: 200_000, ends: 2_000_000 }

export class Setting {
  readonly document: ScenarioDocument
  readonly seed: number
  /** How many runs `next` has returned. */
  runs = 0
  private readonly start: Schedule
  private readonly options: SettingOptions
  private readonly claims: Claims | undefined
  private readonly faultless: SeedResult
  private readonly usual: RunEvents
  private readonly frontier: Frontier
  private readonly draw: Draw
  private readonly mix: Mix
  private readonly tried = new Set<string>()
  private hasMetEndlessRun = false

  /** Throws BadInput if the scenario refuses the parameters or the work. */
  constructor(document: ScenarioDocument, seed: number, start: Schedule, options: SettingOptions) {
    const bind = bindDocument(document, start.parameters)
    if (!bind.ok) throw new BadInput(bind.sentence, bind.place)
    this.document = document
    this.seed = seed
    this.start = start
    this.options = options
    const interventions = [...bind.bound.interventions, ...start.work]
    if (document.protocol !== undefined) this.claims = new Claims({ ...bind.bound, interventions })
    this.mix = { kinds: this.claims?.kinds ?? KINDS, favoursSilences: options.favoursSilences }
    const guests = document.processes.flatMap(
      ({ program }) => WHOLE.programs.get(program)?.guests ?? [],
    )
    let watched: [RunEvents, () => Targets] | undefined
    this.faultless = this.audited(start, {}, (context) => {
      watched = [watchEvents(context), watchTargets(context, guests)]
    })
    const [usual, targets] = watched as NonNullable<typeof watched>
    this.usual = usual
    this.frontier = new Frontier(usual)
    this.draw = { random: new RandomStream(seed, 'guided'), targets: targets() }
  }

  /** The first run has no faults, and each later one extends an earlier one. */
  next(): [Schedule, SeedResult] {
    if (this.runs++ === 0) return [this.start, this.faultless]
    const schedule = { ...this.start, episodes: this.extension() }
    let events: RunEvents['events'] = []
    const result = this.run(schedule, (context) => {
      this.options.observer?.(context)
      events = watchEvents(context, this.usual.counts).events
    })
    const { episodes } = schedule
    this.hasMetEndlessRun ||= result.events > this.eventsMax('ends')
    // Whatever follows a violation or a failed assumption would only repeat it, or be excused by it.
    const untilNs = Math.min(...[...result.failures, ...result.limits].map(({ time }) => time))
    if (episodes.length < FAULTS_MAX && result.events <= this.eventsMax('extended'))
      this.frontier.add(episodes, events, untilNs)
    return [schedule, result]
  }

  /** An exception is a finding with a reproduction, not the end of the search. */
  run(schedule: Schedule, observer?: RunOptions['observer']): SeedResult {
    const { claims, seed } = this
    const limits = { eventsMax: this.eventsMax(this.hasMetEndlessRun ? 'shrunk' : 'ends') }
    try {
      const result = this.audited(schedule, { limits }, observer)
      if (!claims || result.failures.length === 0) return result
      const isClaimed = claims.admitted(schedule.episodes) && claims.fails(seed, schedule.episodes)
      return isClaimed ? result : { ...result, failures: [] }
    } catch (error) {
      const failures = [{ check: 'throws', time: 0, says: String(error) }]
      const inputs = this.inputsOf(schedule)
      return { inputs, failures, alarms: [], limits: [], exercised: [], hits: [], events: 0 }
    }
  }

  /** The observer does not see the audit, so that no fault is placed in it. */
  private audited(
    schedule: Schedule,
    options: Pick<RunOptions, 'limits'>,
    observer?: RunOptions['observer'],
  ): SeedResult {
    const { mutate } = this.options
    const auditNs = this.auditOf(schedule).at(-1)?.time
    let withAudit = (result: SeedResult): SeedResult => result
    const result = runSeed(this.document, this.inputsOf(schedule), {
      ...options,
      ...(mutate && { mutate }),
      observer: (context) => {
        if (auditNs === undefined) return observer?.(context)
        withAudit = watchAudit(context, auditNs)
        observer?.({
          ...context,
          observe: (kinds, fold) =>
            context.observe(kinds, (record) => record.time < auditNs && fold(record)),
        })
      },
    })
    return withAudit(result)
  }

  private auditOf({ parameters, episodes }: Schedule): Intervention[] {
    if (!hasOtherUsers(parameters)) return []
    const bind = bindDocument(this.document, parameters)
    return bind.ok ? auditOf(bind.bound, episodes) : []
  }

  eventsMax(purpose: keyof typeof EXTRA_EVENTS): number {
    return 10 * this.faultless.events + EXTRA_EVENTS[purpose]
  }

  inputsOf(schedule: Schedule): RunInputs {
    const { parameters, work, episodes } = schedule
    const interventions = [...work, ...episodes.flat(), ...this.auditOf(schedule)].sort(
      (a, b) => a.time - b.time,
    )
    return { ...defaultInputs(this.document), seed: this.seed, parameters, interventions }
  }

  private extension(): readonly Episode[] {
    const { draw, mix, claims, frontier, tried } = this
    for (let n = 0; n < DRAWS_MAX; n++) {
      const drawn = extend(draw, mix, frontier.choose(draw.random))
      const episodes = claims ? claims.admitted(drawn) : drawn
      const key = JSON.stringify(episodes)
      if (!episodes || tried.has(key)) continue
      tried.add(key)
      return episodes
    }
    return []
  }
}
