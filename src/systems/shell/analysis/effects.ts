/** What one command causes: its messages, groups and transactions. */

import type { LessonRecord, LessonRun } from '../../../analysis/lesson/description.ts'
import { packetsOf } from '../../../analysis/lesson/packets.ts'
import { programsOf, recordsOf } from '../../../analysis/lesson/records.ts'
import { sentTo } from '../../../analysis/sent-to.ts'
import type { RecordName } from '../../../trace/named-record.ts'
import { type EntityId, NONE, type RecordIndex } from '../../../trace/record.ts'
import type { Trace } from '../../../trace/trace.ts'
import { messageNamer } from './message-names.ts'

export interface Effect {
  readonly label: string
  /** Where to look. */
  readonly record: RecordIndex
}

export interface CommandEffects {
  readonly sections: readonly { readonly title: string; readonly items: readonly Effect[] }[]
  /** Ids of the scenarios that explain them. */
  readonly lessons: readonly string[]
}

const OUTCOMES = { abort: 'aborted', commit: 'committed' }

const LESSONS: Readonly<Record<string, string>> = {
  LOCATE: 'name-lookup',
  READ: 'price-of-consistency',
  PREPARE: 'two-phase-commit',
  'WHICH HOST': 'processor-pool',
  'WHO RUNS': 'host-selection',
  RUN: 'remote-execution',
  'PIPE WRITE': 'pipeline',
  'TAKE OVER': 'process-migration',
  KILL: 'job-as-a-group',
  PS: 'k-of-n-replies',
}

/** Tests whether an entity was working for the command at a record. */
function ownership(trace: Trace, command: number): (process: EntityId, at: RecordIndex) => boolean {
  const processes = new Set<EntityId>()
  const images = new Set<number>()
  for (const record of recordsOf(trace, ['commandJoined', 'guestFrozen', 'guestThawed'])) {
    const { type, entity } = record
    if (type === 'guestFrozen' && processes.has(entity)) images.add(record.digest)
    else if (type === 'commandJoined' ? record.command === command : images.has(record.digest))
      processes.add(entity)
  }
  const [begun, ended] = recordsOf(trace, ['commandBegun', 'commandEnded']).filter(
    (record) => record.command === command,
  )
  return (process, at) => {
    const isShell =
      process === begun?.entity ||
      (programsOf(trace).get(process) === 'shell-transactions' &&
        trace.localName(trace.parentOf(process)) === begun?.host)
    return (
      processes.has(process) ||
      (isShell && at > (begun?.index ?? NONE) && at < (ended?.index ?? NONE))
    )
  }
}

export function commandEffects(run: LessonRun, command: number): CommandEffects {
  const { trace } = run
  const owns = ownership(trace, command)
  const own = <K extends RecordName>(type: K): LessonRecord<K>[] =>
    recordsOf(trace, [type]).filter(({ entity, index }) => owns(entity, index))
  const proposals = own('changeProposed')
  const writes = own('changeWrites')
  const decisions = recordsOf(trace, ['decided'])
  const transactions = proposals.map(({ transaction, index }, i) => {
    const decision = decisions.find(({ name }) => name === `T${transaction}`)
    const paths = writes
      .filter((write) => write.index > index && write.index < (proposals[i + 1]?.index ?? NONE))
      .map(({ path }) => path)
    return {
      label: `T${transaction} ${paths.join(' ')}: ${decision ? OUTCOMES[decision.decision] : 'undecided'}`,
      record: decision?.index ?? index,
    }
  })
  const packets = packetsOf(run).filter(
    ({ type, isRetransmission }) => (type === 'SEND' || type === 'DESTROY') && !isRetransmission,
  )
  const nameOf = messageNamer(trace, packets)
  const messages = new Map<string, { count: number; record: RecordIndex }>()
  const groups = new Map<string, RecordIndex>()
  for (const packet of packets) {
    const isOwn =
      packet.program === 'file-coordinator'
        ? proposals.some(({ transaction }) => transaction === packet.value)
        : owns(trace.parentOf(packet.exchange), packet.sent)
    const name = isOwn && nameOf({ ...packet, text: '' })
    if (!name) continue
    const record = packet.arrivals[0]?.at ?? packet.sent
    messages.set(name, {
      record,
      ...messages.get(name),
      count: (messages.get(name)?.count ?? 0) + 1,
    })
    if (packet.isMulticast && packet.type === 'SEND')
      groups.set(trace.localName(sentTo(trace, packet.exchange)), record)
  }
  const members = own('commandJoined')
  if (members[0])
    groups.set(
      `job on ${[...new Set(members.map(({ host }) => host))].join(' ')}`,
      members[0].index,
    )
  const tasks = own('taskBegun')
  return {
    sections: [
      {
        title: 'Messages',
        items: [...messages].map(([name, { count, record }]) => ({
          label: `${name} ×${count}`,
          record,
        })),
      },
      { title: 'Groups', items: [...groups].map(([label, record]) => ({ label, record })) },
      { title: 'Transactions', items: transactions },
    ],
    lessons: [
      ...(tasks.some(({ line }) => line.startsWith('make')) ? ['parallel-make'] : []),
      ...[...messages.keys()].flatMap((name) => LESSONS[name] ?? []),
      'terminal-as-server',
    ],
  }
}
