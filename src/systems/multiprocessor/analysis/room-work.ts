/** How the threads of each multiprocessor and the calls between machines end. */
import type { Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { argumentsOf, count, groupBy, hostName } from '../../../analysis/api.ts'

const NO_SNOOPING = 'without snooping, a write does not invalidate the copies in other caches'

/** A caller makes one call, in several attempts. */
function describeCalls(lesson: Lesson, work: WorkDraft): void {
  const records = lesson.records('pingSent', 'pingReturned', 'pingFailed')
  for (const history of groupBy(records, ({ entity }) => entity).values()) {
    const [start, ...retries] = history.filter((each) => each.type === 'pingSent')
    if (!start) continue
    const { host } = start
    const end = history.find(({ type }) => type !== 'pingSent')
    const isDone = end?.type === 'pingReturned'
    work.operation(start, end, host, {
      label: 'call',
      plural: 'calls',
      state: isDone ? 'done' : end ? 'failed' : 'waiting',
      result: isDone ? 'returns' : end ? 'gets no reply' : 'a reply',
      sentence: `${host}’s call ${isDone ? 'returns' : 'gets no reply'}`,
      restsOn: [retries.at(-1), end],
    })
  }
}

/** The first time that a line is modified in one cache while another has a copy. */
function describeUnseenWrites(lesson: Lesson, work: WorkDraft): void {
  const records = lesson.records('lineShared', 'lineModified', 'lineInvalid')
  for (const history of groupBy(records, ({ host, line }) => `${host} ${line}`).values()) {
    const copies = new Map<number, string>()
    const clash = history.find(({ type, processor }) => {
      if (type === 'lineInvalid') copies.delete(processor)
      else copies.set(processor, type)
      return copies.size > 1 && [...copies.values()].includes('lineModified')
    })
    if (clash) work.because(clash, clash.host, 'keeps an outdated copy', NO_SNOOPING)
  }
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  describeCalls(lesson, work)
  describeUnseenWrites(lesson, work)
  const histories = groupBy(
    lesson.records(
      'cpuStarted',
      'cpuFinished',
      'cpuLoaded',
      'busTransaction',
      'lineInvalid',
      'crash',
    ),
    ({ host }) => host,
  )
  const machines = groupBy(lesson.processes('cache-workload'), (each) =>
    hostName(lesson.trace, each),
  )
  // The first process of each machine forks the others.
  for (const [host, [process]] of machines) {
    if (process === undefined) continue
    const history = histories.get(host) ?? []
    const all = (type: string): LessonRecord[] => history.filter((each) => each.type === type)
    const { coherence, data } = argumentsOf(lesson, process)
    const [start] = all('cpuStarted')
    const threads = all('cpuStarted').length
    const end = all('cpuFinished')[threads - 1]
    const isStale = coherence === 'off' && threads > 1 && (data === 'shared' || data === 'flag')
    const read = isStale ? all('cpuLoaded').at(-1) : undefined
    const crash = end ? undefined : all('crash')[0]
    if (read) work.because(read, process, 'reads a cached copy', NO_SNOOPING)
    else if (start && end)
      work.timing(
        end,
        process,
        all('lineInvalid').length > 0 ? 'has lost time on the bus' : 'has run from its caches',
        all('lineInvalid').length > 0
          ? `writes to a shared line cause ${count(all('lineInvalid').length, 'invalidation')}`
          : 'each cache fetches a line once, and no write invalidates it',
      )
    const result = end ? (isStale ? 'uses stale data' : 'finishes') : 'does not finish'
    work.operation(start ?? 0, end, process, {
      label: 'computation',
      plural: 'computations',
      state: end ? 'done' : 'waiting',
      result: end ? result : 'its threads',
      sentence: `${host}’s computation ${result}`,
      isWrong: end && isStale,
      restsOn: [read, end, crash],
    })
  }
}
