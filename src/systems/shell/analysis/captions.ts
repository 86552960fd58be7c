/** One sentence on what the system is doing now, and on the faults that are in force. */

import type { LessonRun, Trace } from '../../../analysis/api.ts'
import { countWhile, hostName, programsOf, recordsOf } from '../../../analysis/api.ts'
import { FAULT, FILE_BYTES_MAX, INTERRUPTED } from '../records.ts'
import {
  type Captioned,
  downAt,
  hasCrashed,
  indexOf,
  lasts,
  ownRecordsOf,
} from './captioned-records.ts'
import { machines, ofFault } from './fault-captions.ts'
import { groupCallSentence, groupResultSentence } from './group-words.ts'
import { jobOfProcess, jobsOfCommand, runsFrom } from './jobs.ts'
import { ofThaw, quotedProgram } from './migration-captions.ts'
import { groupCallsOf, groupCallsOfCommand } from './named-groups.ts'
import { poolUseSentence } from './pool-use.ts'
import { ofTransaction } from './transaction-captions.ts'
import {
  attemptNameAt,
  inDoubt,
  remedyAt,
  type Transaction,
  transactionsOf,
  transactionWithId,
} from './transactions.ts'
import {
  atSiteOf,
  baseName,
  byMachine,
  commandOf,
  errorOf,
  isBuild,
  isReplicated,
  lineOf,
  shortLabel,
} from './work.ts'

/** A sentence about an instant is out of date after this long, if something else is going on. */
const NEWS_NS = 2.5e7
const MOST_SEARCHED = 400

function ofRead(
  { trace, setup }: LessonRun,
  { host, path, entity, index }: Captioned<'quorumReadBegun'>,
  prefix: number,
): string | null {
  const asked = isReplicated(setup, path) ? 'a majority of the file servers' : 'the file server'
  const servers = asked + atSiteOf(setup, path)
  const isDirectory = indexOf(trace).stored.some((each) => each.path === `${path}/`)
  const file = baseName(path)
  const holder = transactionsOf(trace).find(
    (each) => each.paths.includes(path) && inDoubt(each, prefix).length > 0,
  )
  if (holder)
    return `${host} keeps trying to read ${file}, which ${attemptNameAt(trace, holder, prefix)} has locked.`
  // A build makes dozens of reads, whose sentences would only flicker.
  if (isBuild(trace, commandOf(trace, entity, index))) return null
  return isDirectory
    ? `${host} looks up the directory ${path} at ${servers}.`
    : `${host} asks ${servers} for ${file}.`
}

function ofResult(
  trace: Trace,
  { host, path, version, index }: Captioned<'quorumReadEnded'>,
): string | null {
  const stored = indexOf(trace).stored.filter((each) => each.path === path && each.index < index)
  const older = [...new Map(stored.map((each) => [each.host, Math.abs(each.version)]))].find(
    ([server, held]) => held < version && !downAt(trace, index).includes(server),
  )
  return older
    ? `${host} takes the newest version of ${baseName(path)} that it was sent, v${version}. ${older[0]} has only v${older[1]}.`
    : null
}

/** A read that lasts this long has been held up. */
const SLOW_READ_NS = 1e8

function isHeldUp(trace: Trace, process: Captioned['entity'], prefix: number): boolean {
  const last = indexOf(trace)
    .byEntity.get(process)
    ?.findLast(
      ({ index, type }) =>
        index < prefix && ['quorumReadBegun', 'quorumReadEnded', 'taskEnded'].includes(type),
    )
  return last?.type === 'quorumReadBegun' && trace.time(prefix - 1) - last.time >= SLOW_READ_NS
}

/** The programs that run in the same job as this one. */
function ofTask(
  trace: Trace,
  { host, entity, line }: Captioned<'taskBegun'>,
  prefix: number,
): string {
  const program = programsOf(trace).get(entity)
  if (program === 'sh-ps' || program === 'sh-top')
    return `${host} asks all program managers with one multicast, and collects their replies.`
  const [, target] = /^migrate \S+ (\S+)/.exec(line) ?? []
  if (target) return `${host} asks for the program to be moved to ${target}.`
  const job = jobOfProcess(trace, entity)
  const home = job?.owner ?? host
  const present =
    job?.members.filter((each) => runsFrom(trace, each) < prefix && prefix <= each.to) ?? []
  const hosts = [...new Set(present.map((each) => each.host))]
    .filter((each) => each !== home)
    .sort(byMachine(trace))
  if (hosts.length > 0 && hasCrashed(trace, home, job?.members[0]?.from ?? prefix, prefix))
    return hosts.length > 1
      ? `The programs on ${machines(hosts)} have lost their parent on ${home}, but still run.`
      : `The program on ${hosts[0]} has lost its parent on ${home}, but still runs.`
  const waiting = hosts.filter((name) =>
    present.every((each) => each.host !== name || isHeldUp(trace, each.process, prefix)),
  )
  if (waiting.length > 0)
    return `${machines(waiting)} ${waiting.length > 1 ? 'are' : 'is'} still trying to read from the file servers.`
  if (hosts.length > 1)
    return `${machines(hosts)} run “${shortLabel(job?.line ?? line)}” for ${home}, as one process group.`
  const sharing = present.filter((each) => each.host === host).length
  if (host !== home && sharing > 1)
    return `${host} shares its time among ${sharing} programs for ${home}.`
  return `${host} runs “${shortLabel(line)}”${host === home ? '' : ` for ${home}`}.`
}

