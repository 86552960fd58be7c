/** The requirements of the operations and reasons that a system states. They apply to the whole run, whatever the screen selects. */
import type { Item } from '../../analysis/lesson/model.ts'
import { countWhile } from '../../base/search.ts'
import type { ExplainedRun } from '../../explanation/explanation.ts'
import { servesCalls } from '../../simulation/trace/calls.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Decision } from '../../simulation/trace/work.ts'
import { fateOf, hasSameFate, type Timed } from './comparison.ts'
import { isDown, mentions, NS_PER_UNIT, type Requirement } from './evidence.ts'

const NO_ANSWER =
  /\b((?<!read )no (answer|reply)|unanswered|unreachable|(does|did|has) not (answer|repl)\w*)\b/
const FUTURE = /\b(will|is going to|eventually|any later)\b|\bin \d[\d.,]*\s(µs|ms|s)$/i
/** The messages before a silence that are searched for its request. */
const SEARCHED = 200

const told = ({ model }: ExplainedRun, { host, act, reason }: Decision): string =>
  `“${model.trace.nameOf(host)} ${act}, because ${reason}”`

/** Whether a machine begins a further exchange with one that has answered. The lesson may hide its messages. */
function asksAgain(trace: Trace, host: number, answer: Item, to: RecordIndex): boolean {
  const isOn = (entity: number, machine: number): boolean =>
    entity >= 0 && trace.within(entity, EntityType.host) === machine
  for (let at = answer.at; at < Math.min(to, trace.length); at++) {
    if (trace.kind(at) !== Kind.sendOpen || !isOn(trace.entity(at), host)) continue
    if (isOn(trace.field(at, 'sendOpen', 'destination'), answer.node.host)) return true
  }
  return false
}

/** The answer to the last request of a machine between two records, if all its requests to the machines that `text` names have one. */
function answerBefore(
  { model }: ExplainedRun,
  host: number,
  from: RecordIndex,
  at: RecordIndex,
  text: string,
  process = NONE,
): Item | undefined {
  const { all } = model.unfolded
  const end = countWhile(all, (item) => item.at < at)
  const [, amount, unit = ''] = /within ([\d.]+)\s(µs|ms|s)\b/.exec(text) ?? []
  const since = amount ? model.trace.time(at) - Number(amount) * (NS_PER_UNIT[unit] ?? 0) : 0
  const recent = all
    .slice(Math.max(0, end - SEARCHED), end)
    .filter((item) => item.type === 'message' && item.at >= from)
  // A user's calls run side by side, and one says nothing of another's requests.
  const isCall = process !== NONE && servesCalls(model.trace.nameOf(process))
  const isOwn = ({ entity }: Item): boolean => {
    const sender = model.trace.within(entity, EntityType.process)
    return !isCall || sender === NONE || sender === process
  }
  const asked = recent.filter(
    (item) => item.node.host === host && item.request === undefined && !item.isReply && isOwn(item),
  )
  // A claim about one request, as in “resends READ”, says nothing of the machine's others.
  const [, request] = /^resends (.*?), because/.exec(text) ?? []
  const exchangeOf = (entity: number): number => model.trace.within(entity, EntityType.exchange)
  const exchange = !/^(resends|gives up on|times out on) /.test(text)
    ? NONE
    : exchangeOf(model.trace.entity(at))
  const sent = asked.filter(
    ({ label, entity }) =>
      (!request || label === request) && (exchange === NONE || exchangeOf(entity) === exchange),
  )
  const named = sent.filter(({ arrivals }) =>
    arrivals.some(({ to }) => to.host !== host && mentions(text, to.name)),
  )
  // A claim about a named machine says nothing of the others, and a request to a group does not tell who should have answered.
  const isNamed = model.cards.some(
    (card) => card.host !== host && mentions(text.split('because').at(-1) ?? '', card.name),
  )
  const isToGroup = sent.some(({ tone, arrivals }) => tone === 'group' || arrivals.length > 1)
  if (named.length === 0 && (isNamed || isToGroup)) return undefined
  const lasts = new Map(
    (named.length > 0 ? named : sent).flatMap((item) => item.arrivals.map(({ to }) => [to, item])),
  )
  const answers = [...lasts].map(([peer, request]) =>
    recent.find(
      (item) =>
        item.request === request.at &&
        item.node === peer &&
        item.arrivals.some(
          (each) => !each.lost && each.at <= at && model.trace.time(each.at) > since,
        ),
    ),
  )
  const answer = answers.every(Boolean) ? answers.at(-1) : undefined
  return answer && !asksAgain(model.trace, host, answer, at) ? answer : undefined
}

