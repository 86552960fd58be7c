/** An endless load is one operation, which is judged by its goodput and not frame by frame. */

import type { Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { count, eachRecordOf, groupBy, indexesOf } from '../../../analysis/api.ts'
import { lastAttemptsOf, unnoticedReason } from './losses.ts'

function addCrashes(
  lesson: Lesson,
  work: WorkDraft,
  failed: readonly LessonRecord<'frameDone'>[],
): void {
  const erased = groupBy(
    failed.filter(({ outcome }) => outcome === 'powerLost'),
    ({ host, time }) => `${host} ${time}`,
  )
  for (const crash of lesson.records('crash')) {
    const frames = erased.get(`${crash.host} ${crash.time}`)?.length
    if (!frames) continue
    const act = `loses ${count(frames, 'frame')}`
    work.because(crash, crash.host, act, 'its interface held the only copy')
  }
}

/** The percentage of the run during which no station has a frame. */
function idlePercent({ trace }: Lesson): number {
  const endNs = trace.time(trace.length - 1)
  let [waiting, since, idleNs] = [0, 0, 0]
  for (const { type, time } of eachRecordOf(trace, ['frameQueued', 'frameDone'])) {
    if (waiting === 0) idleNs += time - since
    waiting += type === 'frameQueued' ? 1 : -1
    since = time
  }
  return Math.round((100 * (idleNs + (waiting === 0 ? endNs - since : 0))) / endNs)
}

export function describeLoad(lesson: Lesson, work: WorkDraft): void {
  const { trace } = lesson
  const [first] = eachRecordOf(trace, ['frameQueued'])
  if (!first) return
  const attempts = indexesOf(trace, 'transmitOpen')
  const { lastAttempts, losses } = lastAttemptsOf(lesson)
  const ends = lesson.records('frameDone')
  const isDelivered = ({ outcome, entity }: LessonRecord<'frameDone'>): boolean =>
    outcome === 'sent' && !losses.has(entity)
  const [delivered, failed] = [ends.filter(isDelivered), ends.filter((each) => !isDelivered(each))]
  const unnoticed = failed
    .filter(({ outcome }) => outcome === 'sent')
    .map(({ entity, index, host }) => {
      const loss = losses.get(entity)
      const at = Math.max(index, loss?.index ?? 0)
      work.because(at, host, 'does not resend a lost frame', unnoticedReason(trace, loss), {
        restsOn: [loss],
      })
      return at
    })
  addCrashes(lesson, work, failed)
  const end = trace.length - 1
  const bytes = delivered.reduce(
    (sum, { span }) => sum + trace.field(span, 'frameQueued', 'bytes'),
    0,
  )
  const rate = `${((8000 * bytes) / (trace.time(end) || 1)).toFixed(2)} Mb/s`
  const last = ends.findLast(({ outcome }) => outcome === 'sent')
  if (last) {
    const idle = idlePercent(lesson)
    const collisions = indexesOf(trace, 'collision').length
    const collided = Math.round((100 * collisions) / attempts.length)
    // Only under the oracle does a station try again without a backoff.
    const isOracle =
      attempts.length > lastAttempts.size && indexesOf(trace, 'backoffOpen').length === 0
    let [act, reason] = ['loses time in contention', `${collided}% of attempts collide`]
    if (isOracle) reason = 'each of Q waiting stations tries with probability 1/Q'
    else if (idle > collided)
      [act, reason] = ['seldom has to compete', `no station has a frame for ${idle}% of the run`]
    else if (collided === 0)
      [act, reason] = [
        'loses hardly any time in contention',
        `${collisions} of ${attempts.length} attempts collide`,
      ]
    work.because(last, last.host, act, reason, { rule: 'wins' })
  }
  const lost = failed.length > 0 ? count(failed.length, 'frame') : 'no frame'
  work.operation(first, end, first.host, {
    label: 'load',
    plural: 'loads',
    isShared: true,
    state: 'done',
    result: `${rate}, ${lost} lost`,
    sentence: `The stations deliver ${rate} and lose ${lost}`,
    restsOn: [
      unnoticed[0],
      failed.find(({ outcome }) => outcome === 'abandoned'),
      // Collisions explain the rate, but no frame that a fault loses.
      failed.every(({ outcome }) => outcome === 'abandoned') ? last : undefined,
    ],
  })
}