/** A `kill` that finds no such job sends nothing. Ctrl-C also sends KILL, but to the job that its command waits for. */
const killsJob = (trace: Trace, command: number): boolean =>
  indexOf(trace).kills.has(command) &&
  jobsOfCommand(trace, command).length === 0 &&
  recordsOf(trace, ['commandEnded']).find((each) => each.command === command)?.status !==
    INTERRUPTED

function ofEnd(
  run: LessonRun,
  { host, status, command, index }: Captioned<'commandEnded'>,
): string {
  const { trace } = run
  const line = `“${shortLabel(lineOf(trace, command))}”`
  if (status === INTERRUPTED) return `${line} has been stopped on ${host}.`
  if (status !== 0) {
    const error = errorOf(trace, command)
    const isTooLarge = error?.endsWith(': File too large')
    const limit = isTooLarge ? ` A file holds at most ${FILE_BYTES_MAX / 1024} KB.` : ''
    return `${line} has failed on ${host}${error ? `: ${error}` : ''}.${limit}`
  }
  const call = groupCallsOfCommand(trace, command).at(-1)
  if (call?.ended && call.ended.index < index) return groupResultSentence(run, call)
  if (killsJob(trace, command))
    return `${host} has killed the job with one multicast to its process group.`
  const job = jobsOfCommand(trace, command).at(-1)
  return job?.number && job.members[0].to > index
    ? `${host} has started ${line} in the background.`
    : `${line} has finished on ${host}. ${poolUseSentence(run, command)}`.trim()
}

function ofBackgroundEnd(trace: Trace, { command, index }: Captioned<'textShown'>): string | null {
  const job = jobsOfCommand(trace, command).find(({ notice }) => notice?.index === index)
  if (!job) return null
  const subject = `Job ${job.number}, “${shortLabel(job.line)}”,`
  if (job.notice?.status === 0) return `${subject} has finished on ${job.owner}.`
  const error = errorOf(trace, command, job.line, index)
  return `${subject} has failed on ${job.owner}${error ? `: ${error}` : ''}.`
}

function sentenceOf(run: LessonRun, record: Captioned, prefix: number): string | null {
  const { trace } = run
  const { host } = record
  switch (record.type) {
    case 'changeProposed':
    case 'voted':
    case 'decided':
      return ofTransaction(trace, record, prefix)
    case 'commandBegun':
      return killsJob(trace, record.command)
        ? `${host} kills the job with one multicast to its process group.`
        : `${host} runs “${record.line}”.`
    case 'commandEnded':
      return ofEnd(run, record)
    case 'taskBegun':
      return ofTask(trace, record, prefix)
    case 'quorumReadBegun':
      return ofRead(run, record, prefix)
    case 'quorumReadEnded':
      return ofResult(trace, record)
    case 'hintFailed':
      return `${hostName(trace, record.server)} does not answer ${host}, which tries the other file servers.`
    case 'textShown':
      return ofBackgroundEnd(trace, record)
    case 'workspaceOpened':
      return `${host} begins a transaction. Nobody else sees its changes until it commits.`
    case 'migrationBegun':
      return `${host} copies the program’s memory to ${hostName(trace, record.destination)}, while the program keeps running.`
    case 'guestFrozen':
      return `${host} freezes ${quotedProgram(trace, record.entity)} to copy the rest of its state.`
    case 'guestThawed':
      return ofThaw(trace, record)
    case 'groupAddressed': {
      const call = groupCallsOf(trace).find(({ begun }) => begun.index === record.index)
      return call ? groupCallSentence(run, call) : null
    }
    case 'printBegun':
      return `${host} prints the file ${baseName(record.file)}.`
    case 'replicaCaughtUp':
      return record.files > 0
        ? `${host} has copied the versions that it missed.`
        : `${host} has looked for newer versions of its files, and has found none.`
    default:
      return ofFault(record)
  }
}

