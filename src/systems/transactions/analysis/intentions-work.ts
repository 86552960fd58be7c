/** What became of each transfer, on the server's disks and in its client's eyes. */

import type {
  Call,
  Fate,
  Lesson,
  LessonRecord,
  Timed,
  When,
  WorkDraft,
} from '../../../analysis/api.ts'
import {
  callsOf,
  done,
  failed,
  groupBy,
  hostName,
  joinWithAnd,
  NONE,
  servesCalls,
  waiting,
  wrong,
} from '../../../analysis/api.ts'
import type { Wait } from '../../../simulation/trace/work.ts'

/** A change of the commit flag as recovery would read it. */
export interface FlagState extends Timed {
  readonly host: string
  readonly isSet: boolean
}

/** A transaction at its server, which has one at a time. */
interface Transfer {
  readonly begun: LessonRecord<'transactionOpen'>
  /** Where the server is done with it. */
  readonly settled: LessonRecord | undefined
  /** By how much each account has changed then, and by how much it should have. */
  readonly changes: readonly { readonly actual: number; readonly wanted: number }[]
  readonly isRedone: boolean
}

function transferOf(lesson: Lesson, begun: LessonRecord<'transactionOpen'>): Transfer {
  const own = lesson
    .records('operated', 'balanceIs', 'transactionOpen', 'transactionClose', 'recoveryClose')
    .filter(({ host }) => host === begun.host)
  const settled = own.find(
    ({ type, index }) =>
      index > begun.index && (type === 'transactionClose' || type === 'recoveryClose'),
  )
  const during = own.filter(({ index }) => index > begun.index && index < (settled?.index ?? NONE))
  const balances = own.filter((each) => each.type === 'balanceIs')
  const writes = during.filter((each) => each.type === 'operated')
  const changes = [...groupBy(writes, ({ page }) => page)].map(([page, all]) => {
    const [before, after] = [begun, settled ?? begun].map(
      (at) =>
        balances.findLast((each) => each.page === page && each.index < at.index)?.balance ?? 0,
    )
    return {
      actual: (after ?? 0) - (before ?? 0),
      wanted: all.reduce((sum, { amount }) => sum + amount, 0),
    }
  })
  return {
    begun,
    settled,
    changes,
    isRedone: during.some(({ type }) => type === 'transactionOpen'),
  }
}

const REPORTED_BUT_LOST = 'reported, but lost'

/** `ending` is the client's COMMIT or ABORT. */
function fateOf(
  { begun, settled, changes, isRedone }: Transfer,
  flags: readonly FlagState[],
  ending: Call,
  isWanted: boolean,
): Fate {
  const own = flags.filter(({ host, at }) => host === begun.host && at > begun.index)
  if (!settled && own.at(-1)?.isSet) {
    const result = `${begun.host}’s recovery`
    return waiting(result, `The transfer is committed, but awaits ${result}`)
  }
  const isTold = ending.reply?.code === 'committed'
  if (!(settled ? changes.some(({ actual }) => actual) : own.some(({ isSet }) => isSet))) {
    if (isTold)
      return wrong(REPORTED_BUT_LOST, 'The client is told of a commit, but no money moves')
    return isWanted
      ? failed('no effect', 'The transfer fails, and no money moves')
      : done('aborted', 'The client aborts, and no money moves')
  }
  if (settled && changes.some(({ actual, wanted }) => actual !== wanted)) {
    const error = changes.reduce((sum, { actual, wanted }) => sum + actual - wanted, 0)
    const result =
      error === 0 ? 'wrong balances' : `$${Math.abs(error)} ${error < 0 ? 'missing' : 'too much'}`
    return wrong(result, `The transfer ends with ${result}`)
  }
  if (!isTold)
    return done('committed, but not confirmed', 'The money moves, but the client is not told')
  return isRedone
    ? done('completed by recovery', 'Recovery completes the transfer')
    : done('committed', 'The transfer completes')
}

