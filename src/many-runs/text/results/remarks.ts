/** Says where a valid line does less than it seems to, or more. The editor and the command line both show this. */
import type { Item } from '../../../analysis/lesson/model.ts'
import { hasBusyWork } from '../../../analysis/timeline/scenario-session.ts'
import { sandboxFigures } from '../../../explanation/picture-by-hand.ts'
import { applicableParameters, runsShell } from '../../../scenario/document/by-hand.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { TEXT_MAX } from '../../../scenario/document/loading/plain.ts'
import { holds, valuesOf } from '../../../scenario/document/parameters.ts'
import { assignmentsIn, directionOf, hiddenIn, parseText } from '../../../scenario/text/parse.ts'
import type { Heading, ParsedText, Step, TextLine } from '../../../scenario/text/parsed-text.ts'
import type { ResolvedRun } from '../../../scenario/text/resolved-text.ts'
import { networksOf } from '../../../simulation/trace/networks.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { figurePlan } from './figure-plan.ts'
import { targetOf } from './instants.ts'
import type { PlannedRun } from './outcome.ts'
import { isolatedSides } from './partitions.ts'
import { quotedList } from './phrase-words.ts'
import { plainLinesInSetup } from './setup-end.ts'

export interface Remark {
  /** Counted from 1. */
  readonly line: number
  /** The few words that stand beside the line. */
  readonly words: string
  readonly sentence: string
}

export interface TextRun {
  readonly resolved: ResolvedRun
  readonly run: PlannedRun
}

const remark = ({ number }: TextLine, words: string, sentence: string): Remark => ({
  line: number,
  words,
  sentence,
})

/** `runs` are those that take their values from this `set` or `compare` line. */
function onValues(
  document: ScenarioDocument,
  { line, text }: Heading,
  runs: readonly TextRun[],
): Remark[] {
  const keys = assignmentsIn(text).map((each) => each.replace(/=.*/, ''))
  const lower = keys.map((key) => key.toLowerCase())
  const repeated = keys.filter((key, i) => lower.indexOf(key.toLowerCase()) < i)
  const used = runs.flatMap(({ resolved }) => {
    const values = valuesOf(document, resolved.inputs.parameters)
    return applicableParameters(document, values).filter(({ usedWhen = [] }) =>
      usedWhen.every((condition) => holds(condition, values)),
    )
  })
  const unused = document.switches
    .filter((each) => lower.includes(each.key.toLowerCase()) && !used.includes(each))
    .map(({ key }) => key)
  const twice = `Only the last value of ${quotedList(repeated)} counts.`
  return [
    ...(repeated.length > 0 ? [remark(line, 'set twice', twice)] : []),
    ...(unused.length > 0
      ? [remark(line, 'not used', `The run does not use ${quotedList(unused)}.`)]
      : []),
  ]
}

function onComparison(
  document: ScenarioDocument,
  { line }: Heading,
  runs: readonly TextRun[],
): Remark[] {
  const values = runs.map(({ resolved: { inputs } }) =>
    JSON.stringify([valuesOf(document, inputs.parameters), inputs.seed]),
  )
  return values[0] === values[1]
    ? [remark(line, 'no difference', 'Both runs have the same values.')]
    : []
}

function onHiding(
  document: ScenarioDocument,
  text: string,
  { hides }: ParsedText,
  runs: readonly TextRun[],
): Remark[] {
  if (hides.length === 0) return []
  const plans = runs.map(({ resolved, run }) => figurePlan(document, text, resolved, run))
  return hides.flatMap(({ line, text: list }) => {
    const idle = hiddenIn(list).filter((each) => !plans.some(({ obeyed }) => obeyed.has(each)))
    const sentence = `Nothing is hidden for ${quotedList(idle)}. The figure has no such message or machine, or cannot do without it.`
    return idle.length > 0 ? remark(line, 'not hidden', sentence) : []
  })
}

const onOwnFigure = ({ hides }: ParsedText): Remark[] =>
  hides.map(({ line }) =>
    remark(line, 'not hidden', 'This system has a figure of its own, which ignores “hide”.'),
  )