/** Whether what the record began is still going on. */
function isCurrent(trace: Trace, record: Captioned, prefix: number, now: number): boolean {
  const isNews = now - record.time < NEWS_NS
  switch (record.type) {
    case 'quorumReadBegun':
      return lasts(trace, record, prefix, 'quorumReadEnded', 'taskEnded', 'commandEnded')
    case 'taskBegun':
    case 'groupAddressed':
    case 'guestThawed':
      return lasts(trace, record, prefix, 'taskEnded', 'guestFrozen')
    case 'migrationBegun':
      return (
        lasts(trace, record, prefix, 'migrationEnded') &&
        !recordsOf(trace, ['guestFrozen'], record.index, prefix - 1).some(
          ({ host }) => host === record.host,
        )
      )
    case 'guestFrozen':
      return lasts(trace, record, prefix, 'guestThawed')
    case 'changeProposed':
    case 'voted': {
      const id = record.type === 'voted' ? record.name : `T${record.transaction}`
      const transaction = transactionWithId(trace, id)
      if (!transaction) return false
      const { proposed, to, coordinator, decisions } = transaction
      const decision = decisions.find(({ host, name }) => host === coordinator && name === id)
      return (
        prefix <= Math.min(to, decision?.index ?? to) &&
        // A restart does not bring back the votes that the coordinator had.
        !hasCrashed(trace, coordinator, proposed, prefix) &&
        !downAt(trace, prefix).includes(coordinator)
      )
    }
    default:
      return isNews
  }
}

/** Whether the record's sentence is still true when nothing else is going on. */
function remainsTrue(trace: Trace, record: Captioned, prefix: number): boolean {
  switch (record.type) {
    case 'quorumReadBegun':
    case 'taskBegun':
    case 'groupAddressed':
    case 'voted':
    case 'changeProposed':
    case 'migrationBegun':
    case 'guestFrozen':
    case 'guestThawed':
      return false
    case 'hintFailed':
    case 'quorumReadEnded':
    case 'workspaceOpened':
      return lasts(trace, record, prefix, 'taskEnded', 'commandEnded')
    case 'decided':
      return !transactionsOf(trace).some(({ to }) => record.index < to && to < prefix)
    default:
      return true
  }
}

/** The faults in force that the sentence does not mention. A transaction that a crash has left in doubt comes first. */
function warningAt(run: LessonRun, prefix: number, sentence: string): string {
  const { trace } = run
  const down = downAt(trace, prefix)
  const blocked = transactionsOf(trace).find(
    (each) => down.includes(each.coordinator) && inDoubt(each, prefix).length > 0,
  )
  const cut = indexOf(trace).cuts.findLast(({ index }) => index < prefix)
  const partition = cut?.type === 'isolated' || cut?.type === 'cableCut' ? ofFault(cut) : null
  const warnings = partition && partition !== sentence ? [partition] : []
  if (blocked)
    warnings.unshift(
      `${attemptNameAt(trace, blocked, prefix)} is in doubt at ${machines(inDoubt(blocked, prefix))}, and its coordinator ${blocked.coordinator} is down.`,
    )
  else if (down.length > 0 && sentence !== `${down[0]} has crashed.`)
    warnings.push(`${machines(down)} ${down.length > 1 ? 'are' : 'is'} down.`)
  const remedyFor = (transaction: Transaction): string =>
    remedyAt(run, transaction, prefix, (machine) => down.includes(machine))
  const left = !blocked && transactionsOf(trace).find(remedyFor)
  if (left)
    warnings.push(
      `${attemptNameAt(trace, left, prefix)} is still in doubt at ${machines(inDoubt(left, prefix))}.`,
    )
  // During a partition, the question might not arrive.
  if (left && !partition) warnings.push(remedyFor(left))
  return warnings.join(' ')
}

/** The caption after `prefix` records: the latest thing that is still going on, or else the latest that happened. */
export function captionAt(run: LessonRun, prefix: number): string {
  const { trace } = run
  const records = run.setup.otherUsers ? ownRecordsOf(trace) : indexOf(trace).records
  const end = countWhile(records, ({ index }) => index < prefix)
  const now = trace.time(Math.max(0, Math.min(prefix, trace.length) - 1))
  const recent = records
    .slice(Math.max(0, end - MOST_SEARCHED), end)
    .filter(({ time }) => time > 0)
    .reverse()
  const first = (test: (record: Captioned) => boolean): string | undefined => {
    for (const record of recent) {
      const sentence = test(record) && sentenceOf(run, record, prefix)
      if (!sentence) continue
      // After any other failure, a fault that is in force would read as its cause.
      const isOwnFailure = record.type === 'commandEnded' && ![0, FAULT].includes(record.status)
      return isOwnFailure ? sentence : `${sentence} ${warningAt(run, prefix, sentence)}`.trim()
    }
    return undefined
  }
  const sentence =
    first((record) => isCurrent(trace, record, prefix, now)) ??
    first((record) => remainsTrue(trace, record, prefix))
  return sentence ?? ''
}
