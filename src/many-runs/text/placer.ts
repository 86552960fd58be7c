/** Gives each line its instant, in the run of the lines before it. */
import { ringTimerAt } from '../../analysis/sandbox/ring-timer.ts'
import { shortTime } from '../../analysis/wording/numbers.ts'
import { NS_PER_US } from '../../base/time-units.ts'
import { joinWithAnd } from '../../base/words.ts'
import type { Phrase, Step } from '../../scenario/text/parsed-text.ts'
import { spelledAs } from '../../sharing/links/assignments.ts'
import { DURATION } from '../../simulation/trace/actions.ts'
import { releasedAt, waitsForRelease } from '../../simulation/trace/calls.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { pendingTimers } from '../../simulation/trace/timers.ts'
import {
  type Absence,
  absence,
  eventsSince,
  isParty,
  matching,
  messagesSince,
  type NamedMessage,
} from './naming.ts'
import type { Plan } from './plan.ts'
import { restNs } from './rest.ts'
import { justAfter, type Since } from './results/instants.ts'
import { healingOnly } from './results/partitions.ts'
import type { System } from './system.ts'
import type { Past, TextRuns } from './text-runs.ts'

export interface PlannedStep {
  readonly start: Step['start']
  readonly plan: Plan
}

export interface Placed extends Partial<Absence> {
  readonly ns: number
  /** From where the next line counts. After a fault on a message, that is the end of its sending. */
  readonly nextNs: number
  /** From where the next line looks for its message or event. */
  readonly since: Since
  readonly action?: Intervention
  /** The partitions that begin again after its action, which is a heal of only some machines. */
  readonly restored?: readonly Intervention[]
  /** The message that it strikes, with only the receivers at which it does. */
  readonly message?: NamedMessage
  /** The index of the line whose hold it ends. */
  readonly releases?: number
}

/** Among other users, a message or an event is looked for during this many seconds. */
const SEARCHED_SECONDS = 16

const isStillMissing = (found: Placed | Absence, _: unknown, seconds: number): boolean =>
  'missing' in found && seconds < SEARCHED_SECONDS

const at = (ns: number): Placed => ({ ns, nextNs: ns, since: { ns } })

export class Placer {
  /** By the index of their steps. A timed line may be placed before those above it. */
  readonly lines: (Placed | undefined)[]
  readonly system: System
  readonly runs: TextRuns
  private readonly steps: readonly PlannedStep[]
  private readonly begun = new Set<number>()

  constructor(system: System, runs: TextRuns, steps: readonly PlannedStep[]) {
    this.system = system
    this.runs = runs
    this.steps = steps
    this.lines = steps.map(() => undefined)
  }

  /** The action of each line that has been placed. A hold that has been released has its length. */
  actions(): (Intervention | undefined)[] {
    const actions = this.lines.map((line) => line?.action)
    for (const line of this.lines) {
      const hold = actions[line?.releases ?? -1]
      if (hold && line?.releases !== undefined) actions[line.releases] = releasedAt(hold, line.ns)
    }
    return actions
  }

  past(actions = this.actions()): Past {
    return {
      actions: actions
        .flatMap((each, i) => (each ? [each, ...(this.lines[i]?.restored ?? [])] : []))
        .sort((a, b) => a.time - b.time),
      latestNs: Math.max(0, ...this.lines.map((line) => (line && !line.missing ? line.nextNs : 0))),
    }
  }

  /** A timed line acts wherever it stands, so any that comes earlier than this line is placed first. */
  async place(index: number): Promise<void> {
    if (this.begun.has(index)) return
    this.begun.add(index)
    const before = new Set(this.begun)
    let line = await this.candidate(index)
    for (;;) {
      const earlier = await this.firstBefore(line.missing ? await this.rest() : line.ns)
      if (earlier === undefined) break
      await this.place(earlier)
      line = await this.candidate(index)
    }
    this.lines[index] = line
    if (!line.missing) return
    // They were placed only in case they bring about what is missing, and must not hold up the next line.
    for (const other of [...this.begun].filter((each) => !before.has(each))) {
      this.begun.delete(other)
      this.lines[other] = undefined
    }
  }

