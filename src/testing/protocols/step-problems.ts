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
    if (isBetweenSends && !crashing.some(({ lines }) => lines === marked?.lines.join()))
      return `“${sentence}” does not mark the handler that crashes.`
    const host = trace.find(marked?.node ?? '')
    return /^(On|At its start,) /.test(sentence) && isDownAt(trace, host, prefix)
      ? `“${sentence}” shows its node as crashed.`
      : []
  })
}

const TEST = /^(\s*(?:el)?if )(.*):(\s*#.*)?$/

/** The code in which one test has the opposite result, but only at one instant. */
function withOpposite(code: readonly string[], line: number, ns: number): string {
  const isHere = `(abs(true_time() - ${ns / 1e6}) < 1e-7)`
  const test = (code[line - 1] as string).replace(TEST, `$1bool($2) != ${isHere}:`)
  return code.with(line - 1, test).join('\n')
}

/**
 * A handler that at most renews its own timer after the last fault needs a step, if the opposite result of one of its tests
 * meets the goal. Further runs decide that. One step stands for all handlers that execute the same lines.
 */
export function untoldSilences(
  document: ScenarioDocument,
  run: ExplainedRun,
  { steps }: Explanation,
): string[] {
  if (!steps.at(-1)?.isAtEnd) return []
  const { trace } = run.model
  const code = document.protocol?.split('\n') ?? []
  const told = steps
    .slice(0, -1)
    .flatMap((step) => markedByStep(trace, trace.prefix(step.picture.to), step)?.lines.join() ?? [])
  const since = faultsOf(run, null).at(-1)?.at ?? 0
  const idle = handlersOf(trace).filter(
    ({ at, name, sends, writes, lines }) =>
      at > since &&
      sends.length === 0 &&
      writes.every(({ verb }) => verb === 'loses') &&
      !trace.notes?.timers?.some((timer) => timer.from === at && `on_${timer.name}` !== name) &&
      !told.includes(lines),
  )
  const meetsGoal = ({ at }: Handler, line: number): boolean => {
    const protocol = withOpposite(code, line, trace.time(at))
    const { failures, alarms } = runSeed({ ...document, protocol }, run.inputs)
    return failures.length + alarms.length === 0
  }
  return [...groupBy(idle, ({ node, lines }) => `${node} ${lines}`).values()].flatMap(([first]) =>
    numbersIn(first?.lines ?? '')
      .filter((line) => TEST.test(code[line - 1] ?? '') && meetsGoal(first as Handler, line))
      .map((line) => `No step tells that line ${line} keeps ${first?.node} from meeting the goal.`),
  )
}
