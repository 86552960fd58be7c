/** The stage of a run by hand, on which a station's frames and the rest of its backoff can be watched. */

import type { Lesson, StagePlan } from '../../../analysis/api.ts'
import { count } from '../../../analysis/api.ts'

const PLAN: StagePlan = {
  layout: 'cable',
  share: 0.44,
  machines: [
    {
      names: ['*'],
      shape: 'workstation',
      width: 250,
      colour: 'role',
      inside: [
        { state: 'status', large: true },
        { state: 'Frame' },
        { state: 'Backoff' },
        { state: 'Backoff timer', as: 'timer' },
      ],
    },
  ],
}

function describeBackoffs(lesson: Lesson): void {
  const { slotBits, bitNs } = lesson.setup.cable
  const stageOnly = true
  for (const record of lesson.records('backoffOpen', 'backoffClose', 'collision', 'frameDone')) {
    const { type, host, time } = record
    if (type === 'backoffOpen') {
      const { slots, window } = record
      const text = `Backoff: ${count(slots, 'slot')} ${window > 1 ? `of 0–${window - 1}` : '(fixed)'}`
      const during = [time, time + slots * slotBits * bitNs] as const
      lesson.row(record, host, 'Backoff', [{ text, tone: 'timer' }], { stageOnly })
      lesson.row(record, host, 'Backoff timer', [], { stageOnly, during })
    } else
      lesson.row(record, host, type === 'backoffClose' ? 'Backoff timer' : 'Backoff', [], {
        stageOnly,
      })
  }
}

function describeFrames(lesson: Lesson): void {
  const stations = new Map<string, { frames: number; attempt: number }>()
  for (const record of lesson.records('frameQueued', 'transmitOpen', 'frameDone')) {
    const { type, host } = record
    const station = stations.get(host) ?? { frames: 0, attempt: 0 }
    stations.set(host, station)
    if (type === 'frameQueued') station.frames++
    else if (type === 'transmitOpen') station.attempt++
    else stations.set(host, { frames: station.frames - 1, attempt: 0 })
    const { frames, attempt } = stations.get(host) ?? station
    const parts = [frames > 0 && count(frames, 'frame'), attempt > 0 && `attempt ${attempt}`]
    lesson.row(
      record,
      host,
      'Frame',
      parts.flatMap((part) => part || []),
      { stageOnly: true },
    )
  }
}

export function describeStageByHand(lesson: Lesson): void {
  lesson.stage(PLAN, { overrides: true })
  describeFrames(lesson)
  describeBackoffs(lesson)
}
