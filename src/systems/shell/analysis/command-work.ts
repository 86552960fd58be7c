/** What became of each command, and which decisions settled that. */

import type {
  Decision,
  Fate,
  Lesson,
  LessonRecord,
  LessonRun,
  RecordIndex,
  Trace,
  WorkDraft,
} from '../../../analysis/api.ts'
import {
  done,
  duration,
  failed,
  groupBy,
  indexesOf,
  NONE,
  programsOf,
  waiting,
} from '../../../analysis/api.ts'
import { requestOf } from '../../../analysis/lesson/packets.ts'
import type { Operation, Wait } from '../../../simulation/trace/work.ts'
import { FAILS, INTERRUPTED, LAST_STAGE, Rule, UNREACHABLE } from '../records.ts'
import { commitPointOf, withUnfitHost } from './command-reasons.ts'
import { findsDeletion } from './deletions.ts'
import { shortOutputOf } from './file-contents.ts'
import { effectOnGroup } from './group-words.ts'
import { migrationsIn } from './inside/migrations.ts'
import { type Job, jobsOfCommand, membersOf, runsFrom } from './jobs.ts'
import { Code } from './message-codes.ts'
import { inDoubt, type Transaction, transactionsOf } from './transactions.ts'
import {
  atSiteOf,
  baseName,
  byMachine,
  commandOf,
  errorOf,
  isReplicated,
  lineOf,
  listOrCount,
  quotedLine,
  runsProgram,
} from './work.ts'

const LONGEST_ERROR = 44

interface Command {
  readonly begun: LessonRecord<'commandBegun'>
  readonly end: { readonly index: RecordIndex; readonly status: number } | undefined
  readonly decisions: readonly Decision[]
  readonly transactions: readonly Transaction[]
  readonly reads: readonly RecordIndex[]
}

/** The exit status that a job's last stage has sent to its leader. Under `fg`, the terminal prints none. */
function reportedStatus(run: LessonRun, { members }: Job): number | undefined {
  return members
    .filter(({ process }) => programsOf(run.trace).get(process) === 'sh-stage')
    .flatMap(({ process }) => run.trace.childrenOf(process))
    .map((exchange) => requestOf(run, exchange))
    .find((request) => request.number('code') === Code.exited && request.text === LAST_STAGE)
    ?.number('value')
}

/** A background job ends with its leader, which clears its own environment unless it is killed. */
function endOfJob(run: LessonRun, job: Job): Command['end'] {
  const { trace } = run
  const { notice, members } = job
  const [{ process, to }] = members
  if (notice || to === NONE || trace.read(to).type === 'crash') return notice
  const isFinished = trace
    .recordsOf(process)
    .some((at) => trace.read(at).type === 'environmentCleared')
  return { index: to, status: (isFinished ? reportedStatus(run, job) : undefined) ?? INTERRUPTED }
}

/** A line lasts until the jobs that it has left in the background have ended, and fails if one of them does. */
function endOf(run: LessonRun, ended: LessonRecord<'commandEnded'>): Command['end'] {
  const { trace } = run
  const ends = jobsOfCommand(trace, ended.command)
    .filter(
      ({ number, members: [leader] }) =>
        number && (leader.to > ended.index || /&\s*$/.test(lineOf(trace, ended.command))),
    )
    .map((job) => endOfJob(run, job))
  if (ended.status !== 0 || ends.length === 0) return ended
  if (!ends.every((end) => end !== undefined)) return undefined
  const status = ends.find((end) => end.status)?.status ?? 0
  return { status, index: Math.max(...ends.map(({ index }) => index)) }
}

/** The stale read of a transaction, and the commit that made it stale. */
function conflictOf(trace: Trace, { stale, reads }: Transaction): (RecordIndex | undefined)[] {
  if (!stale) return []
  const winner = transactionsOf(trace).findLast(
    (each) => each.paths.includes(stale.path) && (commitPointOf(each) ?? NONE) < stale.index,
  )
  return [reads.find(({ path }) => path === stale.path)?.index, winner && commitPointOf(winner)]
}

function failureOf(
  trace: Trace,
  { begun, end, decisions, transactions, reads }: Command,
): { cause: string; restsOn: (RecordIndex | undefined)[] } {
  const failure = decisions.findLast(
    ({ at, rule }) => at <= (end?.index ?? NONE) && (rule.startsWith(FAILS) || rule === Rule.lost),
  )
  const last = transactions.at(-1)
  const error = errorOf(trace, begun.command)
  const cause = failure
    ? failure.rule === Rule.lost
      ? 'a program is lost'
      : failure.rule.slice(FAILS.length)
    : error && error.length <= LONGEST_ERROR
      ? error
      : `exit status ${end?.status}`
  return { cause, restsOn: [...(last ? conflictOf(trace, last) : []), failure?.at ?? reads.at(-1)] }
}