  /** The earliest line before this instant that is still to be placed, and is timed or counts from one that has been placed. */
  private async firstBefore(limitNs: number): Promise<number | undefined> {
    let first: { index?: number; ns: number } = { ns: limitNs }
    for (const [index, { start }] of this.steps.entries()) {
      if (this.begun.has(index)) continue
      const follows = typeof start !== 'number' && this.lines[index - 1] && !this.isAtRest(index)
      const line = follows ? await this.candidate(index) : undefined
      const ns = typeof start === 'number' ? start : line && !line.missing ? line.ns : limitNs
      if (ns < first.ns) first = { index, ns }
    }
    return first.index
  }

  private isAtRest(index: number): boolean {
    const { start, plan } = this.steps[index] as PlannedStep
    if (plan.kind === 'strike' || plan.kind === 'until') return false
    const followsWait = ['wait', 'until'].includes(this.steps[index - 1]?.plan.kind ?? '')
    const isPlain = start === 'plain' && plan.kind !== 'wait' && !followsWait
    return isPlain || this.above(index).missing !== undefined
  }

  /** Where a plain line would start after those that have been placed. */
  async rest(): Promise<number> {
    if (this.lines.every((line) => !line || line.missing)) return this.system.firstNs
    const past = this.past()
    const ns = await this.runs.ask(
      past,
      ['rest', past.latestNs],
      (run) => restNs(this.runs.document, run, past.latestNs),
      (found, run) => found >= run.summary.simulatedNs,
    )
    return justAfter(ns)
  }

  /** The line from which the one at this index counts. */
  above(index: number): Placed {
    const { start } = this.steps[index] ?? {}
    return typeof start === 'number'
      ? at(start)
      : (this.lines[index - 1] ?? at(this.system.firstNs))
  }

  /** Whether no line has struck the message yet, at this receiver or else at all of them. */
  isFree({ name, to: receivers }: NamedMessage, to?: string): boolean {
    const struck = this.lines.flatMap((line) =>
      line?.message?.name === name ? line.message.to : [],
    )
    const left = receivers.filter(({ machine }) => !struck.some((each) => each.machine === machine))
    const isUnstruck = !this.lines.some((line) => line?.message?.name === name)
    return isUnstruck || left.some((party) => !to || isParty(this.system, to, party))
  }

  private async candidate(index: number): Promise<Placed> {
    const { plan } = this.steps[index] as PlannedStep
    const above = this.above(index)
    const orMissing = (line: Placed | Absence | string): Placed => ({
      ns: above.nextNs,
      nextNs: above.nextNs,
      since: above.since,
      ...(typeof line === 'string' ? { missing: line } : line),
    })
    if (plan.kind === 'strike')
      return orMissing(await this.strike(plan.action, plan.message, above.since.ns))
    if (plan.kind === 'until') return orMissing(await this.event(plan.event, above))
    const ns = this.isAtRest(index) ? await this.rest() : above.nextNs
    if (plan.kind === 'wait') return at(ns + plan.ns)
    const since = ns === above.nextNs ? above.since : { ns }
    const line = { ns, nextNs: ns, since }
    if (plan.kind === 'release') return orMissing(this.release(line, plan.message))
    const action = { ...plan.action, time: ns }
    if (plan.kind === 'timeout') return orMissing(await this.timeout(line, action, plan.timer))
    return plan.rejoins ? this.heal(line, action, plan.rejoins) : { ...line, action }
  }

  private heal(line: Placed, heal: Intervention, machines: readonly string[]): Placed {
    const earlier = this.past().actions.filter(({ time }) => time <= line.ns)
    const endsCuts = this.system.networks.length === 1
    const [action, ...restored] = healingOnly(heal, machines, earlier, endsCuts)
    return action ? { ...line, action, restored } : line
  }

