/** The rules of the numbered causes, and of the line about the lesson's own faults. */
import type { Item } from '../../analysis/lesson/model.ts'
import type { ExplainedRun } from '../../experiment/explanation.ts'
import { Kind } from '../../trace/kinds.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import { type Intervention, written } from '../../trace/run-inputs.ts'
import type { Trace } from '../../trace/trace.ts'
import type { Decision } from '../../trace/work.ts'
import { isGood, occursIn, type Timed } from './comparison.ts'
import { type Given, isDown, mentions, type Rule } from './evidence.ts'
import { isAuthored, subjectOf } from './headline-rules.ts'
import { machinesAt, reachOf, sliceOf } from './influence.ts'
import type { ScreenCause } from './screen.ts'

const MOST_CAUSES = 4
/** More machines than this are counted. */
const MOST_NAMED = 3
const ON_MESSAGES = ['lose', 'delay', 'hold', 'duplicate', 'corrupt']

/** The causes besides the user's own entries. */
const consequences = ({ screen }: Given): ScreenCause[] =>
  screen.causes.filter(({ kind }) => kind !== 'change')

const told = ({ number, sentence }: ScreenCause): string => `Cause ${number}, “${sentence}”,`

const decisionOf = (
  { model }: ExplainedRun,
  { at, reason, sentence }: ScreenCause,
): Decision | undefined =>
  model
    .work()
    .decisions.find(
      (each) => each.at === at && each.reason === reason && sentence.includes(each.act),
    )

function isInBaseline({ run, baseline }: Given, cause: ScreenCause): boolean {
  if (!baseline) return false
  const [trace, usual] = [run.model.trace, baseline.model.trace]
  const decision = cause.kind === 'change' ? undefined : decisionOf(run, cause)
  if (!decision) return cause.kind !== 'result' && occursIn(usual, trace, cause.at)
  // A resend for the user's loss may come just when the baseline resends for a loss of its own.
  if (decision.restsOn.some((at) => trace.kind(at) === Kind.lost && !occursIn(usual, trace, at)))
    return false
  return baseline.model
    .work()
    .decisions.some(
      ({ at, host, act, reason }) =>
        reason === decision.reason &&
        act === decision.act &&
        usual.time(at) === trace.time(decision.at) &&
        usual.nameOf(host) === trace.nameOf(decision.host),
    )
}

function descends(trace: Trace, record: RecordIndex, start: RecordIndex): boolean {
  let at = record
  while (at !== NONE && at > start) at = trace.cause(at)
  return at !== NONE && (at === start || at === trace.cause(start))
}

const messageLostAt = ({ model }: ExplainedRun, record: RecordIndex): Item | undefined =>
  model.unfolded.all.find(({ arrivals }) => arrivals.some(({ at, lost }) => lost && at === record))

/** Whether a fault that is not the user's loses a message at this record. */
function isLessonsLoss({ run, entries }: Given, record: RecordIndex): boolean {
  const { trace } = run.model
  const fault = trace.kind(record) === Kind.lost ? trace.because(record) : NONE
  if (fault === NONE || trace.kind(fault) !== Kind.intervention) return false
  const what = run.interventions[Number(trace.localName(trace.entity(fault)).split('@')[1]) - 1]
  return what.action === 'lose' && !entries.some((each) => written(each) === written(what))
}

/** The user may lose a message that the lesson loses too, and a new value may alter a fault of the lesson's. */
function isEntry(given: Given, cause: ScreenCause): boolean {
  const { trace } = given.run.model
  const faultsOf = ({ interventions }: ExplainedRun): string => JSON.stringify(interventions)
  const times = [cause.at, trace.because(cause.at)].map((at) => at !== NONE && trace.time(at))
  return (
    !isInBaseline(given, cause) ||
    (given.hasNewValue && faultsOf(given.run) !== faultsOf(given.baseline)) ||
    given.entries.some(({ time, action }) =>
      ON_MESSAGES.includes(action) ? time <= times[0] : times.includes(time),
    )
  )
}

/** By hand: the work of other machines that overlaps the subject, and the aims that begin after the last entry. */
function rivalsOf(given: Given): Timed[] {
  const { after } = subjectOf(given) ?? {}
  return (given.baseline || !after ? [] : given.operations).filter(
    ({ host, start, end, startNs, isShared }) =>
      (host !== after.host && start < after.end && after.start < end) ||
      (isShared && startNs >= given.entries.at(-1)?.time),
  )
}