/** The accounts at a record, as in `A = 10 and B = 15`. */
function balancesAt(lesson: Lesson, at: number): string {
  const names = new Map(
    lesson.records('blockNamed').map(({ block, label }) => [block, label.slice(-1)]),
  )
  const known = lesson.records('balanceIs').filter(({ index }) => index <= at)
  const latest = new Map(known.map(({ page, balance }) => [page, balance]))
  return joinWithAnd([...latest].map(([page, balance]) => `${names.get(page)} = ${balance}`))
}

/** A user's transaction need not move money, and may even change nothing, so its flag tells the outcome. */
function commitFate(
  lesson: Lesson,
  transfer: Transfer,
  flags: readonly FlagState[],
  isTold: boolean,
): Fate {
  const { begun, settled, changes, isRedone } = transfer
  const own = flags.filter(({ at }) => at > begun.index && at < (settled?.index ?? NONE))
  const isSet = own.some(({ isSet }) => isSet)
  if (!settled && own.at(-1)?.isSet) {
    const result = `${begun.host}’s recovery`
    return waiting(result, `The transaction is committed, but awaits ${result}`)
  }
  const state = `: ${balancesAt(lesson, settled?.index ?? NONE)}`
  if (!isSet && !isTold) return failed('not committed', `The transaction does not commit${state}`)
  if (!isSet) return wrong(REPORTED_BUT_LOST, `The reported commit is lost${state}`)
  if (settled && changes.some(({ actual, wanted }) => actual !== wanted))
    return wrong('wrong balances', `The commit leaves wrong balances${state}`)
  const how = isRedone ? 'Recovery completes the commit' : 'The transaction commits'
  return isTold
    ? done('committed', how + state)
    : done('committed, but not confirmed', `${how}, but the client is not told${state}`)
}

/** A reported commit that is lost rests on the early reply. The server's later decisions are all correct. */
function groundsOf(work: WorkDraft, { result }: Fate, decisions: readonly number[]): number[] {
  const early = work.statedAs('reports a commit too early')
  return decisions.filter((at) => result !== REPORTED_BUT_LOST || early.includes(at))
}

/** A transaction is committed from the instant at which its flag is set, whatever becomes of the server. */
function waitsOf(
  lesson: Lesson,
  { begun, settled }: Transfer,
  flags: readonly FlagState[],
): Wait[] {
  const isOwn = (at: number): boolean => at > begun.index && at < (settled?.index ?? NONE)
  const commit = flags.find(({ at, isSet }) => isSet && isOwn(at))
  if (!commit) return []
  const crash = lesson
    .records('crash')
    .find(({ host, index }) => host === begun.host && isOwn(index))
  const waits = [{ at: commit.at, words: 'committed, but not yet finished' }]
  if (crash)
    waits.push({
      at: Math.max(commit.at, crash.index),
      words: `committed, and waits for ${begun.host} to recover`,
    })
  if (crash && settled) waits.push({ at: settled.index, words: 'committed, but not yet finished' })
  return waits
}

