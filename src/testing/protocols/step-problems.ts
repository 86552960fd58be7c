/** Requires that a counterexample leads its reader to the right code. */
import { indexesOf } from '../../analysis/lesson/records.ts'
import { isDownAt, markedByStep } from '../../analysis/protocol/code-trace.ts'
import { type Handler, handlerAt, handlersOf } from '../../analysis/protocol/handlers.ts'
import { withoutMarks } from '../../analysis/wording/marks.ts'
import { groupBy } from '../../base/group-by.ts'
import type { ExplainedRun, Explanation } from '../../explanation/explanation.ts'
import { faultsOf } from '../../explanation/faults.ts'
import { runSeed } from '../../many-runs/search/swarm.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'

const numbersIn = (lines: string): number[] => lines.match(/\d+/g)?.map(Number) ?? []

/** Each step marks the lines that it names, in the code of a node that it names, and a handler's node is still up. */
export function unmarkedLines(
  { model: { trace } }: ExplainedRun,
  { steps }: Explanation,
): string[] {
  const crashing = indexesOf(trace, 'messageUnsent').map((at) => handlerAt(trace, at) as Handler)
  return steps.flatMap((step, i) => {
    const cause = steps.at(-1)?.causes[i]
    if (step.isAtEnd || !cause) return []
    const sentence = withoutMarks(cause.sentence)
    const prefix = trace.prefix(step.picture.to)
    const marked = markedByStep(trace, prefix, step)
    const named = numbersIn(sentence.match(/\(lines? [\d, and]+\)/g)?.join() ?? '')
    if (named.some((line) => !marked?.lines.includes(line)))
      return `“${sentence}” does not mark the lines that it names.`
    if (marked && !sentence.includes(marked.node))
      return `“${sentence}” marks the code of ${marked.node}.`
    const isBetweenSends = /^\S+ crashes (between its sends|before it can send)/.test(sentence)
    if (isBetweenSends && !crashing.some(({ at }) => at === step.handler))
      return `“${sentence}” does not mark the handler that crashes.`
    const kept = trace.notes?.dependencies?.kept.get(step.handler ?? -1) ?? []
    for (const [name, line] of kept)
      if (marked?.lines.includes(line) && !named.includes(line))
        return `“${sentence}” marks line ${line}, although ${name} is kept.`
    const host = trace.find(marked?.node ?? '')
    return /^(On|At its start,) /.test(sentence) && isDownAt(trace, host, prefix)
      ? `“${sentence}” shows its node as crashed.`
      : []
  })
}

/** A restart that does nothing names and marks the tests that keep it from sending, or else from setting a timer. */
export function untoldRestarts({ model: { trace } }: ExplainedRun, told: Explanation): string[] {
  const { kept, guards } = trace.notes?.dependencies ?? {}
  const causes = told.steps.at(-1)?.causes ?? []
  return causes.flatMap(({ sentence, at, isFault }, i) => {
    const start = handlerAt(trace, at)
    if (!isFault || !/restarts\./.test(sentence) || !start || !kept?.has(start.at)) return []
    const isCutShort = indexesOf(trace, 'messageUnsent').some(
      (each) => handlerAt(trace, each) === start,
    )
    if (start.sends.length > 0 || isCutShort) return []
    const all = guards?.get(start.at) ?? []
    const ofSends = all.filter(({ prevents }) => prevents === 'send')
    const isSetting = trace.notes?.timers?.some(({ from }) => from === start.at)
    const isNamed = (line: number): boolean =>
      causes.some(
        (cause, j) =>
          j >= i &&
          told.steps[j]?.handler === start.at &&
          told.steps[j].conditions?.includes(line) &&
          cause.sentence.includes(`(line ${line})`),
      )
    return (ofSends.length > 0 || isSetting ? ofSends : all)
      .filter(({ line }) => !isNamed(line))
      .map(({ code }) => `No step tells that “${code}” keeps a restart from acting.`)
  })
}

const TEST = /^(\s*(?:el)?if )(.*):(\s*#.*)?$/

/** Whether it is the start or a timer of a restarted node, or a test silences it after a crash between sends. */
export function mayRecover(trace: Trace, { at, host, message }: Handler): boolean {
  const { kept, guards } = trace.notes?.dependencies ?? {}
  const hasRestarted = [...(kept?.keys() ?? [])].some(
    (start) => start <= at && trace.entity(start) === host,
  )
  const isHalfSent = indexesOf(trace, 'messageUnsent').some((each) => each < at)
  const ends = [host, ...(message === NONE ? [] : [trace.parentOf(message)])]
  const concernsRestart = [...(kept?.keys() ?? [])].some((start) =>
    ends.includes(trace.entity(start)),
  )
  return message === NONE
    ? hasRestarted || (isHalfSent && Boolean(guards?.has(at)))
    : isHalfSent && concernsRestart && Boolean(guards?.has(at))
}

/** The code in which one test has the opposite result, but only at one instant. */
function withOpposite(code: readonly string[], line: number, ns: number): string {
  const isHere = `(abs(true_time() - ${ns / 1e6}) < 1e-7)`
  const test = (code[line - 1] as string).replace(TEST, `$1bool($2) != ${isHere}:`)
  return code.with(line - 1, test).join('\n')
}

/**
 * A handler that at most renews its own timer after the last fault needs a step, if the opposite result of one of its tests
 * avoids the failure. Further runs decide that. One step stands for all handlers that execute the same lines.
 * Almost any change of a run avoids a violation, so there only the handlers count that could recover from a crash.
 */
export function untoldSilences(
  document: ScenarioDocument,
  run: ExplainedRun,
  { steps, witness }: Explanation,
): string[] {
  const { trace } = run.model
  const code = document.protocol?.split('\n') ?? []
  const told = steps.flatMap(({ handler }) =>
    handler === undefined ? [] : handlerAt(trace, handler)?.lines,
  )
  const since = faultsOf(run, null).at(-1)?.at ?? 0
  const mayMatter = (each: Handler): boolean => steps.at(-1)?.isAtEnd || mayRecover(trace, each)
  const idle = handlersOf(trace)
    .filter(mayMatter)
    .filter(
      ({ at, name, sends, writes, lines }) =>
        at > since &&
        at < witness &&
        sends.length === 0 &&
        writes.every(({ verb }) => verb === 'loses') &&
        !trace.notes?.timers?.some((timer) => timer.from === at && `on_${timer.name}` !== name) &&
        !told.includes(lines),
    )
  const avoidsFailure = ({ at }: Handler, line: number): boolean => {
    const protocol = withOpposite(code, line, trace.time(at))
    const { failures, alarms } = runSeed({ ...document, protocol }, run.inputs)
    return failures.length + alarms.length === 0
  }
  return [...groupBy(idle, ({ node, lines }) => `${node} ${lines}`).values()].flatMap(([first]) =>
    numbersIn(first?.lines ?? '')
      .filter((line) => TEST.test(code[line - 1] ?? '') && avoidsFailure(first as Handler, line))
      .map(
        (line) => `No step tells that line ${line} keeps ${first?.node} from avoiding the failure.`,
      ),
  )
}
