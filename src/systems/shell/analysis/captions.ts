/** One sentence on what the system is doing, for each record that begins something new. */
import type { LessonRecord } from '../../../analysis/lesson/description.ts'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { perTrace } from '../../../analysis/per-trace.ts'
import { countWhile } from '../../../trace/search.ts'
import type { Trace } from '../../../trace/trace.ts'
import { baseName, inDoubt, jobsOf, shortLabel, transactionsOf } from './work.ts'

const KINDS = [
  'commandBegun',
  'commandEnded',
  'taskBegun',
  'serversSought',
  'quorumReadBegun',
  'quorumReadEnded',
  'hintFailed',
  'changeProposed',
  'voted',
  'decided',
  'workspaceOpened',
  'guestFrozen',
  'guestThawed',
  'printBegun',
  'crash',
  'reboot',
  'replicaCaughtUp',
  'cableCut',
  'cableHealed',
  'isolated',
  'isolationEnded',
] as const
type Captioned = LessonRecord<(typeof KINDS)[number]>

const captionedRecords = perTrace((trace) => recordsOf(trace, KINDS))
const listed = (names: readonly string[]): string =>
  names.length > 4 ? `${names.length} files` : names.join(', ').replace(/, (?=[^,]*$)/, ' and ')

function ofTransaction(
  trace: Trace,
  record: LessonRecord<'changeProposed' | 'voted' | 'decided'>,
): string | null {
  const { type, host } = record
  const transaction = transactionsOf(trace).get(
    type === 'changeProposed' ? `T${record.transaction}` : record.name,
  )
  if (!transaction) return null
  const { name, writes, coordinator } = transaction
  if (type === 'changeProposed')
    return writes.length > 0
      ? `${host} sends ${listed(writes)} to the file servers, as transaction ${name}.`
      : `${host} checks that what it has read is still current.`
  if (type === 'voted')
    return record.vote === 'no'
      ? `${host} votes NO on ${name}.`
      : `${host} votes YES on ${name}. It is in doubt until ${coordinator} tells it the decision.`
  if (host !== coordinator) return null
  return record.decision === 'commit'
    ? `${host} commits ${name}: a majority of the file servers has voted YES.`
    : `${host} aborts ${name}, so no file changes.`
}

function ofCommand(
  trace: Trace,
  record: LessonRecord<'commandBegun' | 'commandEnded' | 'taskBegun'>,
): string | null {
  const { type, host, command } = record
  if (type === 'commandEnded')
    return record.status === 0
      ? `The shell on ${host} is ready for the next command.`
      : `The command on ${host} has failed.`
  const { line } = record
  if (type === 'commandBegun')
    return /^kill %/.test(line)
      ? `${host} kills the job with one multicast to its process group.`
      : `${host} runs “${line}”.`
  if (/^(ps|top)\b/.test(line))
    return `${host} asks all program managers with one multicast, and collects their replies.`
  const home = jobsOf(trace).find((job) => job.command === command)?.members[0]?.host
  return home === undefined || home === host
    ? null
    : `${host} runs “${shortLabel(line)}” for ${home}, in the job’s process group.`
}

function sentenceOf(trace: Trace, record: Captioned): string | null {
  const { host } = record
  switch (record.type) {
    case 'changeProposed':
    case 'voted':
    case 'decided':
      return ofTransaction(trace, record)
    case 'commandBegun':
    case 'commandEnded':
    case 'taskBegun':
      return ofCommand(trace, record)
    case 'serversSought':
      return `${host} finds the file servers with a multicast.`
    case 'quorumReadBegun':
      return `${host} reads ${baseName(record.path)} from a majority of the file servers.`
    case 'quorumReadEnded':
      return record.version > 0
        ? `${host} takes the newest version of ${baseName(record.path)} that it was sent, v${record.version}.`
        : null
    case 'hintFailed':
      return `A file server does not serve ${host}, which tries the others.`
    case 'workspaceOpened':
      return `${host} begins a transaction. Nobody else sees its changes until it commits.`
    case 'guestFrozen':
      return `${host} freezes the program to copy the last of its memory.`
    case 'guestThawed':
      return `The program continues on ${host}, in the same process group.`
    case 'printBegun':
      return `${host} prints ${baseName(record.file)}.`
    case 'crash':
      return `${host} has crashed.`
    case 'reboot':
      return `${host} reboots.`
    case 'replicaCaughtUp':
      return `${host} has copied the versions that it missed.`
    default:
      return ['cableCut', 'isolated'].includes(record.type)
        ? 'The network is partitioned.'
        : 'The partition is healed.'
  }
}

/** The caption after `prefix` records. A transaction that a crashed coordinator has left in doubt is always mentioned. */
export function captionAt(trace: Trace, prefix: number): string {
  const records = captionedRecords(trace)
  const end = countWhile(records, ({ index }) => index < prefix)
  const isDown = (host: string): boolean =>
    records.findLast(
      (each, i) => i < end && each.host === host && ['crash', 'reboot'].includes(each.type),
    )?.type === 'crash'
  const blocked = [...transactionsOf(trace).values()].find(
    (each) => inDoubt(each, prefix).length > 0 && isDown(each.coordinator),
  )
  const warning = blocked
    ? ` ${blocked.name} is in doubt at ${listed(inDoubt(blocked, prefix))} until ${blocked.coordinator} is back.`
    : ''
  for (let i = end - 1; i >= 0; i--) {
    const record = records[i] as Captioned
    const sentence = record.time > 0 && sentenceOf(trace, record)
    if (sentence) return sentence + warning
  }
  return ''
}
