import {
  type Checker,
  type EntityId,
  Faults,
  livenessCheck,
  stalls,
} from '../../../simulation/checks/api.ts'
import { VIDEO_FRAME_NS } from '../records.ts'
import { timingFault } from './disturbances.ts'

const TOLERANCE_NS = 2e6

export const onTimeOrNever: Checker = {
  id: 'on-time-or-never',
  label: 'a frame plays on time or not at all',
  says: 'A frame is shown only after it was decoded, and within 2 ms of its playout time.',
  start(context, verdict) {
    const starts = new Map<EntityId, number>()
    const decoded = new Set<string>()
    context.on('playoutStarted', ({ entity, dueMs }) => starts.set(entity, dueMs * 1e6))
    context.on('videoDecoded', ({ entity, frame }) =>
      decoded.add(`${context.parentOf(entity)} ${frame}`),
    )
    context.on('videoDue', ({ entity, frame, outcome, time, index }) => {
      const ready = decoded.delete(`${context.parentOf(entity)} ${frame}`)
      if (outcome === 'missed') return
      const error = Math.abs(time - (starts.get(entity) ?? 0) - (frame - 1) * VIDEO_FRAME_NS)
      verdict.exercised()
      if (!ready) verdict.broken(`Frame ${frame} is shown without being decoded.`, index)
      else if (error > TOLERANCE_NS)
        verdict.broken(
          `Frame ${frame} is shown ${Math.round(error / 1e6)} ms from its playout time.`,
          index,
        )
    })
  },
}

export const realTimeFirst: Checker = {
  id: 'real-time-first',
  label: 'real-time work preempts batch work',
  says: 'An idle decoder in the real-time class starts on a frame within 2 ms.',
  start(context, verdict) {
    const stallOf = stalls(context, new Faults(context))
    const delivered = new Map<string, number>()
    const idleSince = new Map<EntityId, number>()
    context.on('videoDelivered', ({ entity, frame, time }) => {
      if (context.setup.programs?.[context.nameOf(entity)]?.args.realTimeClass !== 'off')
        delivered.set(`${context.parentOf(entity)} ${frame}`, time)
    })
    context.on('videoDecoded', ({ entity, time }) => idleSince.set(entity, time))
    context.on('videoDecoding', ({ entity, frame, time, index }) => {
      const arrival = delivered.get(`${context.parentOf(entity)} ${frame}`)
      if (arrival === undefined) return
      const ready = Math.max(arrival, idleSince.get(entity) ?? 0)
      verdict.exercised()
      if (time - ready <= TOLERANCE_NS) return
      const limit = timingFault(stallOf([entity], ready - VIDEO_FRAME_NS, time))
      if (limit) verdict.assumptionFailed(limit)
      else
        verdict.broken(
          `Frame ${frame} waited ${Math.round((time - ready) / 1e6)} ms for a processor.`,
          index,
        )
    })
  },
}

export const playoutAdvances = livenessCheck({
  id: 'playout-advances',
  label: 'playout reaches the end',
  says: 'The display plays or skips every frame.',
  deadlineMs: 1000,
  track(context, operations) {
    const lengths = new Map<EntityId, number>()
    context.on('playoutStarted', (at) => {
      lengths.set(at.entity, at.frames)
      operations.begin([at.entity], at, { what: 'playout' })
    })
    context.on('videoDue', (at) =>
      at.frame === lengths.get(at.entity)
        ? operations.finish([at.entity])
        : operations.progress([at.entity], at),
    )
  },
})
