/** Replication in the Lesson view: versions on the replicas, and who took part in each operation. */

import type { ByCode, Chip, Lesson, LessonRecord } from '../../../analysis/api.ts'
import { argumentsOf, chipText, hostName, isDeclared } from '../../../analysis/api.ts'
import { drawQuorumSets, type Operation } from './quorum-sets.ts'
import { type Anomaly, describeWork } from './replica-work.ts'

interface Newest {
  readonly committed?: Anomaly['missed']
  readonly read?: Anomaly['missed']
}

const REQUESTS: ByCode<string> = {
  'read copy': 'READ',
  'get version': 'VERSION?',
  'fetch copy': 'FETCH',
  'update file': 'UPDATE',
  'get committed version': 'LATEST?',
}

function nameMessages(lesson: Lesson): void {
  lesson.nameMessages(({ program, type, request, code, value, isReply, entity, exchange }) => {
    if (!program.startsWith('copy-')) return undefined
    if (entity === exchange || (type !== 'SEND' && type !== 'REPLY')) return null
    const name = REQUESTS[request]
    if (!isReply)
      return name ?? { name: program === 'copy-client' ? 'WRITE-BACK' : 'WRITE', version: value }
    if (code !== 'ok') return code === 'not current' ? 'RECOVERING' : 'FAILED'
    // A step highlights the replies to a read by one name, because their versions depend on the parameters.
    if (name === 'READ') return { name: '', version: value, alias: 'reply to READ' }
    return name === undefined || name === 'UPDATE' ? 'ACK' : { name: '', version: value }
  })
}

const newer = (known: Anomaly['missed'] | undefined, next: Anomaly['missed']): Anomaly['missed'] =>
  known && known.version >= next.version ? known : next

/** By the record that ends the read. */
function anomaliesOf(lesson: Lesson): Map<number, Anomaly> {
  const { trace, setup } = lesson
  const files = new Map(
    lesson
      .processes('copy-client', 'copy-writer')
      .filter((each) => setup.programs?.[trace.nameOf(each)])
      .map((each) => [hostName(trace, each), setup.programs?.[trace.nameOf(each)]?.args.replicas]),
  )
  const newest = new Map<unknown, Newest>()
  const atStart = new Map<string, Newest>()
  const anomalies = new Map<number, Anomaly>()
  for (const record of lesson.records('copyReadBegun', 'copyReadEnded', 'copyWriteCommitted')) {
    const { type, host, index } = record
    const file = files.get(host)
    const now = newest.get(file) ?? {}
    if (type === 'copyReadBegun') atStart.set(host, now)
    else if (type === 'copyWriteCommitted')
      newest.set(file, { ...now, committed: newer(now.committed, record) })
    else {
      const { version } = record
      const { committed, read } = atStart.get(host) ?? now
      if (committed && version < committed.version)
        anomalies.set(index, { type: 'stale', missed: committed })
      else if (read && version < read.version) anomalies.set(index, { type: 'older', missed: read })
      newest.set(file, { ...now, read: newer(now.read, record) })
    }
  }
  return anomalies
}

type Ending = LessonRecord<
  'copyReadEnded' | 'copyReadRefused' | 'copyWriteCommitted' | 'copyWriteRefused'
>

function resultOf(
  record: Ending,
  anomaly: string | undefined,
  isUnsent: boolean,
): Exclude<Chip, string> {
  if (record.type === 'copyReadRefused') return { text: 'read failed', tone: 'loss' }
  if (record.type === 'copyWriteRefused')
    return { text: isUnsent ? 'not written' : 'write unknown', tone: 'loss' }
  if (record.type === 'copyWriteCommitted')
    return { text: `wrote v${record.version}`, tone: 'strong' }
  if (anomaly) return { text: `read ${anomaly} v${record.version}`, tone: 'loss' }
  return { text: `read v${record.version}`, tone: 'reply' }
}

function outlineOf(record: Ending, anomaly: string | undefined): Pick<Operation, 'label' | 'tone'> {
  const { type, host, copies } = record
  if (type === 'copyWriteCommitted')
    return { label: `write of v${record.version}, W = ${copies}`, tone: 'request' }
  if (type === 'copyReadEnded')
    return {
      label: `${host} reads ${anomaly ? `${anomaly} ` : ''}v${record.version}, R = ${copies}`,
      tone: anomaly ? 'loss' : 'reply',
    }
  const operation = type === 'copyReadRefused' ? `${host}’s read` : 'write'
  return { label: `${operation} fails: only ${copies} of ${record.quorum}`, tone: 'loss' }
}

interface Writers {
  /** By the writer's machine: where its latest write began, and what the replicas have stored since. */
  readonly writing: Map<string, { begun: number; stored: Map<string, Chip> }>
  /** The machine that wrote each version. */
  readonly writerOf: ReadonlyMap<number, string>
  /** Whether a write has failed before it sent its contents to any replica. */
  isUnsent(record: Ending): boolean
}

function writersOf(lesson: Lesson): Writers {
  const stores = lesson.packets.filter(
    ({ code, program }) => code === 'store version' && program === 'copy-writer',
  )
  const writerOf = new Map(stores.map(({ value, from }) => [value, hostName(lesson.trace, from)]))
  const writing: Writers['writing'] = new Map()
  const isUnsent = (record: Ending): boolean =>
    record.type === 'copyWriteRefused' &&
    record.quorum > 0 &&
    !stores.some(
      ({ value, sent }) =>
        writerOf.get(value) === record.host &&
        sent > (writing.get(record.host)?.begun ?? 0) &&
        sent < record.index,
    )
  return { writing, writerOf, isUnsent }
}

