/** The requirements of the verdict, the headline and the figures under it. */
import type { ExplainedRun, Verdict } from '../../explanation/explanation.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { hasSameFate, isGood, type Pair, type Timed } from './comparison.ts'
import { type Given, NS_PER_UNIT, type Requirement } from './evidence.ts'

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

/** Each safety check that the run violates, with the instant of its first report. */
const safetyViolationsOf = ({ model: { setup, trace } }: ExplainedRun) =>
  setup.checks.flatMap(({ id, kind }) => {
    const entity = kind === 'liveness' ? NONE : trace.find(id)
    const records = entity === NONE ? [] : [...trace.recordsOf(entity)]
    const first = records.find((at) => trace.kind(at) === Kind.violation)
    return first === undefined ? [] : { id, ns: trace.time(first) }
  })

const subjectOf = ({ operations, screen }: Given): Timed | undefined =>
  operations[screen.subject ?? -1]

/** Whether the headline is the subject's, and neither a written outcome nor a metric. */
const isSubjects = ({ document, screen, hasNewValue }: Given): boolean =>
  !document.outcomes?.some(({ title }) => title === screen.headline) &&
  !(hasNewValue && / → |: still /.test(screen.headline))

const quotes = (words: string, { sentence, label, result }: Timed): boolean =>
  sentence ? words === sentence : words.includes(label) && words.includes(result)

/** Whether the user has added only faults, directly or by a value such as a crash's time, and the subject ends as it does in the baseline. */
const keepsItsFate = ({ entries, hasNewValue, pairs, screen }: Given): boolean =>
  (entries.length > 0 || (hasNewValue && screen.lines.some(({ isFault }) => isFault))) &&
  entries.every(({ action }) => action !== 'call') &&
  pairs.some((each) => each.after?.index === screen.subject && hasSameFate(each))

const NO_CHANGE = 'No operation’s result changes'
const MISSING = / crashes before its | takes place .+ instead of | do(es)? not take place$/

/**
 * Whether a headline is one that may stand over a fate which the fault has left alone. Usually it says that no result
 * changes. If other operations differ, it names one that only the baseline has, or else it is the fault's own line.
 */
function tellsWhatChanges({ screen: { headline, lines }, pairs }: Given): boolean {
  if (headline === NO_CHANGE) return true
  const isNamed = ({ before, after }: Pair): boolean =>
    !!before && !after && headline.toLowerCase().includes(before.label.toLowerCase())
  if (MISSING.test(headline)) return pairs.some(isNamed)
  const faults = lines.filter(({ isFault }) => isFault)
  if (faults.length === 0) return headline === 'The fault has nothing to act on'
  const isQuoted = faults.some(({ sentence }) => sentence.startsWith(`${headline}.`))
  return isQuoted && !pairs.every(hasSameFate)
}

function showsDuration(cell: string, operation: Timed | undefined): boolean {
  const [amount = '', unit = ''] = cell.replaceAll(',', '').split(/\s/)
  const shown = Number(amount) * (NS_PER_UNIT[unit] ?? 0)
  return !!operation && Math.abs(shown - durationOf(operation)) <= ROUNDING * shown
}

