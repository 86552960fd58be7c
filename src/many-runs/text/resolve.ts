/** Turns a scenario's text into the inputs of its runs. */
import { shortTime } from '../../analysis/wording/numbers.ts'
import { runsShell } from '../../scenario/document/by-hand.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { LIMITS } from '../../scenario/document/limits.ts'
import { WHOLE } from '../../scenario/registry/simulation.ts'
import { begin } from '../../scenario/runner/run-in-parts.ts'
import { parseText } from '../../scenario/text/parse.ts'
import {
  type ParsedText,
  problemAt,
  type Step,
  type TextProblem,
} from '../../scenario/text/parsed-text.ts'
import type { ResolvedRun, ResolvedText } from '../../scenario/text/resolved-text.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { isFromTerminal, isTyped, type RunInputs } from '../../simulation/trace/run-inputs.ts'
import { TYPED_LINES_MAX } from '../../simulation/trace/terminal.ts'
import { type BeforeRun, TextMemory } from './memory.ts'
import { type Placed, Placer, type PlannedStep } from './placer.ts'
import { planStep } from './plan.ts'
import { finalRestNs } from './rest.ts'
import { clockOfRun } from './results/instants.ts'
import { type System, systemOf } from './system.ts'
import { TextRuns } from './text-runs.ts'
import { emptyInputs, sandboxValues, type Values, withAssignments } from './values.ts'

export interface ResolveOptions {
  /** Pass the same one with each edit, so that the unchanged lines are not simulated again. */
  readonly memory?: TextMemory | undefined
  /** The session that the text replaces. A text without `system` and `set` lines keeps its values. */
  readonly present?: RunInputs | undefined
  /** They override those of the `set` line. */
  readonly values?: Partial<Values> | undefined
  /** False leaves out the run of the `compare` line. */
  readonly compares?: boolean | undefined
  readonly beforeRun?: BeforeRun | undefined
}

export interface RefusedText {
  readonly ok: false
  /** At least one, in the order of their lines. */
  readonly problems: readonly TextProblem[]
}

export type Resolution = { readonly ok: true; readonly resolved: ResolvedText } | RefusedText

class WrongText extends Error {
  readonly problems: readonly TextProblem[]
  constructor(problems: readonly TextProblem[]) {
    super(problems[0]?.sentence)
    this.problems = problems.toSorted((a, b) => a.line - b.line)
  }
}

/** One of the two runs of a text. */
interface Reading {
  readonly parsed: ParsedText
  readonly runs: TextRuns
  /** It begins each refusal. */
  readonly context: string
}

function refuse(
  { context }: Pick<Reading, 'context'>,
  line: { number: number } | undefined,
  words: string,
): never {
  throw new WrongText([problemAt(line?.number ?? 1, context + words)])
}

/** The main reading, and then the compared one. */
function readingsOf(document: ScenarioDocument, text: string, options: ResolveOptions): Reading[] {
  const { memory = new TextMemory(), present, values: overrides, beforeRun } = options
  const parsed = parseText(text)
  const { system, set, compare } = parsed
  const must = <Value>(value: Value | string, line = set?.line): Value =>
    typeof value === 'string' ? refuse({ context: '' }, line, value) : value
  if (system && system.text.toLowerCase() !== document.id)
    must(`there is no system “${system.text}”`, system.line)
  const usual =
    system || !runsShell(document)
      ? sandboxValues(document)
      : (!set && present) || defaultInputs(document)
  const own = must(withAssignments(document, usual, set?.text ?? ''))
  const main = {
    seed: overrides?.seed ?? own.seed,
    parameters: { ...own.parameters, ...overrides?.parameters },
  }
  const isTimed = parsed.steps.every(({ start }) => typeof start === 'number')
  const types = parsed.steps.some(({ act }) => act.kind === 'operation' || act.kind === 'exact')
  const session =
    isTimed && types && present?.interventions.some(isFromTerminal) ? present : undefined
  const reading = (values: Values, line = set?.line, context = ''): Reading => {
    const empty = must(emptyInputs(document, values, session), line)
    return { parsed, context, runs: new TextRuns(document, empty, memory, beforeRun) }
  }
  if (!compare || options.compares === false) return [reading(main)]
  const compared = must(withAssignments(document, main, compare.text), compare.line)
  return [reading(main), reading(compared, compare.line, 'with the compared values: ')]
}

