/** CSMA/CD in the Lesson view: each station's state, attempt and backoff. */

import type { Lesson, LessonRecord, Tone } from '../../../analysis/api.ts'
import { eachRecordOf, indexesOf, isRunByHand } from '../../../analysis/api.ts'
import { describeWork } from './frame-work.ts'
import { addLoadFigures } from './load-figures.ts'
import { describeStageByHand } from './stage-by-hand.ts'

const MOST_CARDS = 6
const EVENTS = ['transmitOpen', 'collision', 'backoffOpen', 'deferOpen', 'frameDone'] as const

function stateAfter(record: LessonRecord<(typeof EVENTS)[number]>): [string, Tone] {
  const { type } = record
  if (type === 'transmitOpen') return ['sending', 'strong']
  if (type === 'collision') return ['jamming', 'loss']
  if (type === 'backoffOpen') return ['backoff', 'timer']
  if (type === 'deferOpen') return ['deferring', 'pending']
  return record.outcome === 'abandoned' ? ['gave up', 'loss'] : ['idle', 'muted']
}

/**
 * A station's backoff range grows at the collision, although it draws only after the jam.
 * It returns to 0–1 when the frame is sent or abandoned.
 */
function describeRanges(lesson: Lesson): void {
  const collisions = new Map<string, number>()
  const show = (at: number, host: string, highest: number): void =>
    lesson.row(at, host, 'Range', [{ text: `0–${highest}`, tone: 'timer' }], { stageOnly: true })
  for (const record of eachRecordOf(lesson.trace, ['collision', 'backoffOpen', 'frameDone'])) {
    const { index, host } = record
    if (record.type === 'collision') collisions.set(host, index)
    else {
      if (record.type === 'frameDone') show(index, host, 1)
      else show(collisions.get(host) ?? index, host, record.window - 1)
      collisions.delete(host)
    }
  }
}

export function describeLesson(lesson: Lesson): void {
  // Stations are described before any of them has sent, because a sandbox begins that way.
  const isSilent = indexesOf(lesson.trace, 'transmitOpen').length === 0
  if (lesson.setup.networks || (isSilent && !lesson.setup.hosts.some(({ station }) => station)))
    return
  const stations = lesson.setup.hosts.map(({ name }) => name)
  const isCrowded = stations.length > MOST_CARDS
  if (isCrowded) lesson.group('Stations', stations, { pool: true })
  for (const station of stations) lesson.status(0, station, 'idle', 'muted')
  const backedOff = new Set<string>()
  for (const record of eachRecordOf(lesson.trace, EVENTS)) {
    const { type, host, name } = record
    lesson.status(record, host, ...stateAfter(record))
    if (isCrowded) continue
    if (type === 'transmitOpen') lesson.row(record, host, 'Attempt', [name.replace('try', '')])
    // A draw applies to one attempt only.
    const isOver = type === 'collision' || (type === 'transmitOpen' && name === 'try1')
    if (isOver && backedOff.delete(host)) lesson.row(record, host, 'Backoff slots', [])
    if (type === 'backoffOpen') backedOff.add(host)
    if (type === 'backoffOpen')
      lesson.row(record, host, 'Backoff slots', [
        {
          text: `${record.slots} (${record.window > 1 ? `range 0–${record.window - 1}` : 'fixed'})`,
          short: `${record.slots}`,
        },
      ])
  }
  // A frame that waits in its interface is not on the cable; the figure shows the signals instead.
  lesson.nameMessages(() => null)
  for (const record of eachRecordOf(lesson.trace, ['accepted', 'damaged']))
    lesson.event(
      record,
      `${record.host}’s frame arrives ${record.type === 'accepted' ? 'intact' : 'damaged'}.`,
    )
  lesson.defaultFigure('space-time')
  describeRanges(lesson)
  addLoadFigures(lesson)
  if (isRunByHand(lesson)) describeStageByHand(lesson)
  lesson.work((work) => describeWork(lesson, work))
}