const OPERATION_KINDS = [
  'copyReadBegun',
  'copyWriteBegun',
  'copyServed',
  'copyStored',
  'copyReadEnded',
  'copyReadRefused',
  'copyWriteCommitted',
  'copyWriteRefused',
] as const

function describeOperations(lesson: Lesson, replicas: readonly string[]): void {
  const rows: { index: number; label: string; cells: Chip[] }[] = []
  const replies = new Map<string, Map<string, Chip>>()
  const readers = new Set(lesson.processes('copy-client'))
  const anomalies = anomaliesOf(lesson)
  const writes: Operation[] = []
  const reads: Operation[] = []
  const begun = new Map<string, number>()
  const { writing, writerOf, isUnsent } = writersOf(lesson)
  for (const record of lesson.records(...OPERATION_KINDS)) {
    const { type, host, index } = record
    if (type === 'copyReadBegun') {
      replies.set(host, new Map())
      begun.set(host, index)
    } else if (type === 'copyWriteBegun') writing.set(host, { begun: index, stored: new Map() })
    else if (type === 'copyStored')
      writing
        .get(writerOf.get(record.version) ?? '')
        ?.stored.set(host, { text: `stored v${record.version}`, tone: 'strong' })
    else if (type === 'copyServed') {
      if (readers.has(record.client))
        replies.get(hostName(lesson.trace, record.client))?.set(host, `v${record.version}`)
    } else {
      const result = resultOf(record, anomalies.get(index)?.type, isUnsent(record))
      // A client whose UPDATE timed out contacted no replica.
      const writers =
        type === 'copyWriteRefused' && record.quorum === 0 ? undefined : writing.get(host)?.stored
      const involved = type.startsWith('copyRead') ? replies.get(host) : writers
      const operations = type.startsWith('copyRead') ? reads : writes
      // Lazy replication goes on storing copies, of earlier versions too, that the write did not wait for.
      const counted = [...(involved ?? [])]
        .filter(
          ([, chip]) =>
            type !== 'copyWriteCommitted' || chipText(chip) === `stored v${record.version}`,
        )
        .slice(0, type === 'copyWriteCommitted' ? record.copies : undefined)
      if (involved)
        operations.push({
          ...outlineOf(record, anomalies.get(index)?.type),
          members: counted.map(([replica]) => replica),
          begun: type === 'copyReadEnded' ? (begun.get(host) ?? 0) : index,
          index,
          client: host,
        })
      rows.push({
        index,
        label: `${rows.length + 1}. ${host}`,
        cells: [...replicas.map((each) => involved?.get(each) ?? ''), result],
      })
      lesson.status(record, host, result.text, result.tone)
      lesson.mark(record, host, result.text, result.tone)
    }
  }
  lesson.work((work) => describeWork(lesson, work, anomalies))
  drawQuorumSets(lesson, replicas, writes, reads)
  lesson.figure('quorums', ({ past }) => ({
    type: 'table',
    title: 'Replicas used by each operation',
    columns: [...replicas, 'Result'],
    rows: past(rows, 5),
  }))
}

/** A Sandbox has no captions, so its clients show R and W. A user's text stands under its version, whose number may differ. */
function describeValues(lesson: Lesson): void {
  const { stage } = lesson.setup
  if (!stage || lesson.setup.parameters?.byHand !== 'on') return
  const texts = new Map(
    lesson.packets.flatMap(({ code, value, text }) =>
      code === 'store version' && text ? [[value, `“${text}”`] as const] : [],
    ),
  )
  for (const record of lesson.records('copyFound', 'copyStored', 'diskReplaced', 'diskLost')) {
    const text = 'version' in record ? texts.get(record.version) : undefined
    lesson.row(record, record.host, 'Value', text ? [text] : [], { durable: true, stageOnly: true })
  }
  for (const client of lesson.processes('copy-client').filter((each) => isDeclared(lesson, each))) {
    const { scheme, r, w } = argumentsOf(lesson, client)
    const sizes = scheme === 'quorum' ? `R = ${r}, W = ${w}` : 'client'
    lesson.row(0, client, 'Quorums', [sizes], { durable: true, stageOnly: true })
  }
  const machines = stage.machines.map((set) =>
    set.sets
      ? { ...set, inside: [...(set.inside ?? []), { state: 'Value' }] }
      : { ...set, width: 130, inside: [{ state: 'Quorums' }] },
  )
  lesson.stage({ ...stage, machines }, { overrides: true })
}

export function describeLesson(lesson: Lesson): void {
  const replicas = [
    ...new Set(lesson.processes('copy-server').map((each) => hostName(lesson.trace, each))),
  ]
  lesson.omit('variables', 'states', 'duplicates')
  lesson.group(`Replicas, N = ${replicas.length}`, replicas)
  for (const replica of replicas) lesson.role(replica, 'replica')
  for (const client of lesson.processes('copy-client')) lesson.role(client, 'client')
  for (const replica of replicas) lesson.row(0, replica, 'Disk', ['v0'], { durable: true })
  for (const record of lesson.records('copyFound', 'copyStored'))
    lesson.row(
      record,
      record.host,
      'Disk',
      [{ text: `v${record.version}`, tone: record.version > 0 ? 'strong' : 'plain' }],
      { durable: true },
    )
  for (const record of lesson.records('diskReplaced', 'diskLost'))
    lesson.row(record, record.host, 'Disk', [], { durable: true })
  for (const record of lesson.records('copyStored'))
    lesson.mark(record, record.host, `store v${record.version}`, 'strong')
  const states = lesson.records('change:copyState').filter(({ after }) => after !== 'away')
  if (states.some(({ after }) => after !== 'serving'))
    for (const record of states)
      lesson.status(record, record.host, record.after === 'serving' ? '' : 'catching up', 'pending')
  describeValues(lesson)
  nameMessages(lesson)
  describeOperations(lesson, replicas)
}
