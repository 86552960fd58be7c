/** Where a text's run is at rest, so that its next plain line can start. */
import { LONG_WAIT_NS } from '../../analysis/lesson/waiting.ts'
import { nextStopNs } from '../../analysis/sandbox/session-pace.ts'
import { endNsOf, LAST_REPLIES_NS, typedCommandsOf } from '../../analysis/sandbox/typed-commands.ts'
import type { ExplainedRun } from '../../explanation/explanation.ts'
import { runsShell } from '../../scenario/document/by-hand.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { clockOfRun, comesToRest, restAfter } from './results/instants.ts'

/** Other users never rest, so among them only the author's own commands count. */
function promptNs({ model: { trace } }: ExplainedRun, ns: number): number {
  const ends = typedCommandsOf(trace).own.map((each) => endNsOf(trace, each) + LAST_REPLIES_NS)
  return Math.min(Math.max(ns, trace.simulatedNs), Math.max(ns, ...ends))
}

/**
 * Gossip with random partners looks new long after it has spread a write, so its messages may never seem to settle.
 * The machines' decisions still do, unless they are periodic too, like the elections of an isolated server.
 */
function settledNs(document: ScenarioDocument, run: ExplainedRun, ns: number): number {
  const { model } = run
  const clock = clockOfRun(document, run, model)
  const last = model.work().decisions.at(-1)
  const decidedNs = last ? model.trace.time(last.at) : 0
  const hasDecided =
    !comesToRest(run, clock) && comesToRest(run, { ...clock, settledNs: decidedNs })
  return Math.max(restAfter(run, clock, ns), hasDecided ? decidedNs : 0)
}

/** The final picture, after a last line at `ns`. */
export const finalRestNs = (document: ScenarioDocument, run: ExplainedRun, ns: number): number =>
  run.model.setup.otherUsers ? promptNs(run, ns) : settledNs(document, run, ns)

/**
 * The rest comes no later than a shell's prompt, or the start of an operation's long and silent wait. Otherwise a job would
 * end before it could be migrated, and a transaction would time out before a deadlock could form.
 */
export function restNs(document: ScenarioDocument, run: ExplainedRun, ns: number): number {
  const { model } = run
  const { trace } = model
  const finalNs = finalRestNs(document, run, ns)
  if (model.setup.otherUsers) return finalNs
  const waitsAt = (time: number): boolean => {
    const open = model
      .work()
      .operations.filter(
        ({ start, end, isShared }) =>
          !isShared &&
          trace.time(start) <= time &&
          (end === NONE || trace.time(end) >= time + LONG_WAIT_NS),
      )
    const current = open.map(({ waits }) => waits?.findLast(({ at }) => trace.time(at) <= time))
    return open.length > 0 && !current.some((wait) => wait?.isBusy)
  }
  const waitNs = runsShell(document)
    ? nextStopNs(model, ns, ns)
    : clockOfRun(document, run, model).lullsNs.find((each) => each >= ns && waitsAt(each))
  return Math.max(ns, Math.min(finalNs, waitNs ?? finalNs))
}