function onDirection(
  document: ScenarioDocument,
  text: string,
  hasChart: boolean,
  runs: readonly TextRun[],
): Remark[] {
  const { time } = parseText(text)
  if (!time) return []
  if (!hasChart)
    return [
      remark(time.line, 'no effect', 'This system has a figure of its own, which ignores “time”.'),
    ]
  const isBusy = ({ resolved, run }: TextRun): boolean =>
    hasBusyWork(run.model, figurePlan(document, text, resolved, run))
  const sentence = 'A figure with a build or with other users always goes to the right.'
  return directionOf(time.text) === 'down' && runsShell(document) && runs.some(isBusy)
    ? [remark(time.line, 'no effect', sentence)]
    : []
}

function onSetup(parsed: ParsedText, resolved: ResolvedRun): Remark[] {
  const plain = plainLinesInSetup(parsed, resolved)
  const last = parsed.steps.findLast(({ isSetup }) => isSetup)
  const sentence = `All that stands above this line counts as setup, including ${quotedList(plain)}.`
  return last && plain.length > 0 ? [remark(last.line, 'includes the lines above', sentence)] : []
}

/** Whether there is an isolation, and the same machines can reach each other before and after these actions of a line. */
function keepsPartition({ run, resolved }: TextRun, made: readonly number[]): boolean {
  const names = run.model.setup.hosts.map(({ name }) => name)
  const [before = [], after = []] = [Math.min(...made), Math.max(...made) + 1].map((end) => {
    const sides = isolatedSides(resolved.inputs.interventions.slice(0, end))
    // Each machine's part of the network is known by the first machine in it.
    return names.map((one) =>
      names.findIndex((other) =>
        sides.every((side) => side.includes(one) === side.includes(other)),
      ),
    )
  })
  return before.some((part) => part > 0) && `${before}` === `${after}`
}

function isMulticast({ run: { model } }: TextRun, { target }: Intervention): boolean {
  const isStruck = (item: Item): boolean => targetOf(model, item).name === target
  const { arrivals = [], underWayTo = [] } =
    model.unfolded.all.find((item) => item.type === 'message' && isStruck(item)) ?? {}
  return new Set([...arrivals.map(({ to }) => to), ...underWayTo]).size > 1
}

function onStep({ line, act }: Step, index: number, own: TextRun): Remark | undefined {
  const { inputs, lines } = own.resolved
  const { setup } = own.run.model
  const { made = [] } = lines[index] ?? {}
  const action = inputs.interventions[made[0] ?? -1]
  if (!action) return undefined
  const isPartitioning = action.action === 'isolate' || action.action === 'heal'
  if (isPartitioning && keepsPartition(own, made))
    return remark(
      line,
      'no effect',
      'This line has no effect, because the other isolations already separate the same machines.',
    )
  if (act.kind === 'release' && act.message.to && isMulticast(own, action))
    return remark(
      line,
      'for all receivers',
      `The message is held as a whole, so all its receivers get it. To release one copy, end the “hold” line with “to ${act.message.to}”.`,
    )
  if (act.kind !== 'fault' || act.action !== 'heal') return undefined
  const isKnown = [...setup.hosts, ...networksOf(setup)].some(({ name }) => name === action.target)
  const sentence = `There is no machine or network “${action.target}”, so this line ends every partition.`
  return isKnown ? undefined : remark(line, 'heals all', sentence)
}

function onInstruction({ instruction, captions: [first] }: ParsedText): Remark[] {
  const sentence = `Students get only the first ${TEXT_MAX} characters of the instruction, which has ${instruction.length}.`
  return first && instruction.length > TEXT_MAX ? [remark(first.line, 'too long', sentence)] : []
}

/** `runs` has the main run, and then the compared one. A line that finds nothing to act on says so in its result instead. */
export function remarksOn(
  document: ScenarioDocument,
  text: string,
  runs: readonly [TextRun, ...TextRun[]],
): Remark[] {
  const parsed = parseText(text)
  const { set, compare, steps } = parsed
  const [main] = runs
  const hasChart =
    runsShell(document) || sandboxFigures(document, main.run.model).includes('sequence')
  return [
    ...(set ? onValues(document, set, runs) : []),
    ...(compare ? onValues(document, compare, runs.slice(1)) : []),
    ...(compare ? onComparison(document, compare, runs) : []),
    ...(hasChart ? onHiding(document, text, parsed, runs) : onOwnFigure(parsed)),
    ...onDirection(document, text, hasChart, runs),
    ...onSetup(parsed, main.resolved),
    ...onInstruction(parsed),
    ...steps.flatMap((step, i) => runs.flatMap((own) => onStep(step, i, own) ?? []).slice(0, 1)),
  ]
}
