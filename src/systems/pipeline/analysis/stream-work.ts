/** Whether the stream reaches the last stage whole. */

import type { Lesson, WorkDraft } from '../../../analysis/api.ts'
import { argumentsOf, count, hostName } from '../../../analysis/api.ts'

export function describeStreamWork(lesson: Lesson, work: WorkDraft): void {
  const [source] = lesson.processes('stream-source')
  const [sink] = lesson.processes('stream-sink')
  if (source === undefined || sink === undefined) return
  const total = Number(argumentsOf(lesson, source).records ?? 100)
  const host = hostName(lesson.trace, sink)
  // A restarted last stage goes on with the same stream.
  const sinks = lesson
    .processes('stream-sink')
    .filter((each) => hostName(lesson.trace, each) === host)
  const crash = lesson.records('crash').findLast((each) => each.host === host)
  const broken = lesson.records('pipeBroken').find(({ index }) => index > (crash?.index ?? 0))
  const end =
    lesson.records('streamEnded', 'streamCut').find(({ entity }) => sinks.includes(entity)) ??
    (crash && (broken ?? crash))
  const until = end?.index ?? Infinity
  const items = lesson
    .records('recordPassed')
    .filter(({ entity, index }) => sinks.includes(entity) && index < until)
    .map(({ item }) => item)
  const delivered = new Set(items).size
  const isShort = delivered < total
  const isOrdered = items.every((item, i) => item > (items[i - 1] ?? 0))
  const flaw = items.length > delivered ? ', some twice' : isOrdered ? '' : ', out of sequence'
  const result = `${delivered} of ${count(total, 'record')}${flaw}`
  const isEnded = end?.type === 'streamEnded'
  const isWhole = isEnded && !isShort && isOrdered

  if (isWhole)
    for (const each of lesson.records('crash').filter(({ index }) => index < until))
      work.because(
        each,
        each.host,
        'loses no record',
        'it has already passed on every record that it acknowledged',
      )
  if (isWhole)
    work.timing(
      end,
      host,
      'reaches the end of the stream',
      'every record has passed every stage, at the pace of the slowest',
    )
  else if (isEnded)
    work.because(end, host, 'notices nothing wrong', 'nothing checks the stream from end to end')
  work.operation(0, end, host, {
    label: 'stream',
    plural: 'streams',
    state: isEnded ? 'done' : end ? 'failed' : 'waiting',
    result: end ? `delivers ${result}` : 'the end of the stream',
    sentence:
      isEnded || isShort
        ? `The pipeline ${isEnded ? 'delivers' : 'stops after'} ${result}`
        : `Every record arrives${flaw}, but the end of the stream does not`,
    isWrong: isEnded && !isWhole,
    restsOn: [end ?? broken],
  })
}
