/** The requirements of the list: it has every entry and every new decision, nothing else, and in the trace's order. */
import type { Item, LessonModel } from '../../analysis/lesson/model.ts'
import { groupBy } from '../../base/group-by.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { interventionName } from '../../simulation/trace/run-inputs.ts'
import { isGood } from './comparison.ts'
import type { Given, Requirement } from './evidence.ts'

type Decisions = Given['newDecisions']

const INTERNAL =
  /\b\w+\.\w+\/\w|\bundefined\b|\bNaN\b|\bInfinity\b|\w = (\[?'|\{)|\{(metric|switch):/

/** Each decision that the list tells or counts, as its record and sentence. */
const listedIn = ({ screen }: Given): string[] =>
  screen.lines
    .flatMap((line) => (line.kind === 'decision' ? [line, ...(line.repeats ?? [])] : []))
    .map(({ at, sentence }) => `${at}: ${sentence}`)

const expectedIn = ({ run: { model }, newDecisions }: Given, others: Decisions = []): string[] =>
  [...newDecisions, ...others].map(({ at, host, act, reason }) => {
    const id = model.trace.nameOf(host)
    return `${at}: ${model.cards.find((card) => card.id === id)?.name ?? id} ${act}, because ${reason}.`
  })

/** The decisions of the headline's operation by a rule whose new decisions all belong to other operations. */
function standInsOf({ run: { model }, screen, newDecisions }: Given): Decisions {
  const { operations, decisions } = model.work()
  const subject = operations[screen.subject ?? NONE]
  const isOwn = ({ host, at }: Decisions[number]): boolean =>
    host === subject?.host && subject.start <= at && at <= subject.end
  return decisions.filter(isOwn).filter(({ host, rule }) => {
    const alike = newDecisions.filter((each) => each.host === host && each.rule === rule)
    return alike.length > 0 && !alike.some(isOwn)
  })
}

const stopsListedIn = ({ screen }: Given): string[] =>
  screen.lines
    .filter(({ kind }) => kind === 'effect')
    .map(({ at, machine }) => `the loss at ${machine} in record ${at}`)

/** The crash, partition or failed link that stops a message. The trace names all but a crash and a cut cable. */
function obstacleOf(
  model: LessonModel,
  { item, at, to, lost, isLostAtSender }: Item['arrivals'][number] & { readonly item: Item },
): RecordIndex {
  if (isLostAtSender)
    return (
      model.outages.findLast((each) => each.host === item.node.host && each.at < at)?.at ?? NONE
    )
  const named = model.trace.because(at)
  if (named !== NONE) return model.trace.kind(named) === Kind.intervention ? NONE : named
  const crashes = model.outages.filter(({ host }) => lost === 'host down' && host === to.host)
  const cuts = model.partitions.filter(({ isolated }) => lost === 'cut off' && !isolated)
  return [...crashes, ...cuts].findLast((each) => each.at < at)?.at ?? NONE
}

/** For each obstacle that an entry has raised, the last copy that it stops of its first message. */
function stoppedIn({ run: { model }, screen, messages }: Given): string[] {
  const { trace } = model
  const losses = messages
    .flatMap((item) =>
      item.arrivals.flatMap((arrival) => (arrival.lost ? { item, ...arrival } : [])),
    )
    .sort((a, b) => a.at - b.at)
  const entries = screen.lines.filter(({ isFault }) => isFault).map(({ at }) => at)
  return [...groupBy(losses, (loss) => obstacleOf(model, loss))].flatMap(([obstacle, own]) => {
    const last = own.findLast(({ item }) => item === own[0]?.item)
    return last && entries.includes(obstacle)
      ? `the loss at ${trace.nameOf(last.to.host)} in record ${last.at}`
      : []
  })
}

/** The texts that `others` lacks, or has less often. */
function surplusOf(texts: readonly string[], others: readonly string[]): string[] {
  const counts = new Map<string, number>()
  for (const text of others) counts.set(text, (counts.get(text) ?? 0) + 1)
  return texts.filter((text) => {
    const left = counts.get(text) ?? 0
    counts.set(text, left - 1)
    return left <= 0
  })
}

/**
 * A value changes only amounts if it alters no fate, and brings in no rule and no violation. Where the screen compares a metric,
 * the transport's rules are amounts too, and so is the result of the service's own aim if both runs meet it.
 */
function changesOnlyAmounts({
  entries,
  changed,
  newDecisions,
  newViolations,
  baseline,
  screen,
}: Given): boolean {
  const isMeasured = screen.headline.includes(' → ') || screen.rows.some(({ metric }) => metric)
  const rules = new Set(baseline?.model.work().decisions.map(({ rule }) => rule))
  return (
    entries.length + newViolations.length === 0 &&
    changed.every(
      ({ before, after }) =>
        !before || !after || (isMeasured && after.isShared && isGood(before) && isGood(after)),
    ) &&
    newDecisions.every(({ rule, isShared }) => rules.has(rule) || (isMeasured && isShared))
  )
}

export const LIST_REQUIREMENTS: readonly Requirement[] = [
  {
    name: 'new-decision-is-listed',
    says: 'The list tells or counts every decision that the baseline lacks. A value that changes only amounts may have no list.',
    check: (given) =>
      given.screen.lines.length === 0 && changesOnlyAmounts(given)
        ? []
        : surplusOf(expectedIn(given), listedIn(given)).map(
            (each) => `The list lacks record ${each}`,
          ),
  },
  {
    name: 'listed-decision-is-new',
    says: 'Each decision of the list is new, or shows such a decision’s rule in the headline’s operation. It is told once, at its own record and in its own words.',
    check: (given) =>
      surplusOf(listedIn(given), expectedIn(given, standInsOf(given))).map(
        (each) => `No new decision is record ${each}`,
      ),
  },
  {
    name: 'entry-is-listed',
    says: 'Each of the user’s entries that takes effect has one line. Only a new value can bring further ones.',
    check: ({ entries, run, screen, hasNewValue }) => {
      const applied = surplusOf(entries.map(interventionName), run.summary.didNotApply).length
      const { length } = screen.lines.filter(({ isFault }) => isFault)
      return length === applied || (hasNewValue && length > applied)
        ? []
        : [`${applied} entries have ${length} lines.`]
    },
  },
  {
    name: 'crash-is-listed',
    says: 'A list has every crash that is injected, also the lesson’s own.',
    check: ({
      run: {
        model: { outages, trace },
      },
      screen: { lines },
    }) =>
      outages
        .filter(({ at }) => lines[0] && trace.kind(trace.cause(at)) === Kind.intervention)
        .filter(({ at }) => !lines.some(({ records }) => records.includes(at)))
        .map(({ host }) => `The list lacks the crash of ${trace.nameOf(host)}.`),
  },
  {
    name: 'stopped-message-is-listed',
    says: 'For each of the user’s crashes, partitions and failed links, the list has the first message that it stops.',
    check: (given) =>
      surplusOf(stoppedIn(given), stopsListedIn(given)).map((each) => `The list lacks ${each}.`),
  },
  {
    name: 'stopped-message-is-lost',
    says: 'A message that is said not to arrive is such a message, and is lost at that record on its way to that machine.',
    check: (given) =>
      surplusOf(stopsListedIn(given), stoppedIn(given)).map((each) => `No entry causes ${each}.`),
  },
  {
    name: 'list-is-in-order',
    says: 'The lines are numbered in the order in which they happen.',
    check: ({ screen: { lines } }) =>
      lines.flatMap(({ number, at }, i) =>
        number === i + 1 && at >= (lines[i - 1]?.at ?? 0) ? [] : `Line ${number} is out of order.`,
      ),
  },
  {
    name: 'count-stops-at-entry',
    says: 'By hand, a line counts no repeat that follows a later entry, because the repeat would seem to precede that entry.',
    check: ({ baseline, screen: { lines } }) =>
      lines.flatMap(({ number, repeats = [] }, i) => {
        const entry = lines.slice(i + 1).find(({ isFault }) => isFault)
        return !baseline && entry && repeats.some(({ at }) => at >= entry.at)
          ? `Line ${number} counts a repeat that follows line ${entry.number}.`
          : []
      }),
  },
  {
    name: 'no-internal-names',
    says: 'No internal name or unfilled placeholder reaches the panel.',
    check: ({ screen: { headline, text, harms, lines, rows } }) =>
      [
        headline,
        text,
        ...rows.flatMap((row) => [row.label, row.before, row.after]),
        ...[...harms, ...lines].map(({ sentence }) => sentence),
      ].filter((each) => INTERNAL.test(each)),
  },
]