/** Whether a machine transmits anything that follows from a record. */
function sendsAfter({ model }: ExplainedRun, { at, host }: Decision): boolean {
  const { trace, unfolded } = model
  const first = countWhile(unfolded.all, (item) => trace.time(item.at) < trace.time(at))
  const kinds: readonly number[] = [
    Kind.packetOut,
    Kind.frameQueued,
    Kind.messageSent,
    Kind.sendOpen,
    Kind.replied,
    Kind.forwarded,
  ]
  const caused = new Set([at, trace.cause(at)])
  for (let next = at; next < Math.min(trace.length, at + 10 * SEARCHED); next++) {
    if (!caused.has(next) && !caused.has(trace.cause(next))) continue
    if (kinds.includes(trace.kind(next))) return true
    caused.add(next)
  }
  const isInterrupted = model.outages.some((each) => each.host === host && each.at > at)
  return (
    isInterrupted ||
    unfolded.all
      .slice(first, first + SEARCHED)
      .some(
        (item) =>
          item.type === 'message' &&
          item.node.host === host &&
          trace.time(item.at) === trace.time(at),
      )
  )
}

const isSameWork = (a: Timed, b: Timed): boolean =>
  a.machine === b.machine && a.startNs === b.startNs && a.endNs === b.endNs && a.state === b.state

const NO_OPERATIONS =
  'Neither run has any. In Python, add an @observer to display.py that begins and completes one. On kernels, see “Operations and reasons” in docs/writing-a-system.md.'

