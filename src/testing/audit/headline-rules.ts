/** The rules of the verdict, the headline and the figures under it. */
import type { Verdict } from '../../experiment/explanation.ts'
import { hasSameFate, isGood, type Timed } from './comparison.ts'
import { type Given, NS_PER_UNIT, type Rule } from './evidence.ts'

/** Three significant digits differ from the true value by at most this share. */
const ROUNDING = 0.0051

const durationOf = ({ startNs, endNs }: Timed): number => endNs - startNs

/** A metric may move too little to be shown, and so a value that moves nothing else has two possible verdicts. */
function verdictsOf(given: Given): Verdict[] {
  const { newViolations, changed, pairs, newDecisions, hasNewValue, run, baseline } = given
  if (newViolations.length > 0) return ['violation']
  if (changed.length > 0) return ['changed']
  const isTimed = pairs.some(
    ({ before, after }) =>
      before && after && after.state !== 'waiting' && durationOf(before) !== durationOf(after),
  )
  if (isTimed || newDecisions.length > 0) return ['tolerated']
  const [own, usual] = [run, baseline].map((each) => JSON.stringify(each?.summary.metrics))
  return hasNewValue && own !== usual ? ['tolerated', 'no effect'] : ['no effect']
}

const subjectOf = ({ operations, screen }: Given): Timed | undefined =>
  operations[screen.subject ?? -1]

/** Whether the headline is the subject's, and neither a written outcome nor a metric. */
const isSubjects = ({ document, screen, hasNewValue }: Given): boolean =>
  !document.outcomes?.some(({ title }) => title === screen.headline) &&
  !(hasNewValue && screen.headline.includes(' → '))

function showsDuration(cell: string, operation: Timed | undefined): boolean {
  const [amount = '', unit = ''] = cell.replaceAll(',', '').split(/\s/)
  const shown = Number(amount) * (NS_PER_UNIT[unit] ?? 0)
  return !!operation && Math.abs(shown - durationOf(operation)) <= ROUNDING * shown
}

export const HEADLINE_RULES: readonly Rule[] = [
  {
    name: 'verdict-is-true',
    says: 'The verdict follows from the violations, the fates, the durations and the decisions of the two runs.',
    check: (given) =>
      verdictsOf(given).some((each) => each === given.screen.verdict)
        ? []
        : [`It is “${given.screen.verdict}”, and should be “${verdictsOf(given)[0]}”.`],
  },
  {
    name: 'headline-is-quoted',
    says: 'The headline about an operation is its system’s sentence, unchanged, or else has its label and result.',
    check: (given) => {
      const [subject, { headline }] = [subjectOf(given), given.screen]
      if (!subject || !isSubjects(given)) return []
      const { sentence, label, result } = subject
      const isQuoted = sentence
        ? headline === sentence
        : headline.includes(label) && headline.includes(result)
      return isQuoted ? [] : [`“${headline}” is not the fate of ${subject.name}.`]
    },
  },
  {
    name: 'changed-fate-is-told',
    says: 'If a fault changes the fate of an operation and violates nothing, the subject is such an operation.',
    check: ({ changed, screen, entries, newViolations, baseline }) => {
      const isFault = baseline && entries[0] && entries.every(({ action }) => action !== 'call')
      const own = changed.flatMap(({ after }) => after ?? [])
      return isFault &&
        !newViolations[0] &&
        own[0] &&
        !own.some(({ index }) => index === screen.subject)
        ? [`The fate of ${own[0].name} is not told.`]
        : []
    },
  },
  {
    name: 'harm-follows-fault',
    says: 'A harm that comes before the fault is never the headline.',
    check: (given) => {
      const subject = subjectOf(given)
      return subject && !isGood(subject) && subject.endNs < given.changeNs
        ? [`${subject.name} has ended before the fault.`]
        : []
    },
  },
  {
    name: 'picture-reaches-result',
    says: 'The picture goes on to the end of the operation that the headline is about.',
    check: (given) => {
      const subject = subjectOf(given)
      return subject &&
        isSubjects(given) &&
        subject.state !== 'waiting' &&
        subject.end >= given.screen.prefix
        ? [`${subject.name} has not ended yet.`]
        : []
    },
  },
  {
    name: 'cells-are-true',
    says: 'A delay has the two durations of an operation whose fate stays, and a call has its result.',
    check: ({ screen, pairs }) =>
      screen.rows.flatMap(({ metric, operation, label, before, after }) => {
        const pair = pairs.find((each) => each.after?.index === operation)
        const isTrue =
          pair?.after &&
          (before === ''
            ? after.includes(pair.after.result)
            : hasSameFate(pair) &&
              showsDuration(before, pair.before) &&
              showsDuration(after, pair.after))
        return metric || isTrue ? [] : `“${label}: ${before}, ${after}” is false.`
      }),
  },
  {
    name: 'call-has-a-row',
    says: 'Every operation that the user has asked for is listed with its result.',
    check: ({ screen, entries, run: { summary } }) => {
      const calls =
        entries.filter(({ action }) => action === 'call').length -
        (summary.refusedCalls?.length ?? 0)
      return screen.rows.length < calls ? [`${calls} calls have ${screen.rows.length} rows.`] : []
    },
  },
]
