/** A lesson's faults and cases as text, for the author who writes the cases and the reviewer who reads them. */
import { decisionSentence } from '../../analysis/lesson/work.ts'
import { withoutMarks } from '../../analysis/wording/marks.ts'
import { groupBy } from '../../base/group-by.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { isInRound } from '../../explanation/cases.ts'
import { contextOf } from '../../explanation/context.ts'
import type { ExplanationStep } from '../../explanation/explanation.ts'
import { mappedEventsOf } from '../../explanation/fault-points.ts'
import { differs, eitherOf, operationsOf, pairsOf } from '../../explanation/operations.ts'
import type { WrittenCase } from '../../scenario/document/schema/case-schema.ts'
import { runOfStep } from '../../scenario/document/story/pictures.ts'
import { linkOf } from '../experiment-sweep/plans.ts'
import { caseProblem, endsOf, type Member, nameOf, type TriedMember } from './members.ts'

/** A workload of hundreds of operations would bury the rest. */
const LINES_MAX = 8

const indented = (lines: readonly string[]): string[] => lines.map((line) => `    ${line}`)

const capped = (lines: readonly string[], most = LINES_MAX): string[] =>
  lines.length > most ? [...lines.slice(0, most), `… and ${lines.length - most} more`] : [...lines]

/** The lane events that domains can name, and the operations without a fault. */
export function roundText({ round, map }: Member): string[] {
  const { model } = map.baseline
  const events = mappedEventsOf(model).filter(
    ({ time }) => isInRound(time, map.round) || time === map.round.toNs,
  )
  const lanes = [...groupBy(events, ({ host }) => host)].map(([host, own]) => {
    const words = own.map(
      ({ time, event, label }) => `${(time / NS_PER_MS).toFixed(2)} ${event} “${label}”`,
    )
    return `${model.trace.nameOf(host)}: ${capped(words, 60).join(', ')}`
  })
  const operations = operationsOf(map.baseline).map(
    ({ machine, label, state, result }) => `“${machine}: ${label}” ${state} “${result}”`,
  )
  return [`  Run ${round.run ?? 'default'}`, ...indented([...lanes, ...capped(operations, 16)])]
}

function placeText({ point, map }: Member): string {
  if (point.message)
    return `“${point.message.label}” from ${point.machine} to ${point.message.receiver}`
  const event = mappedEventsOf(map.baseline.model).findLast(
    ({ host, time }) => host === point.host && time <= point.fromNs,
  )
  return `${point.machine} ${event ? `after it ${event.event} “${event.label}”` : 'at first'}`
}

/** The plain headline, the fates that differ, and the new decisions, each rule once. */
function resultLines({ run, map, explanation }: TriedMember): string[] {
  const { document, baseline } = map
  const { verdict, plain, title, failed } = explanation
  const fates = pairsOf(run, baseline)
    .filter(differs)
    .map((pair) => {
      const { machine, label, state, result } = eitherOf(pair)
      return `“${machine}: ${label}” ${pair.after ? `${state} “${result}”` : 'does not take place'}`
    })
  const { decisions } = contextOf({ document, run, baseline })
  const rules = [...groupBy(decisions, ({ rule }) => rule).values()].flatMap((same) =>
    same.slice(0, 1).map((each) => withoutMarks(decisionSentence(run.model, each))),
  )
  const headline = `[${[verdict, ...failed].join(' ')}] ${plain?.title ?? title}`
  return [headline, ...capped(fates, 4), ...capped(rules)]
}

const withoutNumbers = (lines: readonly string[]): string => lines.join().replace(/[\d.]+/g, '')

/** Faults whose results differ only in numbers are listed together, above the result of the first. */
export function faultsText(members: readonly TriedMember[]): string[] {
  const results = members.map((member) => ({
    member,
    lines: [...resultLines(member), `→ ${caseProblem(member) ?? member.cases[0]?.id}`],
  }))
  return [...groupBy(results, ({ lines }) => withoutNumbers(lines)).values()].flatMap((same) => [
    ...same.map(({ member }) => `  ${nameOf(member).split(' ')[1]}  ${placeText(member)}`),
    ...indented(indented(same[0]?.lines ?? [])),
  ])
}

/** Opens the experiment at its result, as if it were made at the first step that shows its run. */
function resultLink({ round, map: { document, baseline }, run, explanation }: TriedMember): string {
  const step = document.story.find((each) => (runOfStep(document, each) ?? undefined) === round.run)
  const { picture } = explanation.steps.at(-1) as ExplanationStep
  const plan = { page: step?.id, isNamed: !!round.run, baseline, picture, inputs: run.inputs }
  return linkOf(plan, explanation.steps.length, picture.to)
}

/** A case beside its first and last member of each kind of fault. */
export function caseText(written: WrittenCase, members: readonly TriedMember[]): string[] {
  const { id, situation, label, effect, title, text, when } = written
  return [
    `  Case ${id}, with ${members.length} faults: “${situation}”; band “${label}” (${effect})`,
    ...indented([`${title}. ${text}`, `when ${JSON.stringify(when)}`]),
    ...endsOf(members).flatMap((member) =>
      indented([
        `${nameOf(member)}  ${placeText(member)}  ${resultLink(member)}`,
        ...indented(resultLines(member)),
      ]),
    ),
  ]
}