export const WORK_REQUIREMENTS: readonly Requirement[] = [
  {
    name: 'code-has-no-error',
    says: 'No fault makes a lesson’s own code fail.',
    check: ({ run: { summary } }) => (summary.error ? [summary.error.message] : []),
  },
  {
    name: 'lesson-has-operations',
    says: 'Every lesson declares its operations.',
    check: ({ baseline, usual, operations }) =>
      baseline && usual.length + operations.length === 0 ? [NO_OPERATIONS] : [],
  },
  {
    name: 'operation-starts-at-request',
    says: 'An operation starts at its own request: on a running machine, and at an instant that no later fault can move.',
    check: ({ run, baseline, pairs, changeNs }) =>
      pairs.flatMap(({ before, after }) => {
        if (!after) return []
        // A crash may itself be the request, as for leaving a group.
        if (!after.isShared && after.state !== 'done' && isDown(run, after.host, after.start))
          return `${after.name} starts while its machine is down.`
        if (!baseline || after.startNs >= changeNs || before?.startNs === after.startNs) return []
        return `${after.name} starts at ${after.startNs} ns, before the change, but in the baseline ${before ? `at ${before.startNs} ns` : 'never'}.`
      }),
  },
  {
    name: 'operation-ends-at-last-event',
    says: 'An operation ends at its own last event: after its start and its grounds, and with a fate that no later fault can alter.',
    check: ({ run: { model }, pairs, changeNs }) =>
      pairs.flatMap(({ before, after }) => {
        if (after && (after.state === 'waiting') !== (after.end === NONE))
          return `${after.name} is ${after.state}, which does not fit its end.`
        if (after && after.endNs < after.startNs) return `${after.name} ends before it starts.`
        // A wrong result may come to light later.
        const late = after?.restsOn?.find(
          (at) => !after.isWrong && at !== NONE && model.trace.time(at) > after.endNs,
        )
        if (after && late !== undefined)
          return `${after.name} ends at ${after.endNs} ns, but rests on an event at ${model.trace.time(late)} ns.`
        const isPast = [before, after].some((each) => each && each.endNs < changeNs)
        return isPast &&
          before &&
          !(hasSameFate({ before, after }) && before.endNs === after?.endNs)
          ? `${before.name} ends before the change, but was ${fateOf(before)} at ${before.endNs} ns, and is ${fateOf(after)} at ${after?.endNs} ns.`
          : []
      }),
  },
  {
    name: 'operation-keeps-its-label',
    says: 'A fault does not rename an operation: unpaired ones with equal times and states are the same.',
    check: ({ pairs, hasNewValue }) => {
      const missing = pairs.flatMap(({ before, after }) =>
        after || hasNewValue ? [] : (before ?? []),
      )
      return pairs.flatMap(({ before, after }) => {
        const twin = before || !after ? undefined : missing.find((each) => isSameWork(each, after))
        return twin ? `${twin.name} has become ${after?.name}.` : []
      })
    },
  },
  {
    name: 'crashed-operation-says-so',
    says: 'No operation waits on a crashed machine without saying so.',
    check: ({ run, operations }) =>
      operations
        .filter(
          ({ state, host, isShared }) =>
            state === 'waiting' && !isShared && isDown(run, host, run.model.trace.length),
        )
        .filter(
          ({ result, sentence }) =>
            !/crash|down|restart|recover|return/.test(`${result} ${sentence}`),
        )
        .map((each) => `${each.name} is ${fateOf(each)}, but its machine is down.`),
  },
  {
    name: 'act-occurs',
    says: 'The act that a reason names occurs at that record: its machine runs, and sends what it is said to send.',
    check: ({ run }) =>
      run.model.work().decisions.flatMap((decision) => {
        const { at, host, act, restsOn } = decision
        const { trace, outages } = run.model
        const isAtCrash = outages.some(
          (each) => each.host === host && trace.time(each.at) === trace.time(at),
        )
        if (at >= trace.length) return `${told(run, decision)} has no record.`
        if (isDown(run, host, at) && !isAtCrash) return `${told(run, decision)}, but it is down.`
        if (restsOn.some((each) => trace.time(each) > trace.time(at)))
          return `${told(run, decision)} rests on a later event.`
        // A reason about timing describes a whole operation, and no act at its record.
        return /^(re)?sends (?!no)/.test(act) && !decision.isTiming && !sendsAfter(run, decision)
          ? `${told(run, decision)}, but it sends nothing.`
          : []
      }),
  },
  {
    name: 'reason-is-no-forecast',
    says: 'A reason tells what its machine knows and does now, and never what will happen.',
    check: ({ run }) =>
      run.model
        .work()
        .decisions.filter(({ act, reason }) => FUTURE.test(act) || FUTURE.test(`${reason}.`))
        .map((decision) => `${told(run, decision)} is a forecast.`),
  },
  {
    name: 'no-answer-is-true',
    says: '“No answer” means that none was delivered.',
    check: ({ run, operations }) => {
      const claims = [
        ...operations.map(({ host, start, end, name, result, sentence = '' }) => ({
          host,
          process: undefined,
          from: start,
          at: end,
          text: `${name}: ${result}. ${sentence}`,
        })),
        ...run.model.work().decisions.map(({ host, process, at, act, reason }) => ({
          ...{ host, process, at, text: `${act}, because ${reason}` },
          from:
            operations.findLast((each) => each.host === host && each.start <= at && at <= each.end)
              ?.start ?? at,
        })),
      ]
      return claims.flatMap(({ host, process, from, at, text }) => {
        const answer = NO_ANSWER.test(text) && answerBefore(run, host, from, at, text, process)
        return answer ? `“${text}”, but ${answer.node.name} has answered ${answer.label}.` : []
      })
    },
  },
]