export const HEADLINE_REQUIREMENTS: readonly Requirement[] = [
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
    says: 'The headline about an operation is its system’s sentence, unchanged, or else has its label and result. A fate that a fault leaves as it was may open the text instead, under a headline that says what does change.',
    check: (given) => {
      const [subject, { headline, text }] = [subjectOf(given), given.screen]
      if (!subject || !isSubjects(given)) return []
      const isInText = keepsItsFate(given) && quotes(text.split(/\. This /)[0] ?? '', subject)
      return (isInText && tellsWhatChanges(given)) || quotes(headline, subject)
        ? []
        : [`“${headline}” is not the fate of ${subject.name}.`]
    },
  },
  {
    name: 'headline-is-news',
    says: 'A fault’s headline is no harm that the baseline has too, and no fate from before the fault. It says that nothing changes only if that is so.',
    check: (given) => {
      const { screen, changed, newViolations, changeNs } = given
      if (screen.headline === NO_CHANGE)
        return changed[0] || newViolations[0] ? ['A result does change.'] : []
      const subject = subjectOf(given)
      if (!subject || newViolations[0] || !isSubjects(given) || !keepsItsFate(given)) return []
      const isOld = subject.state !== 'waiting' && (!isGood(subject) || subject.endNs < changeNs)
      return isOld && quotes(screen.headline, subject)
        ? ['This also happens without the fault.']
        : []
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
    name: 'picture-rests-on-violation',
    says: 'A new safety violation is shown at its instant, or where the operation that it harms ends, unless the user has added something later.',
    check: (given) => {
      const { run, baseline, screen, entries, newViolations } = given
      const { trace } = run.model
      const violations = safetyViolationsOf(run).filter(({ id }) => newViolations.includes(id))
      if (!baseline || !violations[0] || screen.isCase || !isSubjects(given)) return []
      const shownNs = Math.max(...violations.map(({ ns }) => ns), subjectOf(given)?.endNs ?? 0)
      const lastEntry = screen.lines.findLast(({ isFault }) => isFault)?.at ?? 0
      const isAsked = entries.some(({ action }) => action === 'call' || action === 'type')
      const isPast = trace.time(lastEntry) >= Math.min(...violations.map(({ ns }) => ns))
      const endsInPrompt = trace.kind(subjectOf(given)?.end ?? 0) === Kind.textShown
      return isAsked || isPast || endsInPrompt || trace.time(screen.prefix - 1) <= shownNs
        ? []
        : [`The picture has passed the violation of ${violations[0].id}.`]
    },
  },
  {
    name: 'machines-catch-up',
    says: 'Without a violation, the picture does not rest inside an operation that a fault has held up, unless the workload begins another one first.',
    check: (given) => {
      const { pairs, operations, screen, entries, newViolations } = given
      const subject = subjectOf(given)
      if (!subject || !entries[0] || newViolations[0] || !isSubjects(given)) return []
      if (subject.state === 'waiting' || entries.some(({ action }) => action === 'call')) return []
      const next = operations.find(({ start, isShared }) => !isShared && start > subject.end)
      return pairs.flatMap(({ before, after }) =>
        before &&
        after &&
        durationOf(after) > 2 * durationOf(before) &&
        after.start <= subject.end &&
        after.end >= screen.prefix &&
        after.end < (next?.start ?? NONE)
          ? `${after.name} is still under way.`
          : [],
      )
    },
  },
  {
    name: 'violation-is-told',
    says: 'Each safety violation that the baseline has too is named under the headline, and only a safety violation is labelled as one.',
    check: ({ run, screen, newViolations }) => {
      const all = safetyViolationsOf(run)
      const inherited = all.filter(({ id }) => !newViolations.includes(id))
      const { length } = screen.harms.filter(({ kind }) => kind === 'violation')
      if (screen.label === 'Violation' && all.length === inherited.length)
        return ['The label is “Violation”, but nothing new is forbidden.']
      return length === inherited.length ? [] : [`${length} of ${inherited.length} are named.`]
    },
  },
  {
    name: 'failure-is-told',
    says: 'Under a fault’s headline, each operation that the fault makes fail or wait is named or counted.',
    check: ({ changed, screen, entries }) => {
      const isFault = entries[0] && entries.every(({ action }) => action !== 'call')
      const told = [
        screen.headline,
        ...screen.harms.map(({ sentence }) => sentence.replaceAll('**', '')),
      ]
      return (isFault ? changed : [])
        .flatMap(({ after }) => after ?? [])
        .filter(({ state, isRefused }) => state !== 'done' && !isRefused)
        .filter(({ index }) => index !== screen.subject)
        .filter(({ sentence, label }) => !told.some((each) => each.includes(sentence ?? label)))
        .map(({ name }) => `The fate of ${name} is not told.`)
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
            ? after.includes(pair.after.revision?.words ?? pair.after.result)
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
