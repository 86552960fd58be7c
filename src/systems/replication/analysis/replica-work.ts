/** What became of each read and write. The clients, the writer and the replicas state their own reasons. */

import type {
  Call,
  Fate,
  Lesson,
  LessonRecord,
  RecordIndex,
  WorkDraft,
} from '../../../analysis/api.ts'
import {
  callsOf,
  done,
  failed,
  groupBy,
  hostName,
  lastBefore,
  NONE,
  waiting,
  wrong,
} from '../../../analysis/api.ts'

/** A read returns less than was committed (`stale`) or read (`older`) before it began. */
export interface Anomaly {
  readonly type: 'stale' | 'older'
  /** The end of that write or read. */
  readonly missed: LessonRecord<'copyWriteCommitted' | 'copyReadEnded'>
}

const READ = { label: 'read', plural: 'reads', mayBeAsked: true }
const WRITE = { label: 'write', plural: 'writes', mayBeAsked: true }
const WAITING: Fate = waiting('its quorum')

/** A read that overlaps a write may return either version. */
const overlapsWrite = (lesson: Lesson, start: LessonRecord, end: LessonRecord): boolean =>
  [...callsOf(lesson).values()].some(
    (call) =>
      call.request.code === 'update file' &&
      call.start < end.index &&
      (call.end ?? NONE) > start.index,
  )

function readFate(
  lesson: Lesson,
  { host, version }: LessonRecord<'copyReadEnded'>,
  anomaly: Anomaly | undefined,
): Fate {
  const isByHand = lesson.setup.parameters?.byHand === 'on'
  if (!anomaly) {
    const value =
      isByHand &&
      lesson.packets.find(({ code, value }) => code === 'store version' && value === version)?.text
    // Which version is the latest depends on the timing, which every fault shifts.
    return done('reads a current version', `${host} reads v${version}${value ? ` “${value}”` : ''}`)
  }
  const { type, missed } = anomaly
  const sentence = `${host} reads the ${type} v${version} after v${missed.version} has ${type === 'stale' ? 'committed' : 'been read'}`
  return { ...wrong(`reads ${type} v${version}`, sentence), harm: isByHand ? type : undefined }
}

function describeReads(
  lesson: Lesson,
  work: WorkDraft,
  anomalies: ReadonlyMap<RecordIndex, Anomaly>,
): void {
  const starts = groupBy(lesson.records('copyFound'), ({ host }) => host)
  const served = groupBy(lesson.records('copyServed'), ({ client }) =>
    hostName(lesson.trace, client),
  )
  const steps = lesson.records('copyReadBegun', 'copyReadEnded', 'copyReadRefused')
  for (const [host, own] of groupBy(steps, (each) => each.host))
    for (const [i, start] of own.entries()) {
      if (start.type !== 'copyReadBegun') continue
      const end = own[i + 1]
      if (end?.type === 'copyReadRefused')
        work.operation(start, end, host, {
          ...READ,
          ...failed('finds too few replicas', `${host}’s read fails`),
          restsOn: [end],
        })
      else if (end?.type === 'copyReadEnded') {
        const anomaly = anomalies.get(end.index)
        if (anomaly?.type === 'older')
          work.because(
            end,
            host,
            `misses v${anomaly.missed.version}`,
            `that version had not reached a write quorum when ${anomaly.missed.host} read it`,
            { rule: 'misses', restsOn: [anomaly.missed] },
          )
        // A replica that lacks a version either missed its write, or has restarted without it.
        const restarts =
          (anomaly &&
            served
              .get(host)
              ?.filter(({ index }) => index > start.index && index < end.index)
              .map((each) => lastBefore(starts.get(each.host)?.slice(1), each))) ??
          []
        const isByHand = lesson.setup.parameters?.byHand === 'on'
        const overlaps = isByHand && !anomaly && overlapsWrite(lesson, start, end)
        work.operation(start, end, host, {
          ...READ,
          ...readFate(lesson, end, anomaly),
          remark: overlaps ? 'overlaps a write' : undefined,
          restsOn: [anomaly?.missed, ...restarts, end],
        })
      } else work.operation(start, undefined, host, { ...READ, ...WAITING })
    }
}

function writeFate(host: string, { reply, result }: Call, isSent: boolean): Fate {
  if (result === 'crashed') return WAITING
  if (reply?.code === 'ok') return done('committed', `${host}’s write commits`)
  if (!reply)
    return failed('outcome unknown', `${host} cannot tell whether its write has committed`)
  return isSent
    ? failed('outcome unknown', `${host}’s write fails, but may still take effect`)
    : failed('not written', `${host}’s write fails, and changes nothing`)
}

export function describeWork(
  lesson: Lesson,
  work: WorkDraft,
  anomalies: ReadonlyMap<RecordIndex, Anomaly>,
): void {
  describeReads(lesson, work, anomalies)
  const verdicts = lesson
    .records('copyWriteCommitted', 'copyWriteRefused')
    .filter((each) => each.type === 'copyWriteCommitted' || each.quorum > 0)
  const byWriter = groupBy(verdicts, ({ host }) => host)
  const stores = new Set(
    lesson.packets
      .filter(({ code, program }) => code === 'store version' && program === 'copy-writer')
      .map(({ value }) => value),
  )
  const numbered = new Set<number | undefined>()
  for (const call of callsOf(lesson).values()) {
    const { request, reply, start, end, to } = call
    if (request.code !== 'update file') continue
    const host = hostName(lesson.trace, request.from)
    // The reply carries the last number that the writer has given out.
    const fate = writeFate(host, call, stores.has(reply?.value ?? 0) && !numbered.has(reply?.value))
    numbered.add(reply?.value)
    const verdict = reply
      ? lastBefore(byWriter.get(to), { index: reply.sent })
      : work.statedBy(request.from, end)[0]?.at
    work.operation(start, fate === WAITING ? undefined : end, host, {
      ...WRITE,
      ...fate,
      restsOn: [verdict, end],
    })
  }
}
