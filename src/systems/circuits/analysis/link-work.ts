/** What becomes of each end of a link. */

import type { Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  argumentsOf,
  count,
  done,
  failed,
  groupBy,
  hostName,
  NONE,
  waiting,
} from '../../../analysis/api.ts'

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const steps = groupBy(
    lesson.records('linkCreated', 'linkState', 'linkRead'),
    ({ entity }) => entity,
  )
  for (const start of lesson.records('linkCreated')) {
    const { host, entity, service, index } = start
    const { bufferPackets, readBytes, keepalive } = argumentsOf(lesson, entity)
    const later = steps.get(entity)?.filter((each) => each.index > index) ?? []
    const last = later.find(
      (each) => each.type === 'linkState' && (each.state === 'closed' || each.state === 'broken'),
    )
    const own = later.filter((each) => each.index <= (last?.index ?? NONE))
    const reads = own.filter((each) => each.type === 'linkRead')
    const bytes = count(
      reads.reduce((sum, each) => sum + each.bytes, 0),
      'byte',
    )
    const isWriter = lesson.processes('link-writer').includes(entity)
    const label = isWriter ? 'transfer' : 'reception'
    const add = (end: LessonRecord | undefined, fate: Fate, ground = end): void =>
      work.operation(start, end, host, {
        ...fate,
        label,
        plural: `${label}s`,
        restsOn: [work.statedBy(entity, start, end)[0]?.at, ground],
      })
    if (last?.type !== 'linkState') {
      const latest = own.at(-1) ?? start
      if (service === 'circuit' && keepalive === 'off')
        work.because(
          latest,
          host,
          'keeps the circuit open',
          'without keepalive it cannot tell an idle peer from a dead one',
        )
      add(undefined, waiting('the other end'), latest)
    } else if (last.state === 'broken')
      add(
        last,
        isWriter
          ? failed('aborted', `${host}’s transfer ends with an error`)
          : failed(`gets ${bytes}, then an error`, `${host} gets an error after reading ${bytes}`),
      )
    else if (isWriter) {
      const setUp = service === 'circuit' ? 'over a circuit' : 'without a set-up'
      work.timing(
        last,
        host,
        'finishes the transfer',
        `all its data, sent ${setUp}, is acknowledged; its window holds ${count(Number(bufferPackets), 'packet')}`,
      )
      add(last, done('completes', `${host}’s transfer completes`))
    } else {
      const [end, pieces] = [reads.at(-1) ?? last, count(reads.length, 'read')]
      const reason =
        service === 'circuit'
          ? `a read of a stream returns whatever has arrived, up to ${readBytes} bytes`
          : 'each read returns exactly one message'
      work.because(end, host, `needs ${pieces}`, reason, { rule: 'reads', isConclusion: true })
      add(last, done(`gets ${bytes}`, `${host} gets ${bytes} in ${pieces}`), end)
    }
  }
  addLostAcknowledgements(lesson, work)
}

/** Any later packet replaces a lost ACK, so only the loss of a program's last one matters. */
function addLostAcknowledgements({ packets, records, trace }: Lesson, work: WorkDraft): void {
  const lasts = new Map(packets.map((each) => [hostName(trace, each.from), each]))
  const exits = new Set(
    records('processDestroyed')
      .filter(({ reason }) => reason === 'exit')
      .map(({ host }) => host),
  )
  for (const [host, { type, from, arrivals }] of lasts)
    for (const { at, lost } of type === 'ACK' && exits.has(host) ? arrivals : [])
      if (lost === 'lost')
        work.because(at, from, 'sends no further ACK', 'its program has already ended')
}
