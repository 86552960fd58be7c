import type { Checker, EntityId, KnownLimit } from '../../../simulation/checks/api.ts'
import { Faults, livenessCheck, NONE, stalls } from '../../../simulation/checks/api.ts'
import { timingFault } from './disturbances.ts'

export const neverStarves: Checker = {
  id: 'admitted-never-starves',
  label: 'an admitted stream never starves',
  says: 'Every block of an admitted stream arrives before it is due to play.',
  start(context, verdict) {
    const faults = new Faults(context)
    const streams = new Map<EntityId, { server: EntityId; period: number }>()
    const stallOf = stalls(context, faults)
    /** When each server last finished a bulk read. */
    const bulkReadNs = new Map<EntityId, number>()
    /** A run reports only its first interruption, and each further sentence would be another report. */
    let interruption: string | undefined
    /** By viewer: its packets in both directions are named after it. */
    const lostAt = new Map<EntityId, number>()
    const reading = new Map<EntityId, EntityId>()
    const unreadable = new Set<EntityId | undefined>()
    context.on('filmOpened', ({ entity, server, periodUs }) =>
      streams.set(entity, { server, period: periodUs * 1000 }),
    )
    context.on(['lost', 'damaged'], ({ entity, time }) =>
      lostAt.set(context.parentOf(context.parentOf(entity)), time),
    )
    context.on('filmReadBegan', ({ entity, viewer }) => reading.set(entity, viewer))
    context.on('filmReadEnded', ({ entity, isSuccess, time }) => {
      if (reading.get(entity) === entity) bulkReadNs.set(entity, time)
      else if (!isSuccess) unreadable.add(reading.get(entity))
    })
    context.on('filmPlaying', () => verdict.exercised())
    const explain = (viewer: EntityId, time: number): KnownLimit | null => {
      const { server = NONE, period = 0 } = streams.get(viewer) ?? {}
      // The backlog after an outage takes up to one more period to clear.
      const since = Math.max(0, time - 2 * period)
      const host =
        server === NONE || server < 0 ? 'The server' : context.nameOf(faults.hostOf(server))
      const { scheduler = 'edf' } = context.setup.programs?.[context.nameOf(server)]?.args ?? {}
      if (bulkReadNs.has(server) && scheduler !== 'edf')
        return {
          limit: 'unreserved-load',
          says: `${host} has served bulk reads, and its scheduler lets them use the time reserved for streams.`,
        }
      if (unreadable.has(viewer))
        return {
          limit: 'block-unreadable',
          says: `${host}’s disk could not read a block of ${context.nameOf(faults.hostOf(viewer))}’s film.`,
        }
      if ((lostAt.get(viewer) ?? -1) >= since || faults.arePartitioned(viewer, server, since)) {
        interruption ??= faults.isDown(server, since)
          ? `${host} crashed during the film. Admission control assumes that the server keeps running.`
          : `The network lost or held up packets between ${host} and ${context.nameOf(faults.hostOf(viewer))}. No time is reserved for that.`
        return { limit: 'stream-interrupted', says: interruption }
      }
      return (
        faults.obstacle(viewer, server) ??
        timingFault(stallOf([...streams.keys(), server], since, time))
      )
    }
    context.on('filmStarved', ({ entity, block, time, index }) => {
      const limit = explain(entity, time)
      if (limit) verdict.assumptionFailed(limit)
      else verdict.broken(`${context.nameOf(entity)} starves: block ${block} is late.`, index)
    })
  },
}

export const reservationFits: Checker = {
  id: 'reservation-fits',
  label: 'reserved time fits in the period',
  says: 'The worst-case time for one block of every admitted stream is at most the time that a block plays.',
  start(context, verdict) {
    const periods = new Map<EntityId, number>()
    context.on('filmOpened', ({ entity, periodUs }) => periods.set(entity, periodUs))
    context.on('filmAdmitted', ({ viewer, reservedUs, index }) => {
      verdict.exercised()
      if (reservedUs > (periods.get(viewer) ?? reservedUs))
        verdict.broken(
          `Admitting ${context.nameOf(viewer)} reserves ${Math.round(reservedUs / 1000)} ms, more than one period.`,
          index,
        )
    })
  },
}

export const twoBuffers: Checker = {
  id: 'two-buffers',
  label: 'a viewer holds at most two blocks',
  says: 'A viewer holds only the block that is playing and the next one.',
  start(context, verdict) {
    const playing = new Map<EntityId, number>()
    context.on('filmPlaying', ({ entity, block }) => playing.set(entity, block))
    context.on('filmBuffered', ({ entity, block, index }) => {
      verdict.exercised()
      if (block > (playing.get(entity) ?? 1) + 1)
        verdict.broken(`${context.nameOf(entity)} has no free buffer for block ${block}.`, index)
    })
  },
}

export const filmsEnd = livenessCheck({
  id: 'films-end',
  label: 'every film ends',
  says: 'Every viewer reaches the end of its film, is refused, or reports an error.',
  deadlineMs: 200_000,
  track(context, operations) {
    context.on('filmOpened', (at) => operations.begin([at.entity], at, { what: 'the film' }))
    context.on('filmPlaying', (at) => operations.progress([at.entity], at))
    context.on('filmClosed', ({ entity }) => operations.finish([entity]))
  },
})
