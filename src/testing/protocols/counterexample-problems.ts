/**
 * Requires that a counterexample is complete, and that a violation's has no bystander. It compares the steps as a
 * reader gets them with what the run has noted, and imports nothing that chooses them.
 */
import { sentMessage } from '../../analysis/protocol/code-trace.ts'
import { type Handler, handlerAt } from '../../analysis/protocol/handlers.ts'
import { withoutMarks } from '../../analysis/wording/marks.ts'
import { groupBy } from '../../base/group-by.ts'
import { explainRun } from '../../cli/explain.ts'
import type { ExplainedRun, Explanation, ExplanationStep } from '../../explanation/explanation.ts'
import { newFailures } from '../../explanation/failures.ts'
import { faultsOf } from '../../explanation/faults.ts'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { Write } from '../../simulation/trace/dependencies.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { mayRecover, unmarkedLines, untoldRestarts, untoldSilences } from './step-problems.ts'

/** A write, or the record at which a message is sent. */
type Effect = Write | RecordIndex

interface HandlerStep extends Pick<ExplanationStep, 'lines' | 'conditions'> {
  readonly handler: Handler
  readonly sentence: string
  readonly isFault: boolean
}

const recordOf = (effect: Effect): RecordIndex =>
  typeof effect === 'number' ? effect : effect.record

const messageAt = (trace: Trace, record: RecordIndex): ReturnType<typeof sentMessage> =>
  sentMessage(trace, trace.entity(record))

const lineOf = (trace: Trace, effect: Effect): number =>
  typeof effect === 'number' ? (messageAt(trace, effect)?.line ?? 0) : effect.line

function readsOf(trace: Trace, effect: Effect): readonly Write[] {
  const reads = trace.notes?.dependencies?.reads
  const all = reads?.get(effect) ?? reads?.get(recordOf(effect)) ?? []
  return all.filter((write) => write !== effect)
}

function lastOfEachVariable(trace: Trace, reads: readonly Write[]): Write[] {
  const writes = trace.notes?.dependencies?.writes ?? []
  const inOrder = writes.filter((write) => reads.includes(write))
  const groups = groupBy(inOrder, ({ host, variable }) => `${host} ${variable}`)
  return [...groups.values()].flatMap((group) => group.slice(-1))
}

function handlerSteps(trace: Trace, steps: readonly ExplanationStep[]): HandlerStep[] {
  return (steps.at(-1)?.causes ?? []).flatMap(({ at, isFault, ...cause }, i) => {
    const handler = handlerAt(trace, at)
    const sentence = withoutMarks(cause.sentence)
    const tellsHandler = /^(On|At its start,|Asked for) |restarts\. (It|At) /.test(sentence)
    const { lines, conditions } = steps[i] as ExplanationStep
    return handler && tellsHandler ? { handler, sentence, isFault, lines, conditions } : []
  })
}

/** The step of a quorum names the sender of each earlier vote. */
function countsVote(trace: Trace, { handler, sentence }: HandlerStep, vote: Handler): boolean {
  const senders = /^On \S.*? from (.*?), \S+ [a-z]/.exec(sentence)?.[1]?.split(/, | and /) ?? []
  const sender = sentMessage(trace, vote.message)?.sender ?? ''
  const isAlike = vote.host === handler.host && vote.name === handler.name && vote.at < handler.at
  return (
    isAlike && senders.includes(sender) && sender !== sentMessage(trace, handler.message)?.sender
  )
}

function isTold(trace: Trace, steps: readonly HandlerStep[], effect: Effect): boolean {
  const handler = handlerAt(trace, recordOf(effect)) as Handler
  const name = typeof effect === 'number' ? messageAt(trace, effect)?.name : effect.variable
  return steps.some((step) =>
    step.handler === handler
      ? step.sentence.includes(`${name}`) && step.lines?.includes(lineOf(trace, effect))
      : typeof effect !== 'number' && countsVote(trace, step, handler),
  )
}

const wordsOf = (trace: Trace, effect: Effect): string =>
  typeof effect === 'number'
    ? `the sending of ${trace.nameOf(trace.entity(effect))}`
    : `“${effect.sentence}” in line ${effect.line}`

/** The last write of each variable that a step's conditions have read. */
function behindConditions(trace: Trace, code: readonly string[], step: HandlerStep): Write[] {
  const { handler, conditions = [] } = step
  const effects = [...handler.writes, ...handler.sends]
  const named = effects.filter((effect) => isTold(trace, [step], effect))
  const reads = (effects.length > 0 ? named : [handler.at]).flatMap((each) => readsOf(trace, each))
  const tested = conditions.flatMap((line) => code[line - 1]?.match(/(?<=\bself\.)\w+/g) ?? [])
  return lastOfEachVariable(trace, reads).filter(({ variable }) => tested.includes(variable))
}

