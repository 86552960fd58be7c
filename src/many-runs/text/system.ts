/** What a text may name in its system. */
import { machineNamer } from '../../analysis/lesson/work.ts'
import { nearest } from '../../base/nearest.ts'
import { joinWithAnd } from '../../base/words.ts'
import type { ExplainedRun } from '../../explanation/explanation.ts'
import { runsShell } from '../../scenario/document/by-hand.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { furthestHorizonNs } from '../../scenario/document/horizon.ts'
import { LIMITS } from '../../scenario/document/limits.ts'
import { FAULTS, faultWord, hasFault } from '../../scenario/text/keywords.ts'
import { spelledAs } from '../../sharing/links/assignments.ts'
import { LATEST_NS } from '../../simulation/protocol/model.ts'
import { NO_NAMES, namesIn, renaming } from '../../simulation/trace/machine-names.ts'
import { networksOf } from '../../simulation/trace/networks.ts'
import type { RunSetup, RunSummary } from '../../simulation/trace/setup.ts'
import { SHELL_PROGRAM, TYPING_TIME_MAX } from '../../simulation/trace/terminal.ts'
import { type Clock, clockOfRun, firstNs, justAfter } from './results/instants.ts'

export interface Machine {
  readonly name: string
  /** What the picture calls it. */
  readonly shown: string
  readonly disks: readonly string[]
}

export interface System {
  readonly setup: RunSetup
  readonly machines: readonly Machine[]
  readonly networks: readonly string[]
  /** The machines that run a shell, including those of the other users. */
  readonly terminals: readonly string[]
  /** A machine that has been given a name is also known by its standard one. */
  readonly givenName: (word: string) => string
  /** Where the first line starts. It is never 0, because a replay shows the instant before it. */
  readonly firstNs: number
  /** No line can start later. */
  readonly lastNs: number
}

/** A fault may end the heartbeats, so that the same time for watching covers a longer run. */
const HEARTBEAT_MARGIN = 4

/** Simulating so many takes a few seconds, which each later line would take again. */
const IDLE_RECORDS_MAX = 500_000

/** Housekeeping, such as routing updates, goes on during a wait even if it is not drawn. */
const affordableNs = ({ endReason, simulatedNs, records }: RunSummary): number =>
  endReason === 'time' ? (simulatedNs * IDLE_RECORDS_MAX) / records : Infinity

/** A Sandbox lasts for a limited time of watching, whose end can be foreseen at a constant pace, or among heartbeats. */
function lastNsOf(
  document: ScenarioDocument,
  { model, goesOn, readyNs, restNs, secondsAt, timeAt }: Clock,
  summary: RunSummary,
): number {
  if (runsShell(document)) return TYPING_TIME_MAX
  const furthestNs = Math.min(
    furthestHorizonNs(document),
    affordableNs(summary),
    model.setup.protocol ? LATEST_NS : Infinity,
  )
  if (document.byHand?.paceMs)
    return Math.min(furthestNs, timeAt(secondsAt(readyNs) + LIMITS.sandboxSeconds))
  const secondNs = goesOn ? restNs / secondsAt(restNs) : Infinity
  return Math.min(furthestNs, readyNs + HEARTBEAT_MARGIN * LIMITS.sandboxSeconds * secondNs)
}

/** `run` has no lines. */
export function systemOf(document: ScenarioDocument, run: ExplainedRun): System {
  const { model } = run
  const { setup, trace } = model
  const clock = clockOfRun(document, run, model)
  return {
    setup,
    machines: setup.hosts.map(({ name, disks = [] }) => ({
      name,
      shown: machineNamer(model)(name),
      disks: disks.map(({ entity }) => trace.nameOf(entity)),
    })),
    networks: networksOf(setup).map(({ entity }) => trace.nameOf(entity)),
    terminals: Object.entries(setup.programs ?? {}).flatMap(([identity, { program }]) =>
      program === SHELL_PROGRAM ? identity.split('.', 1) : [],
    ),
    givenName: renaming(
      NO_NAMES,
      namesIn({ names: document.names ?? '', ...run.inputs.parameters }),
    ),
    firstNs: firstNs(clock, runsShell(document)) || justAfter(0),
    lastNs: lastNsOf(document, clock, run.summary),
  }
}

export function machineNamed({ machines, givenName }: System, word: string): Machine | undefined {
  const name = spelledAs(
    givenName(word),
    machines.map((each) => each.name),
  )
  return (
    machines.find((each) => each.name === name) ??
    machines.find(({ shown }) => shown.toLowerCase() === word.toLowerCase())
  )
}

/** `others` are the words that could stand there instead of a machine. */
export function noSuchMachine(
  { machines, setup }: System,
  word: string,
  others: readonly string[] = [],
): string {
  const names = machines.map(({ name }) => name)
  const near = nearest(word, [...names, ...machines.map(({ shown }) => shown), ...others])
  const known = `; the machines are ${names.join(' ')}`
  if (others.length === 0) return `there is no machine “${word}”${near || known}`
  const faults = FAULTS.filter((each) => hasFault(setup, each)).map(faultWord)
  return `there is no machine or keyword “${word}”${near || `${known}, and the faults are ${joinWithAnd(faults)}`}`
}