  private strike(fault: Intervention, phrase: Phrase, sinceNs: number): Promise<Placed | Absence> {
    const struck = this.lines.flatMap((line) => line?.message ?? [])
    return this.runs.ask<Placed | Absence>(
      this.past(),
      [fault, phrase, sinceNs, struck],
      ({ model }) => {
        const free = messagesSince(model, sinceNs).filter((each) => this.isFree(each, phrase.to))
        const { all, to } = matching(this.system, free, phrase)
        const found = all[phrase.nth - 1]
        if (!found) {
          const earlier = messagesSince(model, 0).filter(({ ns }) => ns < sinceNs)
          return absence(this.system, 'message', [earlier, free], phrase)
        }
        const receivers = found.to.filter((party) => !to || isParty(this.system, to, party))
        const isPartial = receivers.length < found.to.length
        const target = isPartial ? `${found.name}@${receivers[0]?.machine}` : found.name
        return {
          ns: found.sentNs,
          nextNs: Math.max(found.doneNs, found.sentNs),
          since: { ns: found.ns },
          action: { ...fault, time: found.sentNs, target },
          message: { ...found, to: receivers },
        }
      },
      isStillMissing,
    )
  }

  private event(phrase: Phrase, { since, nextNs }: Placed): Promise<Placed | Absence> {
    return this.runs.ask<Placed | Absence>(
      this.past(),
      [phrase, since, nextNs],
      ({ model }) => {
        const events = eventsSince(model, since)
        const { all } = matching(this.system, events, phrase)
        const found = all[phrase.nth - 1]
        if (!found) {
          const earlier = eventsSince(model, { ns: 0 }).filter(
            ({ ns, words }) => ns < since.ns + (words === since.event ? 1 : 0),
          )
          return absence(this.system, 'event', [earlier, events], phrase)
        }
        return {
          ...at(Math.max(found.doneNs, nextNs)),
          since: { ns: found.ns, event: found.words },
        }
      },
      isStillMissing,
    )
  }

  private release(line: Placed, phrase: Phrase): Placed | string {
    const actions = this.actions()
    const held = this.lines.flatMap((each, index) => {
      const hold = actions[index]
      if (!hold || !waitsForRelease(hold) || hold.time > line.ns) return []
      return { ...(each?.message ?? { words: hold.target, ns: 0, doneNs: 0, to: [] }), index }
    })
    const found = (phrase.whole ? matching(this.system, held, phrase).all : held)[phrase.nth - 1]
    const heldUs = (line.ns - (actions[found?.index ?? -1]?.time ?? line.ns)) / NS_PER_US
    if (heldUs > DURATION.max)
      return `A message can be released for only ${shortTime(DURATION.max * NS_PER_US)}.`
    if (found) return { ...line, releases: found.index }
    const labels = held.map(({ words }) => `“${words}”`)
    return held[0]
      ? `No such message is held, but only ${joinWithAnd(labels)}.`
      : 'No message is held.'
  }

  /** Without a name, it is the timer that the picture draws around the machine, or else its only one. */
  private timeout(line: Placed, action: Intervention, timer: string): Promise<Placed | string> {
    const { target: machine } = action
    return this.runs.ask(
      { ...this.past(), latestNs: Math.max(this.past().latestNs, line.ns) },
      [line, action, timer],
      ({ model }) => {
        const prefix = model.trace.prefix({ time: line.ns, ordinal: -1 })
        const names = pendingTimers(model.trace.notes?.timers, machine, prefix).map(
          ({ name }) => name,
        )
        const name = spelledAs(
          timer || (ringTimerAt(model, machine, prefix) ?? names.join()),
          names,
        )
        if (names.includes(name))
          return { ...line, action: { ...action, target: `${machine}/${name}` } }
        if (names.length === 0) return `${machine} has no timer running.`
        return `Name a timer of ${machine} that is running: ${joinWithAnd(names.map((each) => `“timeout ${machine} ${each}”`))}.`
      },
    )
  }
}