const tooLate = (limitNs: number): string =>
  `this line comes too late, because this Sandbox’s run ends after ${shortTime(limitNs)}`

const TOO_MANY = `a scenario has at most ${LIMITS.actions} operations and faults`

/** Refuses what is past a limit, before any line is simulated. */
function checkLimits(reading: Reading, { lastNs }: System, planned: readonly PlannedStep[]): void {
  const counts = { typed: 0, others: 0, waits: 0 }
  let earliestNs = 0
  for (const [i, { start, plan }] of planned.entries()) {
    const { line } = reading.parsed.steps[i] as Step
    counts['action' in plan ? (isTyped(plan.action) ? 'typed' : 'others') : 'waits']++
    earliestNs =
      (typeof start === 'number' ? start : earliestNs) + (plan.kind === 'wait' ? plan.ns : 0)
    if (counts.typed + reading.runs.empty.interventions.length > TYPED_LINES_MAX)
      refuse(reading, line, `a scenario has at most ${TYPED_LINES_MAX - 1} lines for its shells`)
    if (counts.others > LIMITS.actions) refuse(reading, line, TOO_MANY)
    if (counts.waits > TYPED_LINES_MAX)
      refuse(reading, line, `a scenario has at most ${TYPED_LINES_MAX} waits and releases`)
    if (earliestNs > lastNs) refuse(reading, line, tooLate(lastNs))
  }
}

/** Only the runner knows which processes and blocks exist, and it says so when it is given the fault. */
function runnersProblem({ document, empty }: TextRuns, { plan }: PlannedStep): string | undefined {
  if (!('action' in plan) || ['type', 'call', 'crash', 'reboot'].includes(plan.action.action))
    return undefined
  if (plan.kind !== 'act') return undefined
  try {
    begin(
      WHOLE,
      document,
      { ...empty, interventions: [...empty.interventions, plan.action] },
      { level: 'nothing' },
      {},
    )
    return undefined
  } catch (error) {
    if (error instanceof BadInput) return error.message
    throw error
  }
}

async function placerOf(reading: Reading, memory: TextMemory): Promise<Placer> {
  const { parsed, runs, context } = reading
  const system = await runs.ask({ actions: [], latestNs: 0 }, 'system', (run) =>
    systemOf(runs.document, run),
  )
  const problems = [...parsed.problems]
  const planned: PlannedStep[] = []
  for (const step of parsed.steps) {
    const plan = planStep(system, step, !parsed.system && typeof step.start === 'number')
    const above = planned.at(-1)
    // It belongs to the timed line above, wherever that stands.
    const isTimedToo =
      step.start === 'meanwhile' && typeof above?.start === 'number' && above.plan.kind === 'act'
    if (typeof plan === 'string') problems.push(problemAt(step.line.number, context + plan))
    else planned.push({ plan, start: isTimedToo && plan.kind === 'act' ? above.start : step.start })
  }
  if (problems.length > 0) throw new WrongText(problems)
  checkLimits(reading, system, planned)
  for (const [i, step] of planned.entries()) {
    const problem = await memory.recall([runs.empty, step.plan], async () =>
      runnersProblem(runs, step),
    )
    if (problem) refuse(reading, parsed.steps[i]?.line, problem)
  }
  return new Placer(system, runs, planned)
}

/** A run that is refused, for example because it is too long, is blamed on this line. */
async function blaming<Value>(
  reading: Reading,
  step: Step | undefined,
  work: Promise<Value>,
): Promise<Value> {
  try {
    return await work
  } catch (error) {
    if (error instanceof BadInput)
      refuse(reading, step?.line ?? reading.parsed.set?.line, error.message)
    throw error
  }
}