/** The client states the fates of a user's writes. A commit outlasts it, and a recovery is the server's own aim. */
function describeUserWork(lesson: Lesson, work: WorkDraft, flags: readonly FlagState[]): void {
  const stated = (from: When, to: When | undefined): number[] =>
    lesson
      .processes('transaction-server')
      .flatMap((each) => work.statedBy(each, from, to).map(({ at }) => at))
  for (const start of lesson.records('userAsked')) {
    const begun = lesson
      .records('transactionOpen')
      .find(({ transaction }) => transaction === start.transaction)
    if (!begun) continue
    const transfer = transferOf(lesson, begun)
    const call = [...callsOf(lesson).values()].find(
      (each) => each.start > start.index && each.request.value === start.transaction,
    )
    const isTold = call?.reply?.code === 'committed'
    const fate = commitFate(lesson, transfer, flags, isTold)
    const answered = call?.end ?? start.index
    const restsOn = [...stated(begun, transfer.settled), ...(isTold ? [] : [answered])]
    const end = fate.state === 'waiting' ? undefined : Math.max(answered, ...restsOn)
    const names = { label: start.request, plural: 'commits', durable: true }
    // A transfer begins with its transaction, and not with its commit.
    const begin = [...callsOf(lesson).values()].findLast((each) => each.start < begun.index)
    work.operation(start.request === 'commit' ? start : (begin?.start ?? begun), end, start.host, {
      ...names,
      ...fate,
      restsOn: groundsOf(work, fate, restsOn),
      waits: waitsOf(lesson, transfer, flags),
    })
  }
  const user = lesson.records('processCreated').find(({ name }) => servesCalls(name))
  const reboot = user && lesson.records('reboot').find(({ index }) => index > user.index)
  for (const end of lesson.records('recoveryClose')) {
    if (!reboot || end.span < reboot.index) continue
    const act = {
      nothing: 'has nothing to redo',
      discarded: 'discards the list',
      replayed: 'redoes the list',
    }[end.outcome]
    work.operation(end.span, end, end.host, {
      ...done(end.outcome, `Recovery ${act}: ${balancesAt(lesson, end.index)}`),
      label: 'recovery',
      plural: 'recoveries',
      settles: lesson
        .records('transactionOpen')
        .find(({ transaction }) => transaction === end.transaction)?.index,
      isShared: true,
      restsOn: stated(end.span, end),
    })
  }
}

export function describeWork(lesson: Lesson, work: WorkDraft, flags: readonly FlagState[]): void {
  const names = { label: 'transfer', plural: 'transfers', durable: true }
  const calls = groupBy([...callsOf(lesson).values()], ({ request }) =>
    lesson.trace.parentOf(request.exchange),
  )
  describeUserWork(lesson, work, flags)
  for (const client of lesson.processes('transfer-client')) {
    const own = calls.get(client) ?? []
    const steps = own.filter(({ request }) => request.code !== 'read item')
    const [begin, last, reads] = [steps[0], steps.at(-1), own.slice(steps.length)]
    if (!begin || !last || servesCalls(lesson.trace.nameOf(client))) continue
    const failures = work.statedBy(client, 0, reads[0] && reads[0].start - 1).map(({ at }) => at)
    const begun = lesson
      .records('transactionOpen')
      .find(({ host, transaction }) => host === begin.to && transaction === begin.reply?.value)
    if (!begun) {
      work.operation(begin.start, begin.end, client, {
        ...names,
        ...failed('not begun', 'The transfer never begins, and no money moves'),
        restsOn: failures,
      })
      continue
    }
    const transfer = transferOf(lesson, begun)
    const { settled } = transfer
    const fate = fateOf(
      transfer,
      flags,
      last,
      failures.length > 0 || last.request.code !== 'abort transaction',
    )
    const decisions = lesson
      .processes('transaction-server')
      .filter((each) => hostName(lesson.trace, each) === begun.host)
      .flatMap((each) => work.statedBy(each, begun, settled).map(({ at }) => at))
    const end = Math.max(last.end, ...decisions)
    if (decisions.length === 0)
      work.because(end, begun.host, 'changes no account', 'no COMMIT has arrived')
    work.timing(
      end,
      begun.host,
      'has waited for its disks',
      'every list entry, commit flag and account must be written to two disks',
    )
    work.operation(begin.start, fate.state === 'waiting' ? undefined : end, client, {
      ...names,
      ...fate,
      restsOn: groundsOf(work, fate, [...failures, ...decisions, end]),
    })
    const [first] = reads
    const final = reads.find(({ reply }) => reply?.code !== 'ok') ?? reads.at(-1)
    if (first && final && final.result !== 'crashed')
      work.operation(first.start, final.end, client, {
        label: 'read of the balances',
        plural: 'reads',
        ...(final.reply?.code === 'ok'
          ? done('succeeds', 'The client reads the balances')
          : failed('fails', 'The client cannot read the balances')),
        restsOn: [final.end],
      })
  }
}