/** How it got round the first obstacle of the most serious kind, and the commit or read that followed. */
function successOf({ decisions, transactions, reads }: Command): (RecordIndex | undefined)[] {
  const under = (rule: string): RecordIndex[] =>
    decisions.filter((each) => each.rule === rule).map(({ at }) => at)
  const [lost] = under(Rule.lost)
  if (lost) return [lost, under(Rule.retry)[0]]
  const [repair] = under(Rule.repair)
  if (repair) return [reads.findLast((at) => at <= repair), repair]
  const [obstacle] = [Rule.kill, Rule.skip, Rule.placement].flatMap(under)
  const commits = transactions.flatMap((each) => commitPointOf(each) ?? [])
  return [obstacle, commits.at(-1) ?? reads.at(-1)]
}

/** A crash of its workstation ends a command, but not a commit that has begun. */
function interrupted(
  trace: Trace,
  label: string,
  { begun, transactions }: Command,
): Omit<Fate, 'restsOn'> {
  const doubting = [...new Set(transactions.flatMap((each) => inDoubt(each, NONE)))].sort(
    byMachine(trace),
  )
  const commits = transactions.some(({ outcome }) => outcome === 'committed')
  const effect =
    doubting.length > 0
      ? `leaves ${listOrCount(doubting, 'servers')} in doubt`
      : commits
        ? 'keeps what it has committed'
        : (effectOnGroup(trace, begun.command) ?? 'changes no file')
  const fate = failed(`interrupted; ${effect}`, `${label} is cut short, and ${effect}`)
  return { ...fate, leavesWaiting: doubting.length > 0 }
}

/** Reads are routine, so only those on which a fate rests count as decisions. */
function describeReads(
  { model, because }: WorkDraft,
  grounds: readonly (RecordIndex | undefined)[],
): void {
  for (const at of grounds) {
    const record = at === undefined ? undefined : model.trace.read(at)
    if (record?.type !== 'quorumReadEnded') continue
    const file = baseName(record.path)
    const [act, found] = findsDeletion(model.trace, record)
      ? [`finds no ${file}`, `its deletion, v${record.version}, is the newest version on`]
      : record.version > 0
        ? [`reads ${file} v${record.version}`, 'that is the newest version on']
        : [`finds no ${file}`, 'the file is unknown to']
    because(
      record,
      record.entity,
      act,
      isReplicated(model.setup, record.path)
        ? `${found} a majority of the file servers${atSiteOf(model.setup, record.path)}`
        : `${found} its only file server`,
      { rule: 'reads', isConclusion: true },
    )
  }
}

/**
 * Where a command's programs run from each record on. Its own workstation is named only until one has run elsewhere, or a
 * program that is lost would seem to have moved there. Nor is it named while a program is being placed elsewhere.
 */
function placesOf(trace: Trace, { command, host, index }: Command['begun']): Wait[] {
  const members = membersOf(trace, command)
  const programs = members
    .filter((each) => runsFrom(trace, each) !== NONE)
    .sort((a, b) => runsFrom(trace, a) - runsFrom(trace, b))
  const away = programs.find((each) => each.host !== host)
  const leaves = away ? runsFrom(trace, away) : NONE
  return [index, ...members.flatMap((each) => [each.from, runsFrom(trace, each), each.to])]
    .filter((at) => at !== NONE)
    .sort((a, b) => a - b)
    .map((at) => {
      const present = members.filter(({ from, to }) => from <= at && at < to)
      const running = present.filter((each) => runsFrom(trace, each) <= at)
      const hosts = [...new Set(running.map((each) => each.host))]
        .filter((name) => name !== host)
        .sort(byMachine(trace))
      const current = programs.find(({ to }) => at < to) ?? programs.at(-1)
      const isAtHome =
        members.length === 0 ||
        (current?.host === host && at < leaves && (at === index || present.length > 0))
      const place = listOrCount(hosts, 'machines') || (isAtHome && host)
      return { at, words: place ? `runs on ${place}` : 'in progress' }
    })
}

/** The name of the transaction that a command leaves open, or the outcome of the one that it closes. */
function transactionWords(trace: Trace, { begun, end }: Command): string | undefined {
  const isOwn = ({ process }: Transaction, at: RecordIndex): boolean =>
    at <= (end?.index ?? 0) && commandOf(trace, process, at) === begun.command
  const explicit = transactionsOf(trace).filter(({ isExplicit }) => isExplicit)
  const opened = explicit.find((each) => isOwn(each, each.from) && !isOwn(each, each.to))
  // Servers in doubt may learn the outcome of a commit while a later command runs.
  const closed = explicit.findLast(
    (each) => isOwn(each, each.to) && (each.proposed === NONE || each.command === begun.command),
  )
  return opened?.name ?? closed?.outcome
}

function resultWords(
  output: string | undefined,
  transaction: string | undefined,
  ns: number,
): string {
  const time = ns > 0 ? duration(ns) : undefined
  const detail = transaction ?? time
  // The command `commit` prints its transaction's outcome.
  if (output && output !== transaction) return detail ? `${output} (${detail})` : output
  return transaction ?? (time ? `done in ${time}` : 'done')
}

