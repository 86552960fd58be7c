/** The jobs and transactions of a session, and the command that each process works for. */
import type { LessonRecord, Packet } from '../../../analysis/lesson/description.ts'
import { programsOf, recordsOf } from '../../../analysis/lesson/records.ts'
import { pushTo } from '../../../analysis/lesson/sorted.ts'
import { hostName } from '../../../analysis/names.ts'
import { perTrace } from '../../../analysis/per-trace.ts'
import { type EntityId, NONE, type RecordIndex } from '../../../trace/record.ts'
import { countWhile } from '../../../trace/search.ts'
import type { Trace } from '../../../trace/trace.ts'

export interface Member {
  readonly process: EntityId
  readonly host: string
  readonly from: RecordIndex
  to: RecordIndex
}

/** The process group of one job. Its number in the kernel is reused, so it is known by its command. */
export interface Job {
  readonly command: number
  readonly line: string
  readonly members: Member[]
}

export interface Transaction {
  readonly name: string
  readonly command: number
  readonly process: EntityId
  readonly coordinator: string
  readonly from: RecordIndex
  readonly reads: string[]
  readonly writes: string[]
  readonly votes: LessonRecord<'voted'>[]
  readonly decisions: LessonRecord<'decided'>[]
}

export const baseName = (path: string): string => /[^/]+\/?$/.exec(path)?.[0] ?? path

/** A command's own words, short enough for a chip. */
export const shortLabel = (line: string): string =>
  line
    .replace(/^cc -c /, 'cc ')
    .replace(/^(cc -o \S+)[^(]*/, '$1 ')
    .replace(/\w+:/g, '')
    .trim()

const indexOf = perTrace((trace) => {
  const commands = new Map<EntityId, number>()
  const images = new Map<number, number>()
  const begun = new Map<string, LessonRecord<'commandBegun'>[]>()
  const lines = new Map<number, string>()
  for (const record of recordsOf(trace, [
    'commandBegun',
    'commandJoined',
    'guestFrozen',
    'guestThawed',
  ])) {
    const { type, entity } = record
    if (type === 'commandBegun') {
      pushTo(begun, record.host, record)
      lines.set(record.command, record.line)
    } else if (type === 'guestFrozen') images.set(record.digest, commands.get(entity) ?? 0)
    else
      commands.set(
        entity,
        type === 'commandJoined' ? record.command : (images.get(record.digest) ?? 0),
      )
  }
  return { commands, begun, lines }
})

/** The command that a process works for at a record; 0 for none. */
export function commandOf(trace: Trace, process: EntityId, at: RecordIndex): number {
  const { commands, begun } = indexOf(trace)
  const program = programsOf(trace).get(process)
  if (program === 'sh-receiver')
    return (
      recordsOf(trace, ['taskBegun']).findLast(
        ({ index, line }) => index < at && line.startsWith('migrate'),
      )?.command ?? 0
    )
  if (program !== 'command-shell' && program !== 'shell-transactions')
    return commands.get(process) ?? 0
  const own = begun.get(hostName(trace, process)) ?? []
  return own[countWhile(own, ({ index }) => index < at) - 1]?.command ?? 0
}

export const jobsOf = perTrace((trace): readonly Job[] => {
  const { commands, lines } = indexOf(trace)
  const jobs: Job[] = []
  const current = new Map<number, Job>()
  const members = new Map<EntityId, Member>()
  for (const record of recordsOf(trace, ['joined', 'left', 'crash'])) {
    const { type, index } = record
    const command = type === 'crash' ? undefined : commands.get(record.member)
    if (type !== 'joined') {
      for (const [process, member] of members)
        if (type === 'crash' ? member.host === record.host : process === record.member) {
          member.to = index
          members.delete(process)
        }
    } else if (command) {
      const job = current.get(command) ?? { command, line: lines.get(command) ?? '', members: [] }
      if (!current.has(command)) jobs.push(job)
      const member = {
        process: record.member,
        host: hostName(trace, record.member),
        from: index,
        to: NONE,
      }
      current.set(command, job)
      job.members.push(member)
      members.set(record.member, member)
    }
  }
  return jobs
})

export const transactionsOf = perTrace((trace): ReadonlyMap<string, Transaction> => {
  const all = new Map<string, Transaction>()
  const latest = new Map<EntityId, Transaction>()
  for (const record of recordsOf(trace, [
    'changeProposed',
    'changeReads',
    'changeWrites',
    'voted',
    'decided',
  ])) {
    const { type, entity, index } = record
    if (type === 'voted') all.get(record.name)?.votes.push(record)
    else if (type === 'decided') all.get(record.name)?.decisions.push(record)
    else if (type === 'changeWrites') latest.get(entity)?.writes.push(baseName(record.path))
    else if (type === 'changeReads') latest.get(entity)?.reads.push(baseName(record.path))
    else {
      const transaction = {
        name: `T${record.transaction}`,
        command: commandOf(trace, entity, index),
        process: entity,
        coordinator: hostName(trace, record.coordinator),
        from: index,
        reads: [],
        writes: [],
        votes: [],
        decisions: [],
      }
      all.set(transaction.name, transaction)
      latest.set(entity, transaction)
    }
  }
  return all
})

export const decisionOf = ({
  decisions,
  coordinator,
}: Transaction): LessonRecord<'decided'> | undefined =>
  decisions.find(({ host }) => host === coordinator)

/** The servers that have voted YES and do not know the decision, after `prefix` records. */
export const inDoubt = ({ votes, decisions }: Transaction, prefix: number): string[] =>
  votes
    .filter(({ vote, index }) => vote === 'yes' && index < prefix)
    .map(({ host }) => host)
    .filter((voter) => !decisions.some(({ host, index }) => host === voter && index < prefix))

export const commandTopic = (command: number): string => `command ${command}`

/** What a user can select to see only its messages: the command, and the transaction if there is one. */
export function packetTopics(
  trace: Trace,
  packets: readonly Packet[],
): (packet: Packet) => string[] {
  const transactions = transactionsOf(trace)
  const byProcess = new Map<EntityId, Transaction[]>()
  for (const each of transactions.values()) pushTo(byProcess, each.process, each)
  const requests = new Map(packets.toReversed().map((packet) => [packet.exchange, packet]))
  return ({ exchange }) => {
    const { program, value, sent, request } = requests.get(exchange) as Packet
    const process = trace.parentOf(exchange)
    const isProtocol = program === 'file-coordinator' || program === 'file-watcher'
    const proposed = byProcess.get(process)?.findLast(({ from }) => from < sent)
    const isUndecided =
      proposed && sent < (proposed.decisions[0]?.index ?? NONE) && request !== 'output'
    const transaction = isProtocol
      ? transactions.get(`T${value}`)
      : isUndecided
        ? proposed
        : undefined
    const command = transaction?.command ?? commandOf(trace, process, sent)
    return [commandTopic(command), ...(transaction ? [transaction.name] : [])]
  }
}