async function placeAll(reading: Reading, placer: Placer): Promise<void> {
  const { steps } = reading.parsed
  for (const [i, step] of steps.entries()) {
    await blaming(reading, steps[i - 1], placer.place(i))
    if (i > 0 && i === steps.findLastIndex(({ isSetup }) => isSetup) + 1)
      reading.runs.setupEndNs = placer.lines[i]?.ns ?? 0
    if ((placer.lines[i]?.ns ?? 0) > placer.system.lastNs)
      refuse(reading, step.line, tooLate(placer.system.lastNs))
    if (placer.past().actions.filter((each) => !isTyped(each)).length > LIMITS.actions)
      refuse(reading, step.line, `${TOO_MANY}, with the partitions that a heal leaves open`)
  }
}

async function resolveRun(reading: Reading, placer: Placer): Promise<ResolvedRun> {
  const [{ steps }, runs] = [reading.parsed, reading.runs]
  await placeAll(reading, placer)
  const [lines, actions] = [placer.lines as Placed[], placer.actions()]
  const past = placer.past(actions)
  const latestNs = Math.max(past.latestNs, lines.length > 0 ? 0 : placer.system.firstNs)
  const end = runs.ask(
    past,
    ['end', latestNs],
    (run) => ({
      restNs: finalRestNs(runs.document, run, latestNs),
      limitNs: clockOfRun(runs.document, run, run.model).limitNs,
      horizonNs: run.inputs.horizonNs,
    }),
    ({ restNs }, run) => restNs >= run.summary.simulatedNs,
  )
  const { restNs, limitNs, horizonNs } = await blaming(reading, steps.at(-1), end)
  const late = lines.findIndex(({ ns }) => ns > limitNs)
  if (late >= 0) refuse(reading, steps[late]?.line, tooLate(limitNs))
  const inputs = { ...runs.inputsOf(past), ...(horizonNs !== undefined && { horizonNs }) }
  const last = lines.at(-1)
  const isChosen = last && !last.missing && ['wait', 'until'].includes(steps.at(-1)?.act.kind ?? '')
  return {
    inputs,
    lines: lines.map(({ ns, missing, isPast, releases, restored = [] }, i) => {
      const action = actions[releases ?? i]
      return {
        ns,
        made: action ? [action, ...restored].map((each) => inputs.interventions.indexOf(each)) : [],
        ...(missing && { missing }),
        ...(isPast && { isPast }),
      }
    }),
    endNs: isChosen ? last.ns : restNs,
  }
}

async function orRefused<Value>(work: () => Promise<Value>): Promise<Value | RefusedText> {
  try {
    return await work()
  } catch (error) {
    if (error instanceof WrongText) return { ok: false, problems: error.problems }
    throw error
  }
}

/** `document` is that of the text's `system` line. */
export function resolveText(
  document: ScenarioDocument,
  text: string,
  options: ResolveOptions = {},
): Promise<Resolution> {
  const { memory = new TextMemory() } = options
  return orRefused(async () => {
    const planned: [Reading, Placer][] = []
    for (const reading of readingsOf(document, text, { ...options, memory }))
      planned.push([reading, await blaming(reading, undefined, placerOf(reading, memory))])
    const runs: ResolvedRun[] = []
    for (const [reading, placer] of planned) runs.push(await resolveRun(reading, placer))
    const [main, compared] = runs as [ResolvedRun, ResolvedRun?]
    return { ok: true as const, resolved: { main, ...(compared && { compared }) } }
  })
}

/** The placer after all lines of the main run, which can be asked what a further line would find. */
export function placeText(
  document: ScenarioDocument,
  text: string,
  options: ResolveOptions = {},
): Promise<{ readonly ok: true; readonly placer: Placer } | RefusedText> {
  const { memory = new TextMemory() } = options
  return orRefused(async () => {
    const [reading] = readingsOf(document, text, { ...options, memory }) as [Reading]
    const placer = await blaming(reading, undefined, placerOf(reading, memory))
    await placeAll(reading, placer)
    return { ok: true as const, placer }
  })
}
