/** Lists what goes wrong in a run besides its headline: the violations that the baseline has too, and the other operations' bad fates. */
import type { LessonModel } from '../analysis/lesson/model.ts'
import { inPictureWords } from '../analysis/lesson/picture-words.ts'
import { literal } from '../analysis/wording/marks.ts'
import { capital } from '../analysis/wording/names.ts'
import { replaceTransactionIds } from '../analysis/wording/transaction-names.ts'
import { groupBy } from '../base/group-by.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Context } from './context.ts'
import type { Harm } from './explanation.ts'
import { failuresIn, newFailures } from './failures.ts'
import { eitherOf, fateSentence, isGood, type TimedOperation } from './operations.ts'
import type { Account } from './result.ts'

/** A goal that is not met is no violation. The operations that wait tell of it. */
const violationsIn = ({ run }: Context): ReturnType<typeof failuresIn> =>
  failuresIn(run).filter(({ state, kind }) => state === 'violated' && kind !== 'liveness')

function whenOf(
  { run, changeNs }: Context,
  records: readonly RecordIndex[],
  prefix: number,
): Harm['when'] {
  if (records.every((at) => at !== NONE && run.model.trace.time(at) < changeNs)) return 'earlier'
  return records.every((at) => at >= prefix) ? 'later' : undefined
}

/** A wait lasts from its start to the end of the run. */
const recordsOf = ({ start, end }: TimedOperation): RecordIndex[] =>
  end === NONE ? [start, end] : [end]

/** The violations that the baseline has too. A new one is the headline's business. */
export function inheritedIn(context: Context): ReturnType<typeof failuresIn> {
  const reported = new Set(newFailures(context).map(({ id }) => id))
  return violationsIn(context).filter(({ id }) => !reported.has(id))
}

/** Every violation that a check reports in a run. */
function reportsOf(model: LessonModel, id: string): { at: RecordIndex; sentence: string }[] {
  const { trace } = model
  return [...trace.recordsOf(trace.find(id))]
    .filter((at) => trace.kind(at) === Kind.violation)
    .map((at) => ({
      at,
      sentence: inPictureWords(
        model,
        replaceTransactionIds(trace, trace.field(at, 'violation', 'explanation')),
      ),
    }))
}

/** A check may report again while the headline's operation lasts. Its first report, “2 times”, would then contradict the headline's “3 times”. */
function laterReport(
  context: Context,
  prefix: number,
  id: string,
  subject: TimedOperation | undefined,
): Pick<Harm, 'sentence' | 'usual' | 'when'> | undefined {
  const { run, baseline } = context
  if (!baseline || !subject?.isWrong) return undefined
  const [first, ...later] = reportsOf(run.model, id)
  const last = later.findLast(({ at }) => at <= subject.end && at < prefix)
  if (!first || !last || first.at < subject.start) return undefined
  const usual = reportsOf(baseline.model, id).map(({ sentence }) => sentence)
  return {
    sentence: last.sentence,
    usual: usual.includes(last.sentence) ? undefined : usual.at(-1),
    when: whenOf(context, [last.at], prefix),
  }
}

function inheritedViolations(context: Context, prefix: number, subject?: TimedOperation): Harm[] {
  const { baseline } = context
  // The baseline may violate the same invariant with other machines or values.
  const usualOf = (id: string, sentence: string | null): string | undefined => {
    const usual = baseline && failuresIn(baseline).find((each) => each.id === id)?.sentence
    return usual && usual !== sentence ? inPictureWords(baseline.model, usual) : undefined
  }
  return inheritedIn(context).map(({ id, label, sentence, record }) => ({
    kind: 'violation',
    usual: usualOf(id, sentence),
    sentence: sentence ? inPictureWords(context.run.model, sentence) : `${capital(label)}.`,
    count: 1,
    when: whenOf(context, [record ?? 0], prefix),
    ...laterReport(context, prefix, id, subject),
  }))
}

/** An intended refusal is no harm, the table has the user's own calls, and a violation tells of the wrong results. */
function harmedOperations(context: Context, subject: TimedOperation | undefined): TimedOperation[] {
  const told = [subject, ...[...context.asked.values()].map(eitherOf)].map((each) => each?.index)
  const isViolated = violationsIn(context).length > 0
  return context.pairs
    .flatMap(({ after, change }) => (after && change !== 'cut short' ? after : []))
    .filter((each) => !isGood(each) && !each.isRefused && !told.includes(each.index))
    .filter(({ state }) => state !== 'done' || !isViolated)
}

/** `prefix` is the number of records that have happened when the picture rests. A value that changes only amounts has its metric instead of operations. */
export function harmsOf(context: Context, account: Account, prefix: number): Harm[] {
  const harmed = account.isMeasured ? [] : harmedOperations(context, account.operation)
  const isPast = ({ end }: TimedOperation): boolean => end < (account.operation?.start ?? 0)
  const { title, text } = account.words
  const fates = [...groupBy(harmed, fateSentence)]
    .filter(([sentence]) => sentence !== title && !text.startsWith(literal(`${sentence}.`)))
    .map(
      ([sentence, alike]): Harm => ({
        kind: 'operation',
        sentence: literal(`${sentence}.`),
        count: alike.length,
        when:
          whenOf(context, alike.flatMap(recordsOf), prefix) ??
          (alike.every(isPast) ? 'past' : undefined),
      }),
    )
  return [...inheritedViolations(context, prefix, account.operation), ...fates]
}