/** Returns the function that says why an operation does not depend on a cause. */
function outsideSlice(
  { run, baseline }: Given,
  after: Timed,
  isWide = false,
): (cause: ScreenCause) => string {
  const { trace } = run.model
  const roots = [after.end, ...(after.restsOn ?? [])].filter((at) => at !== NONE)
  const end = Math.max(after.endNs, ...roots.map((at) => trace.time(at)))
  const machines = [after.machine, ...roots.flatMap((at) => machinesAt(run, at))]
  const slice = sliceOf(run, baseline, machines, end)
  return (cause) => {
    const [time, places] = [trace.time(cause.at), machinesAt(run, cause.at)]
    // By hand, what a call sets off or leaves on its machine may outlast it, as a message outlasts its `send`.
    const isSequel = descends(trace, cause.at, after.start) || places.includes(after.machine)
    if (!baseline && isSequel) return ''
    if (time > end) return `${told(cause)} follows the end of ${after.name}.`
    const isSliced = isWide || places.length === 0 || places.some((name) => slice.has(name))
    return isSliced ? '' : `${told(cause)} is on a machine that ${after.name} does not depend on.`
  }
}

export const CAUSE_RULES: readonly Rule[] = [
  {
    name: 'cause-is-in-reach',
    says: 'A cause descends from the user’s change.',
    check: (given) => {
      const { run, baseline, entries, hasNewValue, changeNs } = given
      if (!baseline || hasNewValue || consequences(given).length === 0) return []
      const reach = reachOf(run, baseline, entries)
      return consequences(given).flatMap((cause) => {
        const [time, machines] = [run.model.trace.time(cause.at), machinesAt(run, cause.at)]
        if (time < changeNs) return `${told(cause)} precedes the change.`
        const isReached = machines.length === 0 || machines.some((name) => reach.get(name) <= time)
        return isReached ? [] : `${told(cause)} is on a machine that the change has not reached.`
      })
    },
  },
  {
    name: 'cause-is-in-slice',
    says: 'The subject depends on each cause, or by hand one of its rivals does.',
    check: (given) => {
      const { after } = subjectOf(given) ?? {}
      if (!after || given.screen.verdict === 'violation' || isAuthored(given)) return []
      const tests = [
        outsideSlice(given, after, after.isShared),
        ...rivalsOf(given).map((each) => outsideSlice(given, each)),
      ]
      return consequences(given).flatMap((cause) =>
        tests.every((test) => test(cause)) ? tests[0](cause) : [],
      )
    },
  },
  {
    name: 'rival-is-told',
    says: 'By hand, if other machines are asked while the subject is open, one of those calls is among the causes.',
    check: (given) => {
      const starts = rivalsOf(given).filter(({ isShared }) => !isShared)
      // A call waits while its machine serves an earlier one, and then starts under its own name.
      const isOf = ({ time, target, text }: Intervention, { machine, startNs, label }: Timed) =>
        machine === target && (startNs === time || (startNs > time && label === text))
      const calls = given.entries.filter(
        (entry) => entry.action === 'call' && starts.some((each) => isOf(entry, each)),
      )
      const isTold = ({ text }: Intervention): boolean =>
        given.screen.causes.some(({ sentence }) => sentence.includes(`“${text}”`))
      return !calls[0] || calls.some(isTold) ? [] : [`“${calls[0].text}” is not told.`]
    },
  },
  {
    name: 'cause-is-new',
    says: 'A cause does not happen at the same instant in the baseline.',
    check: (given) =>
      consequences(given)
        .filter((cause) => isInBaseline(given, cause))
        .map((cause) => `${told(cause)} happens in the baseline too.`),
  },
  {
    name: 'cause-is-not-the-lessons',
    says: 'No number goes to a decision that the baseline makes too, and that rests only on losses which the lesson injects.',
    check: (given) =>
      consequences(given).flatMap((cause) => {
        const { run, baseline, hasNewValue } = given
        const decision = baseline && !hasNewValue && decisionOf(run, cause)
        if (!decision) return []
        const losses = decision.restsOn.filter((at) => run.model.trace.kind(at) === Kind.lost)
        const isUsual = baseline.model
          .work()
          .decisions.some(({ act, reason }) => act === decision.act && reason === decision.reason)
        return isUsual && losses[0] && losses.every((at) => isLessonsLoss(given, at))
          ? `${told(cause)} answers the lesson’s loss.`
          : []
      }),
  },
  {
    name: 'loss-leads-on',
    says: 'If decisions are numbered after a stopped message, one of them rests on it, or is its sender’s, its receiver’s or its operation’s.',
    check: (given) => {
      const { run, screen } = given
      return consequences(given).flatMap((cause) => {
        const item = messageLostAt(run, cause.at)
        const later = screen.causes
          .slice(cause.number)
          .flatMap((each) => (each.kind === 'decision' && decisionOf(run, each)) || [])
        if (cause.kind !== 'effect' || !item || later.length === 0) return []
        const hosts = [item.node, ...item.arrivals.map(({ to }) => to)].map(({ host }) => host)
        const { after } = subjectOf(given) ?? {}
        const isOwn = after && descends(run.model.trace, item.at, after.start)
        return isOwn ||
          later.some(({ host, restsOn }) => hosts.includes(host) || restsOn.includes(cause.at))
          ? []
          : `${told(cause)} leads to no later cause.`
      })
    },
  },
  {
    name: 'cause-is-quoted',
    says: 'A decision is told at its own record, in its own words and no others.',
    check: (given) =>
      consequences(given).flatMap((cause) => {
        const decision = decisionOf(given.run, cause)
        const isWhole = cause.sentence.endsWith(`${decision?.act}, because ${decision?.reason}.`)
        return cause.kind !== 'decision' || isWhole ? [] : `${told(cause)} is no stated decision.`
      }),
  },
  {
    name: 'causes-are-in-order',
    says: 'The causes are numbered in the order in which they happen, and have happened in the picture.',
    check: ({ screen: { causes, prefix }, run: { model } }) =>
      causes.flatMap((cause, i) => {
        if (cause.at >= prefix) return `${told(cause)} has not happened yet.`
        const isEarly = i > 0 && model.trace.time(cause.at) < model.trace.time(causes[i - 1].at)
        return isEarly ? `${told(cause)} precedes cause ${cause.number - 1}.` : []
      }),
  },
  {
    name: 'stopped-copy-is-resent',
    says: 'If a message that “does not reach” its receiver is a retransmission, the cause says so.',
    check: (given) =>
      consequences(given).flatMap((cause) => {
        const isCopy = given.run.model.unfolded.all.some(
          ({ dashed, arrivals }) =>
            dashed && arrivals.some(({ at, lost }) => lost && at === cause.at),
        )
        const isPlain = /^(?!The resent).* does not reach /.test(cause.sentence)
        return isCopy && isPlain && !cause.reason ? `${told(cause)} is about a later copy.` : []
      }),
  },
  {
    name: 'causes-are-few',
    says: 'Besides the user’s entries there are at most four causes, and none with `no effect`.',
    check: (given) => {
      const { length } = consequences(given)
      const most = given.screen.verdict === 'no effect' ? 0 : MOST_CAUSES
      return length > most ? [`There are ${length}.`] : []
    },
  },
  {
    name: 'fault-is-numbered',
    says: 'A fault that has an effect is among the causes.',
    check: ({ screen, entries, baseline, hasNewValue }) =>
      baseline &&
      !hasNewValue &&
      entries.length > 0 &&
      screen.verdict !== 'no effect' &&
      screen.causes.every(({ kind }) => kind !== 'change')
        ? ['No cause is the user’s.']
        : [],
  },
  {
    name: 'late-fault-has-no-number',
    says: 'Beside an earlier fault, one that comes when the subject has succeeded has no number.',
    check: (given) => {
      const { screen, run, baseline } = given
      const { after } = subjectOf(given) ?? {}
      if (!baseline || !after || !isGood(after) || screen.verdict === 'violation') return []
      const isLate = ({ at }: ScreenCause): boolean =>
        at > after.end && run.model.trace.time(at) >= after.endNs
      const faults = isAuthored(given) ? [] : screen.causes.filter(({ kind }) => kind === 'change')
      return (faults.every(isLate) ? [] : faults.filter(isLate)).map(
        (cause) => `${told(cause)} follows the end of ${after.name}.`,
      )
    },
  },
  {
    name: 'harm-has-a-reason',
    says: 'If a fault makes an operation go wrong, and no crash of its machine ends it, a stated reason is told.',
    check: (given) => {
      const { screen, run, hasNewValue } = given
      const { after } = subjectOf(given) ?? {}
      if (
        !after ||
        isGood(after) ||
        hasNewValue ||
        !given.baseline ||
        screen.verdict !== 'changed' ||
        isAuthored(given)
      )
        return []
      const isInterrupted = run.model.outages.some(
        ({ host, at }) =>
          host === after.host && at > after.start && run.model.trace.time(at) <= after.endNs,
      )
      return isInterrupted ||
        screen.causes.some(({ reason }) => reason) ||
        run.model.work().decisions.some(({ reason }) => screen.text.includes(reason))
        ? []
        : [`${after.name} has no reason.`]
    },
  },
  {
    name: 'own-fault-is-no-cause',
    says: 'The lesson’s own faults have no number.',
    check: (given) =>
      given.screen.causes
        .filter((cause) => cause.kind === 'change' && !isEntry(given, cause))
        .map((cause) => `${told(cause)} is the lesson’s.`),
  },
  {
    name: 'context-is-the-lessons',
    says: 'The line about the lesson’s own faults tells none of the user’s, and none that is still to come.',
    check: ({ screen, run, baseline, entries }) =>
      screen.context.flatMap(({ sentence, records: [record] }) => {
        const { trace } = run.model
        if (record === undefined || !baseline) return []
        if (record >= screen.prefix) return `“${sentence}” has not happened yet.`
        const isUsers = entries.some(({ time }) => time === trace.time(record))
        return isUsers && !occursIn(baseline.model.trace, trace, record)
          ? `“${sentence}” is the user’s.`
          : []
      }),
  },
  {
    name: 'context-tells-its-losses',
    says: 'A message that the lesson is said to lose is lost by the lesson, and the line names all who lose it so.',
    check: (given) => {
      const { screen, run } = given
      const words = screen.context.map(({ sentence }) => sentence).join(' ')
      return screen.context.flatMap(({ sentence, records: [record] }) => {
        if (!sentence.endsWith(' is lost.')) return []
        const item = messageLostAt(run, record)
        const lost = item?.arrivals.filter(({ at }) => isLessonsLoss(given, at)) ?? []
        if (lost.length === 0) return `“${sentence}” is no loss of the lesson’s.`
        return lost.length > MOST_NAMED || lost.every(({ to }) => mentions(words, to.name))
          ? []
          : `“${sentence}” omits a copy.`
      })
    },
  },
  {
    name: 'awaited-crash-is-told',
    says: 'If the subject waits for a crashed machine, the screen says that it has crashed.',
    check: (given) => {
      const { run, screen } = given
      const { after } = subjectOf(given) ?? {}
      if (after?.state !== 'waiting') return []
      const sentences = [
        screen.headline,
        ...[...screen.causes, ...screen.context].map((each) => each.sentence),
        screen.text,
      ]
      return run.model.cards
        .filter(
          ({ host, name }) =>
            isDown(run, host, screen.prefix) && mentions(`${after.result} ${after.sentence}`, name),
        )
        .filter(
          ({ name }) =>
            !sentences.some((each) => mentions(each, name) && /crash|halt|down/.test(each)),
        )
        .map(({ name }) => `${after.name} waits for ${name}, whose crash is not told.`)
    },
  },
  {
    name: 'isolation-shares-the-medium',
    says: 'If a machine that is cut off collides with others in a figure of the medium, the screen says that they still share it.',
    check: ({ run: { model }, screen }) => {
      const { trace, partitions } = model
      if (
        model.defaultFigure === 'sequence' ||
        !model.work().decisions.some(({ act }) => act.startsWith('backs off'))
      )
        return []
      if (
        /\b(shares?|can still collide)\b/.test(
          [screen.text, ...screen.causes.map(({ sentence }) => sentence)].join(' '),
        )
      )
        return []
      for (const { isolated = [], at: from, end } of screen.verdict === 'no effect'
        ? []
        : partitions)
        for (let at = from; at < Math.min(end, screen.prefix); at++)
          if (
            trace.kind(at) === Kind.collision &&
            isolated.includes(trace.field(trace.span(at), 'transmitOpen', 'sender'))
          )
            return [`${trace.nameOf(isolated[0])} is cut off, and collides.`]
      return []
    },
  },
]
