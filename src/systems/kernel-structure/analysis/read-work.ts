/** What becomes of each read,  and how far a failure spreads. */

import type { Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { count, countWhile, done, failed, groupBy, NONE, waiting } from '../../../analysis/api.ts'

function addFailures(lesson: Lesson, work: WorkDraft): LessonRecord[] {
  const panics = lesson.records('kernelPanic')
  for (const panic of panics)
    work.because(panic, panic.host, 'halts', 'its file service has crashed inside the kernel')
  const contained = lesson
    .records('processDestroyed')
    .filter(
      ({ reason, time }) => reason === 'destroyed' && !panics.some((each) => each.time === time),
    )
  for (const death of contained)
    work.because(
      death,
      death.host,
      'keeps running',
      'the crashed process had its own address space, outside the kernel',
    )
  return [...panics, ...contained]
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const failures = addFailures(lesson, work)
  const errors = lesson.records('sendClose').filter(({ result }) => result !== 'replied')
  const daemons = Object.values(lesson.setup.programs ?? {}).filter(
    ({ program }) => program === 'relay-daemon',
  ).length
  const rule =
    daemons > 0
      ? `the read passes through ${count(daemons, 'daemon')} each way`
      : 'the read goes straight to the service'
  const endsOf = groupBy(lesson.records('lookupEnded'), ({ entity }) => entity)
  const words = new Map(lesson.records('lookupServed').map(({ page, word }) => [page, word]))
  const deaths = new Map(failures.map((each) => [each.entity, each]))
  for (const { index, entity, host, page } of lesson.records('lookupBegun')) {
    const reply = endsOf.get(entity)?.[page - 1]
    const end = reply ?? deaths.get(entity)
    const label = `read of page ${page}`
    let fate: Fate = waiting('the reply')
    if (reply && reply.word >= 0) {
      const isWrong = reply.word !== words.get(page)
      const result = isWrong ? 'returns wrong data' : 'returns the page'
      fate = {
        ...done(result, `${host} reads ${isWrong ? 'wrong data from ' : ''}page ${page}`),
        isWrong,
      }
      work.timing(
        reply,
        host,
        daemons > 0 ? 'has waited for the page' : 'has waited for no daemon',
        rule,
      )
    } else if (end) fate = failed('fails', `${host}’s ${label} fails`)
    const error = errors[countWhile(errors, (each) => each.index < index)]
    const restsOn = [...failures, error, end].filter(
      (each) => each && each.index <= (end?.index ?? NONE),
    )
    work.operation(index, end, host, { ...fate, label, plural: 'reads', restsOn })
  }
}