/** Ctrl-C ends the command `migrate`, but not the move, which the two hosts carry out by themselves. */
function moveDespiteStop(trace: Trace, command: number, end: RecordIndex): Operation['revision'] {
  const { thawed } =
    migrationsIn(trace, command).findLast(({ commands: [asking] }) => asking === command) ?? {}
  if (!thawed?.hasMoved) return undefined
  const words = `stopped, but the program has moved to ${thawed.host}`
  return { at: Math.max(end, thawed.index), state: 'failed', words }
}

function describeCommand(
  lesson: Lesson,
  work: WorkDraft,
  command: Command,
  moves: readonly LessonRecord[],
): void {
  const { begun, end } = command
  const { host, index } = begun
  const label = quotedLine(lesson.trace, begun.command)
  const names = { label, plural: 'commands', waits: placesOf(lesson.trace, begun) }
  const ns = end ? lesson.trace.time(end.index) - begun.time : 0
  const time = duration(ns)
  const ofTransaction = transactionWords(lesson.trace, command)
  if (!end) {
    const crash = work.model.outages.find(
      (each) => each.at > index && lesson.trace.nameOf(each.host) === host,
    )
    const fate = crash
      ? interrupted(lesson.trace, label, command)
      : waiting('its programs', `${label} is still running`)
    const ids = command.transactions.flatMap((each) => each.ids)
    const inquiry = lesson.records('inquired').find(({ name }) => ids.includes(name))
    const orphan = command.decisions.find(({ rule }) => rule.startsWith(FAILS))
    const last = crash && Math.max(crash.at, inquiry?.index ?? 0, orphan?.at ?? 0)
    // It is interrupted at once, although what it leaves behind shows only later.
    const waits = crash
      ? [...names.waits.filter(({ at }) => at < crash.at), { at: crash.at, words: 'interrupted' }]
      : names.waits
    work.operation(begun, last, host, { ...names, ...fate, waits, restsOn: [inquiry, orphan?.at] })
  } else if (end.status) {
    const { cause, restsOn } = failureOf(lesson.trace, command)
    // Other file servers may be up, although the one with the file is not.
    const told = cause === UNREACHABLE ? 'its server is silent' : cause
    const verb = ofTransaction === 'aborted' ? 'aborted' : 'fails'
    const failure = verb === 'fails' ? `fails after ${time}` : verb
    describeReads(work, restsOn)
    work.operation(begun, end, host, {
      ...names,
      ...failed(
        FAILS + cause,
        end.status === INTERRUPTED
          ? `${label} is stopped on ${host}`
          : `${label} fails on ${host}: ${told}`,
      ),
      words: end.status === INTERRUPTED ? `stopped after ${time}` : `${failure}: ${told}`,
      // A program of the job may go on at a machine that the signal does not reach.
      untimedWords: end.status === INTERRUPTED ? `stopped on ${host}` : `${verb}: ${told}`,
      revision:
        end.status === INTERRUPTED
          ? moveDespiteStop(lesson.trace, begun.command, end.index)
          : undefined,
      restsOn,
    })
  } else {
    const [grounds, output] = [successOf(command), shortOutputOf(lesson.trace, begun.command)]
    describeReads(work, grounds)
    const restsOn = [
      ...grounds,
      ...moves.filter((each) => index < each.index && each.index < end.index),
    ]
    work.operation(begun, end, host, {
      ...names,
      ...done('succeeds', `${label} succeeds`),
      words: resultWords(output, ofTransaction, ns),
      untimedWords: resultWords(output, ofTransaction, 0),
      restsOn,
    })
  }
}

export function describeCommandWork(lesson: Lesson, work: WorkDraft): void {
  const { trace } = lesson

  const number = ({ command }: { readonly command: number }): number => command
  const stated = (trace.notes?.work.decisions ?? []).map(withUnfitHost(lesson))
  const decisions = groupBy(stated, ({ process = NONE, at }) => commandOf(trace, process, at))
  const transactions = groupBy(transactionsOf(trace), number)
  const ends = groupBy(lesson.records('commandEnded'), number)
  const reads = groupBy(indexesOf(trace, 'quorumReadEnded'), (at) =>
    commandOf(trace, trace.entity(at), at),
  )
  // A mover states its reason just after the kernel's record.
  const moves = lesson.records('guestFrozen', 'guestThawed').map((move) => {
    const reason = stated.find(
      ({ at, host }) => trace.time(at) >= move.time && trace.nameOf(host) === move.host,
    )
    return { ...move, index: reason?.at ?? move.index }
  })
  for (const begun of lesson.records('commandBegun')) {
    const { command, line } = begun
    if (line.trim() === '') continue
    const [ended] = ends.get(command) ?? []
    const end = ended && endOf(lesson, ended)
    const own = moves.filter(
      ({ entity, index }) =>
        runsProgram(trace, command, 'migrate') || commandOf(trace, entity, index) === command,
    )
    describeCommand(
      lesson,
      work,
      {
        begun,
        end,
        decisions: decisions.get(command) ?? [],
        transactions: transactions.get(command) ?? [],
        reads: reads.get(command) ?? [],
      },
      own,
    )
  }
}