/** What the told effects among these, and those behind them, were computed from or set off by. */
function linksBehind(trace: Trace, steps: readonly HandlerStep[], first: Effect[]): Set<Effect> {
  const links = new Set(first)
  for (const effect of links) {
    if (!isTold(trace, steps, effect)) continue
    for (const write of lastOfEachVariable(trace, readsOf(trace, effect))) links.add(write)
    const sent = sentMessage(trace, (handlerAt(trace, recordOf(effect)) as Handler).message)
    if (sent) links.add(sent.record)
  }
  return links
}

/** The handlers from which some way leads to the violation, through variables, messages and timers. */
function ancestorsOf(trace: Trace, first: readonly RecordIndex[]): Set<Handler | undefined> {
  const found = new Set(first.map((record) => handlerAt(trace, record)))
  for (const handler of found) {
    if (!handler) continue
    const { at, writes, sends, message, node } = handler
    const timers = trace.notes?.timers?.filter(({ to, machine }) => to === at && machine === node)
    const records = [
      ...[at, ...writes, ...sends].flatMap((effect) => readsOf(trace, effect)).map(recordOf),
      ...(timers ?? []).map(({ from }) => from),
      sentMessage(trace, message)?.record ?? at,
    ]
    for (const record of records) found.add(handlerAt(trace, record))
  }
  return found
}

/** One sentence for each way in which the counterexample of a failing run falls short. */
export function problemsIn(
  document: ScenarioDocument,
  run: ExplainedRun,
  explanation: Explanation | null,
): string[] {
  const { trace } = run.model
  const result = explanation?.steps.at(-1)
  if (!explanation || !result?.lines) return ['The run has no counterexample.']
  const steps = handlerSteps(trace, explanation.steps)
  const code = document.protocol?.split('\n') ?? []
  const violation = newFailures({ document, run }).find(({ id }) => id === explanation.failed[0])
  const read = readsOf(trace, violation?.record ?? explanation.witness)
  const tested = steps.flatMap((step) => behindConditions(trace, code, step))
  const links = linksBehind(trace, steps, [...tested, ...lastOfEachVariable(trace, read)])
  const missing = [...links].filter((effect) => !isTold(trace, steps, effect))
  // A violation also depends on the tests that prevent a recovery.
  const silences = steps
    .filter(({ handler, conditions }) => conditions?.[0] && handler.sends.length === 0)
    .filter(({ handler }) => mayRecover(trace, handler))
    .flatMap(({ handler: { at } }) => [
      at,
      ...(trace.notes?.dependencies?.guards.get(at) ?? []).flatMap(({ reads }) => reads),
    ])
  const ancestors = ancestorsOf(trace, [explanation.witness, ...read, ...silences].map(recordOf))
  // A goal fails by what has not happened, and the run notes no dependency on that.
  const judged = result.isAtEnd ? [] : steps.filter(({ isFault }) => !isFault)
  return [
    ...missing.map((effect) => {
      const reader = tested.includes(effect as Write) ? 'A condition' : 'The chain'
      return `${reader} depends on ${wordsOf(trace, effect)}, which no step tells.`
    }),
    ...judged
      .filter(({ handler }) => !ancestors.has(handler))
      .map(({ sentence }) => `The violation does not depend on “${sentence}”`),
    ...unmarkedLines(run, explanation),
    ...untoldRestarts(run, explanation),
    ...untoldSilences(document, run, explanation),
  ]
}

/** The steps name a message as the code does, and a fault's own sentence as the diagram does. */
const withoutMessages = (sentence: string): string =>
  sentence.replace(/\*\*.+?\*\*(\(.*?\)(?= (from|to) |\.$))?/g, '')

/** Check's shrinking leaves no idle fault, so each needs a step. */
export function untoldFaults(run: ExplainedRun, { steps, witness }: Explanation): string[] {
  const sentences = (steps.at(-1)?.causes ?? []).map(({ sentence }) => sentence)
  const faults = faultsOf(run, null).filter(({ at, isChange }) => isChange && at <= witness)
  return faults.flatMap(({ label }) => {
    const begins = withoutMessages(label).slice(0, -1)
    const isTold = sentences.some((sentence) => withoutMessages(sentence).startsWith(begins))
    return isTold ? [] : `No step tells “${label}”`
  })
}

export async function counterexampleProblems(
  document: ScenarioDocument,
  inputs: RunInputs,
): Promise<string[]> {
  const run = await recordRun(document, inputs)
  return problemsIn(document, run, await explainRun(document, run, true))
}
